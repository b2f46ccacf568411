// SPDX-License-Identifier: Apache-2.0

// The reply box's Send buttons, and the recipients beside them.

import { addressesIn } from "../shared/addresses";

/** Highlights the button for a status, which makes it the one that Ctrl+Enter presses. */
export function highlightSend(status: string): void {
  document.querySelector("[name=default-state]")?.setAttribute("value", status);

  // Send as answered and Send and close share a place, and the other one is in the menu.
  const shown = document.querySelector<HTMLButtonElement>(".send-buttons > button[name=state]");
  const inMenu = document.querySelector<HTMLButtonElement>(".send-buttons .choice");
  if (shown && inMenu && (shown.value === "closed") !== (status === "closed")) {
    [shown.value, inMenu.value] = [inMenu.value, shown.value];
    [shown.textContent, inMenu.textContent] = [inMenu.textContent, shown.textContent];
  }

  for (const button of document.querySelectorAll<HTMLButtonElement>(".send-buttons > button[name=state]")) {
    const highlighted = button.value === status;
    button.className = highlighted ? "main" : "quiet";
    button.title = highlighted ? "Ctrl+Enter" : "";
    button.ariaKeyShortcuts = highlighted ? "Control+Enter" : null;
  }
}

/** Records a status in the draft, and highlights its button. "" is the usual one. The next autosave may correct that. */
export function selectStatus(form: HTMLFormElement, status: string): void {
  if (!form.querySelector(".send-buttons")) return;

  form.querySelector("input[name=state]")?.setAttribute("value", status === "open" ? status : "");
  form.querySelector("input[name=closes]")?.setAttribute("value", status === "closed" ? "1" : "");
  highlightSend(status || "pending");
}

/** Keeps the label beside the buttons in step with the selected recipients. */
export function showRecipients(form: HTMLFormElement): void {
  const label = form.querySelector<HTMLElement>("#send-to bdi");
  if (!label) return;

  const update = (): void => {
    const data = new FormData(form);
    const all = [...data.getAll("to"), ...addressesIn(String(data.get("cc") ?? ""))];
    const list = all.join(", ");
    label.textContent = all.length > 1 ? `${all.length} people: ${list}` : list || "no one";
  };
  form.addEventListener("input", update);
  update();
}

/** Makes the All button tick the patrons of all merged tickets, with their Cc recipients. */
export function offerAllPatrons(form: HTMLFormElement): void {
  form.querySelector("#all-patrons")?.addEventListener("click", (): void => {
    for (const box of form.querySelectorAll<HTMLInputElement>("[data-in-all] > input:not(:checked)")) box.click();
  });
}
