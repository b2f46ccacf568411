// SPDX-License-Identifier: Apache-2.0

// Keeps an ended chat with an unread answer while its page is hidden, as on a locked phone. Only the
// page's visibility counts. On a visible page, a minimised panel's unread count would draw the next person.

import type { ChatModel, Message } from "./model";
import type { ChatStorage, Wait } from "./savedchat";

const maxWaitMs = 3 * 60 * 60_000;

export interface AnswerWaitHandlers {
  /** Returns the read marker. */
  readUpTo(): number;
  /** Reports whether the page is still asking the desk what the patron did on other sites. */
  checking(): boolean;
  /** The patron came back to an unread answer at this time. */
  returned(at: number): void;
}

export class AnswerWait {
  private wait: Wait | undefined;
  private visibleSince: number; // Infinity while the page is hidden
  private read: number; // the read marker, without what was read here since the page became visible

  /** @param watched says that the patron has come from a visible page that showed the chat. */
  constructor(
    private readonly storage: ChatStorage,
    watched: boolean,
    signal: AbortSignal,
    private readonly on: AnswerWaitHandlers,
  ) {
    this.wait = storage.chat?.wait;
    this.read = storage.chat?.read ?? 0;
    this.visibleSince = watched ? 0 : Date.now();
    if (document.hidden) this.visibleSince = Infinity;

    document.addEventListener("visibilitychange", (): void => this.visibilityChanged(), { signal });
  }

  /** Until when the chat waits for its patron, or 0. */
  get until(): number {
    return this.wait?.until ?? 0;
  }

  /** Notes the chat's end, once. A page that has just woken learns of it only after it has shown the answer. */
  start(model: ChatModel): void {
    const end = Date.parse(model.endedAt);
    if (!end || end <= (this.wait?.end ?? 0)) return;

    const endedAt = Date.now() + model.msUntil(model.endedAt);
    const answer = model.messages.filter((m: Message): boolean => m.from === "staff").pop()?.seq ?? 0;
    const optedOut = this.storage.chat?.opening.keep_transcript === false;
    const waits = endedAt < this.visibleSince && !optedOut;
    this.store({ end, answer, until: waits ? endedAt + maxWaitMs : 0 });
    this.settle();
  }

  /** Ends the wait if the answer was read elsewhere, or if the page is visible. */
  settle(): void {
    if (!this.wait?.until) return;

    const unread = this.wait.answer > this.read;
    if (unread && (this.visibleSince === Infinity || this.on.checking())) return;

    if (unread && this.visibleSince < this.wait.until) this.on.returned(this.visibleSince);
    this.cancel();
  }

  cancel(): void {
    if (this.wait?.until) this.store({ ...this.wait, until: 0 });
  }

  /** Notes what the patron has read in another tab or site. Later reports may echo this page's own reading. */
  readElsewhere(seq: number): void {
    if (document.hidden || this.on.checking()) this.read = Math.max(this.read, seq);
  }

  private visibilityChanged(): void {
    if (document.hidden) {
      this.visibleSince = Infinity;
      this.read = this.on.readUpTo();
    } else {
      this.visibleSince = Math.min(this.visibleSince, Date.now());
    }
  }

  private store(wait: Wait): void {
    this.wait = wait;
    this.storage.update({ wait });
  }
}
