// SPDX-License-Identifier: Apache-2.0

// The list of messages: one item per message of the model, in the model's order.

import { $, make, withLinks } from "../shared/dom";
import { type FileInfo, fileLink, uploadProgress } from "../shared/file";
import { KeyedList } from "../shared/keyedlist";
import { LogEnd } from "../shared/logend";
import { withPhones } from "../shared/phones";
import type { Message } from "./model";
import { ownWords } from "./sentences";
import { clock, date, setup, t } from "./texts";

/** FAQs that stay among the messages, on this page only. */
interface Aside {
  id: string;
  after: number; // seq of the message that it follows
  item: HTMLElement;
}

/** A message, by its index in the model, or an aside. */
type Row = { id: string; at: number; message: Message } | Aside;

export class MessageList {
  private readonly abort = new AbortController();
  readonly end: LogEnd = new LogEnd($("scroll"), $("newer"), (): number => this.readUpTo(), this.abort.signal);
  private messages: Message[] = [];
  private readonly asides: Aside[] = [];
  private lastSeq: number = 0; // of the messages that are shown
  private readonly list = new KeyedList<Row>(
    $("lines"),
    (row) => row.id,
    (row) => ("item" in row ? row.item : this.make(row.message)),
    (item, row) => "item" in row || this.update(item, row.message, this.messages[row.at - 1], this.messages[row.at + 1]),
  );

  /**
   * Base URL of the current node, "" for the page's own. Files are read there: every node has them, and the one named in their
   * URL may be down.
   */
  node = "";
  /** The desk can't confirm messages now. */
  held = false;

  constructor(private readonly cancel: (id: string) => void, private readonly readUpTo: () => number) {}

  /** Updates the list to these messages. */
  show(messages: Message[]): void {
    this.messages = messages;
    const rows: Row[] = messages.map((message: Message, at: number): Row => ({ id: message.id, at, message }));
    for (const aside of this.asides) {
      const later = rows.findIndex((row: Row): boolean => "message" in row && (row.message.seq === 0 || row.message.seq > aside.after));
      rows.splice(later < 0 ? rows.length : later, 0, aside);
    }
    this.lastSeq = Math.max(0, ...messages.map((m: Message): number => m.seq));

    this.list.show(rows);
    this.end.settle();
  }

  /**
   * Moves FAQs below the messages that are shown. Later ones come below them, because one above would count as seen. The FAQs keep
   * the focus and their position on the screen, whatever rearrange changes around them.
   */
  addAside(faqs: HTMLElement[], rearrange: () => void): void {
    const focused = document.activeElement;
    const top = (): number => faqs[0]?.getBoundingClientRect().top ?? 0;
    const before: number = top();

    const item = make("li", "faqs faq-aside");
    item.append(...faqs);
    $("lines").append(item);
    this.asides.push({ id: `aside ${this.asides.length}`, after: this.lastSeq, item });
    rearrange();

    if (focused instanceof HTMLElement && item.contains(focused)) focused.focus({ preventScroll: true });
    $("scroll").scrollTop += top() - before;
    this.end.keep(item);
    item.addEventListener("toggle", () => this.end.keep(item.querySelector("[open]") ? item : undefined), { capture: true, signal: this.abort.signal });
  }

  /** Shows the progress of an upload, from 0 to 1. */
  progress(id: string, part: number): void {
    const bar = this.list.get(id)?.querySelector("progress");
    if (bar) bar.value = part;
  }

  /** Keeps the last message in sight while the page grows below it, if it is an answer. */
  holdLastAnswer(): void {
    const last = this.messages.filter((m: Message): boolean => m.from === "staff" || m.from === "patron").pop();
    if (!this.end.unreadBelow && last?.from === "staff") this.end.keep(undefined);
    if (last?.from === "staff" && !this.isScrolledPast(last.seq)) this.end.hold(last.seq);
  }

  /** Reports whether the message with this seq begins above the visible part of the list. */
  isScrolledPast(seq: number): boolean {
    const text = this.itemOf(seq)?.querySelector(".text");
    return !!text && text.getBoundingClientRect().top < $("scroll").getBoundingClientRect().top;
  }

