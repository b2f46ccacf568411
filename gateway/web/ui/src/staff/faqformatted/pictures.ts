// SPDX-License-Identifier: Apache-2.0

// Adding and describing pictures.

import { canIndent, itemDepth } from "./lists";
import {
  isBlank,
  type Line,
  lengthOf,
  lineAt,
  objectChar,
  replaceLines,
  type Span,
  type State,
  selectedSpans,
  startsItem,
  withCaret,
  withoutFinalBreak,
} from "./model";
import { clearSelection, insertSpans, splitLine } from "./typing";

export function pictureSpan(id: string, alt: string): Span {
  return { text: objectChar, marks: {}, picture: { id, alt } };
}

/** Returns the picture that is all of the selection. */
export function selectedPicture(state: State): Span | undefined {
  const spans = selectedSpans(state);
  return spans.length === 1 && spans[0]?.picture ? spans[0] : undefined;
}

export function describePicture(state: State, alt: string): State {
  const span = selectedPicture(state);
  if (!span?.picture) return state;

  const { from, to } = withoutFinalBreak(state);
  return { ...insertSpans(state, [{ ...span, picture: { ...span.picture, alt } }]), from, to };
}

/** Makes the caret's line part of the step above, if it is an empty step or is between steps. */
function joinStepAbove(state: State): State {
  const { lines, from } = state;
  const line = lineAt(lines, from.line);
  if (!isBlank(line)) return state;

  if (startsItem(lines, from.line) && canIndent(lines, from.line)) {
    const boxes = lineAt(lines, from.line - 1).boxes.slice(0, line.boxes.length);
    return withCaret(replaceLines(lines, from.line, from.line + 1, { ...line, boxes, spans: [] }), from.line);
  }

  const isContent = (other: Line): boolean => !isBlank(other) || other.boxes.length > 0;
  const above = lines.slice(0, from.line).findLastIndex(isContent);
  const below = lines.findIndex((other: Line, index: number): boolean => index > from.line && isContent(other));
  const list = lines[above]?.boxes[0];
  const isBetweenSteps =
    line.boxes.length === 0 && itemDepth(lines[above]) >= 0 && list?.id === lines[below]?.boxes[0]?.id;
  if (!isBetweenSteps) return state;

  const boxes = lineAt(lines, above).boxes.slice(0, itemDepth(lines[above]) + 1);
  return withCaret(replaceLines(lines, above + 1, below, { ...line, boxes, spans: [] }), above + 1);
}

/** Inserts a picture on a line of its own, and puts the caret after it. */
export function insertPicture(state: State, picture: Span): State {
  let at = joinStepAbove(clearSelection(state));
  if (at.from.offset > 0) at = splitLine(at);

  const inserted = insertSpans(at, [picture]);
  const hasTail = inserted.from.offset < lengthOf(lineAt(inserted.lines, inserted.from.line));
  return hasTail ? { ...inserted, lines: splitLine(inserted).lines } : inserted;
}
