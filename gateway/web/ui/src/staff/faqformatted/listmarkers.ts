// SPDX-License-Identifier: Apache-2.0

// Bullets and numbers that are typed at the start of a line.

import { canIndent, indent, isNested, itemDepth, listOf, moveToList, outdent, renumber, toItem } from "./lists";
import {
  type Box,
  boxOf,
  type Line,
  type Lines,
  lineAt,
  newBox,
  replaceLines,
  type State,
  slice,
  startsItem,
  textOf,
  withCaret,
  withLines,
  withSpans,
} from "./model";
import { itemNumbers } from "./structure";

const marker = /^( *)(?:([-•*])|(\d{1,3})[.)]|([a-z])[.)]) $/;

/** Returns the nearest numbered list above a line, at a depth, if a number would be its next. */
function listContinuedBy(lines: Lines, index: number, depth: number, number: number): Box | undefined {
  const above = lines.slice(0, index).findLast((line: Line): boolean => line.boxes[depth]?.tag === "ol");
  const last = itemNumbers(lines).get(above?.boxes[depth + 1]?.id ?? -1);
  return last === number - 1 ? above?.boxes[depth] : undefined;
}

/** Handles a marker in a line that is no item. number is NaN for a bullet. */
function startList(lines: Lines, index: number, number: number): Lines | null {
  if (Number.isNaN(number)) return toItem(lines, index, "ul");

  const depth = lineAt(lines, index).boxes.length;
  const list = number === 1 ? newBox("ol") : listContinuedBy(lines, index, depth, number);
  return list ? toItem(lines, index, "ol", list) : null;
}

/** Handles a marker beside an item's own. number is NaN for a bullet. */
function changeItem(lines: Lines, index: number, number: number): Lines | null {
  const line = lineAt(lines, index);
  const depth = itemDepth(line);
  const isNumbered = listOf(line)?.tag === "ol";
  const numberAt = (d: number): number | undefined =>
    line.boxes[d - 1]?.tag === "ol" ? itemNumbers(lines).get(line.boxes[d]?.id ?? -1) : undefined;

  if (Number.isNaN(number)) {
    if (!isNumbered) return lines;
    return canIndent(lines, index) ? indent(lines, index, "ul") : moveToList(lines, index, newBox("ul"));
  }

  if (number === numberAt(depth)) return lines;
  if (isNested(line) && number - 1 === numberAt(depth - 2)) return outdent(lines, index);
  if (isNumbered && number === 1 && canIndent(lines, index)) return indent(lines, index, "ol");
  if (isNumbered) return renumber(lines, index, number);

  const list = number === 1 ? newBox("ol") : listContinuedBy(lines, index, depth - 1, number);
  return list ? moveToList(lines, index, list) : null;
}

/** Markdown has no lettered lists, so "a)" and the letters after it become lines of the item above. */
function joinLettered(state: State, letter: string): State | null {
  const { lines, from } = state;
  const line = lineAt(lines, from.line);
  const above = lines[from.line - 1];
  if (!above || !startsItem(lines, from.line) || !canIndent(lines, from.line)) return null;

  const previous = String.fromCharCode(letter.charCodeAt(0) - 1);
  if (letter !== "a" && /^\s*([a-z])[.)] /.exec(textOf(above))?.[1] !== previous) return null;

  const joined: Line = { ...line, boxes: above.boxes.slice(0, line.boxes.length) };
  return { ...state, lines: replaceLines(lines, from.line, from.line + 1, joined) };
}

/** Reports whether a word ends in an asterisk, as in "9–5*", and no line has started with one since. */
function awaitsFootnote(lines: Lines): boolean {
  const last = lines.map(textOf).findLast((text: string): boolean => /^\*|[^\s*]\*[.,;:)]?(\s|$)/.test(text));
  return last !== undefined && !last.startsWith("*");
}

/** Applies the marker before the caret. It returns null if there is none, or if it stays text. */
export function applyTypedMarker(state: State): State | null {
  const { line: index, offset } = state.from;
  const line = lineAt(state.lines, index);
  const [, spaces, bullet, digits, letter] = marker.exec(textOf(line).slice(0, offset)) ?? [];
  if (spaces === undefined || line.tag !== "div" || boxOf(line, "td") || boxOf(line, "pre")) return null;
  if (letter) return joinLettered(state, letter);

  const inItem = startsItem(state.lines, index);
  if (spaces && !inItem) return null;
  if (bullet === "*" && !inItem && awaitsFootnote(state.lines.slice(0, index))) return null;

  const bare = withCaret(replaceLines(state.lines, index, index + 1, withSpans(line, slice(line, offset))), index);
  const lines = (inItem ? changeItem : startList)(bare.lines, index, Number(digits));
  return lines && { ...withLines(bare, lines), marks: state.marks };
}
