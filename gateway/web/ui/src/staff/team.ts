// SPDX-License-Identifier: Apache-2.0

// The Team chat page: shows new messages as they arrive.

import { hasAttention, onAttention } from "../board/attention";
import { $, setText } from "../shared/dom";
import { appendAnnouncement } from "../shared/liveregion";
import { LogEnd, scrolledUp, viewChanged } from "../shared/logend";
import { requestPage } from "../shared/page";
import { TeamComposer } from "./teamcomposer";
import { teamChanged } from "./teamstate";

const pollMs = 10_000;

const log = document.getElementById("team-log");
const end: LogEnd | null = log && new LogEnd(log, $("team-newer"), (): number => readUpTo);
const hasSocket = document.getElementById("dock") !== null; // viewers have none
let refreshing = false;
let stale = false;
let readUpTo = 0; // seq of the last message whose beginning the user has seen
let reported = 0; // how much of that the server knows

/** Advances the read marker, and reports whether the user has caught up without the server knowing. */
function look(): boolean {
  if (!end || !hasAttention()) return false;

  readUpTo = Math.max(readUpTo, end.reached);
  return readUpTo > reported && !end.unreadBelow;
}

/** Lets the log stop at an element, with the seq in a message's ID. */
function markIncoming(element: Element, message: Element = element): void {
  element.setAttribute("data-seq", message.id.replace("message-", ""));
}

/** Refetches the page. That marks the conversation as read only if the user is looking at it. */
async function refresh(url: string): Promise<void> {
  if (refreshing) return;

  refreshing = true;
  while (stale && !document.hidden) {
    stale = false;
    const following = hasAttention() && !(log && scrolledUp(log));
    const mode = look() || following ? "1" : "unseen";
    const { status, page } = await requestPage(url, undefined, { "Refdesk-Refresh": mode });
    if (!page?.getElementById("team-links")) {
      explainFailure(status);
      stale = true;
      break;
    }
    $("team-signed-out").hidden = true;
    showCounts(page);
    if (log) updateMessages(log, page);

    const caughtUp = look();
    if (mode === "1") reported = readUpTo;
    else stale ||= caughtUp;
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

    markIncoming(item);
    appendAnnouncement($("team-heard"), item.textContent ?? "");
  }
  end?.settle();
}

function follow(url: string): void {
  const update = (): void => {
    stale = true;
    void refresh(url);
  };
  document.addEventListener(teamChanged, update);
  onAttention(update);
  log?.addEventListener(viewChanged, (): void => {
    if (look() && !refreshing) update();
  });
  document.addEventListener("visibilitychange", (): void => void refresh(url));
  setInterval((): void => {
    stale ||= !hasSocket;
    void refresh(url);
  }, pollMs);
}

const composer = document.querySelector<HTMLFormElement>("#team-form");
if (composer) new TeamComposer(composer, (): void => end?.follow());

follow(log?.dataset.url ?? location.pathname + location.search);

const divider = document.getElementById("team-new");
if (divider?.nextElementSibling) markIncoming(divider, divider.nextElementSibling);
for (const item of document.querySelectorAll("#team-new ~ [data-message]:not(.mine)")) markIncoming(item);
end?.settle();
