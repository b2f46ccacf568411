// SPDX-License-Identifier: Apache-2.0

// The FAQ editor's Link dialog.

import { $, button, make, setText } from "../shared/dom";
import { toURL } from "./faqaddress";

interface FAQ {
  question: string;
  library: string;
  url: string;
}

/** The link or selection that the dialog edits. */
export interface LinkTarget {
  text: string;
  url: string;
  insert(text: string, url: string, typedAddress: string): void; // text may be empty
  cancel(): void;
  remove?: (() => void) | undefined;
}

const searchDelayMs = 200;

export class LinkDialog {
  private readonly dialog: HTMLDialogElement = $("link-dialog");
  private readonly text: HTMLInputElement = $("link-text");
  private readonly address: HTMLInputElement = $("link-address");
  private readonly results: HTMLElement = $("link-faqs");
  private target: LinkTarget | null = null;
  private timer: number = 0;

  constructor(private readonly form: HTMLFormElement) {
    this.dialog.addEventListener("submit", (e: Event): void => this.insert(e));
    this.dialog.addEventListener("keydown", (e: KeyboardEvent): void => this.moveFocus(e));
    this.dialog.addEventListener("close", (): void => {
      if (!this.dialog.open) this.close()?.cancel();
    });
    $("link-remove").addEventListener("click", (): void => this.close()?.remove?.());
    $("link-cancel").addEventListener("click", (): void => this.dialog.close());

    this.address.addEventListener("input", (): void => {
      this.address.setCustomValidity("");
      clearTimeout(this.timer);
      this.timer = window.setTimeout((): void => void this.search(), searchDelayMs);
    });
  }

  open(target: LinkTarget): void {
    this.target = target;
    this.text.value = target.text;
    this.address.value = target.url;
    $("link-remove").hidden = !target.remove;
    this.address.setCustomValidity("");
    this.show([], "");

    // The field to start in must get the focus at once, or screen readers announce two.
    this.address.autofocus = this.text.value !== "";
    this.dialog.showModal();
  }

  private insert(e: Event): void {
    e.preventDefault();

    const oldURL = this.target?.url ?? "";
    const typed = this.address.value.trim();
    const url = toURL(typed) || (typed === oldURL ? oldURL : "");
    if (!url) {
      this.address.setCustomValidity("Choose an FAQ, or enter an address such as www.library.example.");
      this.address.reportValidity();
      return;
    }

    this.close()?.insert(this.text.value.trim(), url, typed);
  }

  /** Closes the dialog, and returns its target unless that has been dealt with. */
  private close(): LinkTarget | null {
    const { target } = this;
    this.target = null;
    this.dialog.close();
    return target;
  }

  private async search(): Promise<void> {
    const words = this.address.value;
    if (!words.trim() || toURL(words) || /^https?:/i.test(words)) return this.show([], "");

    const from = this.form.querySelector<HTMLInputElement>("[name=old]")?.value ?? "";
    const found: { faqs: FAQ[]; more: boolean } | null = await fetch(
      `/faqs/links/find?${new URLSearchParams({ q: words, from })}`,
    )
      .then((response: Response) => (response.ok ? response.json() : null))
      .catch((): null => null);
    if (words !== this.address.value) return;
    if (!found) return this.show([], "Couldn’t search the FAQs.");

    const count = found.faqs.length;
    if (count === 0) this.show([], "No published FAQ matches.");
    else if (found.more) this.show(found.faqs, `The first ${count} FAQs are below. Type more words to find others.`);
    else this.show(found.faqs, count === 1 ? "1 FAQ is below." : `${count} FAQs are below.`);
  }

  private show(faqs: FAQ[], status: string): void {
    const hadFocus = this.results.contains(document.activeElement);
    const choices = faqs.map((faq: FAQ): HTMLElement => {
      const choice = button("choice", "", (): void => this.choose(faq));
      choice.dir = "auto";
      choice.append(faq.question);
      if (faq.library) choice.append(" ", make("bdi", "badge", faq.library));
      return choice;
    });

    this.results.replaceChildren(...choices);
    this.results.hidden = choices.length === 0;
    setText($("link-status"), status);
    if (hadFocus) (choices[0] ?? this.address).focus();
  }

  private choose(faq: FAQ): void {
    clearTimeout(this.timer);
    this.address.value = faq.url;
    this.address.setCustomValidity("");
    this.text.value = this.text.value.trim() || faq.question;

    $("link-insert").focus();
    this.show([], "");
    $("link-status").append("Links to ", make("bdi", "", faq.question));
  }

  /** Lets the arrow keys move between Address and the FAQs below it. */
  private moveFocus(e: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
    const stops: HTMLElement[] = [this.address, ...this.results.querySelectorAll("button")];
    const index = stops.indexOf(e.target as HTMLElement);
    if (!step || index < 0 || e.isComposing) return;

    e.preventDefault();
    stops[index + step]?.focus();
  }
}
