// SPDX-License-Identifier: Apache-2.0

// Notifications: system events and colleagues' messages that belong to no open chat. The bell lists
// them all, and the top bar shows one that is unread. Messages from people take priority.
// The server supplies the list and stores what was read. The tab stores no text but the user's own unsent.

import { $, button, make, setText } from "../shared/dom";
import { announce } from "./announcer";
import { hasAttention, onAttention } from "./attention";
import { stepButtons } from "./steps";
import { dayAndTime, deskNow } from "./time";
import type { NoticeFrame, Row, Step } from "./wire";

/** How many rows of each kind are kept of those that the server does not list. Unread messages are always kept. */
const limit = 100;

/** How many read rows of each kind the server lists at first. */
const firstRows: number = 30;

/** How many more "Show older" asks for. */
const olderRows: number = 100;

/** How long a routine notification stays in the top bar. */
const routineMs: number = 12_000;

/** Where a notice leads. */
export interface Link {
  path: string;
  label: string;
}

export interface Notice {
  at: number;
  text: string;
  from?: string; // the colleague's account, to answer to
  name?: string; // of the colleague whom it is from or to
  chat?: number; // what the colleague's question is about
  link?: Link;
  steps?: Step[]; // what can be done next
  while?: [chat: number, state: string]; // it is news only while that chat has this state, and its patron waits; or "offered" or "withdrawn"
  danger?: boolean; // about a patron who may be in danger
  unread?: boolean;
  seq?: number; // of its event, if it has one
  waits?: boolean; // the server lists it on every page, and stores whether it was read
  routine?: boolean; // it leaves the top bar by itself
  topic?: string; // it replaces the earlier one with this topic
  promised?: number | undefined; // Row.promised of the chat in while, when this arrived
  earlier?: boolean; // routine, and no longer new: counted, but not shown in the top bar
  bellOnly?: boolean; // the page shows it elsewhere, or its chat has ended
  silent?: boolean; // the open chat announces it to screen readers
  unsent?: boolean; // it quotes text that the user could not send
}

/** What a page hands to the next one of its tab. */
export interface SavedNotices {
  recall: [seq: number, unread: boolean][];
  unsent: Notice[];
}

/** Converts a frame from the server. */
export function noticeOf(f: NoticeFrame): Notice {
  const common = { at: f.at ?? deskNow(), seq: f.seq, waits: f.waits ?? false, bellOnly: f.bell_only ?? false, ...(f.link && { link: { path: f.link, label: f.label ?? "Open" } }) };
  if (f.type === "told") return { ...common, text: f.text, danger: f.danger ?? false, routine: f.routine ?? false, ...(f.topic && { topic: `${f.chat} ${f.topic}` }), ...(f.while && { while: [f.chat ?? 0, f.while] }) };

  const from = f.from ?? "";
  const name = f.by ?? from;
  return { ...common, text: `${name}: ${f.text ?? ""}`, from, name, ...(f.chat ? { chat: f.chat } : {}) };
}

/** Unread messages from colleagues, and warnings of danger, are never dropped. */
function isUnreadMessage(n: Notice): boolean {
  return Boolean(n.unread && (n.from || n.danger));
}

export class Notices {
  private readonly items = new Map<Notice, HTMLElement>();
  private latest: Notice | undefined;
  private readonly box = $("notices");
  private recall = new Map<number, boolean>(); // whether each is unread, until the server has rendered them
  private filled = false; // the server has sent its list
  private readUpTo = 0;
  private readRows: number = firstRows;

  constructor(private readonly answer: (n: Notice) => Promise<boolean>, private readonly take: (s: Step) => Promise<void>, private readonly markRead: (seq: number, colleague?: string) => void, private readonly changed: () => void, private readonly askForRows: (rows: number) => void) {
    $("told-older").addEventListener("click", (): void => this.grow(this.readRows + olderRows));
    this.box.addEventListener("toggle", (): void => {
      if (this.regroup()) $("told").scrollTop = 0;
      this.readIfShown();
    });
    onAttention((): void => this.readIfShown());
    $("latest-reply").addEventListener("click", () => void this.replyToLatest());
    $("latest").addEventListener("click", (e: MouseEvent): void => {
      const n = this.latest;
      if (n?.from && e.target instanceof HTMLAnchorElement) setTimeout((): void => this.readMessage(n)); // after the link is followed
    });
  }

  /** Replies to the colleague's message in the top bar, which stays there if no reply is sent. */
  private async replyToLatest(): Promise<void> {
    const message = this.latest;
    if (!message?.from || !(await this.answer(message))) return;

    this.readMessage(message);
    if (document.activeElement === document.body) $("dock").focus();
  }

