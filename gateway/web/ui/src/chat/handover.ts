// SPDX-License-Identifier: Apache-2.0

// The chat page's part in taking a chat from one listed site to another; gateway/web/widget/handover.go explains the code. The library's
// page always holds a fresh one, so that no link has to wait.

import type { HostPage } from "./hostpage";
import type { ChatStorage, SavedChat } from "./savedchat";

const renewMs = 20_000; // a code works for a minute, which leaves the next page time to load
const offerMs = 8000;
const clearTries = 11; // about 17 minutes, after which other sites have dropped a chat that no page shows
const takeMs = 60_000; // a code works once, so there is no second try

/** What the desk says beside a code. */
export interface Offer {
  code?: string;
  read: number; // up to this seq the patron has seen the chat, on whatever site
  received?: number; // up to this seq a page has acknowledged it
  left: boolean; // the patron has ended or cleared it
  cleared?: boolean;
  over: boolean;
}

export class Handover {
  constructor(
    private readonly host: HostPage,
    private readonly storage: ChatStorage,
    private readonly onOffer: (offer: Offer) => void,
  ) {
    // A hidden page needs no code, but must learn that its ended chat was read or cleared elsewhere.
    setInterval(() => void ((document.hidden && !storage.chat?.over) || this.offer()), renewMs);
    storage.onRead = () => void (document.hidden || this.offer());
  }

  /** Asks the desk about the chat, if there is one, and gives the library's page a new code. */
  async offer(): Promise<Offer | null> {
    const saved = this.storage.chat;
    if (!saved?.chat) return null;
    const framed: boolean = this.host.framed;
    const body = { site: framed ? this.host.origin : location.origin, read: saved.read, used: saved.usedAt };
    const offer = await post<Offer>("/" + saved.chat, body, offerMs, saved.opening.token);
    if (!offer || this.storage.chat?.chat !== saved.chat) return null;
    if (framed) this.host.send({ type: "code", code: offer.code ?? "" });
    this.onOffer(offer);
    return offer;
  }

  /** Uses up a code, and returns its chat; null if the desk refuses it. */
  async take(code: unknown, from: unknown): Promise<SavedChat | null> {
    const got = await post<Omit<SavedChat, "nodes" | "unsent">>("", { code, from }, takeMs);
    return got && { ...got, nodes: [], unsent: [], handedOver: true };
  }
}

/** Marks a chat as cleared at the desk, so that other sites forget it. While the desk is unreachable it retries, and stores nothing. */
export async function markCleared(chat: string, token: string): Promise<void> {
  for (let tries = 0; tries < clearTries; tries++) {
    const status: number = (await request(`/${chat}/clear`, {}, offerMs, token, true))?.status ?? 0;
    if (status !== 0 && status !== 429 && status < 500) return;
    await new Promise((again) => setTimeout(again, 1000 * 2 ** tries));
  }
}

/** Clears a chat that had ended before the desk learnt that its patron had left. Other sites would show it otherwise. */
export async function clearIfOvertaken(chat: string, token: string): Promise<void> {
  const offer = await post<Offer>("/" + chat, { site: location.origin }, offerMs, token);
  if (offer?.over && !offer.left) await markCleared(chat, token);
}

async function post<T>(path: string, body: unknown, answerMs: number, token?: string): Promise<T | null> {
  const answer = await request(path, body, answerMs, token);
  return answer?.ok ? ((await answer.json().catch(() => null)) as T | null) : null;
}

/** Asks the node that this page came from, since it answers only its own pages. With keepalive, the request outlives the page. */
async function request(path: string, body: unknown, answerMs: number, token?: string, keepalive = false): Promise<Response | null> {
  const late = new AbortController();
  setTimeout(() => late.abort(), answerMs);
  try {
    const headers = { Accept: "application/json", "Content-Type": "application/json", ...(token && { Authorization: "Bearer " + token }) };
    return await fetch("/handover" + path, { method: "POST", headers, body: JSON.stringify(body), signal: late.signal, keepalive });
  } catch {
    return null;
  }
}
