// SPDX-License-Identifier: Apache-2.0

// The FAQ editor's Link dialog.

import { $, button, make, setText } from "../shared/dom";
import { escapeInline, markdownLink } from "../textbox/markdown";
import { replaceRange, saveSelection } from "../textbox/textbox";
import { blockMarker, lineRange, linkEnd } from "./faqline";

interface FAQ {
  question: string;
  library: string;
  url: string;
}

/** The part of the answer that the dialog replaces: a link, or the selection. */
interface Target {
  start: number;
  end: number;
  label: string; // Markdown
  url: string;
}

const searchDelayMs = 200;
const links = new RegExp(String.raw`(!?)\[((?:\\.|[^\\\[\]])*)(${linkEnd})`, "g");

/** Returns the URL for what was typed into Address, or "" if it is only words. */
function toURL(typed: string): string {
  // Right-to-left programs copy invisible direction marks, and Arabic keyboards have their own digits.
  const text = typed.replace(/[\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, "").trim();
  const number = text.replace(/[٠-٩۰-۹]/g, (digit: string): string => String(digit.charCodeAt(0) % 16));

  // Patrons cannot open an FAQ's staff page.
  if (text.startsWith(`${location.origin}/faq`)) return text.slice(location.origin.length).replace(/^\/faqs/, "/faq");
  if (/^(https?:\/\/|mailto:|tel:)\S|^\/[^/\s]/i.test(text)) return text;
  if (/^[^\s@/:]+@[^\s@/]+\.\p{L}{2,}$/u.test(text)) return `mailto:${text}`;
  if (/^\+?(?:[\s().-]*\d){6,}$/.test(number)) return `tel:${number.replace("(0)", "").replace(/[^+\d]/g, "")}`;
  if (/^([\p{L}\p{N}-]+\.)+\p{L}{2,}(:\d+)?([/?#].*)?$/u.test(text)) return `https://${text}`;
  return "";
}

/** Returns the link at the selection, or else the text that is selected in the selection's first line. */
function findTarget({ value, selectionStart, selectionEnd }: HTMLTextAreaElement): Target {
  const selected = value.slice(selectionStart, selectionEnd);
  const from = selectionEnd - selected.trimStart().length;
  const [lineStart, lineEnd] = lineRange(value, from);
  const line = value.slice(lineStart, lineEnd);
  const to = Math.min(from + selected.trim().length, lineEnd);

  for (const match of line.matchAll(links)) {
    const start = lineStart + match.index;
    const end = start + match[0].length;
    if (from >= end || to <= start) continue;

    const isImage = match[1] === "!";
    if (isImage) return { start: end, end, label: "", url: "" };
    return { start, end, label: match[2] ?? "", url: match[3]?.slice(2, -1) ?? "" };
  }

  const start = Math.max(from, lineStart + (blockMarker.exec(line)?.[0].length ?? 0));
  const end = Math.max(start, to);
  const label = value.slice(start, end);
  return { start, end, label, url: /^(https?:\/\/|www\.)\S+$/.test(label) ? label : "" };
}

/** Returns a label as the dialog shows it, without escapes and emphasis. */
function plainLabel(label: string): string {
  return label.replace(/^(\*+)(.+)\1$/, "$2").replace(/\\([!-/:-@[-`{-~])/g, "$1");
}

export class LinkDialog {
  private readonly dialog: HTMLDialogElement = $("link-dialog");
  private readonly text: HTMLInputElement = $("link-text");
  private readonly address: HTMLInputElement = $("link-address");
  private readonly results: HTMLElement = $("link-faqs");
  private target: Target = { start: 0, end: 0, label: "", url: "" };
  private timer: number = 0;
  private onCancel: (() => void) | null = null;

  constructor(private readonly answer: HTMLTextAreaElement) {
    this.dialog.addEventListener("submit", (e: Event): void => this.insert(e));
    this.dialog.addEventListener("keydown", (e: KeyboardEvent): void => this.moveFocus(e));
    this.dialog.addEventListener("close", (): void => this.onCancel?.());
    $("link-cancel").addEventListener("click", (): void => this.dialog.close());

    this.address.addEventListener("input", (): void => {
      this.address.setCustomValidity("");
      clearTimeout(this.timer);
      this.timer = window.setTimeout((): void => void this.search(), searchDelayMs);
    });
  }

  open(): void {
    this.target = findTarget(this.answer);
    this.onCancel = saveSelection(this.answer);
    this.text.value = plainLabel(this.target.label);
    this.address.value = this.target.url;
    this.address.setCustomValidity("");
    this.show([], "");

    // The field to start in must get the focus at once, or screen readers announce two.
    this.address.autofocus = this.text.value !== "";
    this.dialog.showModal();
  }

  private insert(e: Event): void {
    e.preventDefault();

    const { start, end, label, url: oldURL } = this.target;
    const typed = this.address.value.trim();
    const url = toURL(typed) || (typed === oldURL ? oldURL : "");
    if (!url) {
      this.address.setCustomValidity("Choose an FAQ, or enter an address such as www.library.example.");
      this.address.reportValidity();
      return;
    }

    const text = this.text.value.trim() || typed;
    this.onCancel = null;
    this.dialog.close();
    this.answer.focus();

    // An exclamation mark before it would make the link an image.
    const space = this.answer.value[start - 1] === "!" ? " " : "";
    const link = markdownLink(text === plainLabel(label) ? label : escapeInline(text), url);
    replaceRange(this.answer, space + link, start, end);
  }

  private async search(): Promise<void> {
    const words = this.address.value;
    if (!words.trim() || toURL(words) || /^https?:/i.test(words)) return this.show([], "");

    const from = this.answer.form?.querySelector<HTMLInputElement>("[name=old]")?.value ?? "";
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
