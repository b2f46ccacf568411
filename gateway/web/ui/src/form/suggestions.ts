// SPDX-License-Identifier: Apache-2.0

import { setup, t } from "../chat/texts";
import type { FAQHit, FAQs } from "../chat/wire";
import { call } from "../shared/api";
import { $, make } from "../shared/dom";
import { icon } from "./icon";

const pauseMs = 350;
const maxQuery = 1000; // characters, which keeps the URL short enough in any script

/** Shows up to three FAQs for the message or, if none answers it, for the subject. */
export function suggestFAQs(subject: HTMLInputElement, message: HTMLTextAreaElement): void {
  let timer = 0;
  let shown = "";

  async function update(): Promise<void> {
    const started = timer;
    const results = await Promise.all([search(message.value), search(subject.value)]);
    if (started !== timer) return; // the text has changed meanwhile

    $("danger").hidden = !results.some((r) => r?.danger);
    const best = results.find((r) => r?.good) ?? results.find((r) => r?.suggested);
    const hits = best?.suggested ?? best?.answers ?? [];
    const slugs = hits.map((hit) => hit.slug).join(" ");
    if (slugs === shown) return; // keep an expanded answer open

    shown = slugs;
    $("suggestions").replaceChildren(...hits.map(render));
    $("form-suggested").hidden = hits.length === 0;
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

  const query = new URLSearchParams({ q, lang: setup.locale, department: setup.department, limit: "3" });
  const response = await call<FAQs>("", "GET", `/faqs?${query}`, { ms: 10000 });
  return response.ok ? response.body : undefined;
}

function render(hit: FAQHit): HTMLElement {
  const question = make("bdi", "", hit.question);
  const snippet = make("bdi", "", hit.snippet);
  for (const text of [question, snippet]) text.lang = hit.lang ?? setup.locale;

  const link = make("a", "", t("form.read"));
  const query = new URLSearchParams({ lang: setup.locale, department: setup.department });
  link.href = `/faq/${encodeURIComponent(hit.slug)}?${query}`;
  link.target = "_blank";

  const summary = make("summary");
  summary.append(question, icon("down"));
  const answer = make("p");
  answer.append(snippet, " ", link);

  const item = make("details");
  item.append(summary, answer);
  return item;
}
