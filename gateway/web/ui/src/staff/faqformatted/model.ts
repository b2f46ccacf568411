// SPDX-License-Identifier: Apache-2.0

// The formatted editor's document: a flat list of lines, each of which names the boxes around it.
// Nothing here is ever changed in place, so an undo step is just an earlier State.

/** A link's address as its words spelled it before any edit, and where that led. */
export interface ShownAddress {
  readonly text: string;
  readonly href: string;
}

export interface Marks {
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly struck?: boolean;
  readonly code?: boolean;
  readonly href?: string;
  readonly isAddress?: boolean; // the link's words are nothing but its address
  readonly address?: ShownAddress | undefined; // editing it changes href
}

/** Text with the same marks, or one picture or placeholder, whose text is objectChar. */
export interface Span {
  readonly text: string;
  readonly marks: Marks;
  readonly picture?: { readonly id: string; readonly alt: string };
  readonly placeholder?: number; // stands for a paste that the server is still rendering
}

export const boxTags = ["ul", "ol", "li", "table", "tr", "td", "blockquote", "pre"] as const;
export type BoxTag = (typeof boxTags)[number];

/** A container. A numbered list that appears again after other lines continues its numbers. */
export interface Box {
  readonly id: number;
  readonly tag: BoxTag;
  readonly start: number; // first number of an ol
}

export const lineTags = ["div", "h2", "h3", "h4", "hr"] as const;
export type LineTag = (typeof lineTags)[number];

export interface Line {
  readonly id: number;
  readonly tag: LineTag;
  readonly boxes: readonly Box[]; // outermost first
  readonly spans: readonly Span[];
}

export type Lines = readonly Line[];

export interface Position {
  readonly line: number;
  readonly offset: number; // in UTF-16 code units
}

/** A document and its selection. */
export interface State {
  readonly lines: Lines;
  readonly from: Position;
  readonly to: Position;
  readonly marks?: Marks | undefined; // for what is typed next, instead of those at the caret
  readonly correctsWord?: boolean | undefined; // the link in marks ends with the word that is being typed
}

export const objectChar = "\ufffc";

/** IDs are random, so that those of a restored draft cannot collide with new ones. */
export const randomId = (): number => Math.floor(Math.random() * Number.MAX_SAFE_INTEGER);

export const newBox = (tag: BoxTag, start: number = 1): Box => ({ id: randomId(), tag, start });

export function newLine(spans: readonly Span[] = [], boxes: readonly Box[] = [], tag: LineTag = "div"): Line {
  return { id: randomId(), tag, boxes, spans };
}

export const lineAt = (lines: Lines, index: number): Line => lines[index] as Line;
export const textOf = (line: Pick<Line, "spans">): string => line.spans.map((span: Span): string => span.text).join("");
export const lengthOf = (line: Line): number => textOf(line).length;
export const isBlank = (line: Line): boolean => line.tag !== "hr" && textOf(line).trim() === "";
export const isObject = (span: Span): boolean => span.picture !== undefined || span.placeholder !== undefined;
export const isList = (box: Box | undefined): boolean => box?.tag === "ul" || box?.tag === "ol";

/** Reports whether a line has pictures and no words. */
export function isPictureLine(line: Line): boolean {
  return !isBlank(line) && line.spans.every((span: Span): boolean => Boolean(span.picture) || !span.text.trim());
}

/** Returns the innermost box of a kind around a line. */
export function boxOf(line: Line | undefined, tag: BoxTag): Box | undefined {
  return line?.boxes.findLast((box: Box): boolean => box.tag === tag);
}

export function isIn(line: Line | undefined, box: Box | undefined): boolean {
  return line?.boxes.some((other: Box): boolean => other.id === box?.id) ?? false;
}

/** Returns the indexes of the first line of a box and of the line after it, given one of its lines. */
export function extentOf(lines: Lines, index: number, box: Box | undefined): [number, number] {
  let start = index;
  let end = index + 1;
  while (isIn(lines[start - 1], box)) start--;
  while (isIn(lines[end], box)) end++;
  return [start, end];
}

