// SPDX-License-Identifier: Apache-2.0

// Adding and removing rows. The caret stays in the table, so that the buttons do too.

import type { Selection, Transaction } from "prosemirror-state";
import { addRowAfter, cellAround, deleteRow } from "prosemirror-tables";
import { isBlank, removeBlock, runCommand, setCaret } from "./lines";

export function isInEmptyRow({ $from }: Selection): boolean {
  const $cell = cellAround($from);
  return $cell !== null && isBlank($cell.parent);
}

export function addRow(tr: Transaction): void {
  const ends = tr.selection.ranges.map(({ $from }): number => cellAround($from)?.after() ?? 0);
  if (runCommand(tr, addRowAfter)) setCaret(tr, Math.max(...ends));
}

export function removeRows(tr: Transaction): void {
  const $cell = cellAround(tr.selection.$from);
  if (!$cell) return;

  const table = $cell.before(-1);
  const row = Math.min(...tr.selection.ranges.map(({ $from }): number => cellAround($from)?.before() ?? 0));
  if (runCommand(tr, deleteRow)) {
    setCaret(tr, row, tr.doc.resolve(row).nodeAfter ? 1 : -1);
  } else {
    removeBlock(tr, table); // deleteRow refuses to remove all rows
    setCaret(tr, Math.min(table, tr.doc.content.size));
  }
}
