// SPDX-License-Identifier: Apache-2.0

// Forgets an ended chat that nobody uses, after a warning. The times are stored with the chat, so
// that a page load does not restart them.

import { $, button, holdsFocus, make } from "../shared/dom";
import { idleMs, watchIdle } from "../shared/idle";
import { AnswerWait } from "./answerwait";
import type { ChatModel } from "./model";
import { type ChatStorage, type Ending, forgetAt } from "./savedchat";
import { t } from "./texts";

const warnMs = 2 * 60_000;
const lingerMs = 10_000; // for which the warning stays while the patron may be heading for its button
const storeMs = 1000; // minimum interval between writes of the last use

export interface ExpiryHandlers {
  /** Reports whether the chat is on screen. */
  visible(): boolean;
  /** Returns the read marker. */
  readUpTo(): number;
  /** Reports whether the page is still asking the desk what the patron did on other sites. */
  checking(): boolean;
  announce(text: string): void;
  /** Takes the focus from the warning, which is about to go. */
  focus(): void;
  forget(): void;
}

export class Expiry {
  readonly answerWait: AnswerWait;
  private ending: Ending | undefined;
  private usedAt: number;
  private settling: boolean = false; // the ending is new, and a backlog of events may yet undo it
  private announced: boolean = false;
  private readonly warning: HTMLElement = make("div", "expiry");

  constructor(
    private readonly storage: ChatStorage,
    signal: AbortSignal,
    private readonly on: ExpiryHandlers,
  ) {
    this.ending = storage.chat?.ending;
    this.usedAt = storage.chat?.usedAt ?? 0;

    this.answerWait = new AnswerWait(storage, storage.chat?.handedOver === true, signal, {
      readUpTo: on.readUpTo,
      checking: on.checking,
      returned: (at: number): void => {
        this.usedAt = Math.max(this.usedAt, at);
        storage.update({ usedAt: this.usedAt });
      },
    });

    const text = make("p", "", t("clear.soon"));
    text.id = "expiry-text";
    const keep = button("main small", t("clear.keep"), (): void => this.hideWarning());
    keep.id = "expiry-keep";
    keep.setAttribute("aria-describedby", text.id);
    this.warning.append(text, keep);

    watchIdle(signal, this.check.bind(this), this.used.bind(this));
    signal.addEventListener("abort", (): void => this.warning.remove());
  }

  /** Starts the timeout, unless it already runs for this ending. */
  start(model: ChatModel): void {
    this.answerWait.start(model);

    const id = `${model.endedAt} ${model.writableUntil}`;
    if (id === this.ending?.id) return;

    const afterEnd = model.msUntil(model.endedAt) + idleMs;
    const writable = model.msUntil(model.writableUntil);
    this.ending = { id, keepUntil: Date.now() + Math.max(afterEnd, writable) };
    this.settling = true;
    this.storage.update({ ending: this.ending });
  }

  /** Cancels the timeout, because the chat is running. */
  cancel(): void {
    if (!this.ending) return;

    this.ending = undefined;
    this.storage.update({ ending: undefined });
    this.hideWarning();
  }

  /** Warns, or forgets the chat, if it is time to. */
  check(): void {
    if (this.storage.suspended) return;

    this.answerWait.settle();
    this.usedAt = Math.max(this.usedAt, this.storage.chat?.usedAt ?? 0);
    const left = forgetAt(this.ending, this.usedAt, this.answerWait.until) - Date.now();
    if (left > warnMs) {
      this.announced = false;
      if (Date.now() - this.usedAt > lingerMs && !holdsFocus(this.warning)) this.hideWarning();
    } else if (left > 0) {
      this.warn();
    } else if (!this.settling) {
      this.on.forget();
    }
    this.settling = false;
  }

  private used(event: Event): void {
    this.usedAt = Date.now();
    if (this.usedAt - (this.storage.chat?.usedAt ?? 0) > storeMs) this.storage.update({ usedAt: this.usedAt });

    // Hiding the warning would move a button from under the pointer, or away from the Tab key.
    const tabbing = event instanceof KeyboardEvent && (event.key === "Tab" || event.key === "Shift");
    const onWarning = event.composedPath().includes(this.warning);
    if (event.type !== "pointerdown" && !tabbing && !onWarning) this.hideWarning();
  }

  private warn(): void {
    if (!this.warning.isConnected) $("compose").before(this.warning);
    if (this.announced || !this.on.visible()) return;

    this.announced = true;
    this.on.announce(`${t("clear.soon")}\n${t("clear.keep")}`);
  }

  private hideWarning(): void {
    if (holdsFocus(this.warning)) this.on.focus();
    this.warning.remove();
  }
}