/** Returns how many outer boxes two lines share. */
export function sharedDepth(a: Line | undefined, b: Line | undefined): number {
  let depth = 0;
  while (a?.boxes[depth] && a.boxes[depth]?.id === b?.boxes[depth]?.id) depth++;
  return depth;
}

/** Reports whether a line is the one beside a list item's marker. */
export function startsItem(lines: Lines, index: number): boolean {
  const box = lines[index]?.boxes.at(-1);
  return box?.tag === "li" && !isIn(lines[index - 1], box);
}

export const compare = (a: Position, b: Position): number => a.line - b.line || a.offset - b.offset;
export const isCollapsed = (state: State): boolean => compare(state.from, state.to) === 0;
export const endOf = (lines: Lines, line: number): Position => ({ line, offset: lengthOf(lineAt(lines, line)) });

export function withCaret(lines: Lines, line: number, offset: number = 0): State {
  return { lines, from: { line, offset }, to: { line, offset } };
}

/** Returns a state with other lines, in which the selection stays in the lines that it was in. */
export function withLines(state: State, lines: Lines): State {
  const follow = (at: Position): Position => {
    const line = lines.findIndex((other: Line): boolean => other.id === state.lines[at.line]?.id);
    if (line < 0) return { line: Math.min(at.line, lines.length - 1), offset: 0 };
    return { line, offset: Math.min(at.offset, lengthOf(lineAt(lines, line))) };
  };

  const from = follow(state.from);
  const to = follow(state.to);
  return { ...state, lines, from: compare(from, to) > 0 ? to : from, to };
}

export function replaceLines(lines: Lines, start: number, end: number, ...added: Line[]): Line[] {
  return [...lines.slice(0, start), ...added, ...lines.slice(end)];
}

export function slice(line: Pick<Line, "spans">, start: number, end: number = Number.POSITIVE_INFINITY): Span[] {
  let offset = 0;
  return line.spans.flatMap((span: Span): Span[] => {
    const text = span.text.slice(Math.max(0, start - offset), Math.max(0, end - offset));
    offset += span.text.length;
    return text ? [{ ...span, text }] : [];
  });
}

function sameMarks(a: Marks, b: Marks): boolean {
  const names = ["bold", "italic", "struck", "code", "href", "isAddress"] as const;
  const sameAddress = a.address?.href === b.address?.href;
  return sameAddress && names.every((name: keyof Marks): boolean => (a[name] || false) === (b[name] || false));
}

/** Returns a line with other content. Neighbouring spans with the same marks become one. */
export function withSpans(line: Line, ...parts: (readonly Span[])[]): Line {
  const spans: Span[] = [];
  for (const span of parts.flat()) {
    const last = spans.at(-1);
    if (last && !isObject(last) && !isObject(span) && sameMarks(last.marks, span.marks)) {
      spans[spans.length - 1] = { ...last, text: last.text + span.text };
    } else if (span.text) {
      spans.push(span);
    }
  }
  return { ...line, spans };
}

/** Returns the part of a line that is selected. */
export function selectedRange({ lines, from, to }: State, index: number): [number, number] {
  return [index === from.line ? from.offset : 0, index === to.line ? to.offset : lengthOf(lineAt(lines, index))];
}

export function selectedSpans(state: State): Span[] {
  const { lines, from, to } = state;
  return lines
    .slice(from.line, to.line + 1)
    .flatMap((line: Line, i: number): Span[] => slice(line, ...selectedRange(state, from.line + i)));
}

/** Leaves out the line break at the end of a selection, which a triple click includes in some browsers. */
export function withoutFinalBreak(state: State): State {
  const { lines, from, to } = state;
  return to.line > from.line && to.offset === 0 ? { ...state, to: endOf(lines, to.line - 1) } : state;
}
