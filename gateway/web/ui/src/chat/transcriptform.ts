// SPDX-License-Identifier: Apache-2.0

// The form to have a link to the transcript mailed when the chat is over.

import { newId, type Outcome } from "../shared/api";
import { $, clearErrorOnInput, looksLikeEmail, setText, showAddress } from "../shared/dom";
import { addressQuestion } from "./addressquestion";
import { type Key, t } from "./texts";

export class TranscriptForm {
  private short = ""; // the address of which it was asked whether it is complete
  private id: string = ""; // of the request, until it has succeeded

  /** @param sent says that a link was emailed before. */
  constructor(
    signal: AbortSignal,
    private sent: boolean,
    private readonly submit: (email: string, id: string) => Promise<Outcome<unknown>>,
  ) {
    this.clear();
    this.field.value = "";
    $("letter").addEventListener("submit", (e) => (e.preventDefault(), void this.send()), { signal });
    clearErrorOnInput(this.field, $("letter-note"), signal);
    $("letter-cancel").addEventListener("click", () => this.close(), { signal });
  }

  /** Shows the form, filled in with the address that the reader has given before. */
  open(email: string): void {
    this.clear();
    this.field.value ||= email;
    $("letter").hidden = false;
    $("letter-hint").hidden = !this.sent;
    this.field.setAttribute("aria-describedby", this.sent ? "letter-note letter-hint" : "letter-note");
    this.field.focus();
  }

  /** Hides the form and what it said. */
  clear(): void {
    $("letter").hidden = $("letter-hint").hidden = true;
    this.field.removeAttribute("aria-invalid");
    setText($("letter-note"), "");
    setText($("letter-done"), "");
    showAddress($("letter-address"), "");
  }

  /** Removes an address that staff have replaced. */
  forget(email: string): void {
    if (this.field.value.trim() === email) this.field.value = "";
    if ($("letter-address").textContent === email) this.clear();
  }

  private get field(): HTMLInputElement {
    return $<HTMLInputElement>("letter-email");
  }

  /** Hides the form and moves the focus back to the button that opened it. */
  private close(): void {
    this.clear();
    $($("copies").hidden ? "copy" : "mail").focus();
  }

  private async send(): Promise<void> {
    const button = $<HTMLButtonElement>("letter-send");
    const email = this.field.value.trim();
    if (button.hasAttribute("aria-disabled")) return;
    if (!looksLikeEmail(email)) return this.showError("need.email");
    const doubt = addressQuestion(email);
    if (doubt && email !== this.short) {
      this.short = email;
      return this.showError(doubt);
    }
    button.setAttribute("aria-disabled", "true"); // with the property disabled it would lose the focus
    this.id ||= newId();
    const got = await this.submit(email, this.id);
    if (got.ok) {
      this.id = "";
      this.sent = true;
    }
    button.removeAttribute("aria-disabled");
    if ($("letter").hidden) return; // the chat was reopened meanwhile
    if (!got.ok) return this.showError(errorTexts[got.problem.code] ?? "contact.failed");
    this.close();
    setText($("letter-done"), t("letter.done"));
    showAddress($("letter-address"), email);
    $("letter-hint").hidden = false;
  }

  private showError(why: Key): void {
    setText($("letter-note"), t(why));
    this.field.setAttribute("aria-invalid", String(why === "need.email"));
    this.field.focus();
  }
}

const errorTexts: Record<string, Key> = { invalid: "need.email", throttled: "letter.throttled", conflict: "letter.not.kept", "no-mail": "letter.unavailable" };
