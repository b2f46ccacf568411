// SPDX-License-Identifier: Apache-2.0

// One's own chats on other pages than the board: the one whose patron has waited longest stands in the dock, the others behind it.

import { $, button, make, setText } from "../shared/dom";
import { KeyedList } from "../shared/keyedlist";
import { icon } from "../staff/icon";
import { showTurn } from "./turn";
import type { Board, Row } from "./wire";

export class Chips {
  private readonly first = this.list("dock-first");
  private readonly others = this.list("dock-others");
  private readonly rest = $("dock-rest");
  private rows: Row[] = [];
  private selected = 0;

  constructor(private readonly unread: ReadonlyMap<number, number>, private readonly open: (chat: number) => void) {}

  taken(b: Board): void {
    this.rows = b.mine;
    this.marked(this.selected);
  }

  marked(chat: number): void {
    this.selected = chat;
    const rest = this.rows.slice(1);
    this.first.show(this.rows.slice(0, 1));
    this.others.show(rest);
    this.rest.hidden = rest.length === 0;
    const fresh = rest.reduce((sum, r) => sum + (this.unread.get(r.chat) ?? 0), 0);
    const summary = this.rest.firstElementChild!;
    const [more, count] = [...summary.children] as [HTMLElement, HTMLElement];
    setText(more, "+" + rest.length);
    setText(count, fresh ? String(fresh) : "");
    summary.setAttribute("aria-label", `+${rest.length} more of my chats${fresh ? `, ${fresh} new` : ""}`);
  }

  focus(chat: number): void {
    (this.first.get(String(chat))?.querySelector("button") ?? (this.rest.hidden ? $("dock") : this.rest.querySelector("summary")))?.focus();
  }

  private list(id: string): KeyedList<Row> {
    return new KeyedList<Row>($(id), (row) => String(row.chat), (row) => this.make(row.chat), (li, row) => this.dress(li, row));
  }

  private make(chat: number): HTMLElement {
    const li = make("li");
    const open = button("choice chip", "", () => this.open(chat));
    const who = make("span", "who");
    who.append(make("span", "number"), make("span"));
    const count = make("span", "unread-count");
    count.setAttribute("aria-hidden", "true");
    li.dataset["chat"] = String(chat);
    open.append(icon("chat"), who, make("span", "when"), count, make("span", "unseen"));
    li.append(open);
    return li;
  }

  private dress(li: HTMLElement, row: Row): void {
    const open = li.querySelector("button")!;
    const [who, turn, count, news] = [...open.querySelectorAll(":scope > span")] as [HTMLElement, HTMLElement, HTMLElement, HTMLElement];
    const n = this.unread.get(row.chat) ?? 0;
    open.title = (row.danger ? "May be in danger: " : "") + row.text;
    open.setAttribute("aria-pressed", String(row.chat === this.selected));
    const [number, name] = [...who.children] as [HTMLElement, HTMLElement];
    setText(number, `${row.chat} `);
    setText(name, row.who || "Guest");
    number.classList.toggle("optional", Boolean(row.who));
    who.className = row.danger ? "who state bad" : "who";
    showTurn(turn, row);
    setText(count, n ? String(n) : "");
    setText(news, (n ? ` (${n} new)` : "") + (row.danger ? " (may be in danger)" : ""));
  }
}
