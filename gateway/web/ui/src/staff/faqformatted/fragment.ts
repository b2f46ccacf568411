// SPDX-License-Identifier: Apache-2.0

// The part of a document that is copied, or that a paste brings.

import { selectsWholeLines } from "./deletion";
import { itemDepth } from "./lists";
import {
  type Box,
  boxOf,
  isList,
  type Line,
  type Lines,
  lineAt,
  newBox,
  newLine,
  objectChar,
  type State,
  selectedRange,
  sharedDepth,
  slice,
  startsItem,
  textOf,
  withoutFinalBreak,
} from "./model";
import { adoptOrphans, itemNumbers } from "./structure";

export interface Fragment {
  readonly lines: Lines;
  readonly whole?: boolean; // it was copied as whole lines, which do not run into the text around them
  readonly depth?: number; // the itemDepth that its outermost items were copied from
}

export function plainFragment(text: string): Fragment {
  const lines = text
    .replaceAll(objectChar, "")
    .replaceAll("\t", "    ")
    .split(/\r\n|[\n\r\v\u2028\u2029]/);
  if (lines.length > 1 && lines.at(-1) === "") lines.pop();
  return { lines: lines.map((line: string): Line => newLine(line ? [{ text: line, marks: {} }] : [])) };
}

/** Returns how many boxes around the selection are only its surroundings. Its list or table is part of it. */
function surroundingDepth(state: State, whole: boolean): number {
  const { lines, from, to } = state;
  const first = lineAt(lines, from.line);
  const shared = first.boxes.slice(0, sharedDepth(first, lines[to.line]));
  const takesItem = from.offset === 0 && startsItem(lines, from.line) && (whole || to.line > from.line);

  const table = shared.findIndex((box: Box): boolean => box.tag === "table");
  if (table >= 0) return whole || shared.length === table + 1 ? table : first.boxes.length;
  if (isList(shared.at(-1))) return shared.length - 1;
  if (takesItem && shared.length === first.boxes.length) return shared.length - 2;
  return whole && shared.at(-1)?.tag !== "li" ? Math.max(0, shared.length - 1) : shared.length;
}

export function copySelection(selection: State): Fragment {
  const whole = selectsWholeLines(selection);
  const state = withoutFinalBreak(selection);
  const depth = surroundingDepth(state, whole);

  const lines = state.lines.slice(state.from.line, state.to.line + 1).map((line: Line, i: number): Line => {
    const [start, end] = selectedRange(state, state.from.line + i);
    const isPart = i === 0 && !whole && !boxOf(line, "td") && (start > 0 || state.from.line === state.to.line);
    return isPart
      ? newLine(slice(line, start, end))
      : newLine(slice(line, start, end), line.boxes.slice(depth), line.tag);
  });
  return { lines: adoptOrphans(lines), whole, depth: depth + 1 };
}

/** Returns a fragment's lines with new IDs, so that it can be inserted more than once. */
export function freshLines({ lines }: Fragment): Line[] {
  const copies = new Map<number, Box>();
  const copy = (box: Box): Box => {
    if (!copies.has(box.id)) copies.set(box.id, newBox(box.tag, box.start));
    return copies.get(box.id) as Box;
  };
  return lines.map((line: Line): Line => newLine(line.spans, line.boxes.map(copy), line.tag));
}

/** Returns lines without their boxes, for a place that can hold only text. Items keep their markers. */
export function flatten(lines: Lines): Line[] {
  const numbers = itemNumbers(lines);
  return lines.map((line: Line, index: number): Line => {
    if (!startsItem(lines, index)) return newLine(line.spans);

    const depth = itemDepth(line);
    const marker = line.boxes[depth - 1]?.tag === "ol" ? `${numbers.get(line.boxes[depth]?.id ?? -1)}. ` : "• ";
    return newLine([{ text: " ".repeat(depth - 1) + marker, marks: {} }, ...line.spans]);
  });
}

/** Returns a fragment as text for other programs, with tabs between cells. */
export function plainText({ lines }: Fragment): string {
  const text = (lines.length > 1 ? flatten(lines) : lines).map((line: Line, index: number): string => {
    const [row, previousRow] = [boxOf(lines[index], "tr"), boxOf(lines[index - 1], "tr")];
    const separator = row && row.id === previousRow?.id ? "\t" : "\n";
    return (index > 0 ? separator : "") + textOf(line).replaceAll(objectChar, "");
  });
  return text.join("");
}
