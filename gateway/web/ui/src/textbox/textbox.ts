// SPDX-License-Identifier: Apache-2.0

// The text box in which staff write chat messages, ticket replies, notes, saved replies and FAQs.

import { trackContentHeight } from "./grow";
import { convertPaste, type Syntax } from "./paste";
import { endsInCodeBlock } from "./preformatted";
import { UndoHistory } from "./undo";

/** Says in a field's note that a paste lost its pictures. */
export function reportPictures(note: HTMLElement | null, count: number): void {
  if (!note || count === 0) return;

  const lost = count === 1 ? "A picture was" : `${count} pictures were`;
  note.textContent = `${lost} left out of the paste. ${note.dataset.advice ?? ""}`.trim();
}

/** Separates pasted Markdown from the text around the selection, where that would break a block. */
function fitBlocks(field: HTMLTextAreaElement, text: string): string {
  const before = field.value.slice(0, field.selectionStart);
  const after = field.value.slice(field.selectionEnd);
  const withinLine = /[^\n]$/.test(before) || /^[^\n]/.test(after);
  if (withinLine && !text.includes("\n")) return text.replace(/^#+ /, ""); // words from a heading

  const startsBlock = /^(#+ |\| |```)/.test(text);
  const endsBlock = /\n *((#+|\||-|\d+[.)]) .*|`{3,})$/.test(text);
  const gap = (neighbour: string, newlines: RegExp): string =>
    neighbour.trim() ? "\n\n".slice(newlines.exec(neighbour)?.[0].length) : "";
  return (startsBlock ? gap(before, /\n{0,2}$/) : "") + text + (endsBlock ? gap(after, /^\n{0,2}/) : "");
}

/** Converts what is pasted into a field to its syntax. The field's note has the ID of the field and "-note". */
export function setUpPasting(field: HTMLTextAreaElement, syntax = (): Syntax => "plain"): void {
  field.addEventListener("paste", (e: ClipboardEvent): void => {
    if (!e.clipboardData || e.defaultPrevented) return;

    const inCodeBlock = syntax() === "markdown" && endsInCodeBlock(field.value.slice(0, field.selectionStart));
    const target: Syntax = inCodeBlock ? "plain" : syntax();
    const { text, pictures } = convertPaste(e.clipboardData, target);
    if (syntax() === "markdown") reportPictures(document.getElementById(`${field.id}-note`), pictures);
    if (text === null) return;

    e.preventDefault();
    replaceRange(field, target === "markdown" ? fitBlocks(field, text) : text);
  });
}

/** Sets up pasting, growing and undo. */
export function setUpTextBox(field: HTMLTextAreaElement, syntax?: () => Syntax): UndoHistory {
  setUpPasting(field, syntax);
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

/** Returns a function that gives a field the focus and its current selection back. A closing dialog loses the latter. */
export function saveSelection(field: HTMLTextAreaElement): () => void {
  const { selectionStart, selectionEnd } = field;
  return (): void => {
    field.focus();
    field.setSelectionRange(selectionStart, selectionEnd);
  };
}

/** Inserts text at the caret, on lines of its own. gap separates it from text on the same line. */
export function insertBlock(field: HTMLTextAreaElement, text: string, gap = "\n\n"): void {
  const gapAt = (index: number): string => ((field.value[index] ?? "\n") === "\n" ? "" : gap);
  replaceRange(field, gapAt(field.selectionStart - 1) + text + gapAt(field.selectionEnd));
}
