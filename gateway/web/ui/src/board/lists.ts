// SPDX-License-Identifier: Apache-2.0

// The board's lists of chats. The server has written them, with all their words (lists.part.html); here they are kept up to date. The arrow
// keys move through all lists.

import { $, setText } from "../shared/dom";
import { KeyedList } from "../shared/keyedlist";
import { avatar } from "../staff/icon";
import { notNowLabel } from "./alerts";
import { showTurn } from "./turn";
import type { Board, Row } from "./wire";

type Name = "offered" | "waiting" | "mine" | "to_tag" | "others";

/** What is done with a chat in a list. */
export interface ListHandlers {
  open(chat: number): void;
  run(chat: number, command: string): void;
  notNow(chat: number, offer: boolean): void;
  /** Whether the chat that rings next is in sight with its buttons, if one rings. */
  listed(inSight: boolean): void;
}

/** The chat whose row an element is in. */
function chatOf(e: Element): number {
  return Number(e.closest("li")?.dataset["chat"]);
}

export class Lists {
  private readonly box = $("lists");
  private readonly parts: List[];
  private readonly sight = new IntersectionObserver((seen) => this.on.listed(seen.at(-1)!.intersectionRatio > 0.9), { threshold: 0.9 });
  private selected = 0;
  private departments = false; // there are several, so a waiting chat names its own

  constructor(private readonly unread: ReadonlyMap<number, number>, private readonly on: ListHandlers) {
    this.parts = [...this.box.querySelectorAll<HTMLElement>("[data-list]")].map((part) => new List(part, (item, row, name) => this.dress(item, row, name)));
    this.box.addEventListener("keydown", (e) => this.key(e));
    this.box.addEventListener("click", (e) => this.click(e));
    on.listed(true);
  }

  take(b: Board): void {
    this.departments = b.departments.length > 1;
    for (const part of this.parts) part.take(b);
    this.roving();
    this.box.dataset["live"] = "1";
    const next = this.box.querySelector(".rings form");
    this.sight.disconnect();
    if (next) this.sight.observe(next);
    else this.on.listed(true);
  }

  /** Marks the open chat, and what is unread. */
  select(chat: number): void {
    this.selected = chat;
    if (!this.box.dataset["live"]) return; // the rows are the server's until the desk has sent its own
    for (const part of this.parts) part.draw();
    this.roving();
  }

  /** Puts the focus on a chat of the lists, or on the first. */
  focus(chat = this.selected): void {
    (this.links.find((a) => chatOf(a) === chat) ?? this.links[0])?.focus();
  }

  private get links(): HTMLAnchorElement[] {
    return [...this.box.querySelectorAll<HTMLAnchorElement>("li .chat-row")];
  }

  private dress(item: HTMLElement, row: Row, list: Name): void {
    const part = (name: string) => item.querySelector<HTMLElement>("." + name)!;
    const n = this.unread.get(row.chat) ?? 0;
    const rings = row.rings > 0 || list === "offered";
    const by = row.by && (row.late ? "has waited too long for " : list === "offered" ? "from " : "promised by ") + row.by;
    const where = [list === "waiting" && this.departments && row.department, list === "others" && "with " + row.owner + (row.owner_gone ? " (disconnected)" : ""), row.from && "from " + row.from, by, row.gone && list !== "to_tag" && "offline"];
    const news = [n && `${n} new`, rings && "ringing", row.state === "claimed" && row.waits && "awaiting reply"].filter(Boolean);
    if (part("name").textContent !== (row.who || "Guest")) part("avatar").replaceWith(avatar(row.who));
    setText(part("no"), String(row.chat));
    setText(part("name"), row.who || "Guest");
    setText(part("where"), where.filter(Boolean).join(" · "));
    setText(part("said"), row.why ? `“${row.why}” ${row.text}` : row.text);
    setText(part("news"), news.length ? `(${news.join(", ")})` : "");
    setText(part("warning"), row.urgent ? "Help requested" : "May be in danger");
    part("warning").hidden = !row.danger;
    showTurn(part("when"), list === "waiting" ? { ...row, promised: 0 } : row);
    item.classList.toggle("rings", rings);
    item.classList.toggle("unread", n > 0);
    part("chat-row").ariaCurrent = row.chat === this.selected ? "true" : null;
    if (!item.querySelector("form")) return;
    part("take").ariaLabel = `${part("take").textContent} ${row.chat} ${row.who}`;
    part("not-now").ariaLabel = notNowLabel({ chat: row.chat, offer: list === "offered" });
  }

  private click(e: MouseEvent): void {
    const at = e.target instanceof Element ? e.target.closest<HTMLElement>("li :is(a, button)") : null;
    const chat = at ? chatOf(at) : 0;
    if (!at || !chat || e.ctrlKey || e.metaKey || e.shiftKey) return; // a new tab shows the chat's own page
    e.preventDefault();
    if (at.matches(".not-now")) {
      this.focus(chat); // the button is about to go
      this.on.notNow(chat, at.closest("#list-offered") !== null);
    } else if (at instanceof HTMLButtonElement) this.on.run(chat, at.value);
    else this.on.open(chat);
  }

  /** Only one chat of all is in the order of the Tab key. */
  private roving(): void {
    const all = this.links;
    const at = document.activeElement;
    const stop = all.find((a) => a === at || a.parentElement?.contains(at)) ?? all.find((a) => chatOf(a) === this.selected) ?? all[0];
    for (const a of all) {
      for (const e of a.parentElement!.querySelectorAll<HTMLElement>("a, button")) e.tabIndex = a === stop ? 0 : -1;
    }
  }

  private key(e: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1, Home: -Infinity, End: Infinity }[e.key];
    if (step === undefined) return;
    const all = this.links;
    const at = all.findIndex((a) => a.parentElement?.contains(document.activeElement));
    e.preventDefault();
    all[Math.max(0, Math.min(all.length - 1, at + step))]?.focus();
    this.roving();
  }
}

/** One list with its heading. */
class List {
  private rows: Row[] = [];
  private readonly name: Name;
  private readonly list: KeyedList<Row>;

  constructor(private readonly part: HTMLElement, dress: (item: HTMLElement, row: Row, list: Name) => void) {
    this.name = part.dataset["list"] as Name;
    const blank = part.querySelector("template")!.content;
    const make = (row: Row) => {
      const item = (blank.cloneNode(true) as DocumentFragment).querySelector("li")!;
      const open = item.querySelector<HTMLAnchorElement>(".chat-row")!;
      item.dataset["chat"] = String(row.chat);
      open.href = "/chats/" + row.chat;
      return item;
    };
    this.list = new KeyedList(part.querySelector("ul")!, (row) => String(row.chat), make, (item, row) => dress(item, row, this.name));
    for (const item of part.querySelectorAll("li")) this.list.adopt(item.dataset["chat"]!, item);
  }

  take(b: Board): void {
    this.rows = b[this.name];
    const total = Math.max(this.rows.length, this.name === "offered" || this.name === "mine" ? 0 : b.total[this.name]);
    setText(this.part.querySelector<HTMLElement>(".total")!, total ? String(total) : "");
    const more = this.part.querySelector<HTMLElement>(".more")!;
    more.hidden = total === this.rows.length;
    setText(more.querySelector("a")!, more.hidden ? "" : `Show all ${total}`);
    this.draw();
  }

  draw(): void {
    this.list.show(this.rows);
  }
}
