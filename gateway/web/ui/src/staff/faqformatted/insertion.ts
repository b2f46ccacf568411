// SPDX-License-Identifier: Apache-2.0

// Inserts a fragment at the caret, fitted to the list, cell or paragraph that is there.

import { type Fragment, flatten, freshLines } from "./fragment";
import { itemDepth } from "./lists";
import {
  type Box,
  boxOf,
  compare,
  endOf,
  extentOf,
  isBlank,
  isList,
  isPictureLine,
  type Line,
  type Lines,
  lengthOf,
  lineAt,
  newBox,
  newLine,
  type Position,
  replaceLines,
  type Span,
  type State,
  slice,
  startsItem,
  textOf,
  withCaret,
  withLines,
  withSpans,
} from "./model";
import { insertPicture } from "./pictures";
import { typingMarks } from "./styles";
import { fillRows, rowExtent } from "./tables";
import { clearSelection, insertSpans } from "./typing";

const isText = (line: Line | undefined): boolean => line?.tag === "div" && line.boxes.length === 0;

/** Replaces lines, and puts the caret at the end of the new ones. */
function place(lines: Lines, start: number, end: number, added: Line[]): State {
  const last = start + added.length - 1;
  return withCaret(replaceLines(lines, start, end, ...added), last, lengthOf(added.at(-1) as Line));
}

/** Adds rows to the table that the caret is in or directly below. It returns null if there is none. */
function insertRows({ lines, from }: State, rows: Line[], whole: boolean): State | null {
  const inTable = boxOf(lines[from.line], "td") !== undefined;
  const index = inTable || !whole || from.offset > 0 ? from.line : from.line - 1;
  const neighbour = lines[index];
  if (!neighbour || !boxOf(neighbour, "td")) return null;

  const added = rows.map(
    (line: Line): Line => ({ ...line, boxes: [...neighbour.boxes.slice(0, -2), ...line.boxes.slice(1)] }),
  );
  const [start, end] = rowExtent(lines, index);
  if (inTable && lines.slice(start, end).every(isBlank)) return place(lines, start, end, added);

  const at = compare(from, { line: start, offset: 0 }) === 0 ? start : end;
  return place(lines, at, at, added);
}

/** Returns the boxes around the item beside which a fragment's items go, or null outside a list. */
function hostList({ lines, from }: State, fragment: Fragment): readonly Box[] | null {
  const target = lineAt(lines, from.line);
  const above = lines[from.line - 1];

  // A step that was cut from a sublist returns to one that ends above the caret.
  const depth = fragment.depth ?? -1;
  const returns =
    from.offset === 0 && !isBlank(target) && depth > itemDepth(target) && above?.boxes[depth]?.tag === "li";
  if (returns && isList(fragment.lines[0]?.boxes[0])) return above.boxes.slice(0, depth);
  return target.boxes.at(-1)?.tag === "li" ? target.boxes.slice(0, -1) : null;
}

/** Gives a fragment's lines the boxes of their new place. */
function fitBoxes(state: State, fragment: Fragment, added: Line[]): Line[] {
  const target = lineAt(state.lines, state.from.line);
  const host = hostList(state, fragment);
  if (!host) return added.map((line: Line): Line => ({ ...line, boxes: [...target.boxes, ...line.boxes] }));

  // A pasted list that starts at another number keeps its numbers.
  const joinsHost = (list: Box): boolean =>
    list.tag === host.at(-1)?.tag && (list.start === 1 || fragment.depth !== undefined);
  const becomeItems =
    added.every(isText) && (fragment.whole || (isBlank(target) && startsItem(state.lines, state.from.line)));
  if (becomeItems) {
    const items = added.filter((line: Line): boolean => !isBlank(line));
    if (items.length > 0) return items.map((line: Line): Line => ({ ...line, boxes: [...host, newBox("li")] }));
  }

  let container: readonly Box[] = added[0]?.tag === "div" && !fragment.whole ? target.boxes : host.slice(0, -1);
  return added.map((line: Line): Line => {
    const [outer, ...inner] = line.boxes;
    if (!outer || !isList(outer)) return { ...line, boxes: [...container, ...line.boxes] };

    container = host.slice(0, -1); // what follows a list is no longer part of the caret's item
    return { ...line, boxes: joinsHost(outer) ? [...host, ...inner] : [...container, ...line.boxes] };
  });
}

