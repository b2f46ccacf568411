// SPDX-License-Identifier: Apache-2.0

// Follows the user's held messages in all chats, and quotes one in a notification when it expires or its
// chat leaves the page's lists. The desk deletes an expired message, so the tab keeps a copy until then.
// The copy also has the reason for holding it, which the desk gives only once.

import { newId } from "../shared/api";
import type { Notices } from "./notices";
import type { Answer, Down, Head, HeldText, Line } from "./wire";

interface Reason {
  text: string;
  refused: boolean; // the user could not write in the chat
}

interface Watched extends HeldText {
  reason?: Reason;
  reachable?: boolean; // this tab has listed or opened its chat
  settled?: "sent" | "discarded"; // editing discards it too
  notice?: string; // the topic of its notification, once it has one
}

/** What a page hands to the next one of its tab. */
export interface SavedHeld {
  seq: number;
  texts: Watched[];
}

export interface HeldHandlers {
  /** Reports whether a chat is open, or on one of the page's lists. */
  inReach(chat: number): boolean;
  /** Reports whether this page has opened a chat at any time. */
  wasOpened(chat: number): boolean;
  expired(chat: number): void;
}

/** Adds the notification that quotes a chat's unsent text. It has no button, because another patron's chat may be open. */
export function reportNotSent(notices: Notices, chat: number, text: string, topic: string = ""): void {
  notices.add(`Not sent in chat ${chat}: “${text}”`, { unsent: true, topic });
}

function isSame(a: HeldText, b: HeldText): boolean {
  return a.chat === b.chat && a.at === b.at && a.text === b.text;
}

export class HeldWatch {
  private texts: Watched[] = [];
  private readonly reasons = new Map<string, Reason>(); // by message ID; an answer may arrive before the list
  private seq = 0; // of the last list
  private dropped: number[] = []; // the chat of each message that was discarded since
  private current = false; // the desk has sent the list on this connection

  constructor(
    private readonly notices: Notices,
    private readonly on: HeldHandlers,
  ) {}

  save(): SavedHeld {
    return { seq: this.seq, texts: this.texts };
  }

  restore(saved: SavedHeld): void {
    this.seq = saved.seq;
    this.texts = saved.texts;
  }

  /** Suspends reports until the next list, which follows the events that the page has missed. */
  reconnected(): void {
    this.current = false;
    this.dropped = [];
  }

  /** Records why the desk has held the message with an ID. */
  takeAnswer(id: string, a: Answer): void {
    if (!a.held || !a.text) return;

    this.reasons.set(id, { text: a.text, refused: Boolean(a.refused) });
    this.attachReasons();
  }

  private attachReasons(): void {
    for (const t of this.texts) {
      const reason = this.reasons.get(t.id);
      if (reason) t.reason = reason;
    }
  }

  /** Returns why a message is held, if this tab was told and it still applies. */
  reasonFor(h: Head, text: string): string | undefined {
    const reason = this.texts.findLast((t: Watched): boolean => t.chat === h.chat && t.text === text)?.reason;
    return reason?.refused && h.writable ? undefined : reason?.text;
  }

  takeDropped(chat: number, seq: number): void {
    if (seq > this.seq) this.dropped.push(chat);
  }

  /** Settles the held messages that a line has delivered. */
  takeLine(chat: number, l: Line): void {
    if (!l.mine) return;

    for (const t of this.texts) {
      const delivers = l.text === t.text || (t.id !== "" && l.id === t.id);
      if (t.chat === chat && l.at >= t.at && delivers) this.settle(t, "sent");
    }
  }

  /** Settles a message that the user has edited or discarded on this page, before the desk confirms that. */
  discard(chat: number, text: string): void {
    const t = this.texts.findLast((t: Watched): boolean => t.chat === chat && t.text === text);
    if (t) this.settle(t, "discarded");
  }

  takeList({ seq = 0, at, held = [] }: Down & { type: "held" }): void {
    const gone = this.texts.filter((t: Watched): boolean => !held.some((h: HeldText): boolean => isSame(h, t)));
    for (const t of gone.filter((t: Watched): boolean => !t.settled)) {
      if (t.expires >= at || this.allDiscarded(t.chat, gone)) {
        this.settle(t, "discarded");
      } else {
        this.report(t);
        this.on.expired(t.chat);
      }
    }

    this.texts = held.map(
      (h: HeldText): Watched => ({ ...this.texts.find((t: Watched): boolean => isSame(h, t)), ...h }),
    );
    this.attachReasons();
    this.seq = seq;
    this.dropped = [];
    this.current = true;
    this.review();
  }

  /** Reports whether discards account for all that has gone from a chat unsent. A discard does not name its message. */
  private allDiscarded(chat: number, gone: Watched[]): boolean {
    const unsent = gone.filter((t: Watched): boolean => t.chat === chat && t.settled !== "sent");
    return this.dropped.filter((n: number): boolean => n === chat).length >= unsent.length;
  }

  /** Reports the messages whose chat has gone out of reach. Call it when the lists or the open chat change. */
  review(): void {
    if (!this.current) return;

    for (const t of [...this.texts].sort((a: Watched, b: Watched): number => a.at - b.at)) {
      if (this.on.inReach(t.chat)) t.reachable = true;
      else if (t.reachable || this.on.wasOpened(t.chat)) this.report(t);
    }
  }

  private report(t: Watched): void {
    if (t.settled || t.notice) return;

    t.notice = newId();
    reportNotSent(this.notices, t.chat, t.text, t.notice);
  }

  private settle(t: Watched, how: "sent" | "discarded"): void {
    t.settled = how;
    if (t.notice) this.notices.withdraw(t.notice);
  }
}
