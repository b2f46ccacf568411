// SPDX-License-Identifier: Apache-2.0

// A three-way merge of a draft: a box takes another window's version, and keeps its own unsaved edits.

import { addressesIn } from "../shared/addresses";
import type { Box } from "./autosave";

/** Replaces the words from start up to end. */
interface Edit {
  start: number;
  end: number;
  text: string;
}

/** Splits a text into words and the whitespace between them. */
function split(text: string): string[] {
  return text.match(/\s+|\S+/g) ?? [];
}

function editOf(base: string[], changed: string[]): Edit {
  const shorter = Math.min(base.length, changed.length);
  let start = 0;
  while (start < shorter && base[start] === changed[start]) start++;

  let tail = 0;
  while (start + tail < shorter && base.at(-1 - tail) === changed.at(-1 - tail)) tail++;
  return { start, end: base.length - tail, text: changed.slice(start, changed.length - tail).join("") };
}

/** Applies both edits. If they collide, what was typed here follows the other version. */
function mergeText(base: string, mine: string, theirs: string): string {
  if (theirs.trim() === base.trim() || theirs.trim() === mine.trim()) return mine; // the desk trims drafts
  if (mine.trim() === base.trim()) return theirs;

  const words = split(base.trim());
  const own = editOf(words, split(mine.trimStart()));
  const other = editOf(words, split(theirs.trim()));
  const [first, second] = own.start < other.start ? [own, other] : [other, own];
  if (first.end < second.start) {
    words.splice(second.start, second.end - second.start, second.text);
    words.splice(first.start, first.end - first.start, first.text);
    return words.join("");
  }

  const continuesTheirs = other.text !== "" && own.start === other.start && own.end === other.end;
  if (continuesTheirs && own.text.startsWith(other.text)) return mine;
  return [theirs, own.text.trimStart()].filter(Boolean).join("\n\n");
}

/** Returns the other version of a list, with the additions and removals that were made here. */
function mergeList(base: string[], mine: string[], theirs: string[]): string[] {
  const kept = theirs.filter((item: string): boolean => mine.includes(item) || !base.includes(item));
  return [...new Set([...kept, ...mine.filter((item: string): boolean => !base.includes(item))])];
}

/** Is like addressesIn, but keeps an address that is still being typed. */
function typedAddresses(list: string): string[] {
  return [...addressesIn(list), ...(list.match(/(?<=^|[\s,;])[^\s,;@]+@?$/) ?? [])];
}

function mergeInput(field: HTMLInputElement, base: FormData, theirs: FormData): void {
  const before = String(base.get(field.name) ?? "");
  const current = String(theirs.get(field.name) ?? "");

  if (field.type === "checkbox") {
    const untouched = field.checked === base.getAll(field.name).includes(field.value);
    if (untouched) field.checked = theirs.getAll(field.name).includes(field.value);
  } else if (field.value === before) {
    field.value = current;
  } else if (field.inputMode === "email" && current !== before) {
    field.value = mergeList(typedAddresses(before), typedAddresses(field.value), typedAddresses(current)).join(", ");
  }

  if (field.name === "cc" && field.value) field.closest("details")?.setAttribute("open", "");
}

/** Adds checkboxes for those who have joined the ticket since the form was rendered. */
function addRecipients(form: HTMLFormElement, current: HTMLFormElement): void {
  for (const field of current.querySelectorAll<HTMLInputElement>(".pick > [name=to]")) {
    const known = [...form.querySelectorAll<HTMLInputElement>(".pick > [name=to]")];
    if (known.some((other: HTMLInputElement): boolean => other.value === field.value)) continue;

    known.at(-1)?.parentElement?.after(field.parentElement?.cloneNode(true) ?? "");
    form.querySelector(".recipients")?.classList.remove("single");
  }
}

/** Reports whether a ticked recipient has left the ticket since the form was rendered. */
function recipientHasLeft(form: HTMLFormElement, current: HTMLFormElement): boolean {
  return [...form.querySelectorAll<HTMLInputElement>(".pick > [name=to]:checked")].some(
    (field: HTMLInputElement): boolean => !current.querySelector(`[name=to][value="${CSS.escape(field.value)}"]`),
  );
}

/** Updates a box from current, its freshly rendered form. base is what the box last saved. */
export function mergeBox(box: Box, base: FormData, current: HTMLFormElement): void {
  const theirs = new FormData(current);
  const afterCaret = box.text.value.length - box.text.selectionEnd;
  box.text.value = mergeText(String(base.get("text") ?? ""), box.text.value, String(theirs.get("text") ?? ""));
  const caret = Math.max(0, box.text.value.length - afterCaret);
  box.text.setSelectionRange(caret, caret);

  const fields =
    "input[name]:not([name=key], [name=by], [name=seen], [name=sure], [name=anyway], [name=written-for], :disabled, .uploads *)";
  const keepsRecipients = recipientHasLeft(box.form, current); // what was typed here is not for whoever remains
  for (const field of box.form.querySelectorAll<HTMLInputElement>(fields)) {
    if (field.name !== "to" || !keepsRecipients) mergeInput(field, base, theirs);
  }
  if (!keepsRecipients) addRecipients(box.form, current);

  box.files?.merge(base, current);
  box.text.dispatchEvent(new Event("input", { bubbles: true }));
  box.form.dispatchEvent(new Event("change"));
}
