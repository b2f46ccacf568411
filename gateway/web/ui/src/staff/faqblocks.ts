// SPDX-License-Identifier: Apache-2.0

// Lists and headings. In Markdown, a line right after a list or table joins it, so whatever ends one
// leaves a blank line.

import { replaceRange } from "../textbox/textbox";
import { blockMarker, lineRange } from "./faqline";

export type Block = "heading" | "bullets" | "numbers";

const listItem = /^( *)([-*+]|\d{1,9}[.)]) +/;
const kinds: Record<Block, { pattern: RegExp; marker: (index: number) => string }> = {
  heading: { pattern: /^#+ /, marker: (): string => "# " },
  bullets: { pattern: /^ *[-*+] /, marker: (): string => "- " },
  numbers: { pattern: /^ *\d+[.)] /, marker: (index: number): string => `${index + 1}. ` },
};

/** The caret's line, and the lines around it. */
interface Lines {
  start: number;
  end: number;
  text: string;
  above: string[]; // nearest first
  below: string[];
}

function linesAt(value: string, from: number, to: number = from): Lines {
  const [start, end] = lineRange(value, from, to);
  return {
    start,
    end,
    text: value.slice(start, end),
    above: value.slice(0, start).split("\n").slice(0, -1).reverse(),
    below: value.slice(end).split("\n").slice(1),
  };
}

/** Replaces lines, with a blank line between a list and other text. The caret ends after the new text. */
function replaceLines(field: HTMLTextAreaElement, at: Lines, text: string): void {
  const isList = listItem.test(text);
  const gap = (neighbour: string = ""): string =>
    neighbour.trim() !== "" && /^( {2}|([-*+]|\d+[.)]) )/.test(neighbour) !== isList ? "\n" : "";

  const lead = gap(at.above[0]) + text;
  replaceRange(field, lead + gap(at.below[0]), at.start, at.end);
  field.setSelectionRange(at.start + lead.length, at.start + lead.length);
}

/** Adds a heading or list marker to the selected lines, or removes it if they all have it. */
export function toggleBlock(field: HTMLTextAreaElement, block: Block, isMarkdown: boolean): void {
  const selected = field.value.slice(field.selectionStart, field.selectionEnd);
  const start = field.selectionEnd - selected.trimStart().length;
  const at = linesAt(field.value, start, start + selected.trim().length);

  const { pattern, marker } = kinds[block];
  const lines = at.text.split(/\n+/);
  const remove = lines.every((line: string): boolean => pattern.test(line));
  const edited = lines.map((line: string, i: number): string => {
    const indent = block === "heading" ? "" : (listItem.exec(line)?.[1] ?? "");
    return (remove ? "" : indent + marker(i)) + line.replace(blockMarker, "");
  });

  if (isMarkdown) replaceLines(field, at, edited.join("\n"));
  else replaceRange(field, edited.join("\n"), at.start, at.end);
}

/** Returns the indent and marker of the item that follows a line, or "" if the line is no list item. */
function nextMarker(line: string): string {
  const item = listItem.exec(line);
  return item ? `${item[1]}${item[2]?.replace(/\d+/, (n: string): string => String(Number(n) + 1))} ` : "";
}

function isInCodeBlock(at: Lines): boolean {
  return at.above.filter((line: string): boolean => line.trimStart().startsWith("```")).length % 2 === 1;
}

/** Reports whether the caret is in a list item that has no text. */
export function isInEmptyItem(field: HTMLTextAreaElement): boolean {
  const at = linesAt(field.value, field.selectionStart);
  const atEnd = field.selectionStart === at.end && field.selectionEnd === at.end;
  return atEnd && listItem.exec(at.text)?.[0] === at.text && !isInCodeBlock(at);
}

/** Moves the caret's empty item to the outer list, or ends the list if there is none. */
export function leaveList(field: HTMLTextAreaElement): void {
  const at = linesAt(field.value, field.selectionStart);
  const indentOf = (line: string): number => listItem.exec(line)?.[1]?.length ?? Number.POSITIVE_INFINITY;
  const parent = at.above.find((line: string): boolean => indentOf(line) < indentOf(at.text));
  replaceLines(field, at, nextMarker(parent ?? ""));
}

/** Lets a bullet or number that was just typed into an empty item replace the item's own. */
export function replaceMarker(field: HTMLTextAreaElement): void {
  const at = linesAt(field.value, field.selectionStart);
  const [, indent, own = "", spaces, marker] =
    /^( *)([-*+]|\d{1,9}[.)]) ( *)([-*+•]|\d{1,3}[.)]) $/.exec(at.text) ?? [];
  if (!marker || field.selectionStart !== at.end || isInCodeBlock(at)) return;

  // Another bullet or delimiter than the list's would start a new list.
  const [number, isNumbered] = [/\d+/.exec(marker)?.[0], /\d/.test(own)];
  const replacement = number ? number + (isNumbered ? own.at(-1) : ".") : isNumbered ? "-" : own;
  replaceRange(field, `${indent}${spaces}${replacement} `, at.start, at.end);
}

/** Returns what Enter inserts at the caret. */
export function lineBreak(field: HTMLTextAreaElement): string {
  const at = linesAt(field.value, field.selectionStart);
  const column = field.selectionStart - at.start;
  if (isInCodeBlock(at)) return "\n";

  const isRow = (line: string = ""): boolean => line.startsWith("|");
  const hasBody = isRow(at.above[0]) && isRow(at.above[1]);
  if (isRow(at.text) && hasBody && !isRow(at.below[0]) && column === at.text.length) return "\n\n";

  const marker = listItem.exec(at.text)?.[0] ?? "";
  return column >= marker.length ? `\n${nextMarker(at.text)}` : "\n";
}

/** Counts the items after a new one up. It belongs to the undo step that added the item. */
export function renumber(field: HTMLTextAreaElement): void {
  const at = linesAt(field.value, field.selectionStart);
  let previous = /^ *\d+[.)] /.exec(at.text)?.[0];
  if (!previous) return;

  const indent = `${/^ */.exec(previous)?.[0]} `;
  const below = [...at.below];
  for (const [i, line] of below.entries()) {
    if (line.startsWith(indent)) continue; // a sublist

    const next = nextMarker(previous);
    if (!line.startsWith(previous) || next.length > previous.length) break; // a wider number would detach its sublist
    below[i] = next + line.slice(previous.length);
    previous = next;
  }

  if (below.join() === at.below.join()) return;
  field.setRangeText(below.join("\n"), at.end + 1, field.value.length, "preserve");
  field.dispatchEvent(new Event("input", { bubbles: true }));
}
