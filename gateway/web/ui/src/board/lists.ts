// SPDX-License-Identifier: Apache-2.0

// The board's lists of chats. The server has written them, with all their words (lists.part.html); here they are kept up to date. The arrow
// keys move through all lists.

import { $, setText } from "../shared/dom";
import { KeyedList } from "../shared/keyedlist";
import { slipMs } from "./focus";
import { span } from "./time";
import { longWait, showTurn } from "./turn";
import type { Board, Row } from "./wire";

type Name = "offered" | "waiting" | "mine" | "to_tag" | "others";

/** What is done with a chat in a list. */
export interface ListHandlers {
  open(chat: number): void;
  run(chat: number, command: string): void;
}

export class Lists {
  private readonly box = $("lists");
  private readonly parts: List[];
  private skew = 0; // how far the desk's clock is ahead of this one
  private selected = 0;
  private stood: { chat: string; top: number; bottom: number }[] = []; // where the chats were before the last change
  private changed = 0;

  constructor(private readonly unread: ReadonlyMap<number, number>, private readonly on: ListHandlers) {
    this.parts = [...this.box.querySelectorAll<HTMLElement>("[data-list]")].map((part) => new List(part, (item, row, name) => this.dress(item, row, name)));
    this.box.addEventListener("keydown", (e) => this.key(e));
    this.box.addEventListener("click", (e) => this.click(e));
    setInterval(() => this.clock(), 1000);
  }

  take(b: Board): void {
    this.skew = b.now - Date.now();
    this.stood = this.links.map((a) => {
      const { top, bottom } = a.getBoundingClientRect();
      return { chat: a.dataset["chat"]!, top, bottom };
    });
    this.changed = performance.now();
    for (const part of this.parts) part.take(b);
    this.clock();
    this.roving();
    this.box.dataset["live"] = "1";
  }

  /** Marks the open chat, and what is unread. */
  select(chat: number): void {
    this.selected = chat;
    for (const part of this.parts) part.draw();
    this.roving();
  }

  /** Puts the focus on a chat of the lists, or on the first. */
  focus(chat = this.selected): void {
    (this.links.find((a) => a.dataset["chat"] === String(chat)) ?? this.links[0])?.focus();
  }

  private get links(): HTMLAnchorElement[] {
    return [...this.box.querySelectorAll<HTMLAnchorElement>("li .chat-row")];
  }

  private dress(item: HTMLElement, row: Row, list: Name): void {
    const open = item.querySelector<HTMLAnchorElement>(".chat-row")!;
    const n = this.unread.get(row.chat) ?? 0;
    const set = (part: string, text: string) => {
      const e = open.querySelector<HTMLElement>("." + part)!;
      if (e.textContent !== text) e.textContent = text;
    };
    const by = row.by ? (row.late ? "has waited too long for " : list === "offered" ? "from " : "promised by ") + row.by : "";
    set("who", row.chat + " " + (row.who || "Guest"));
    set("where", [row.department, list === "others" ? "with " + row.owner : "", row.page, by].filter(Boolean).join(" · "));
    set("said", row.why ? "“" + row.why + "” " + row.text : row.text);
    set("unread-count", n ? String(n) : "");
    const news = [n ? `${n} new` : "", row.rings > 0 ? "rings for you" : "", row.gone && list === "mine" ? "patron away" : ""].filter(Boolean);
    set("news", news.length ? `(${news.join(", ")})` : "");
    open.querySelector<HTMLElement>(".warning")!.hidden = !row.danger;
    const when = open.querySelector<HTMLElement>(".when")!;
    if (row.state === "claimed") showTurn(when, row);
    else when.dataset["since"] = String(row.since);
    item.classList.toggle("rings", row.rings > 0);
    item.classList.toggle("gone", row.gone && list !== "to_tag");
    const here = row.chat === this.selected;
    open.classList.toggle("here", here);
    open.classList.toggle("unread", n > 0);
    if (here) open.setAttribute("aria-current", "true");
    else open.removeAttribute("aria-current");
    const act = item.querySelector(".take");
    act?.setAttribute("aria-label", `${act.textContent} ${row.chat} ${row.who}`);
  }

  private clock(): void {
    const now = Date.now() + this.skew;
    for (const e of this.box.querySelectorAll<HTMLElement>("li .when[data-since]")) {
      const ms = now - Number(e.dataset["since"]);
      setText(e, span(ms));
      e.classList.toggle("long", ms >= longWait && e.closest("[data-list=waiting]") !== null);
    }
  }

  private click(e: MouseEvent): void {
    const at = e.target instanceof Element ? e.target.closest<HTMLElement>(".chat-row, .take") : null;
    const chat = at?.closest("li")?.querySelector<HTMLElement>(".chat-row")?.dataset["chat"];
    if (!at || !chat || e.ctrlKey || e.metaKey || e.shiftKey) return; // a new tab shows the chat's own page
    e.preventDefault();
    if (e.detail > 0 && this.slipped(e, chat)) return;
    if (at instanceof HTMLButtonElement) this.on.run(Number(chat), at.value);
    else this.on.open(Number(chat));
  }

  /** Whether another chat was under the pointer a moment ago: that one was meant. */
  private slipped(e: MouseEvent, chat: string): boolean {
    if (performance.now() - this.changed > slipMs) return false;
    const then = this.stood.find((s) => s.top <= e.clientY && e.clientY < s.bottom);
    return then !== undefined && then.chat !== chat;
  }

  /** Only one chat of all is in the order of the Tab key. */
  private roving(): void {
    const all = this.links;
    const at = document.activeElement;
    const stop = all.find((a) => a === at || a.parentElement?.contains(at)) ?? all.find((a) => a.dataset["chat"] === String(this.selected)) ?? all[0];
    for (const a of all) {
      for (const e of a.parentElement!.querySelectorAll<HTMLElement>(".chat-row, .take")) e.tabIndex = a === stop ? 0 : -1;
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
      open.dataset["chat"] = String(row.chat);
      open.href = "/chats/" + row.chat;
      return item;
    };
    this.list = new KeyedList(part.querySelector("ul")!, (row) => String(row.chat), make, (item, row) => dress(item, row, this.name));
    for (const open of part.querySelectorAll<HTMLElement>("li .chat-row")) this.list.adopt(open.dataset["chat"]!, open.parentElement!);
  }

  take(b: Board): void {
    this.rows = b[this.name];
    const total = Math.max(this.rows.length, this.name === "offered" || this.name === "mine" ? 0 : (b.total?.[this.name] ?? 0));
    setText(this.part.querySelector<HTMLElement>(".count")!, total ? String(total) : "");
    const more = this.part.querySelector<HTMLElement>(".more")!;
    more.hidden = total === this.rows.length;
    setText(more.querySelector("a")!, more.hidden ? "" : `Show all ${total}`);
    this.draw();
  }

  draw(): void {
    this.list.show(this.rows);
  }
}
