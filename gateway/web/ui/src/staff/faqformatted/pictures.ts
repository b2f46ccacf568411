// SPDX-License-Identifier: Apache-2.0

// Adding and describing pictures.

import type { Node } from "prosemirror-model";
import { NodeSelection, type Selection, type Transaction } from "prosemirror-state";
import { atLineEnd, clearSelection, isBlank, isPictureLine, setCaret, splitLine, startsItem } from "./lines";
import { listAbove } from "./lists";
import { nodes, picturePath } from "./schema";

/** Returns the picture that is all of the selection. */
export function selectedPicture({ $from, from, to }: Selection): Node | null {
  return to === from + 1 && $from.nodeAfter?.type === nodes.picture ? $from.nodeAfter : null;
}

export function describePicture(tr: Transaction, alt: string): void {
  const { from } = tr.selection;
  if (!selectedPicture(tr.selection)) return;

  tr.setNodeAttribute(from, "alt", alt);
  tr.setSelection(NodeSelection.create(tr.doc, from));
}

/** Reports whether the caret is after a picture that has its line to itself, so that text belongs on the next. */
export function followsPicture({ $from, empty }: Selection): boolean {
  return empty && atLineEnd($from) && $from.parent.childCount === 1 && isPictureLine($from.parent);
}

/** Makes the caret's line part of the step above, if it is an empty step or is between steps. */
function joinStepAbove(tr: Transaction): void {
  const { $from } = tr.selection;
  if (!isBlank($from.parent)) return;

  if (startsItem($from)) {
    if ($from.index(-2) > 0) tr.join($from.before(-1));
    return;
  }

  const above = listAbove($from);
  const below = tr.doc.nodeAt($from.after());
  const isBetweenSteps = above && below?.type === above.list.type && below.attrs.series === above.list.attrs.series;
  if (!isBetweenSteps || !above.between.every(isBlank)) return;

  tr.delete(above.end, $from.after()).insert(above.end - 2, nodes.line.create());
  setCaret(tr, above.end - 1);
}

/** Inserts a picture on a line of its own, and puts the caret after it. */
export function insertPicture(tr: Transaction, id: string, alt: string): void {
  clearSelection(tr);
  joinStepAbove(tr);
  if (tr.selection.$from.parentOffset > 0) splitLine(tr);

  tr.insert(tr.selection.from, nodes.picture.create({ src: picturePath + id, alt }));
  const { $from } = tr.selection;
  if (!atLineEnd($from)) splitLine(tr);
  setCaret(tr, $from.pos);
}