  private readMessage(message: Notice): void {
    message.unread = false;
    const seq = message.seq ?? 0;
    const coversUnread = this.list.some((n) => n.unread && n.from === message.from && (n.seq ?? 0) < seq);
    if (!coversUnread) this.markRead(seq, message.from);
    this.mark();
  }

  /** Marks everything as read if the user can see the list, and updates the count. */
  private readIfShown(): void {
    this.regroup();
    if (this.box.matches(":popover-open") && hasAttention()) {
      for (const n of this.list) n.unread = false;

      const newest = Math.max(0, ...this.list.map((n) => (n.waits && n.seq) || 0));
      if (this.filled && newest > this.readUpTo) {
        this.readUpTo = newest;
        this.keepListed();
        this.markRead(newest);
      }
    }
    this.mark();
  }

  /** Moves unread rows under "New", where they stay until the list closes. Reports whether any row moved. */
  private regroup(): boolean {
    const isOpen: boolean = this.box.matches(":popover-open");
    let moved: boolean = false;
    for (const [n, li] of this.items) {
      const isNew: boolean = $("told-new").contains(li);
      if (isOpen ? isNew || !n.unread : !isNew) continue;

      this.place(n, li, isOpen);
      moved = true;
    }
    return moved;
  }

  /** Inserts a row into the list for its kind, which is sorted newest first. */
  private place(n: Notice, li: HTMLElement, isNew: boolean): void {
    const rows: HTMLElement = $(`${isNew ? "told-new" : "told"}-${n.name ? "colleagues" : "desk"}`);
    const newer: Notice | undefined = this.list.find((other: Notice): boolean => other.at > n.at && this.items.get(other)?.parentNode === rows);
    if (newer) this.items.get(newer)?.after(li);
    else rows.prepend(li);
  }

  /** Keeps the server from dropping the listed rows once they are read. */
  private keepListed(): void {
    const waiting: Notice[] = this.list.filter((n: Notice): boolean => Boolean(n.waits));
    const messages: number = waiting.filter((n: Notice): boolean => Boolean(n.name)).length;
    this.grow(Math.ceil(Math.max(messages, waiting.length - messages) / firstRows) * firstRows); // in steps, to ask seldom
  }

  private grow(rows: number): void {
    if (rows <= this.readRows) return;
    this.readRows = rows;
    this.askForRows(rows);
  }

  /** Takes the server's list. Items that stay keep their elements, and with them the focus. */
  fill(frames: NoticeFrame[], hasOlder: boolean): void {
    if (!hasOlder && document.activeElement === $("told-older")) $("told").focus();
    $("told-older").hidden = !hasOlder;

    const listed = new Map(frames.map((f) => [f.seq, f]));
    for (const n of this.list) {
      const f = listed.get(n.seq ?? 0);
      if (f && noticeOf(f).text === n.text) {
        if (n.waits && !f.unread) n.unread = false;
        n.bellOnly = f.bell_only ?? false;
        listed.delete(f.seq);
      } else if (f || n.waits || this.recall.has(n.seq ?? 0)) this.remove(n);
    }

    for (const f of listed.values()) {
      const n = noticeOf(f);
      this.append({ ...n, unread: Boolean(f.unread || this.recall.get(f.seq)), earlier: n.routine ?? false });
    }

    this.recall.clear();
    this.filled = true;
    this.readIfShown();
  }

  /** Lists the notifications for the server to render again. The next fill removes those that it omits. */
  startRecall(): number[] {
    this.recall = new Map(this.save().recall);
    return [...this.recall.keys()];
  }

  save(): SavedNotices {
    const passing = this.list.filter((n) => n.seq && !n.waits).map((n): [number, boolean] => [n.seq ?? 0, Boolean(n.unread && !n.bellOnly)]);
    return { recall: [...this.recall, ...passing], unsent: this.list.filter((n) => n.unsent) };
  }

  /** What another page of the tab had. */
  restore(saved: SavedNotices): void {
    this.recall = new Map(saved.recall);
    for (const n of saved.unsent) this.append(n);
    this.mark();
  }

  get list(): Notice[] {
    return [...this.items.keys()].sort((a, b) => a.at - b.at);
  }

  /** The number of colleagues' messages that still need the user's attention. */
  get unreadMessages(): number {
    return this.list.filter((n: Notice): boolean => Boolean(n.unread && n.from && !n.bellOnly)).length;
  }

  add(text: string, more: Omit<Notice, "at" | "text"> = {}): void {
    // The estimate of the desk's time may be slightly behind.
    const n = { at: Math.max(deskNow(), this.list.at(-1)?.at ?? 0), text, unread: true, ...more };
    const listed = this.list.find((other) => n.seq && other.seq === n.seq);
    if (listed) listed.earlier = false;
    else this.append(n);
    if (n.routine) this.expireLater(listed ?? n);
    this.readIfShown();
    if (!n.silent && n.while?.[1] !== "offered") announce(text); // an offer is announced when it rings
  }

