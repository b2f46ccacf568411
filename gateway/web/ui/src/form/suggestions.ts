// SPDX-License-Identifier: Apache-2.0

import { SuggestionList } from "../chat/suggestionlist";
import { setup, t } from "../chat/texts";
import type { FAQs } from "../chat/wire";
import { call } from "../shared/api";
import { $, setText } from "../shared/dom";
import { icon } from "./icon";

const pauseMs = 350;
const maxQuery = 1000; // characters

/** Shows up to three FAQs for the message or, if none answers it, for the subject. */
export function suggestFAQs(subject: HTMLInputElement, message: HTMLTextAreaElement): void {
  let timer = 0;
  const list = new SuggestionList($("suggestions"), (item: HTMLElement): void =>
    item.querySelector("summary")?.append(icon("down")),
  );

  async function update(): Promise<void> {
    const started = timer;
    const results = await Promise.all([search(message.value), search(subject.value)]);
    if (started !== timer) return; // the text has changed meanwhile

    $("danger").hidden = !results.some((r) => r?.danger);
    const best = results.find((r) => r?.good) ?? results.find((r) => r?.suggested);
    list.show(best?.suggested ?? best?.answers ?? []);

    const n = list.hits.length;
    $("form-suggested").hidden = n === 0;
    setText($("suggestion-count"), n ? t("find.found", { n }) : "");
  }

  for (const field of [subject, message]) {
    field.addEventListener("input", () => {
      clearTimeout(timer);
      timer = window.setTimeout(() => void update(), pauseMs);
    });
  }
  void update();
}

async function search(text: string): Promise<FAQs | undefined> {
  const q = text.trim().slice(0, maxQuery);
  if (!q) return undefined;

  const body = { q, lang: setup.locale, department: setup.department, limit: 3 };
  const response = await call<FAQs>("", "POST", "/faqs", { body, ms: 10000 });
  return response.ok ? response.body : undefined;
}
