// SPDX-License-Identifier: Apache-2.0

// The Team chat page: shows new messages as they arrive.

import { hasAttention, onAttention } from "../board/attention";
import { $, setText } from "../shared/dom";
import { appendAnnouncement } from "../shared/liveregion";
import { endReached, LogEnd, scrolledUp } from "../shared/logend";
import { requestPage } from "../shared/page";
import { TeamComposer } from "./teamcomposer";
import { teamChanged } from "./teamstate";

const pollMs = 10_000;

const log = document.getElementById("team-log");
const end: LogEnd | null = log && new LogEnd(log, $("team-newer"));
const hasSocket = document.getElementById("dock") !== null; // viewers have none
let refreshing = false;
let stale = false;
let received = 0; // messages from others since the page loaded

/** Refetches the page. That marks the conversation as read only if the user is looking at it. */
async function refresh(url: string): Promise<void> {
  if (refreshing) return;

  refreshing = true;
  while (stale && !document.hidden) {
    stale = false;
    const mode = hasAttention() && !(log && scrolledUp(log)) ? "1" : "unseen";
    const { status, page } = await requestPage(url, undefined, { "Refdesk-Refresh": mode });
    if (!page?.getElementById("team-links")) {
      explainFailure(status);
      stale = true;
      break;
    }
    $("team-signed-out").hidden = true;
    showCounts(page);
    if (log) updateMessages(log, page);
  }
  refreshing = false;
}

/** Reports an ended session, or removes the messages of a room that the user may no longer read. Unsent text stays. */
function explainFailure(status: number): void {
  if (status === 401 && !hasSocket) $("team-signed-out").hidden = false;
  if (!log || (status !== 403 && status !== 404)) return;

  $("team-messages").replaceChildren();
  $("team-links").querySelector("li:has([aria-current])")?.remove();
  $("team-forbidden").hidden = false;
}

function showCounts(page: Document): void {
  setText($("team-unread"), page.getElementById("team-unread")?.textContent ?? "");

  const links = page.getElementById("team-links");
  if (!links || links.isEqualNode($("team-links"))) return;

  const focused = $("team-links").querySelector<HTMLAnchorElement>("a:focus")?.href;
  $("team-links").replaceWith(links);
  for (const link of links.querySelectorAll("a")) {
    if (link.href === focused) link.focus();
  }
}

function updateMessages(scroller: HTMLElement, page: Document): void {
  $("team-forbidden").hidden = true;
  for (const seq of page.getElementById("team-log")?.dataset.superseded?.split(" ") ?? []) {
    document.getElementById(`message-${seq}`)?.remove();
  }
  if (!scroller.dataset.url) return; // earlier pages get no new messages

  for (const item of page.querySelectorAll("[data-message]")) {
    if (document.getElementById(item.id)) continue;

    document.getElementById("team-empty")?.remove();
    document.getElementById(`sent-${item.id}`)?.remove();
    $("team-messages").append(item);
    if (item.matches(".mine")) continue;

    received++;
    appendAnnouncement($("team-heard"), item.textContent ?? "");
  }
  end?.settle(received);
}

function follow(url: string): void {
  const update = (): void => {
    stale = true;
    void refresh(url);
  };
  document.addEventListener(teamChanged, update);
  onAttention(update);
  log?.addEventListener(endReached, update);
  document.addEventListener("visibilitychange", (): void => void refresh(url));
  setInterval((): void => {
    stale ||= !hasSocket;
    void refresh(url);
  }, pollMs);
}

const composer = document.querySelector<HTMLFormElement>("#team-form");
if (composer) new TeamComposer(composer, (): void => end?.follow());

follow(log?.dataset.url ?? location.pathname + location.search);

const firstUnread = document.getElementById("team-new");
if (firstUnread) end?.startAt(firstUnread);
else end?.follow();
