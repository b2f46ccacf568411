// SPDX-License-Identifier: Apache-2.0

// The chat page's part in taking a chat from one listed site to another; gateway/web/widget/handover.go explains the code. The library's
// page always holds a fresh one, so that no link has to wait.

import type { HostPage } from "./hostpage";
import type { ChatStorage, SavedChat } from "./savedchat";

const renewMs = 20_000; // a code works for a minute, which leaves the next page time to load
const offerMs = 8000;
const takeMs = 60_000; // a code works once, so there is no second try

/** What the desk says beside a code. */
export interface Offer {
  code?: string;
  read: number; // up to this seq the patron has seen the chat, on whatever site
  left: boolean;
  over: boolean;
}

export class Handover {
  constructor(
    private readonly host: HostPage,
    private readonly storage: ChatStorage,
    private readonly onOffer: (offer: Offer) => void,
  ) {
    const renew = () => void (document.hidden || this.offer());
    setInterval(renew, renewMs);
    document.addEventListener("visibilitychange", renew);
    storage.onRead = renew;
  }

  /** Gives the library's page a new code, if there is a chat. */
  async offer(): Promise<Offer | null> {
    const saved = this.storage.chat;
    if (!saved?.chat || !this.host.framed) return null;
    const offer = await post<Offer>("/" + saved.chat, { site: this.host.origin, read: saved.read }, offerMs, saved.opening.token);
    if (!offer || this.storage.chat?.chat !== saved.chat) return null;
    this.host.send({ type: "code", code: offer.code ?? "" });
    this.onOffer(offer);
    return offer;
  }

  /** Uses up a code, and returns its chat; null if the desk refuses it. */
  async take(code: unknown, from: unknown): Promise<SavedChat | null> {
    const got = await post<Omit<SavedChat, "nodes" | "unsent">>("", { code, from }, takeMs);
    return got && { ...got, nodes: [], unsent: [] };
  }
}

/** Asks the node that this page came from, since it answers only its own pages. */
async function post<T>(path: string, body: unknown, answerMs: number, token?: string): Promise<T | null> {
  const late = new AbortController();
  setTimeout(() => late.abort(), answerMs);
  try {
    const headers = { Accept: "application/json", "Content-Type": "application/json", ...(token && { Authorization: "Bearer " + token }) };
    const answer = await fetch("/handover" + path, { method: "POST", headers, body: JSON.stringify(body), signal: late.signal });
    return answer.ok ? ((await answer.json()) as T) : null;
  } catch {
    return null;
  }
}
