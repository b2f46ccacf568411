// SPDX-License-Identifier: Apache-2.0

// The form for an e-mail address. The address is sent at once, so that it is kept if the reader does no more, and then shown in
// large letters to be confirmed or corrected, since a typo means that the answer is lost.

import { $, clearErrorOnInput, looksLikeEmail, setText, showAddress } from "../shared/dom";
import { addressQuestion } from "./addressquestion";
import { t } from "./texts";

export class ContactForm {
  given = ""; // the address that was sent, "" if none was

  checking = false; // an address was sent and waits to be confirmed or corrected
  private kept: Promise<unknown> = Promise.resolve(); // one address after the other, so that the last one holds
  private short = ""; // the incomplete address that the patron was warned about

  constructor(
    signal: AbortSignal,
    known: string, // the address from the start form, if any
    private readonly keep: (email: string) => Promise<unknown>,
    private readonly submit: (email: string) => Promise<boolean>,
    private readonly onChange: () => void,
  ) {
    this.reset();
    this.field.value = known;
    setText($("contact-note"), "");
    $("contact").addEventListener("submit", (e) => (e.preventDefault(), this.confirmAddress()), { signal });
    clearErrorOnInput(this.field, $("contact-note"), signal);
    $("contact-yes").addEventListener("click", () => void this.send(), { signal });
    $("contact-change").addEventListener("click", () => (this.showStep(true), this.field.focus()), { signal });
  }

  /** Asks for an address, again if one was given before. */
  reset(): void {
    this.given = "";
    this.showStep(true);
  }

  /** Asks for a correction of an address. */
  edit(email: string): void {
    this.reset();
    this.field.value = email;
    this.onChange();
    this.field.focus();
  }

  /** Removes an address that staff have replaced. */
  forget(email: string): void {
    showAddress($("contact-address"), "");
    if (this.field.value.trim() !== email) return;

    this.field.value = "";
    this.showStep(true);
  }

  show(wanted: boolean): void {
    $("contact").hidden = !wanted;
  }

  private get field(): HTMLInputElement {
    return $<HTMLInputElement>("contact-email");
  }

  private showStep(first: boolean): void {
    this.checking = !first;
    $("contact-ask").hidden = !first;
    $("contact-check").hidden = first;
  }

  private confirmAddress(): void {
    const email = this.field.value.trim();
    const good = looksLikeEmail(email);
    const short = good && email !== this.short && addressQuestion(email);
    if (short) this.short = email;
    setText($("contact-note"), short ? t(short) : good ? "" : t("need.email"));
    if (!good || short) {
      this.field.setAttribute("aria-invalid", "true");
      this.field.focus();
      return;
    }
    this.field.removeAttribute("aria-invalid");
    showAddress($("contact-address"), email);
    this.showStep(false);
    $("contact-yes").focus();
    this.kept = this.kept.then(() => this.keep(email)); // what fails is sent again with the confirmation
  }

  private async send(): Promise<void> {
    const button = $<HTMLButtonElement>("contact-yes");
    if (button.hasAttribute("aria-disabled")) return;
    button.setAttribute("aria-disabled", "true"); // with the property disabled it would lose the focus
    const email = this.field.value.trim();
    await this.kept;
    const good = await this.submit(email);
    button.removeAttribute("aria-disabled");
    setText($("contact-note"), good ? "" : t("contact.failed"));
    this.showStep(true);
    if (good) {
      this.given = email;
      this.field.value = "";
    }
    this.onChange();
    if (!good) this.field.focus();
  }
}
