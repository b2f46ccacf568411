// SPDX-License-Identifier: Apache-2.0

// The formatting buttons and keys of the FAQ editor. Ticket replies use some of them.

import { composing } from "../shared/dom";
import { bold, italic, type Style, underscored } from "../textbox/emphasis";
import { replaceRange } from "../textbox/textbox";
import { shortcutKey } from "../textbox/undo";
import { isInEmptyItem, leaveList, lineBreak, renumber, replaceMarker, toggleBlock } from "./faqblocks";
import { Emphasis } from "./faqemphasis";

export const shortcuts: Record<string, string> = { b: "bold", i: "italic", k: "link" };

export function formatButton(name: string): HTMLElement | null {
  return document.querySelector(`[data-format="${name}"]`);
}

/** Turns the selection into a link, and selects the URL for typing or pasting over. */
function insertLinkMarkup(field: HTMLTextAreaElement): void {
  const selected = field.value.slice(field.selectionStart, field.selectionEnd);
  const start = field.selectionEnd - selected.trimStart().length;
  const text = selected.trim();
  const url = /^https?:\/\/\S+$/.test(text) ? text : "https://";
  const prefix = `[${text || "link text"}](`;

  replaceRange(field, `${prefix}${url})`, start, start + text.length);
  field.setSelectionRange(start + prefix.length, start + prefix.length + url.length);
}

/** Starts a new line or list item, or ends a list. Bold and italics stay switched on. */
function pressEnter(field: HTMLTextAreaElement, emphasis: Emphasis, continuesLists: boolean): void {
  const style: Style = emphasis.style;
  emphasis.stepOut();
  const splitsSpan = emphasis.style !== 0;

  if (continuesLists && isInEmptyItem(field)) {
    leaveList(field);
  } else {
    emphasis.breakLine(continuesLists ? lineBreak(field) : "\n");
    if (continuesLists) renumber(field);
  }
  if (!splitsSpan) emphasis.switchTo(style);
}

function watchKeys(field: HTMLTextAreaElement, emphasis: Emphasis, isMarkdown: boolean): void {
  field.addEventListener("keydown", (e: KeyboardEvent): void => {
    if (composing(e) || e.defaultPrevented) return;

    const format = e.shiftKey ? undefined : shortcuts[shortcutKey(e)];
    const plainKey = e.ctrlKey || e.metaKey || e.altKey ? "" : e.key;
    const continuesLists = isMarkdown && !e.shiftKey;

    if (format && (isMarkdown || format !== "link")) formatButton(format)?.click();
    else if (plainKey === "Enter" && (isMarkdown || emphasis.isOpen)) pressEnter(field, emphasis, continuesLists);
    else if (plainKey === "Backspace" && emphasis.isEmpty) emphasis.finish();
    else if (plainKey === "Backspace" && isMarkdown && isInEmptyItem(field)) leaveList(field);
    else return;

    e.preventDefault();
  });
}

/** Shows on the buttons whether bold and italics are on. */
function showStyle(emphasis: Emphasis): void {
  formatButton("bold")?.setAttribute("aria-pressed", String((emphasis.style & bold) !== 0));
  formatButton("italic")?.setAttribute("aria-pressed", String((emphasis.style & italic) !== 0));
}

/** Connects the page's data-format buttons to a text field. */
export function watchToolbar(
  field: HTMLTextAreaElement,
  insertLink: () => void = (): void => insertLinkMarkup(field),
): Emphasis {
  const isMarkdown = field.dataset.textBox === "markdown";
  const emphasis = new Emphasis(field, isMarkdown);
  const actions: Record<string, () => void> = {
    bold: (): void => emphasis.toggle(bold),
    italic: (): void => emphasis.toggle(isMarkdown ? italic : underscored),
    heading: (): void => toggleBlock(field, "heading", isMarkdown),
    bullets: (): void => toggleBlock(field, "bullets", isMarkdown),
    numbers: (): void => toggleBlock(field, "numbers", isMarkdown),
    link: insertLink,
  };

  for (const [name, action] of Object.entries(actions)) {
    formatButton(name)?.addEventListener("click", (): void => {
      field.focus();
      if (name !== "bold" && name !== "italic") emphasis.finish();
      action();
      if (isMarkdown) showStyle(emphasis);
    });
  }

  watchKeys(field, emphasis, isMarkdown);
  field.addEventListener("input", (e: Event): void => {
    if (isMarkdown && (e as InputEvent).data === " ") replaceMarker(field);
  });
  if (isMarkdown) for (const type of ["keyup", "click"]) field.addEventListener(type, (): void => showStyle(emphasis));
  return emphasis;
}
