// SPDX-License-Identifier: Apache-2.0

// Restore, in an FAQ's history. It only fills the editor, so Save keeps the visibility and the conflict check.

import { $, make } from "../shared/dom";

type Field = HTMLInputElement | HTMLTextAreaElement;

const STAFF_ONLY_WARNING =
  "This version was for staff only, and the FAQ no longer is. Check it for passwords before you save.";
const UNSAVED_WARNING = "Restoring replaces your unsaved question and answer.";

function hasUnsavedText(form: HTMLFormElement, fields: Field[]): boolean {
  // In a form that the server rejected, the default values are unsaved too.
  const rejected = form.querySelector("#wrong") !== null;
  const edited = fields.some((field: Field): boolean => field.value !== field.defaultValue);
  return form.hasAttribute("data-unsaved") || rejected || edited;
}

function restore(version: DOMStringMap, note: HTMLElement): void {
  const question = $<HTMLInputElement>("question");
  const answer = $<HTMLTextAreaElement>("answer");
  const form = answer.form;
  if (!form) return;

  const warnings: string[] = [];
  if (version.wasStaffOnly !== undefined) warnings.push(STAFF_ONLY_WARNING);
  if (hasUnsavedText(form, [question, answer])) warnings.push(UNSAVED_WARNING);
  if (warnings.length > 0 && !confirm([...warnings, "Restore this version?"].join("\n\n"))) return;

  question.value = version.question ?? "";
  answer.value = version.answer ?? "";
  for (const field of [question, answer]) field.dispatchEvent(new Event("input", { bubbles: true }));
  answer.dispatchEvent(new CustomEvent("faq:replace", { bubbles: true }));

  form.before(note);
  note.focus({ preventScroll: true });
  note.scrollIntoView({ block: "center" });
}

/** Sets up the Restore buttons of the History section. */
export function watchHistory(): void {
  const note = make("p", "remark", "The earlier version is in the editor. Click Save to keep it.");
  note.id = "restored";
  note.tabIndex = -1;
  $("draft-discard").addEventListener("click", (): void => note.remove());

  for (const button of document.querySelectorAll<HTMLElement>("#history [data-answer]")) {
    button.addEventListener("click", (): void => restore(button.dataset, note));
  }
}
