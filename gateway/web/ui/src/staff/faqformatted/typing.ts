// SPDX-License-Identifier: Apache-2.0

// Typing text and line breaks.

import { deleteSelection, liftLine } from "./deletion";
import { linkKey, unlinked } from "./links";
import { outdent } from "./lists";
import {
  type Box,
  isBlank,
  isCollapsed,
  isIn,
  isPictureLine,
  type Line,
  lengthOf,
  lineAt,
  newBox,
  newLine,
  replaceLines,
  type Span,
  type State,
  slice,
  startsItem,
  textOf,
  withCaret,
  withoutFinalBreak,
  withSpans,
} from "./model";
import { selectionMarks, typingMarks, wordEnd } from "./styles";

/** Deletes the selection before something replaces it. Its line stays apart from the next. */
export const clearSelection = (state: State): State => deleteSelection(withoutFinalBreak(state));

export function insertSpans(state: State, spans: readonly Span[]): State {
  const { lines, from } = clearSelection(state);
  const line = lineAt(lines, from.line);
  const edited = withSpans(line, slice(line, 0, from.offset), spans, slice(line, from.offset));
  return withCaret(
    replaceLines(lines, from.line, from.line + 1, edited),
    from.line,
    from.offset + textOf({ spans }).length,
  );
}

/** Deletes a selection within the text. The word that is typed next takes its marks, and its link if any of that remains. */
export function erase(state: State): State {
  const marks = selectionMarks(state);
  const erased = deleteSelection(state);
  const { line, offset } = erased.from;
  const neighbours = slice(lineAt(erased.lines, line), Math.max(0, offset - 1), offset + 1);
  const linkRemains = neighbours.some((span: Span): boolean => linkKey(span.marks) === linkKey(marks));
  return { ...erased, marks: linkRemains ? marks : unlinked(marks), correctsWord: true };
}

/** Replaces the selection with text that has no line breaks. */
export function insertText(state: State, text: string): State {
  if (text === "" && !isCollapsed(state)) return erase(withoutFinalBreak(state));

  // A phone's keyboard can insert the end of a corrected word together with what follows it.
  const split = state.correctsWord ? text.search(state.marks?.isAddress ? /\s/ : wordEnd) : -1;
  if (split > 0) return insertText(insertText(state, text.slice(0, split)), text.slice(split));

  const marks = typingMarks(state, text);
  const isRetyping = state.marks !== undefined || !isCollapsed(state); // further letters continue a link
  return {
    ...insertSpans(state, [{ text, marks }]),
    marks: isRetyping ? marks : undefined,
    correctsWord: state.correctsWord,
  };
}

/** Reports whether the caret is after a picture that has its line to itself, so that text belongs on the next. */
export function followsPicture(state: State): boolean {
  const line = lineAt(state.lines, state.from.line);
  return isCollapsed(state) && state.from.offset === lengthOf(line) && textOf(line).length === 1 && isPictureLine(line);
}

/** Splits a line at the caret. Only the part with its first words stays a heading. */
export function splitLine({ lines, from }: State): State {
  const line = lineAt(lines, from.line);
  const pushesDown = from.offset === 0 && lengthOf(line) > 0;
  const parts = pushesDown
    ? [newLine([], line.boxes), line]
    : [withSpans(line, slice(line, 0, from.offset)), newLine(slice(line, from.offset), line.boxes)];
  return withCaret(replaceLines(lines, from.line, from.line + 1, ...parts), from.line + 1);
}

/** Starts a new item, which takes the rest of the current one. An item keeps the pictures below its text. */
function splitItem(state: State, item: Box): State {
  const { lines, from } = state;
  const isOwnPicture = (line: Line | undefined): boolean => line?.boxes.at(-1)?.id === item.id && isPictureLine(line);

  let last = from.line;
  if (from.offset === lengthOf(lineAt(lines, last))) while (isOwnPicture(lines[last + 1])) last++;

  const startsLine = from.offset === 0 && !startsItem(lines, from.line);
  const offset = last === from.line ? from.offset : lengthOf(lineAt(lines, last));
  const split = startsLine ? state : splitLine(withCaret(lines, last, offset));

  const next = newBox("li");
  const rebox = (line: Line, index: number): Line =>
    index < split.from.line
      ? line
      : { ...line, boxes: line.boxes.map((box: Box): Box => (box.id === item.id ? next : box)) };
  return { ...split, lines: split.lines.map(rebox) };
}

function breakAtCaret(state: State, withinItem: boolean): State {
  const { lines, from } = state;
  const line = lineAt(lines, from.line);
  const box = line.boxes.at(-1);

  if (box?.tag === "li" && !withinItem) {
    const leavesList = isBlank(line) && startsItem(lines, from.line);
    return leavesList ? { ...state, lines: outdent(lines, from.line) } : splitItem(state, box);
  }

  const endsBlock = (box?.tag === "blockquote" || box?.tag === "pre") && !isIn(lines[from.line + 1], box);
  return endsBlock && isBlank(line) ? liftLine(state) : splitLine(state);
}

/** Handles Enter, or Shift+Enter if withinItem is set. Bold and italics stay switched on. */
export function breakLine(state: State, withinItem: boolean = false): State {
  return { ...breakAtCaret(clearSelection(state), withinItem), marks: unlinked(typingMarks(state)) };
}
