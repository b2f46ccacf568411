// SPDX-License-Identifier: Apache-2.0

// The text box in which staff write chat messages, ticket replies, notes, saved replies and FAQs.

import { trackContentHeight } from "./grow";
import { pastedText, type Syntax } from "./paste";
import { UndoHistory } from "./undo";

/** Sets up pasting, growing and undo. syntax tells what pasted HTML is converted to. */
export function setUpTextBox(field: HTMLTextAreaElement, syntax = (): Syntax => "plain"): UndoHistory {
  field.addEventListener("paste", (e: ClipboardEvent): void => {
    const text = e.clipboardData && !e.defaultPrevented ? pastedText(e.clipboardData, syntax()) : null;
    if (text === null) return;

    e.preventDefault();
    replaceRange(field, text);
  });
  trackContentHeight(field);
  return new UndoHistory(field);
}

/** Sets up the fields that have a data-text-box attribute. */
export function setUpTextBoxes(): void {
  for (const field of document.querySelectorAll<HTMLTextAreaElement>("[data-text-box]")) {
    setUpTextBox(field, (): Syntax => (field.dataset.textBox === "markdown" ? "markdown" : "plain"));
  }
}

/** Replaces a range, by default the selection, as one undo step. It does not move the focus. */
export function replaceRange(
  field: HTMLTextAreaElement,
  text: string,
  start: number = field.selectionStart,
  end: number = field.selectionEnd,
): void {
  if (field.readOnly) return;

  field.dispatchEvent(new InputEvent("beforeinput")); // starts a step in the UndoHistory
  field.setSelectionRange(start, end);

  // Only execCommand scrolls to the caret and enables the browser's Undo menu item, but it writes
  // to whichever field has the focus.
  if (text && document.activeElement === field && document.execCommand("insertText", false, text)) return;

  field.setRangeText(text, start, end, "end");
  field.dispatchEvent(new Event("input", { bubbles: true }));
}

/** Inserts text at the caret, on lines of its own. gap separates it from text on the same line. */
export function insertBlock(field: HTMLTextAreaElement, text: string, gap = "\n\n"): void {
  const gapAt = (index: number): string => ((field.value[index] ?? "\n") === "\n" ? "" : gap);
  replaceRange(field, gapAt(field.selectionStart - 1) + text + gapAt(field.selectionEnd));
}
