// SPDX-License-Identifier: Apache-2.0

// Conceals a stored chat while the page asks the desk about it. The patron may have cleared it on
// another site, and the next person must not see it even briefly. The status and the message box
// stay, so that the chat is usable on a slow connection. A draft is concealed until the patron types.

import { $ } from "../shared/dom";

const maxMs = 3000; // the chat must stay usable if the desk does not answer
const awayMs = 60_000; // a page that was hidden for longer may have been frozen, and missed the chat's end

export class Curtain {
  private latest: Promise<unknown> | undefined;
  private hiddenAt: number = Date.now();

  /**
   * Create it before anything else listens for the page to become visible.
   *
   * @param ask asks the desk, and forgets the chat if it was cleared.
   * @param ended reports whether the page knows that its chat has ended.
   */
  constructor(
    private readonly ask: () => Promise<unknown>,
    ended: () => boolean,
    private readonly onOpen: () => void,
  ) {
    document.addEventListener("visibilitychange", (): void => {
      if (document.hidden) this.hiddenAt = Date.now();
      else if (ended() || Date.now() - this.hiddenAt > awayMs) void this.check();
      else void ask();
    });
    $("text").addEventListener("input", showDraft);
  }

  get closed(): boolean {
    return this.latest !== undefined;
  }

  /** Conceals the chat until the desk has answered. */
  async check(): Promise<void> {
    const answer = Promise.race([this.ask(), new Promise((resolve) => setTimeout(resolve, maxMs))]);
    this.latest = answer;
    $("app").classList.add("concealed");
    $("text").classList.add("draft-concealed");

    await answer;
    if (this.latest !== answer) return;

    this.latest = undefined;
    $("app").classList.remove("concealed");
    showDraft();
    this.onOpen();
  }
}

function showDraft(): void {
  $("text").classList.remove("draft-concealed");
}
