// SPDX-License-Identifier: Apache-2.0

// What the tabs of one person tell each other: what has been read, and which of them has just made a sound. How the person is
// comes from the desk.

import { hasAttention } from "./attention";
import { chosen } from "./kept";

/** How long an alert waits for another tab to report its message as seen. */
const alertDelayMs = 300;
const rememberSeenMs = 10_000;

interface Word {
  account: string;
  read?: number; // a chat
  seen?: number; // the event of a message
}

export class Tabs {
  private readonly channel = "BroadcastChannel" in window ? new BroadcastChannel("refdesk:board") : null;
  private readonly seenElsewhere = new Set<number>();

  constructor(private readonly account: string, read: (chat: number) => void) {
    this.channel?.addEventListener("message", (e: MessageEvent<Word>) => {
      if (e.data.account !== account) return;

      const { read: chat, seen } = e.data;
      if (chat) read(chat);
      if (seen) {
        this.seenElsewhere.add(seen);
        setTimeout((): boolean => this.seenElsewhere.delete(seen), rememberSeenMs);
      }
    });
  }

  read(chat: number): void {
    this.channel?.postMessage({ account: this.account, read: chat } satisfies Word);
  }

  /** Tells the other tabs that the user saw a message arrive in this one. */
  saw(seq: number): void {
    this.channel?.postMessage({ account: this.account, seen: seq } satisfies Word);
  }

  /** Calls alert, unless the user saw the message arrive in another tab. */
  unlessSeen(seq: number, alert: () => void): void {
    if (hasAttention()) return alert();

    setTimeout((): void => {
      if (!this.seenElsewhere.has(seq)) alert();
    }, alertDelayMs);
  }
}

/** Reports whether this tab may make a sound: true in one tab alone within the given time. */
export function soundsHere(what: string, ms: number): boolean {
  const now = Date.now();
  const [last, at] = chosen.read("sounded").split(" ");
  if (last === what && now - Number(at) < ms) return false;
  chosen.write("sounded", `${what} ${now}`);
  return true;
}
