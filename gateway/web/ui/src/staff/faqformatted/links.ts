// SPDX-License-Identifier: Apache-2.0

// Links in the formatted editor.

import { shownAddress } from "./addresses";
import {
  isCollapsed,
  lineAt,
  type Marks,
  replaceLines,
  type Span,
  type State,
  selectedSpans,
  slice,
  textOf,
  withCaret,
  withoutFinalBreak,
  withSpans,
} from "./model";

export function linkMarks(text: string, href: string): Marks {
  const address = shownAddress(text, href);
  return { href, address, isAddress: address?.text === text.trim() };
}

/** Returns marks with the link of others. */
export function withLinkOf(marks: Marks, { href = "", isAddress = false, address }: Marks): Marks {
  return { ...marks, href, isAddress, address };
}

export const unlinked = (marks: Marks): Marks => withLinkOf(marks, {});

/** Returns what identifies a link, also while its address is being edited, or "" for other text. */
export const linkKey = (marks: Marks | undefined): string => marks?.address?.href ?? marks?.href ?? "";

/** Returns the link that has the start of the selection in it or at its edge. */
export function linkAt(state: State): { href: string; start: number; end: number } | null {
  const { line: index, offset } = state.from;
  const line = lineAt(state.lines, index);
  const hrefAt = (at: number): string => (at < 0 ? "" : (slice(line, at, at + 1)[0]?.marks.href ?? ""));
  const href = hrefAt(offset) || (isCollapsed(state) ? hrefAt(offset - 1) : "");
  if (!href) return null;

  let start = offset;
  let end = offset;
  while (hrefAt(start - 1) === href) start--;
  while (hrefAt(end) === href) end++;
  return { href, start, end };
}

/** Selects what the Link dialog edits: the link at the selection, or else the words selected in its first line. */
export function selectLinkText(state: State): State {
  const { from, to } = withoutFinalBreak(state);
  const text = textOf(lineAt(state.lines, from.line));
  const selected = text.slice(from.offset, to.line === from.line ? to.offset : undefined);
  const start = from.offset + selected.length - selected.trimStart().length;
  const words = { start, end: start + selected.trim().length };

  const link = linkAt(state);
  const range = link && words.end <= link.end ? link : words;
  return { ...state, from: { ...from, offset: range.start }, to: { ...from, offset: range.end } };
}

/** Links the selection, which is within one line, or unlinks it if href is "". text replaces its words if it is given. */
export function setLink(state: State, href: string, text?: string): State {
  const { lines, from, to } = state;
  const line = lineAt(lines, from.line);
  const selected = selectedSpans(state);
  const neighbour = selected[0] ?? slice(line, 0, from.offset).at(-1);
  const spans = text === undefined ? selected : [{ text, marks: state.marks ?? neighbour?.marks ?? {} }];

  const marks = linkMarks(textOf({ spans }), href);
  const linked = spans.map((span: Span): Span => ({ ...span, marks: { ...span.marks, ...marks } }));
  const edited = withSpans(line, slice(line, 0, from.offset), linked, slice(line, to.offset));
  return {
    ...withCaret(
      replaceLines(lines, from.line, from.line + 1, edited),
      from.line,
      from.offset + textOf({ spans }).length,
    ),
    marks: unlinked(linked.at(-1)?.marks ?? {}),
  };
}