  /** Removes the notification with a topic, because it is no longer true. */
  withdraw(topic: string): void {
    for (const n of this.list) if (n.topic === topic) this.remove(n);
    this.mark();
  }

  private expireLater(n: Notice): void {
    setTimeout((): void => {
      if (this.isInUse(n)) return this.expireLater(n);
      n.earlier = true;
      this.mark();
    }, routineMs);
  }

  /** Reports whether a notification is in the top bar, under the pointer or with the focus. */
  private isInUse(n: Notice): boolean {
    return n === this.latest && $("latest").matches(":hover, :focus-within");
  }

  /** Removes offers that are no longer open, and marks alerts about a finished wait as read. */
  outdate(row: (chat: number) => Row | undefined, offered: Row[]): void {
    for (const n of this.list) {
      if (!n.while) continue;

      const [chat, state] = n.while;
      const r = row(chat);
      if (state === "offered" || state === "withdrawn") {
        const current = offered.some((offer) => offer.chat === chat) ? "offered" : "withdrawn";
        if (state === current) continue;
        this.remove(n);
      } else {
        n.promised ??= r?.promised ?? 0;
        const gotMoreTime: boolean = !n.danger && (r?.promised ?? 0) > n.promised;
        const stillWaiting = r?.state === state && r.waits + r.promised > 0 && !gotMoreTime;
        if (stillWaiting || !n.unread) continue;
        if (n.waits) n.earlier = true;
        else n.unread = false;
      }
      this.mark();
    }
  }

  /** Opens the list: somebody has asked for what it says. */
  open(): void {
    if (!this.box.matches(":popover-open")) this.box.showPopover();
    this.regroup();
    [...this.items.values()].at(-1)?.scrollIntoView({ block: "nearest" });
  }

  private append(n: Notice): void {
    for (const old of this.list) if (n.topic && old.topic === n.topic && !old.danger) this.remove(old);

    const li = make("li");
    const said = make(n.danger ? "strong" : "span", "", n.text);
    said.dir = "auto";
    li.append(make("time", "muted", dayAndTime(n.at).replace("Today, ", "") + " "), said);
    if (n.link) li.append(" ", this.link(n.link));
    if (n.from) {
      // The form closes the list.
      const reply = () => void this.answer(n).then(() => (this.open(), answer.focus()));
      const answer = button("quiet small", "Reply", reply, "Reply to " + (n.name ?? n.from));
      li.append(" ", answer);
    }
    if (n.steps?.length) li.append(stepButtons(n.steps, (s) => void this.take(s)));
    this.place(n, li, false);
    this.items.set(n, li);

    const sameKind = this.list.filter((other) => !other.name === !n.name && !isUnreadMessage(other) && !other.waits && !other.unsent);
    if (!n.name && sameKind.length >= limit) $("told-capped").hidden = false;
    for (const old of sameKind.slice(0, -limit)) this.remove(old);
  }

  private remove(n: Notice): void {
    this.items.get(n)?.remove();
    this.items.delete(n);
  }

  private mark(): void {
    const unread = this.list.filter((n) => n.unread);
    $("told-none").hidden = this.items.size > 0;
    setText($("notices-new"), unread.length ? String(unread.length) : "");
    this.changed();

    // Routine notifications displace no others, and those that link to a ticket or a list don't displace a colleague's message.
    const isPressing = (n: Notice) => !!n.from || !n.link || !!n.link?.path.startsWith("/chats/");
    const news = unread.filter((n) => !n.earlier && !n.bellOnly);
    const lasting: Notice[] = news.filter((n: Notice): boolean => !n.routine);
    const newest = lasting.some(isUnreadMessage) ? lasting.findLast(isPressing) : lasting.at(-1);
    const last = news.findLast((n) => n.danger) ?? newest ?? news.find((n: Notice): boolean => this.isInUse(n)) ?? news.at(-1);
    if (last === this.latest) return;
    this.latest = last;
    $("latest-reply").hidden = !last?.from;
    $("latest-reply").ariaLabel = last?.from ? `Reply to ${last.name ?? last.from}` : null;
    $("latest").title = last?.text ?? "";
    $("latest").replaceChildren(...(last ? [last.text] : []), ...(last?.link ? [" ", this.link(last.link)] : []));
  }

  private link(to: Link): HTMLAnchorElement {
    const a = make("a", "", to.label);
    a.href = to.path;
    return a;
  }
}