/** Inserts lines at the caret. Unless they are whole, text at their ends runs into the caret's line. */
function insertLines(state: State, added: Line[], joinsHead: boolean, joinsTail: boolean): State {
  const { lines, from } = state;
  const target = lineAt(lines, from.line);
  const head = slice(target, 0, from.offset);
  const tail = slice(target, from.offset);
  const result = [...added];

  if (joinsHead && head.length > 0) result[0] = withSpans(target, head, lineAt(added, 0).spans);
  else if (head.length > 0) result.unshift(withSpans(target, head));

  // New items follow all of the caret's item, with its pictures and sublists.
  const item = target.boxes.at(-1);
  if (head.length > 0 && tail.length === 0 && item?.tag === "li" && !joinsHead) {
    const [, end] = extentOf(lines, from.line, item);
    return place(lines, end, end, added);
  }

  const placed = place(lines, from.line, from.line + 1, result);
  if (tail.length === 0) return placed;

  const index = placed.from.line;
  const last = lineAt(placed.lines, index);
  const rest = head.length > 0 ? newLine(tail, target.boxes) : target;
  const ending = joinsTail ? [withSpans({ ...last, tag: rest.tag }, last.spans, tail)] : [last, rest];
  return { ...placed, lines: replaceLines(placed.lines, index, index + 1, ...ending) };
}

/** Reports whether a fragment's only line is meant as words within the caret's line. */
function isInline({ lines, from }: State, fragment: Fragment): boolean {
  const target = lineAt(lines, from.line);
  const only = lineAt(fragment.lines, 0);
  if (fragment.lines.length > 1 || only.tag === "hr" || boxOf(only, "table")) return false;
  if (isText(only) && (!fragment.whole || isBlank(target))) return true;

  const withinWords = from.offset > 0 && (from.offset < lengthOf(target) || /\s$/.test(textOf(target)));
  return withinWords || (!fragment.whole && only.boxes.length === 0 && !isBlank(target));
}

function insertAtCaret(state: State, fragment: Fragment): State {
  const target = lineAt(state.lines, state.from.line);
  const added = freshLines(fragment);
  const first = lineAt(added, 0);
  const whole = fragment.whole ?? false;

  const isOnePicture = added.length === 1 && isText(first) && first.spans.length === 1 && isPictureLine(first);
  if (isOnePicture && (whole || isBlank(target))) return insertPicture(state, first.spans[0] as Span);
  if (isInline(state, fragment)) return insertSpans(state, first.spans);

  const areRows = added.every((line: Line): boolean => line.boxes[0]?.tag === "table");
  const withRows = areRows ? insertRows(state, added, whole) : null;
  if (withRows) return withRows;

  if (boxOf(target, "td") ?? boxOf(target, "pre")) {
    const text = added.length > 1 ? flatten(added) : [newLine(first.spans)];
    return insertLines(
      state,
      text.map((line: Line): Line => ({ ...line, boxes: target.boxes })),
      !whole,
      !whole,
    );
  }
  return insertLines(state, fitBoxes(state, fragment, added), !whole && isText(first), !whole && isText(added.at(-1)));
}

/** Replaces the selection with a fragment. Unformatted words take the style of their place, as if typed. */
export function insertFragment(state: State, fragment: Fragment): State {
  const first = fragment.lines[0];
  if (!first) return state;

  const span = fragment.lines.length === 1 && first.spans.length === 1 ? first.spans[0] : undefined;
  const isUnformatted = span && !span.picture && !fragment.whole && !Object.values(span.marks).some(Boolean);
  const lines = isUnformatted
    ? [{ ...first, spans: [{ ...span, marks: typingMarks(state, span.text) }] }]
    : fragment.lines;

  const inserted = insertAtCaret(clearSelection(state), { ...fragment, lines });
  return withLines(inserted, fillRows(inserted.lines));
}

/** Replaces a placeholder with a fragment, if the state has it. The selection stays in its text. */
export function resolvePlaceholder(state: State, id: number, fragment: Fragment): State {
  const isPlaceholder = (span: Span): boolean => span.placeholder === id;
  const index = state.lines.findIndex((line: Line): boolean => line.spans.some(isPlaceholder));
  if (index < 0) return state;

  const { spans } = lineAt(state.lines, index);
  const offset = textOf({ spans: spans.slice(0, spans.findIndex(isPlaceholder)) }).length;
  const end: Position = { line: index, offset: offset + 1 };
  const emptied = clearSelection({ lines: state.lines, from: { line: index, offset }, to: end });
  const result = insertFragment(emptied, fragment);

  const followed = withLines(state, result.lines);
  const follow = (at: Position, elsewhere: Position): Position => {
    if (at.line !== index) return elsewhere;
    if (at.offset <= offset) return { line: index, offset: Math.min(at.offset, endOf(result.lines, index).offset) };

    // What was typed after the placeholder follows the caret, or else starts the next line.
    const distance = at.offset - end.offset;
    const isOnSameLine = result.from.offset + distance <= endOf(result.lines, result.from.line).offset;
    if (isOnSameLine) return { line: result.from.line, offset: result.from.offset + distance };
    return { line: result.from.line + 1, offset: distance };
  };
  return { ...followed, from: follow(state.from, followed.from), to: follow(state.to, followed.to) };
}
