// SPDX-License-Identifier: Apache-2.0

// The Saved replies page. Without scripts, the editor shows a text box for every language.

import { readPage } from "../shared/page";
import { replaceRange } from "../textbox/textbox";

/** Moves languages between the Add language menu and the editor. Saving deletes the empty ones. */
function watchLanguages(menu: HTMLElement): void {
  const choices = [...menu.querySelectorAll("button")];
  for (const choice of choices) {
    const row = document.querySelector<HTMLElement>(`[data-language="${choice.value}"]`);
    const box = row?.querySelector("textarea");
    if (!row || !box) continue;

    const show = (shown: boolean) => {
      row.hidden = !shown;
      choice.hidden = shown;
      menu.hidden = choices.every((other) => other.hidden);
    };
    show(box.value !== "" || box.hasAttribute("aria-invalid"));

    choice.addEventListener("click", () => {
      show(true);
      box.focus();
    });
    row.querySelector("button")?.addEventListener("click", () => {
      replaceRange(box, "", 0, box.value.length);
      show(false);
      menu.querySelector("summary")?.focus();
    });
  }
}

/** Inserts placeholders at the caret of the text box that was focused last. */
function watchPlaceholders(defaultBox: HTMLTextAreaElement): void {
  let focused = defaultBox;
  defaultBox.selectionStart = defaultBox.value.length;
  defaultBox.form?.addEventListener("focusin", ({ target }) => {
    if (target instanceof HTMLTextAreaElement) focused = target;
  });

  for (const choice of document.querySelectorAll<HTMLButtonElement>("#placeholders button")) {
    choice.addEventListener("click", () => {
      const box = focused.closest("[hidden]") ? defaultBox : focused;
      box.focus();
      replaceRange(box, choice.value);
    });
  }
}

/** Updates the list and its counts while the user types, and leaves the editor alone. */
function watchSearch(field: HTMLInputElement): void {
  const open = document.querySelector<HTMLInputElement>('#form [name="name"][type="hidden"]');
  const view = document.querySelector<HTMLInputElement>('#reply-search [name="view"]')?.value ?? "";
  field.addEventListener("input", async () => {
    const q = field.value;
    const query = new URLSearchParams({ q, view });
    query.set(open ? "edit" : "new", open?.value ?? "1");
    const page = await readPage(`/replies?${query}`);
    if (q !== field.value) return;

    for (const id of ["reply-list", "reply-views"]) {
      const fresh = page?.getElementById(id);
      if (fresh) document.getElementById(id)?.replaceWith(fresh);
    }
  });
}

document.querySelectorAll<HTMLElement>("#add-language").forEach(watchLanguages);
document.querySelectorAll<HTMLTextAreaElement>("#text").forEach(watchPlaceholders);
document.querySelectorAll<HTMLInputElement>('#reply-search [name="q"]').forEach(watchSearch);
document.querySelector("#reply-list [aria-current]")?.scrollIntoView({ block: "nearest" });
