// SPDX-License-Identifier: Apache-2.0

// What stands on the board while no chat is open: departments and colleagues.

import { $, button, make, setText } from "../shared/dom";
import { avatar } from "../staff/icon";
import type { Board } from "./wire";

const duties: Record<string, string> = { on: "Online", busy: "Busy", away: "Away", off: "Offline", "off-shift": "Not on the rota", gone: "Offline" };
const states: Record<string, string> = { on: "online", busy: "away", away: "away" };

export class Side {
  private shown = ""; // the data that the list of colleagues was made from

  constructor(private readonly write: (to: string, name: string) => void) {}

  take(b: Board): void {
    $("figures").replaceChildren(
      ...b.departments.map((d) => {
        const li = make("li");
        if (d.state === "tickets") {
          li.append(make("span", "state", d.name), make("small", "", "tickets only"));
          return li;
        }
        const online: string = d.state === "closed" ? `${d.on} online, closed` : `${d.on} online`;
        const who = d.on ? online : d.state === "closed" ? "closed" : d.state === "online" ? "covered by partners" : "no staff online";
        li.append(make("span", "state " + (d.on ? d.state : d.state === "closed" ? "" : "away"), d.name), make("small", "", (d.waiting ? `${d.waiting} waiting, ` : "") + who));
        return li;
      }),
    );
    this.colleagues(b);
  }

  /** The colleagues, each with a way to write to them. Made anew only when something has changed: a button may have the focus. */
  private colleagues(b: Board): void {
    const rank = ["on", "busy", "away", "off", "off-shift", "gone"];
    const sorted = b.colleagues.toSorted((x, y) => rank.indexOf(x.duty) - rank.indexOf(y.duty) || x.name.localeCompare(y.name));
    const away = b.total.colleagues - sorted.length;
    $("colleagues-more").hidden = away <= 0;
    setText($("colleagues-more"), away > 0 ? `${away} more are offline.` : "");
    const made = JSON.stringify([sorted, away]);
    if (made === this.shown) return;
    this.shown = made;
    const box = $("colleagues");
    const focused = document.activeElement instanceof HTMLElement && box.contains(document.activeElement) ? document.activeElement.dataset["to"] : undefined;
    const present = sorted.filter((c) => states[c.duty] || c.chats);
    $("colleagues-present").replaceChildren(...present.map((c) => this.row(c)));
    $("colleagues-absent").replaceChildren(...sorted.filter((c) => !present.includes(c)).map((c) => this.row(c)));
    const offline = sorted.length - present.length + Math.max(0, away);
    $("colleagues-offline").hidden = offline === 0;
    setText($("colleagues-count"), `${offline} offline`);
    if (focused) box.querySelector<HTMLElement>(`[data-to="${CSS.escape(focused)}"]`)?.focus();
  }

  private row(c: Board["colleagues"][number]): HTMLElement {
    const chats = c.chats ? `${c.chats} ${c.chats === 1 ? "chat" : "chats"}` : "";
    const duty = c.duty === "on" && chats ? "" : (duties[c.duty] ?? c.duty);
    const status = make("small", "state " + (states[c.duty] ?? ""), [duty, chats].filter(Boolean).join(", "));

    const write = button("choice", "", () => this.write(c.account, c.name));
    write.dataset["to"] = c.account;
    write.title = "Message " + c.name;
    write.append(avatar(c.name, "small"), make("span", "unseen", "Message "), make("span", "grow", c.name), " ", status);

    const li = make("li");
    li.append(write);
    return li;
  }
}
