// SPDX-License-Identifier: Apache-2.0

// The open tabs of a site share a chat. They talk over a BroadcastChannel, which browsers keep within one site: only chat pages of this
// desk that the same site shows can hear it. A channel stores nothing, so the last tab takes the chat with it.

import type { SavedChat } from "./savedchat";

export type TabMessage =
  | { type: "ask" } // a page without a chat asks for one
  | { type: "chat"; saved: SavedChat } // a chat that goes on
  | { type: "forget"; chat: string } // the patron has ended or cleared it
  | { type: "read"; chat: string; seq: number } // the patron has seen the answers up to this seq
  | { type: "silent"; chat: string; on: boolean }; // the patron has turned the sound off, or on

export class OtherTabs {
  private channel: BroadcastChannel | null = null;

  constructor(name: string, on: (message: TabMessage) => void) {
    try {
      this.channel = new BroadcastChannel(name);
      this.channel.onmessage = (m: MessageEvent<TabMessage>) => on(m.data);
    } catch {
      // The browser forbids it: each tab has a chat of its own.
    }
  }

  tell(message: TabMessage): void {
    this.channel?.postMessage(message);
  }

  /** Tells the other tabs of a chat. What was being written or sent stays with this one. */
  share(saved: SavedChat): void {
    const { opening, chat, epoch, nodes, read, silent, ending, wait, usedAt, emailOutdated } = saved;
    this.tell({ type: "chat", saved: { opening, nodes, ending, wait, usedAt, emailOutdated, unsent: [], ...(chat && { chat }), ...(epoch && { epoch }), ...(read && { read }), ...(silent && { silent }) } });
  }
}
