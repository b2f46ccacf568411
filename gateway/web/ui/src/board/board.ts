// SPDX-License-Identifier: Apache-2.0

// The script of every staff page with a dock. On the board's own page it also keeps the lists of chats, colleagues and departments.

import { $, make, setText } from "../shared/dom";
import { watchTranscriptPreview } from "../staff/transcriptpreview";
import { Chips } from "./chips";
import { Dock, type Overview } from "./dock";
import { offerEnter } from "./enter";
import { Lists } from "./lists";
import { Side } from "./side";
import { guardClicks } from "./steady";
import { watchWindow } from "./window";
import type { Board } from "./wire";

/** Says at the start of a shift what awaits one: who waits, who was missed, which tickets were answered. */
function greet(b: Board): void {
  const chats = (n: number, of: string) => `${n} ${n === 1 ? "chat" : "chats"} ${of}`;
  const waiting = b.total?.waiting ?? b.waiting.length;
  const news: [n: number, text: string, path: string][] = [
    [b.urgent, chats(b.urgent, "urgent"), "/urgent"],
    [waiting, chats(waiting, "waiting"), ""],
    [b.missed, chats(b.missed, "missed"), "/missed"],
    [b.tickets, `${b.tickets} ${b.tickets === 1 ? "ticket" : "tickets"} waiting`, "/tickets"],
  ];
  const items = news.filter(([n]) => n > 0).map(([, text, path]) => {
    const li = make("li");
    if (!path) li.textContent = text;
    else {
      const a = make("a", "", text);
      a.href = path;
      li.append(a);
    }
    return li;
  });
  const list = $("news");
  const said = items.length ? items : [make("li", "", "You’re all caught up.")];
  if (list.textContent !== said.map((li) => li.textContent).join("")) list.replaceChildren(...said);
}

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
  $("start").addEventListener("click", () => {
    dock.setShow("online");
    lists.focus();
  });
  $("practise").addEventListener("click", () => void dock.say("practice"));
  $("handover").addEventListener("click", () => void dock.run("handover"));
  $("pane-team").addEventListener("click", () => $("side-key").click());
  $("side-key").addEventListener("click", () => {
    if (!beside.offsetWidth) dock.back(); // there is no room for both
    beside.classList.toggle("whole", !$("ask").offsetWidth);
    ($("ask").offsetWidth ? $("ask-text") : $("pane-text")).focus();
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
      greet(b);
      const waiting = b.total?.waiting ?? b.waiting.length;
      setText($("dock-waiting"), waiting ? `${waiting} waiting` : "");
      setText($("shifts"), b.me.shifts);
      $("handover").hidden = !b.mine.some((r) => r.owner === b.me.name);
    },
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
guardClicks((text) => dock.notices.remark(text));
watchTranscriptPreview();
const enter = document.querySelector<HTMLInputElement>("#enter-sends");
if (enter) offerEnter(enter);
