// SPDX-License-Identifier: Apache-2.0

// Rows and cells. A cell's lines have its table, row and cell as their innermost boxes.

import {
  type Box,
  boxOf,
  endOf,
  extentOf,
  isBlank,
  isIn,
  type Line,
  type Lines,
  lineAt,
  newBox,
  newLine,
  replaceLines,
  type State,
  withCaret,
} from "./model";

export function rowExtent(lines: Lines, index: number): [number, number] {
  return extentOf(lines, index, boxOf(lines[index], "tr"));
}

export function columnCount(lines: Lines, index: number): number {
  return new Set(lines.slice(...rowExtent(lines, index)).map((line: Line): unknown => boxOf(line, "td")?.id)).size;
}

function emptyCells(row: readonly Box[], count: number): Line[] {
  return Array.from({ length: count }, (): Line => newLine([], [...row, newBox("td")]));
}

/** Adds empty cells to the rows that are shorter than others of their table. */
export function fillRows(lines: Lines): Lines {
  const endsRow = (line: Line, index: number): boolean =>
    !!boxOf(line, "tr") && !isIn(lines[index + 1], boxOf(line, "tr"));
  const widths = new Map<number | undefined, number>();
  for (const [index, line] of lines.entries()) {
    const table = boxOf(line, "table")?.id;
    if (endsRow(line, index)) widths.set(table, Math.max(widths.get(table) ?? 0, columnCount(lines, index)));
  }

  return lines.flatMap((line: Line, index: number): Line[] => {
    const missing = endsRow(line, index) ? (widths.get(boxOf(line, "table")?.id) ?? 0) - columnCount(lines, index) : 0;
    return [line, ...emptyCells(line.boxes.slice(0, -1), missing)];
  });
}

export function addRow(state: State): State {
  const { lines, from } = state;
  const line = lineAt(lines, from.line);
  if (!boxOf(line, "td")) return state;

  const [, end] = rowExtent(lines, from.line);
  const cells = emptyCells([...line.boxes.slice(0, -2), newBox("tr")], columnCount(lines, from.line));
  return withCaret(replaceLines(lines, end, end, ...cells), end);
}

export function isRowEmpty({ lines, from }: State): boolean {
  return lines.slice(...rowExtent(lines, from.line)).every(isBlank);
}

export function removeRow(state: State): State {
  const { lines, from } = state;
  const table = boxOf(lines[from.line], "table");
  if (!table) return state;

  // The caret stays in the table, so that the button does too.
  const [start, end] = rowExtent(lines, from.line);
  const wasLast = !isIn(lines[end], table) && isIn(lines[start - 1], table);
  return withCaret(replaceLines(lines, start, end), wasLast ? rowExtent(lines, start - 1)[0] : start);
}

/** Selects the next or previous cell's content. It returns null at the table's edge. */
export function selectCell({ lines, from }: State, forwards: boolean): State | null {
  const [start, end] = extentOf(lines, from.line, boxOf(lines[from.line], "td"));
  const index = forwards ? end : start - 1;
  if (!isIn(lines[index], boxOf(lines[from.line], "table"))) return null;

  const [first, after] = extentOf(lines, index, boxOf(lines[index], "td"));
  return { lines, from: { line: first, offset: 0 }, to: endOf(lines, after - 1) };
}
