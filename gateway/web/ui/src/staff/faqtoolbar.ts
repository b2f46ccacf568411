// SPDX-License-Identifier: Apache-2.0

// The Markdown formatting buttons of the FAQ editor.

import { replaceRange } from "../textbox/textbox";

const blockMarker = /^(#{1,6}|[-*+]|\d+\.) +/;

/** Replaces a range, and takes the focus back from the toolbar. */
function replace(field: HTMLTextAreaElement, start: number, end: number, text: string): void {
  field.focus();
  replaceRange(field, text, start, end);
}

/** Returns the selection without surrounding whitespace, which would break Markdown emphasis. */
function selection(field: HTMLTextAreaElement): { start: number; end: number; text: string } {
  const raw = field.value.slice(field.selectionStart, field.selectionEnd);
  const start = field.selectionEnd - raw.trimStart().length;
  const text = raw.trim();
  return { start, end: start + text.length, text };
}

/** Adds or removes emphasis: one asterisk for italic, two for bold. */
function toggleEmphasis(field: HTMLTextAreaElement, width: 1 | 2): void {
  const { start, end, text } = selection(field);
  const before = field.value.slice(0, start);
  const existing = ["***", "**", "*"].find((m) => before.endsWith(m) && field.value.startsWith(m, end));

  if (existing?.length === width || existing === "***") {
    replace(field, start - width, end + width, text);
    field.setSelectionRange(start - width, end - width);
    return;
  }

  const marker = "*".repeat(width);
  replace(field, start, end, marker + text + marker);
  field.setSelectionRange(start + width, end + width);
}

/** Adds a heading or list marker to the selected lines, or removes it if they all have it. */
function toggleBlock(field: HTMLTextAreaElement, marker: (index: number) => string): void {
  const selected = selection(field);
  const start = field.value.slice(0, selected.start).lastIndexOf("\n") + 1;
  const end = `${field.value}\n`.indexOf("\n", selected.end);

  const lines = field.value.slice(start, end).split(/\n+/);
  const remove = lines.every((line, i) => line.startsWith(marker(i)));
  const edited = lines.map((line, i) => (remove ? "" : marker(i)) + line.replace(blockMarker, ""));
  replace(field, start, end, edited.join("\n"));
}

/** Turns the selection into a link, and selects the URL for typing or pasting over. */
function insertLink(field: HTMLTextAreaElement): void {
  const { start, end, text } = selection(field);
  const url = /^https?:\/\/\S+$/.test(text) ? text : "https://";
  const prefix = `[${text || "link text"}](`;

  replace(field, start, end, `${prefix}${url})`);
  field.setSelectionRange(start + prefix.length, start + prefix.length + url.length);
}

/** Connects the page's data-format buttons to a text field. */
export function watchToolbar(field: HTMLTextAreaElement): void {
  const actions = {
    bold: () => toggleEmphasis(field, 2),
    italic: () => toggleEmphasis(field, 1),
    heading: () => toggleBlock(field, () => "# "),
    bullets: () => toggleBlock(field, () => "- "),
    numbers: () => toggleBlock(field, (i) => `${i + 1}. `),
    link: () => insertLink(field),
  };

  for (const [name, action] of Object.entries(actions)) {
    document.querySelector(`[data-format="${name}"]`)?.addEventListener("click", action);
  }
}
