// SPDX-License-Identifier: Apache-2.0

// The chats that the server keeps current for this page.

import type { Up } from "./wire";

const maxChats = 24; // as in the server
const retryMs = 2000;

export class Following {
  /** Whether the server has sent the chat, in the order of last use. */
  private readonly chats = new Map<number, boolean>();

  constructor(
    private readonly tell: (f: Up) => void,
    private readonly removed: (chat: number) => void,
  ) {
    setInterval((): void => this.request(), retryMs); // a request may have been throttled
  }

  /** Follows a chat, if necessary in place of the least recently used one. */
  add(chat: number): void {
    const received: boolean = this.chats.get(chat) ?? false;
    this.chats.delete(chat);
    for (const oldest of this.chats.keys()) if (this.chats.size >= maxChats) this.remove(oldest);

    this.chats.set(chat, received);
    if (!received) this.tell({ type: "open", chat });
  }

  remove(chat: number): void {
    if (!this.chats.delete(chat)) return;
    this.tell({ type: "shut", chat });
    this.removed(chat);
  }

  /** Records that the server has sent a chat. It returns false if the page no longer follows it. */
  receive(chat: number): boolean {
    if (this.chats.has(chat)) this.chats.set(chat, true);
    return this.chats.has(chat);
  }

  /** Asks a new connection for all chats. */
  reconnected(): void {
    for (const chat of this.chats.keys()) this.chats.set(chat, false);
    this.request();
  }

  private request(): void {
    const newestFirst = [...this.chats].reverse();
    for (const [chat, received] of newestFirst) if (!received) this.tell({ type: "open", chat });
  }
}
