// SPDX-License-Identifier: Apache-2.0

// The script of every staff page with a dock. On the board's own page it also keeps the lists of chats, colleagues and departments.

import { $, setText } from "../shared/dom";
import { watchTranscriptPreview } from "../staff/transcriptpreview";
import { watchTicketList } from "../ticket/livelist";
import { Chips } from "./chips";
import { Dock, type Overview } from "./dock";
import { ignoreDoubleClaims } from "./doubleclick";
import { offerEnter } from "./enter";
import { watchClaimForms } from "./fieldchoice";
import { Lists } from "./lists";
import { ShiftSummary } from "./shift";
import { Side } from "./side";
import { guardClicks } from "./steady";
import { watchWindow } from "./window";
import { watchWrapUp } from "./wrapup";

/** What only the board's page has: the lists around the open chat. */
function boardPage(): Overview {
  const lists = new Lists(dock.unread, {
    open: (chat) => dock.open(chat),
    run: (chat, command) => void dock.act(chat, command),
    notNow: (chat, offer) => dock.notNow({ chat, offer }),
    listed: (inSight) => dock.alerts.listed(inSight),
  });
  const beside = $("ask").parentElement!;
  const side = new Side((to, name) => void dock.write(to, name));
  const shift = new ShiftSummary(() => dock.alerts.audible);
  $("shift-ring").addEventListener("click", () => void dock.testRing());
  $("start").addEventListener("click", () => lists.focus());
  $("practise").addEventListener("click", () => void dock.say("practice"));
  $("handover").addEventListener("click", () => void dock.run("handover"));
  $("pane-team").addEventListener("click", () => $("side-key").click());
  $("side-key").addEventListener("click", () => {
    if (!beside.offsetWidth) dock.back(); // there is no room for both
    beside.classList.toggle("whole", !$("ask").offsetWidth);
    if ($("ask").offsetWidth) $("ask-text").focus();
    else dock.returnToChat();
  });
  $("ask").addEventListener("submit", (e) => {
    e.preventDefault();
    const box = $<HTMLInputElement>("ask-text");
    const text = box.value.trim();
    box.value = "";
    if (text) void dock.say(text);
  });
  return {
    taken: (b) => {
      lists.take(b);
      side.take(b);
      shift.take(b);
      const waiting = b.total.waiting;
      setText($("dock-waiting"), waiting ? `${waiting} waiting` : "");
      $("handover").hidden = !b.mine.some((r) => r.owner === b.me.name);
    },
    disconnected: (): void => shift.disconnected(),
    marked: (chat) => {
      lists.select(chat);
      if (!chat) beside.classList.remove("whole");
    },
    focus: (chat) => lists.focus(chat),
  };
}

const onBoard = document.getElementById("lists") !== null;
const dock = new Dock(onBoard);
watchWindow($("dock"));
dock.start(onBoard ? boardPage() : new Chips(dock.unread, (chat) => dock.toggle(chat)));
ignoreDoubleClaims();
guardClicks();
watchClaimForms();
watchTranscriptPreview();
watchTicketList();
watchWrapUp(dock);
const enter = document.querySelector<HTMLInputElement>("#enter-sends");
if (enter) offerEnter(enter);
