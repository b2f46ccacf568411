// SPDX-License-Identifier: Apache-2.0

// The lines of the open chat, with what the desk says between them. Of several notices in a row only the last is shown at first.

import type { Chat, Draft, Told } from "./chat";
import { KeyedList } from "../shared/keyedlist";
import { LogEnd } from "../shared/logend";
import { removeButton, updateTabStop } from "./remove";
import { clock, span } from "./time";
import { stepButtons } from "./steps";
import type { Head, Line, Step } from "./wire";
import { $, button, make, withLinks } from "../shared/dom";
import { fileLink } from "../shared/file";
import { icon } from "../staff/icon";

interface Item {
  key: string;
  kind: string; // class names
  dress: (li: HTMLElement, item: Item) => void;
  folds?: boolean; // a notice
  beforeClaim?: boolean; // a notice from before the assignee took the chat
  line?: Line;
  follows?: boolean; // the line before is by the same person
  untimed?: boolean; // the previous message shows the same time and status
  back?: () => HTMLElement; // makes the button that takes it back
}

/** For so long after a message is sent, the button that takes it back is in sight. Later it shows under the pointer, and with the focus. */
const freshMs = 20_000;

/** Reports whether a line is another person's message or note, and so can be unread. */
export function isIncoming(l: Line): boolean {
  return !l.mine && l.from !== "system";
}

export class Lines {
  /** The desk can't confirm anything now. */
  held = false;
  private readonly unfolded = new Set<string>();
  private wrote = 0;
  readonly end: LogEnd = new LogEnd($("pane-log"), $("pane-newer"), (): number => this.readUpTo());
  private readonly list = new KeyedList<Item>($("pane-lines"), (i) => i.key, (i) => make("li", i.kind), (li, i) => i.dress(li, i));

  constructor(private readonly take: (s: Step) => void, private readonly takeBack: (l: Line) => void, private readonly readUpTo: () => number) {}

  /** Begins anew, for another chat. */
  clear(): void {
    this.unfolded.clear();
    this.wrote = 0;
    this.list.clear();
    this.end.follow();
  }

  /** Goes to the end, even past unread messages. */
  follow(): void {
    this.end.follow();
  }

  /** The progress bar of a file that is being sent. */
  bar(id: string): HTMLProgressElement | null | undefined {
    return this.list.get("d" + id)?.querySelector("progress");
  }

  draw(c: Chat, h: Head): void {
    this.list.show(this.folded(this.items(c, h), () => this.draw(c, h)));
    updateTabStop();
    this.end.settle();
  }

  private items(c: Chat, h: Head): Item[] {
    const items: Item[] = [];
    const told = (after: number) => {
      for (const [i, t] of c.told.entries()) {
        if (t.after !== after) continue;
        items.push({ key: `t${i}-${t.text}`, kind: "told" + (t.bad ? " bad" : ""), folds: !t.bad && !t.pinned && !t.steps.length, beforeClaim: t.claimed < h.claimed, dress: (li) => this.sentence(li, t) });
      }
    };
    const first = c.lines[0]?.n ?? 1;
    for (const t of c.told) if (t.after < first) t.after = Math.max(0, first - 1);
    if (first > 1) items.push(omittedItem(h));
    told(first - 1);
    const last = c.lines.findLast((l) => l.mine && !l.note && !l.redacted);
    if (c.drafts.length) this.wrote = Date.now();
    for (const l of c.lines) {
      const kind = l.note ? "staff-note" : l.from === "system" ? "told" : l.mine ? "mine" : l.from;
      items.push({ key: "l" + l.n, kind, folds: kind === "told", line: l, dress: (li, i) => line(li, l, h, i), ...(l.removable && { back: () => this.back(l, l === last) }) });
      told(l.n);
    }
    if (h.claimed && h.owner) {
      const next = items.findIndex(({ line }) => line && line.at >= h.claimed && line.n > 1);
      items.splice(next < 0 ? items.findLastIndex((i) => i.line || i.beforeClaim) + 1 : next, 0, claimedItem(h, c.lines));
    }
    for (const d of c.drafts) items.push({ key: "d" + d.id, kind: d.field === "note" ? "staff-note draft" : "mine draft", dress: (li) => draft(li, d, this.held) });
    for (const [i, item] of items.entries()) {
      const before = items[i - 1]?.line;
      const l = item.line;
      if (!l || l.from === "system") continue;
      item.follows = before !== undefined && sameSender(before, l);
      item.untimed = before !== undefined && item.follows && clock(l.at) === clock(before.at) && tickOf(l, h) === tickOf(before, h) && !l.redacted && !l.card_masked && l !== last;
    }
    return items;
  }

