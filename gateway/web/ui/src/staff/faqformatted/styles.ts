// SPDX-License-Identifier: Apache-2.0

// Bold, italics and headings, and the marks that typed text gets.

import { unlinked, withLinkOf } from "./links";
import { leaveLists } from "./lists";
import {
  boxOf,
  isBlank,
  isCollapsed,
  isObject,
  type Line,
  type Lines,
  lineAt,
  type Marks,
  type Span,
  type State,
  selectedRange,
  selectedSpans,
  slice,
  withoutFinalBreak,
  withSpans,
} from "./model";

export type Style = "bold" | "italic";

/** Matches what ends a word. Apostrophes and hyphens do not. */
export const wordEnd = /[\s.,;:!?()[\]"“”«»…–—、。，：；！？）،؛؟]/;

/** Returns the marks for text that replaces the selection. It is a link only if all of that is the same one. */
export function selectionMarks(state: State): Marks {
  const spans = selectedSpans(state);
  const first = spans[0];
  if (!first || isObject(first)) return {};

  const linked = spans.filter((span: Span, i: number): boolean => i === 0 || span.text.trim() !== "");
  return linked.every((span: Span): boolean => span.marks.href === first.marks.href)
    ? first.marks
    : unlinked(first.marks);
}

/** Returns the marks for text that is typed now. A link grows at its end only if that continues its address. */
export function typingMarks(state: State, text: string = ""): Marks {
  const line = lineAt(state.lines, state.from.line);
  const before = slice(line, 0, state.from.offset).at(-1)?.marks;
  const after = slice(line, state.to.offset)[0]?.marks;
  const marks = state.marks ?? (isCollapsed(state) ? (before ?? after ?? {}) : selectionMarks(state));

  const isInside = before?.href === after?.href && before?.isAddress === after?.isAddress;
  if (isCollapsed(state) && isInside && before?.href) return withLinkOf(marks, before);
  if (marks.isAddress)
    return /^\s|^$/.test(text) || (!state.marks && /^[.,;:!?)]/.test(text)) ? unlinked(marks) : marks;
  if (state.correctsWord && wordEnd.test(text)) return unlinked(marks);
  return state.marks || !isCollapsed(state) ? marks : unlinked(marks);
}

export function hasStyle(state: State, style: Style): boolean {
  const words = selectedSpans(state).filter((span: Span): boolean => !isObject(span) && span.text.trim() !== "");
  if (words.length === 0) return Boolean(typingMarks(state)[style]);
  return words.every((span: Span): unknown => span.marks[style]);
}

/** Turns a style on or off for the selection, or else for what is typed next. */
export function toggleStyle(state: State, style: Style): State {
  const change = { [style]: !hasStyle(state, style) };
  if (isCollapsed(state)) return { ...state, marks: { ...typingMarks(state), ...change } };

  const restyle = (span: Span): Span => (isObject(span) ? span : { ...span, marks: { ...span.marks, ...change } });
  const lines = state.lines.map((line: Line, index: number): Line => {
    if (index < state.from.line || index > state.to.line) return line;

    const [start, end] = selectedRange(state, index);
    return withSpans(line, slice(line, 0, start), slice(line, start, end).map(restyle), slice(line, end));
  });
  return { ...state, lines, marks: undefined };
}

/** Returns the indexes of the selected lines that can be a heading or a list item. */
export function selectedBlocks(state: State): number[] {
  const { lines, from, to } = withoutFinalBreak(state);
  return [...lines.keys()].slice(from.line, to.line + 1).filter((index: number): boolean => {
    const line = lineAt(lines, index);
    const isFixed = line.tag === "hr" || boxOf(line, "td") || boxOf(line, "pre");
    return !isFixed && (from.line === to.line || !isBlank(line));
  });
}

export function isHeading(state: State): boolean {
  const selected = selectedBlocks(state);
  return selected.length > 0 && selected.every((index: number): boolean => lineAt(state.lines, index).tag !== "div");
}

export function toggleHeading(state: State): State {
  const selected = selectedBlocks(state);
  const tag = isHeading(state) ? "div" : "h2";
  const lines: Lines = tag === "div" ? state.lines : selected.reduce(leaveLists, state.lines);
  return {
    ...state,
    lines: lines.map((line: Line, i: number): Line => (selected.includes(i) ? { ...line, tag } : line)),
  };
}
