// SPDX-License-Identifier: Apache-2.0

import { readPage } from "../shared/page";

const searchDelayMs = 150;

/** Adds keyboard review and search as you type to the FAQ Suggestions view. */
export function watchSuggestions(): void {
  const phrasing = document.querySelector<HTMLTextAreaElement>("#review #phrasing");
  const search = document.querySelector<HTMLInputElement>("#other-faq");
  const form = phrasing?.form;
  if (!phrasing || !search || !form) return;

  document.querySelector("#suggestions [aria-current]")?.scrollIntoView({ block: "nearest" });
  phrasing.setSelectionRange(phrasing.value.length, phrasing.value.length);
  watchSearch(search);

  form.addEventListener("keydown", (event) => {
    const inField = event.target === phrasing || event.target instanceof HTMLSelectElement;
    if (event.key !== "Enter" || event.isComposing || !inField) return;

    event.preventDefault();
    if (!event.repeat) form.requestSubmit(); // a held key must not approve the next suggestion too
  });

  form.addEventListener("submit", (event) => {
    const adding = !event.submitter?.hasAttribute("name");
    const replace = form.querySelector<HTMLSelectElement>(".target:has(input:checked) select");
    if (adding && replace?.value === "") {
      event.preventDefault();
      replace.focus();
    }

    const startsDraft: boolean = adding
      ? !form.querySelector(".target input:checked")
      : event.submitter?.getAttribute("value") === "draft";
    const question: string | undefined = form.dataset["confirmDraft"];
    if (startsDraft && question && !confirm(`${question}\n\n${phrasing.value}`)) {
      event.preventDefault();
      phrasing.focus();
    }
  });
}

/** Replaces the list of FAQs with the search results. Enter moves the focus to the first. */
function watchSearch(search: HTMLInputElement): void {
  const form = search.form;
  const targets = document.getElementById("targets");
  if (!form || !targets) return;

  let shown = search.value;
  const update = async (): Promise<void> => {
    const text = search.value;
    const query = new URLSearchParams([...new FormData(form)].map(([name, value]) => [name, String(value)]));
    const found = (await readPage(`${form.action}?${query}`))?.getElementById(targets.id);
    if (!found || text !== search.value || text === shown) return;

    shown = text;
    targets.replaceChildren(...found.children);
  };

  let timer = 0;
  search.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(update, searchDelayMs);
  });

  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    if (search.value !== shown) await update();
    if (search.value === shown) targets.querySelector<HTMLElement>("input:checked")?.focus();
  });
}
