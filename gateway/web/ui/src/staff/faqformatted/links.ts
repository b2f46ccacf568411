// SPDX-License-Identifier: Apache-2.0

// Links in the formatted editor.

import { toURL } from "../faqaddress";
import {
  isCollapsed,
  type Line,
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

const withoutScheme = (url: string): string => url.replace(/^https?:\/\/|\/$/gi, "");

function namesTarget(text: string, href: string): boolean {
  const url = toURL(text);
  return url !== "" && [url, encodeURI(url)].map(withoutScheme).includes(withoutScheme(href));
}

export function linkMarks(text: string, href: string): Marks {
  return { href, isAddress: namesTarget(text, href) };
}

export const unlinked = (marks: Marks): Marks => ({ ...marks, href: "", isAddress: false });

/** Makes each link whose words are an address lead to what they now say, or nowhere. */
export function retargetAddresses(line: Line): Line {
  if (!line.spans.some((span: Span): unknown => span.marks.isAddress)) return line;

  const runs: Span[][] = [];
  for (const span of line.spans) {
    const previous = runs.at(-1)?.[0]?.marks;
    if (previous?.isAddress && span.marks.isAddress) runs.at(-1)?.push(span);
    else runs.push([span]);
  }

  const retarget = (spans: Span[]): Span[] => {
    const text = textOf({ spans });
    const isRight = ({ marks }: Span): boolean => !marks.isAddress || namesTarget(text, marks.href ?? "");
    if (spans.every(isRight)) return spans;
    return spans.map((span: Span): Span => ({ ...span, marks: { ...span.marks, href: toURL(text) } }));
  };
  return withSpans(line, ...runs.map(retarget));
}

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