  private itemOf(seq: number | undefined): HTMLElement | undefined {
    const message = this.messages.find((m: Message): boolean => m.seq === seq);
    return message && this.list.get(message.id);
  }

  /** Empties the list and stops watching it. */
  remove(): void {
    this.abort.abort();
    this.list.clear();
    this.end.follow();
  }

  private make(message: Message): HTMLLIElement {
    const item = make("li", "line " + message.from);
    if (message.from === "note") {
      item.append(make("span", "note"));
      return item;
    }
    if (message.from === "staff") item.dataset["seq"] = String(message.seq);
    item.append(make("span", "by"), make("p", "text"), make("span", "meta"));
    return item;
  }

  private update(item: HTMLElement, message: Message, before: Message | undefined, after: Message | undefined): void {
    // On paper each day begins with its date.
    if (before && new Date(before.at).toDateString() === new Date(message.at).toDateString()) delete item.dataset["date"];
    else item.dataset["date"] = date(message.at);
    if (message.from === "note") {
      this.setPart(item, ".note", message.text);
      return;
    }
    const follows = before?.from === message.from && before.by === message.by;
    // Of several messages within one minute only the last shows the time.
    const timed = !(after?.from === message.from && after.by === message.by && after.delivery !== "refused" && clock(after.at) === clock(message.at));
    item.classList.toggle("follows", follows);
    const who = message.from === "patron" ? t("you") : message.by || t("staff");
    const by = this.setPart(item, ".by", who);
    by.classList.toggle("unseen", message.from === "patron" || follows);
    const text = item.querySelector<HTMLElement>(".text")!;
    const [own, fields] = message.from === "patron" && !before ? ownWords(message.text) : [message.text, ""];
    const added = message.cardMasked ? `${fields}\n${t("card.masked")}`.trim() : fields;
    if (added && !item.querySelector(".added")) text.after(make("p", "added"));
    if (item.querySelector(".added")) this.setPart(item, ".added", added);
    const words = message.change === "removed" ? t("removed") : own;
    const file = message.file?.url ? { ...message.file, url: this.onCurrentNode(message.file.url) } : message.file;
    const key = file ? file.url + " " + words : words;
    if (text.dataset["text"] !== key) {
      text.dataset["text"] = key;
      text.replaceChildren(...(file ? [this.fileElement(message.id, file)] : message.from === "staff" ? withLinks(words) : withPhones([words])));
    }
    item.classList.toggle("removed", message.change === "removed");
    item.dataset["tick"] = message.delivery;
    let meta = timed ? clock(message.at) : "";
    if (message.change === "edited") meta += (meta && " · ") + t("edited");
    if (message.delivery === "sending") meta = t(this.held ? "unsent" : "sending");
    if (message.delivery === "refused") meta = message.reason;
    const m = this.setPart(item, ".meta", meta);
    if (message.delivery === "sent") {
      const tick = make("span", "tick", "✓");
      tick.setAttribute("role", "img");
      tick.setAttribute("aria-label", t("sent"));
      m.append(" ", tick);
    }
  }

  private fileElement(id: string, f: FileInfo): HTMLElement {
    if (f.url) return fileLink(f, id, setup.locale, t("file.place"));
    return uploadProgress(f, { sending: t("file.begun", { name: f.name }), cancel: t("file.cancel", { name: f.name }) }, () => this.cancel(id));
  }

  /** Returns the URL of a file on the current node: the host for files is the same, scheme and port are that node's. */
  private onCurrentNode(url: string): string {
    const u = new URL(url);
    const { protocol, port } = new URL(this.node || location.origin);
    u.protocol = protocol;
    u.port = port;
    return u.href;
  }

  private setPart(item: HTMLElement, selector: string, text: string): HTMLElement {
    const e = item.querySelector<HTMLElement>(selector)!;
    if (e.firstChild?.textContent !== text || e.childNodes.length > 1) e.textContent = text;
    return e;
  }
}
