// SPDX-License-Identifier: Apache-2.0

// FAQs that may answer the question being typed. The search starts when the writer pauses, and only a good first answer has more than its title.
// Whoever writes that they are in danger is shown the helpline as well.

import { call } from "../shared/api";
import { button, make, setText } from "../shared/dom";
import { faqText } from "./faqanswer";
import { helpline } from "./helpline";
import { SuggestionList } from "./suggestionlist";
import { setup, t } from "./texts";
import type { FAQHit, FAQs } from "./wire";

const pauseMs = 350;
const minChars = 2;
const maxSuggestions = 3;

export interface SuggestionOptions {
  title?: string; // heading of the list; by default the number of answers
  /** If set, each FAQ has the buttons of "did this help?", and this is called when one is pressed. */
  helped?: (hit: FAQHit, yes: boolean) => void;
  /** Scrolls to an answer that has opened. */
  reveal: (item: HTMLElement) => void;
}

export class FAQSuggestions {
  private timer = 0;
  private query = "";
  private readonly summary = make("p", "faqs-said");
  private readonly list = make("ul", "faq-list");
  private readonly items: SuggestionList;
  private readonly more: HTMLElement = make("span", "faq-more"); // counts the titles that the reserved row hides
  // Where there is little height it stands for the summary, and the list is folded.
  private readonly fold = button("faqs-fold", "", () => this.unfold(this.fold.getAttribute("aria-expanded") !== "true"));

  constructor(
    private readonly box: HTMLElement,
    private readonly nodes: string[],
    private readonly options: SuggestionOptions,
  ) {
    this.summary.setAttribute("role", "status");
    this.list.setAttribute("role", "list");
    this.list.addEventListener("toggle", (): void => this.toggled(), true);
    this.items = new SuggestionList(this.list, (item: HTMLElement, hit: FAQHit): void => this.decorate(item, hit), options.reveal);
    this.more.dir = "ltr";
    box.replaceChildren(this.summary, this.fold, this.list);
    this.show([]);
  }

  /** Whether an answer is open. */
  get reading(): boolean {
    return this.opened.length > 0;
  }

  /** The open FAQs, without their votes. */
  get opened(): HTMLElement[] {
    return [...this.list.querySelectorAll<HTMLElement>(":scope > li > details[open]")];
  }

  /** Searches for the text of a field whenever the writer pauses. */
  watch(field: HTMLInputElement | HTMLTextAreaElement): void {
    field.addEventListener("input", () => {
      clearTimeout(this.timer);
      this.timer = window.setTimeout(() => void this.search(field.value), pauseMs);
    });
  }

  /** Removes the list. */
  clear(): void {
    clearTimeout(this.timer);
    this.query = "";
    this.items.replace([]);
    this.show([]);
  }

  async search(text: string): Promise<void> {
    text = text.trim().slice(0, 4000);
    if (text === this.query) return;
    this.query = text;
    if (Array.from(text).length < minChars) {
      this.show([]);
      return;
    }
    const body = { q: text, lang: setup.locale, department: setup.department, limit: maxSuggestions };
    for (const base of this.nodes) {
      const got = await call<FAQs>(base, "POST", "/faqs", { body, ms: 4000 });
      if (this.query !== text) return; // the text has changed meanwhile
      if (got.ok) {
        this.show(got.body.suggested ?? got.body.answers, got.body.danger, got.body.good);
        return;
      }
      if (got.status !== 0 && got.status < 500) break;
    }
    this.show([]); // the form works as well without suggestions
  }

  private show(hits: FAQHit[], danger = false, good = false): void {
    helpline.because(this.box.id, danger);
    this.box.classList.toggle("good", good);
    this.box.classList.remove("one-row"); // or an item that moves down could not keep the focus
    this.items.show(hits);
    this.render();
  }

  private render(): void {
    const n: number = this.items.hits.length;
    const said = n ? (this.options.title ?? t("find.found", { n })) : "";
    setText(this.summary, said);
    this.list.hidden = this.fold.hidden = !n;
    this.fold.textContent = said;
    if (!n) this.unfold(false);
    this.box.classList.toggle("empty", n === 0);
    this.box.classList.toggle("some", n > 0);

    setText(this.more, n > 1 ? `+${n - 1}` : "");
    this.list.querySelector("summary")?.append(this.more);
    this.fitRow();
  }

  private toggled(): void {
    if (this.reading) this.unfold(true); // so that an open answer stays if the window gets low
    this.fitRow();
  }

  /** Limits the reserved row to the first title, unless an answer is open or a later title has the focus. */
  private fitRow(): void {
    const inUse: boolean = this.reading || [...this.list.children].slice(1).some((item: Element): boolean => item.contains(document.activeElement));
    this.box.classList.toggle("one-row", !inUse);
  }

  private unfold(on: boolean): void {
    this.fold.setAttribute("aria-expanded", String(on));
  }

  private decorate(item: HTMLElement, hit: FAQHit): void {
    if (hit.language) {
      const language = make("span", "in-language", hit.language);
      language.lang = hit.lang ?? "";
      item.querySelector("summary")?.append(language);
    }
    item.append(faqText("p", "faq-preview", hit, hit.preview ?? ""));

    const helped = this.options.helped;
    if (!helped) return;

    const dismiss = (): void => {
      helped(hit, false); // it moves the focus on before the button goes
      if (!item.previousElementSibling) this.box.classList.remove("good");
      this.items.replace(this.items.hits.filter((other: FAQHit): boolean => other.slug !== hit.slug));
      this.render();
    };
    const row = make("div", "row");
    row.setAttribute("role", "group");
    row.setAttribute("aria-label", t("help.ask") + " " + hit.question);
    row.append(button("quiet small", t("help.yes"), (): void => helped(hit, true)), button("quiet small", t("help.no"), dismiss));

    const vote = make("div", "faq-vote");
    vote.append(make("span", "hint", t("help.ask")), row);
    item.append(vote);
  }
}
