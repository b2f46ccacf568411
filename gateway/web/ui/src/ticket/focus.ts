// SPDX-License-Identifier: Apache-2.0

// Keeps the keyboard focus across the page loads that a ticket's forms cause. The cursor enters a box
// that sends email only if the user submitted that box or asked for its text back.

import { focusDock } from "../board/focus";
import { kept } from "../board/kept";
import { $ } from "../shared/dom";
import { returnToNote } from "./boxes";

/** The fields of a message that is being unsent or reused. */
const restoredMessage = "#forward [name=to], #text";

/** Focuses the first of the controls that is visible, or else the dock. */
function focusFirst(selectors: string[]): void {
  for (const selector of selectors.filter(Boolean)) {
    const control = document.querySelector<HTMLElement>(selector);
    control?.focus();
    if (control && control === document.activeElement) return;
  }
  focusDock();
}

/** Returns the selector of the control to focus after a form is submitted, or "" if there is none. */
function controlAfter(form: HTMLFormElement, previous: string): string {
  if (form.matches('[action$="/undo"], [action$="/reuse"]')) return restoredMessage;
  if (form.matches(".flash")) return previous; // that of the change being undone
  if (form.matches("#forward")) return "#forward [name=to]";
  if (form.matches("#reply")) return `[action="${form.getAttribute("action")}"] #text`; // a forward's replies use the same IDs

  const menu = form.closest("details[id]");
  return menu ? `#${menu.id} > summary` : "";
}

/** Restores the focus after a change, unless the page has a notice with Undo or an error, which get it. */
export function keepFocus(): void {
  const changed: boolean = document.querySelector(".flash") !== null && !document.getElementById("wrong");
  const inNote: boolean = changed && kept.read("ticket-box") === "note";
  const remembered = kept.read("ticket-focus");
  kept.write("ticket-box", "");
  kept.write("ticket-focus", "");
  if (inNote) returnToNote();

  if (changed && !document.getElementById("undo")) {
    const notRestored: boolean = remembered === restoredMessage && document.querySelector(".flash.bad") !== null;
    focusFirst([notRestored ? "" : remembered, "#note", inNote ? "#open-note" : "#open-reply", "#messages"]);
  }

  document.addEventListener("submit", (e: SubmitEvent): void => {
    const control = controlAfter(e.target as HTMLFormElement, remembered);
    kept.write("ticket-focus", control);
    kept.write("ticket-box", control === restoredMessage ? "reply" : ($("ticket").dataset.box ?? ""));
  });
}

/** Removes the notice of a message that can no longer be unsent. Without a notice, Alt+Z unsends the user's latest. */
export function updateUndo(): void {
  const notice = document.querySelector<HTMLFormElement>('.flash[action$="/undo"]');
  const forms = [...document.querySelectorAll<HTMLFormElement>("[data-undo-ms]")];
  const duplicate = forms.find((form: HTMLFormElement): boolean => form.action === notice?.action);

  if (duplicate) {
    duplicate.hidden = true;
  } else if (notice) {
    if (notice.contains(document.activeElement)) focusDock();
    notice.remove();
  }

  const latest = [...document.querySelectorAll<HTMLElement>("[data-undo-ms] [data-mine]")].at(-1);
  if (latest && !document.querySelector("[accesskey=z]")) latest.accessKey = "z";
}
