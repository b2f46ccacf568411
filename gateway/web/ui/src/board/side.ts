// SPDX-License-Identifier: Apache-2.0

// What stands on the board while no chat is open: departments and colleagues.

import { $, button, make, setText } from "../shared/dom";
import type { Board } from "./wire";

const duties: Record<string, string> = { on: "Online", busy: "Busy", away: "Away", off: "Offline", "off-shift": "Not on the rota", gone: "Offline" };

export class Side {
  private shown = ""; // the data that the list of colleagues was made from

  constructor(private readonly write: (to: string, name: string) => void) {}

  take(b: Board): void {
    $("figures").replaceChildren(
      ...b.departments.map((d) => {
        const li = make("li");
        const who = d.on ? d.on + " online" : d.state === "closed" ? "closed" : d.state === "online" ? "covered by partners" : "no staff online";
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
    const away = (b.total?.colleagues ?? 0) - sorted.length;
    $("colleagues-more").hidden = away <= 0;
    setText($("colleagues-more"), away > 0 ? `${away} more are offline.` : "");
    const made = JSON.stringify(sorted);
    if (made === this.shown) return;
    this.shown = made;
    const box = $("colleagues");
    const focused = document.activeElement instanceof HTMLElement && box.contains(document.activeElement) ? document.activeElement.dataset["to"] : undefined;
    box.replaceChildren(
      ...sorted.map((c) => {
        const li = make("li");
        const state = c.duty === "on" ? "online" : c.duty === "away" || c.duty === "busy" ? "away" : "";
        const name = button("plain", "", () => this.write(c.account, c.name));
        name.dataset["to"] = c.account;
        name.title = "Message " + c.name;
        name.append(make("span", "unseen", "Message "), make("span", "state " + state, c.name));
        li.append(name, make("small", "", (duties[c.duty] ?? c.duty) + (c.chats ? `, ${c.chats} ${c.chats === 1 ? "chat" : "chats"}` : "")));
        return li;
      }),
    );
    if (focused) box.querySelector<HTMLElement>(`[data-to="${CSS.escape(focused)}"]`)?.focus();
  }
}
