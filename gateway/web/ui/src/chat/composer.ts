// SPDX-License-Identifier: Apache-2.0

// The field in which the patron writes messages.

import { $, codePoints, composing, maxText, setText } from "../shared/dom";
import { keepScrollPosition } from "../shared/logend";
import { focusInFrame } from "./framefocus";
import { count, t } from "./texts";

const typingMs = 4000; // while the patron types the desk is told once in this time

export interface ComposerHandlers {
  send(text: string): void;
  /** The patron has begun to type, types on, or has emptied the field. */
  typing(on: boolean): void;
  /** The text has changed. */
  draft(text: string): void;
}

export class Composer {
  private readonly field = $<HTMLTextAreaElement>("text");
  private typingSentAt = 0;

  constructor(signal: AbortSignal, private readonly on: ComposerHandlers) {
    $("compose").addEventListener("submit", (e) => (e.preventDefault(), this.send()), { signal });
    this.field.addEventListener("input", () => this.onInput(), { signal });
    this.field.addEventListener(
      "keydown",
      (e) => {
        if (e.key === "Enter" && !e.shiftKey && !composing(e)) {
          e.preventDefault();
          this.send();
        }
      },
      { signal },
    );
  }

  /** Shows the field, or hides it when nothing can be written. */
  enable(on: boolean): void {
    $("compose").hidden = !on;
    this.field.disabled = !on;
  }

  get enabled(): boolean {
    return !this.field.disabled;
  }

  focus(): void {
    focusInFrame(this.field);
  }

  /** Puts a text into the field, as on the page before. */
  fill(text: string): void {
    this.field.value = text;
    this.fit();
  }

  private onInput(): void {
    this.fit();
    const text = this.field.value;
    this.on.draft(text);
    const on = text.trim() !== "";
    if (on && Date.now() - this.typingSentAt < typingMs) return;
    if (!on && this.typingSentAt === 0) return;
    this.typingSentAt = on ? Date.now() : 0;
    this.on.typing(on);
  }

  /** Makes the field as high as its text, and says if that is too long. */
  private fit(): void {
    const { style, value } = this.field;
    keepScrollPosition($("scroll"), (): void => {
      style.blockSize = "auto";
      if (value) style.blockSize = this.field.scrollHeight + 2 + "px";
    });
    const n = codePoints(value);
    setText($("compose-error"), n > maxText ? t("too.long", { n: count(n), max: count(maxText) }) : "");
  }

  private send(): void {
    const text = this.field.value.trim();
    if (!text || !this.enabled || codePoints(text) > maxText) return;
    this.fill("");
    this.on.draft("");
    this.typingSentAt = 0;
    this.on.send(text);
    this.focus();
  }
}
