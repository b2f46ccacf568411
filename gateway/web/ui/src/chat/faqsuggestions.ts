// SPDX-License-Identifier: Apache-2.0

// FAQs that may answer the question being typed. The search starts when the writer pauses, and only a good first answer has more than its title.
// Whoever writes that they are in danger is shown the helpline as well.

import { call } from "../shared/api";
import { button, make } from "../shared/dom";
import { withPhones } from "../shared/phones";
import { helpline } from "./helpline";
import { setup, t } from "./texts";
import type { FAQHit, FAQs } from "./wire";

const pauseMs = 350;
const minChars = 2;
const maxSuggestions = 3;

export interface SuggestionOptions {
  title?: string; // heading of the list; by default the number of answers
  /** If set, each FAQ has the buttons of "did this help?", and this is called when one is pressed. */
  helped?: (hit: FAQHit, yes: boolean) => void;
}

export class FAQSuggestions {
  private timer = 0;
  private query = "";
  private readonly summary = make("p", "faqs-said");
  private readonly list = make("ul");
  // Where there is little height it stands for the summary, and the list is folded.
  private readonly fold = button("faqs-fold", "", () => this.unfold(this.fold.getAttribute("aria-expanded") !== "true"));

  constructor(
    private readonly box: HTMLElement,
    private readonly nodes: string[],
    private readonly options: SuggestionOptions = {},
  ) {
    this.summary.setAttribute("role", "status");
    this.list.setAttribute("role", "list");
    box.replaceChildren(this.summary, this.fold, this.list);
    this.show([]);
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
    const query = new URLSearchParams({ q: text, lang: setup.locale, department: setup.department, limit: String(maxSuggestions) });
    for (const base of this.nodes) {
      const got = await call<FAQs>(base, "GET", "/faqs?" + query.toString(), { ms: 4000 });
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
    const said = hits.length ? (this.options.title ?? t("find.found", { n: hits.length })) : "";
    if (this.summary.textContent !== said) this.summary.textContent = said;
    this.list.replaceChildren(...hits.map((h, i) => this.item(h, good && i === 0)));
    this.list.hidden = this.fold.hidden = !hits.length;
    this.fold.textContent = said;
    if (!hits.length) this.unfold(false);
    this.box.classList.toggle("empty", said === "");
    this.box.classList.toggle("some", hits.length > 0);
  }

  private unfold(on: boolean): void {
    this.fold.setAttribute("aria-expanded", String(on));
  }

  private item(hit: FAQHit, expanded: boolean): HTMLLIElement {
    const item = make("li");
    const link = make("a", "", hit.question);
    link.href = `/faq/${encodeURIComponent(hit.slug)}?lang=${encodeURIComponent(setup.locale)}&department=${encodeURIComponent(setup.department)}`;
    link.target = "_blank";
    link.rel = "noopener";
    link.dir = "auto";
    const words = make("p");
    words.append(...withPhones([hit.snippet]));
    words.dir = "auto";
    link.lang = words.lang = hit.lang ?? "";
    item.append(link);
    if (hit.language) {
      const language = make("span", "in-language", hit.language);
      language.lang = link.lang;
      item.append(" ", language);
    }
    if (expanded) item.append(words);
    const helped = this.options.helped;
    if (helped) {
      const row = make("div", "row");
      row.setAttribute("role", "group");
      row.setAttribute("aria-label", t("help.ask") + " " + hit.question);
      const add = (text: string, yes: boolean) => {
        const act = () => {
          helped(hit, yes); // it moves the focus on before the button goes
          if (yes) return;
          item.remove();
          if (!this.list.childElementCount) this.show([]);
        };
        row.append(button("quiet small", text, act));
      };
      add(t("help.yes"), true);
      add(t("help.no"), false);
      const ask = (): void => item.append(make("span", "hint", t("help.ask")), row);
      if (expanded) ask();
      else link.addEventListener("click", ask, { once: true });
    }
    return item;
  }
}
