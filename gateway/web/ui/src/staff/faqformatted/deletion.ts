// SPDX-License-Identifier: Apache-2.0

// Deleting a selection, and Backspace and Delete at the edges of a line.

import { itemDepth, outdent } from "./lists";
import {
  type Box,
  boxOf,
  compare,
  endOf,
  isBlank,
  isCollapsed,
  isIn,
  type Line,
  type Lines,
  lengthOf,
  lineAt,
  newLine,
  replaceLines,
  type State,
  selectedRange,
  slice,
  startsItem,
  withCaret,
  withoutFinalBreak,
  withSpans,
} from "./model";
import { adoptOrphans } from "./structure";
import { rowExtent } from "./tables";

/** Reports whether the selection has all of the text. */
export function selectsEverything(state: State): boolean {
  const { lines, from, to } = state;
  const first = lines.findIndex((line: Line): boolean => !isBlank(line));
  const last = lines.findLastIndex((line: Line): boolean => !isBlank(line));
  if (first < 0 || isCollapsed(state)) return false;
  return compare(from, { line: first, offset: 0 }) <= 0 && compare(to, endOf(lines, last)) >= 0;
}

/** Reports whether the selection consists of whole lines, and in a table of whole rows. */
export function selectsWholeLines(state: State): boolean {
  const { lines, from, to } = withoutFinalBreak(state);
  const splitsRow = rowExtent(lines, from.line)[0] < from.line || rowExtent(lines, to.line)[1] > to.line + 1;
  return !isCollapsed(state) && from.offset === 0 && compare(to, endOf(lines, to.line)) === 0 && !splitsRow;
}

/** Replaces lines, and finds a home for what remains of the items that started in them. */
function removeLines(lines: Lines, start: number, end: number, ...added: Line[]): Lines {
  const headless = new Set<number>();
  for (let index = start; index < end; index++) {
    if (startsItem(lines, index)) headless.add(boxOf(lines[index], "li")?.id ?? -1);
  }
  for (const line of added) headless.delete(boxOf(line, "li")?.id ?? -1);
  return adoptOrphans(replaceLines(lines, start, end, ...added), headless);
}

/** Removes the selected lines with their line breaks, so that the next line keeps its own format. */
export function deleteWholeLines(state: State): State {
  const { lines, from, to } = withoutFinalBreak(state);
  const rest = removeLines(lines, from.line, to.line + 1);
  if (from.line < rest.length) return withCaret(rest, from.line);
  return withCaret([...rest, newLine()], rest.length);
}

/** Deletes a selection that starts or ends in a cell. Only rows that are wholly within it disappear. */
function deleteAcrossCells(state: State): State {
  const { lines, from, to } = state;
  const rows = [from, to].map(({ line }): Box | undefined => boxOf(lines[line], "tr"));

  const kept = lines.slice(from.line, to.line + 1).flatMap((line: Line, i: number): Line[] => {
    const index = from.line + i;
    const [start, end] = selectedRange(state, index);
    const rest = withSpans(line, slice(line, 0, start), slice(line, end));
    const holdsCell = rows.some((row): boolean => isIn(line, row)) && !isIn(lines[index - 1], boxOf(line, "td"));
    return i === 0 || holdsCell || rest.spans.length > 0 ? [rest] : [];
  });
  return withCaret(removeLines(lines, from.line, to.line + 1, ...kept), from.line, from.offset);
}

/** Deletes the selection, and joins what remains of its last line to its first. */
export function deleteSelection(state: State): State {
  if (isCollapsed(state)) return state;

  const { lines, from, to } = state;
  const first = lineAt(lines, from.line);
  const last = lineAt(lines, to.line);
  if (boxOf(first, "td")?.id !== boxOf(last, "td")?.id) return deleteAcrossCells(state);

  const joined = withSpans(first, slice(first, 0, from.offset), slice(last, to.offset));
  return withCaret(removeLines(lines, from.line, to.line + 1, joined), from.line, from.offset);
}

/** Removes the line break before a line. The caret stays where it was if that would merge cells. */
function joinLines(state: State, index: number): State {
  const { lines } = state;
  const [upper, lower] = [lines[index - 1], lines[index]];
  if (!upper || !lower) return state;

  const crossesCell = boxOf(upper, "td")?.id !== boxOf(lower, "td")?.id;
  const isEmptyItem = startsItem(lines, index - 1) && itemDepth(lower) < 0;
  if (lengthOf(upper) === 0 && !isEmptyItem && !(crossesCell && boxOf(upper, "td"))) {
    const staysInItem = startsItem(lines, index - 1) && lower.boxes.at(-1) === upper.boxes.at(-1);
    const rest = staysInItem ? replaceLines(lines, index - 1, index) : removeLines(lines, index - 1, index);
    return withCaret(rest, index - 1);
  }
  if (crossesCell && (lengthOf(lower) > 0 || boxOf(lower, "td"))) return state;

  const joined = withSpans(upper, upper.spans, lower.spans);
  return withCaret(removeLines(lines, index - 1, index + 1, joined), index - 1, lengthOf(upper));
}

/** Takes a line out of the quotation or code block that it is directly in. */
export function liftLine(state: State): State {
  const index = state.from.line;
  const line = lineAt(state.lines, index);
  return { ...state, lines: replaceLines(state.lines, index, index + 1, { ...line, boxes: line.boxes.slice(0, -1) }) };
}

/** Handles Backspace at the start of a line. */
export function deleteBreakBefore(state: State): State {
  const { lines } = state;
  const index = state.from.line;
  const line = lineAt(lines, index);
  const box = line.boxes.at(-1);

  if (startsItem(lines, index)) return { ...state, lines: outdent(lines, index) };
  if (box && box.tag !== "td" && !isIn(lines[index - 1], box)) return liftLine(state);
  if (index === 0 && line.tag !== "div" && isBlank(line))
    return { ...state, lines: replaceLines(lines, 0, 1, newLine()) };
  return joinLines(state, index);
}

/** Handles Delete at the end of a line. */
export function deleteBreakAfter(state: State): State {
  return joinLines(state, state.from.line + 1);
}