  private back(l: Line, fresh: boolean): HTMLElement {
    const b = removeButton(l, () => this.takeBack(l));
    if (fresh) b.animate({ opacity: [1, 1] }, Math.max(0, this.wrote + freshMs - Date.now()));
    return b;
  }

  /** Puts a button in the place of all notices of a row but the last. */
  private folded(items: Item[], again: () => void): Item[] {
    const out: Item[] = [];
    for (let i = 0; i < items.length; ) {
      let end = i;
      while (items[end]?.folds) end++;
      const key = "f" + (items[i]?.key ?? "");
      if (end - i < 3 || this.unfolded.has(key)) {
        end = Math.max(end, i + 1);
        out.push(...items.slice(i, end));
      } else {
        const n = end - i - 1;
        out.push({ key, kind: "told", dress: (li) => fold(li, n, () => (this.unfolded.add(key), again())) }, items[end - 1]!);
      }
      i = end;
    }
    return out;
  }

  private sentence(li: HTMLElement, t: Told): void {
    const key = [t.text, ...t.steps.map((s) => s.label)].join("\x00");
    if (li.dataset["key"] === key) return;
    li.dataset["key"] = key;
    const p = make("p", "text", t.text);
    li.replaceChildren(p);
    if (t.steps.length) li.append(stepButtons(t.steps, this.take));
  }
}

/** The notice above a chat that is too long to be sent whole. */
function omittedItem(h: Head): Item {
  const link = make("a", "", "Show earlier messages");
  link.href = `/chats/${h.chat}?all=1`;
  link.target = "_blank";
  return { key: "omitted", kind: "told", dress: (li) => li.firstChild ?? li.append(link) };
}

/** The divider where the assignee took the chat. It gives the wait only for the first reply. */
function claimedItem(h: Head, lines: Line[]): Item {
  const answeredBefore = lines.some((l) => l.from === "staff" && l.at < h.claimed);
  const wait = answeredBefore || h.gone ? "" : ` after ${span(h.claimed - h.opened)}`;
  const text = `${h.mine ? "You" : h.owner} claimed this chat${wait}`;
  return { key: text, kind: "told claimed", dress: (li) => li.firstChild ?? li.append(make("p", "text", text)) };
}

function fold(li: HTMLElement, n: number, open: () => void): void {
  const b = button("plain", `${n} earlier events`, open);
  if (li.textContent !== b.textContent) li.replaceChildren(b);
}

function sameSender(a: Line, b: Line): boolean {
  return a.from === b.from && a.mine === b.mine && a.note === b.note && (a.mine || a.by === b.by);
}

/** How far an own line has come. */
function tickOf(l: Line, h: Head): string {
  if (!l.mine || l.note) return "";
  return h.shown >= l.seq && l.seq > 0 ? "Seen" : "Sent";
}

function line(li: HTMLElement, l: Line, h: Head, { follows = false, untimed = false, back }: Item): void {
  const note = l.mine ? "Internal note" : `Internal note by ${l.by}`;
  const who = l.note ? note : l.mine ? "You" : l.from === "patron" ? h.who || "Guest" : l.by || "Desk";
  const tick = tickOf(l, h);
  const key = [who, l.text, l.at, tick, l.redacted, l.file?.url, follows, untimed, !back, h.zone].join("\x00");
  if (li.dataset["key"] === key) return;
  li.dataset["key"] = key;
  if (isIncoming(l)) li.dataset["seq"] = String(l.seq);
  li.classList.toggle("follows", follows);
  const meta = make("span", untimed ? "meta unseen" : "meta", clock(l.at, h.zone) + (l.redacted ? " · Redacted" : ""));
  if (l.card_masked) meta.append(" · Card number removed");
  if (tick) meta.append(" · ", make("span", "tick", tick));
  const text = make("p", "text");
  text.dir = "auto";
  text.append(...(l.file ? [fileLink(l.file, l.mine ? (l.id ?? "") : "")] : withLinks(l.text)));
  const by = make("span", follows ? "by unseen" : "by", who);
  if (l.note) by.prepend(icon("lock"));
  li.replaceChildren(by, text, meta);
  if (back) li.append(back());
}

function draft(li: HTMLElement, d: Draft, held: boolean): void {
  const state = held ? "not sent yet" : "sending…";
  if (li.dataset["key"] === state) return;
  li.dataset["key"] = state;
  const p = make("p", "text", d.file ? "" : d.text);
  p.dir = "auto";
  if (d.file) p.append(d.file);
  li.replaceChildren(make("span", "by", d.field === "note" ? "Internal note" : "You"), p, make("span", "meta", state));
}
