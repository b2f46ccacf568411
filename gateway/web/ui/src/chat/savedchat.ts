// SPDX-License-Identifier: Apache-2.0

// What survives a reload of the page: the chat with its token, what the patron was writing, and what has not been sent yet. It is kept
// in the frame's sessionStorage, from the start of a chat on, or in memory where the browser forbids storage.
//
// sessionStorage ends with its tab, but browsers bring it back when somebody reopens a closed tab, and after a crash. The next person at
// a public computer shall find nothing: a chat that no page has looked after for some minutes is forgotten. expiry.ts forgets an ended
// chat that a page still shows.

import { idleMs } from "../shared/idle";
import type { OpenRequest } from "./wire";

export interface UnsentMessage {
  id: string;
  text: string;
  seen?: number; // seq of the last event that the page had when the patron sent it
}

export interface UnsentFile {
  id: string;
  name: string;
}

export interface Ending {
  id: string; // tells the endings of a reopened chat apart
  keepUntil: number; // by this browser's clock
}

/** An ended chat's wait for its patron; see answerwait.ts. It outlasts the Ending, which a replay of the events can renew. */
export interface Wait {
  end: number; // when the chat ended, by the desk's clock
  answer: number; // seq of the last answer
  until: number; // by this browser's clock; 0 once the wait is over
}

/** Returns when a chat is to be forgotten, which is never while it runs. */
export function forgetAt(ending: Ending | undefined, usedAt: number, waitsUntil: number): number {
  return ending ? Math.max(ending.keepUntil, usedAt + idleMs, waitsUntil) : Infinity;
}

export interface SavedChat {
  opening: OpenRequest; // repeated unchanged until the desk has answered
  chat?: string;
  epoch?: number;
  nodes: string[];
  unsent: UnsentMessage[];
  uploads?: UnsentFile[]; // that have not arrived yet
  draft?: string; // what stands in the message field
  read?: number; // seq of the last answer that the patron has seen
  silent?: boolean; // the patron has turned the sound off
  refocus?: boolean; // the page is reloading itself, and the message field had the focus
  over?: boolean;
  ending?: Ending | undefined;
  wait?: Wait | undefined;
  usedAt?: number | undefined; // the last click, key or scroll in the chat, or the patron's return to an unread answer
  emailOutdated?: boolean | undefined; // the address in opening has been replaced
  linkSent?: boolean; // a link to the transcript was emailed
  handedOver?: boolean; // it has just come from another site
  at?: number; // when a page last looked after it, in milliseconds since 1970
}

const keepMs = 15 * 60_000; // the desk ends a chat when its patron has been silent for as long
const keepOverMs = 5 * 60_000;
const touchMs = 20_000;

/** Reports whether a chat that a page last looked after at this time is to be forgotten. */
function abandoned(at: number, over: boolean): boolean {
  return Date.now() - at > (over ? keepOverMs : keepMs);
}

export class ChatStorage {
  /** Is called when the patron has read further, or a wait for them has begun or ended. */
  onRead: () => void = () => undefined;
  /** The last call of load found a chat whose time had run out. */
  expired: boolean = false;
  /** The browser has left this page. Until load or resume is called, what is stored belongs to the tab's other pages. */
  suspended: boolean = false;
  private current: SavedChat | null = null;
  private written: string | null = null;
  private suspendedAt: number = 0;

  constructor(private readonly key: string) {
    const touch = () => this.update({});
    setInterval(touch, touchMs);
    addEventListener("pagehide", (): void => {
      touch();
      this.suspended = true;
      this.suspendedAt = Date.now();
    });
    addEventListener("storage", (e: StorageEvent): void => {
      if (e.key === key) this.noteUseInOtherFrame();
    });
  }

  /** Continues after the back/forward cache, unless that would overwrite another page's changes. It reports whether it does. */
  resume(): boolean {
    this.suspended = this.outdated;
    return !this.suspended;
  }

  /** Reports whether the page was in the back/forward cache for too long to show its chat. One that the desk has lost is not saved. */
  get awayTooLong(): boolean {
    return abandoned(this.suspendedAt, !this.current || this.current.over === true);
  }

  /** Returns the chat that this tab has had, null if there is none. */
  load(): SavedChat | null {
    this.suspended = false;
    this.current = this.parse();
    const { at = Date.now(), over = false, ending, usedAt = 0, wait } = this.current ?? {};
    this.expired = abandoned(at, over) || Date.now() >= forgetAt(ending, usedAt, wait?.until ?? 0);
    if (this.expired) this.clear();
    return this.current;
  }

  save(chat: SavedChat): void {
    this.current = { ...chat, at: Date.now() };
    if (this.suspended) return;

    this.written = JSON.stringify(this.current);
    try {
      sessionStorage.setItem(this.key, this.written);
    } catch {
      // Storage is forbidden or full: the chat works, but a reload loses it.
    }
  }

  /** Changes a part of what is saved. After clear there is nothing to change. */
  update(part: Partial<SavedChat>): void {
    if (this.current) this.save({ ...this.current, ...part });
    if (part.read || part.wait) this.onRead();
  }

  clear(): void {
    this.current = null;
    if (this.suspended) return;

    this.written = null;
    try {
      sessionStorage.removeItem(this.key);
    } catch {
      // Storage is forbidden: there is nothing to remove.
    }
  }

  /** Reports whether the browser allows storage. Asking stores nothing. */
  get works(): boolean {
    try {
      return sessionStorage.length >= 0;
    } catch {
      return false;
    }
  }

  /** Returns what is saved now. */
  get chat(): SavedChat | null {
    return this.current;
  }

  /** Reports whether another page in this tab has changed what is saved, while the browser kept this one for its back button. */
  get outdated(): boolean {
    return this.read() !== this.written;
  }

  /** A page with both the inline chat and the button shows the chat twice. Using either one keeps it. */
  private noteUseInOtherFrame(): void {
    const other = this.parse();
    if (this.current && other?.chat === this.current.chat) this.current.usedAt = Math.max(this.current.usedAt ?? 0, other?.usedAt ?? 0);
  }

  private parse(): SavedChat | null {
    try {
      return JSON.parse(this.read() ?? "null") as SavedChat | null;
    } catch {
      return null;
    }
  }

  private read(): string | null {
    try {
      return sessionStorage.getItem(this.key);
    } catch {
      return this.written;
    }
  }
}
