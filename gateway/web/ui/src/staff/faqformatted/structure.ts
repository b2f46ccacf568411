// SPDX-License-Identifier: Apache-2.0

// Repairs the structure after an edit, so that the edits themselves can be simple.

import { retargetAddresses } from "./addresses";
import {
  type Box,
  boxOf,
  extentOf,
  isIn,
  isList,
  type Line,
  type Lines,
  lineAt,
  newBox,
  newLine,
  type Span,
  type State,
  sharedDepth,
  withLines,
} from "./model";

/** Returns the number of each list item by the ID of its box. */
export function itemNumbers(lines: Lines): Map<number, number> {
  const numbers = new Map<number, number>();
  const next = new Map<number, number>();
  for (const { boxes } of lines) {
    for (const [depth, item] of boxes.entries()) {
      const list = boxes[depth - 1];
      if (item.tag !== "li" || !list || numbers.has(item.id)) continue;

      const number = next.get(list.id) ?? list.start;
      numbers.set(item.id, number);
      next.set(list.id, number + 1);
    }
  }
  return numbers;
}

/**
 * Finds a home for the rest of each item that has lost its first line. It joins the item above, or else
 * moves up a level. headless names items that would otherwise pass for whole.
 */
export function adoptOrphans(lines: Lines, headless: Set<number> = new Set()): Lines {
  const result = [...lines];
  for (let index = 0; index < result.length; index++) {
    const { boxes } = lineAt(result, index);
    const above = result[index - 1];
    const depth = boxes.findIndex(
      (box: Box, d: number): boolean =>
        box.tag === "li" && !isIn(above, box) && (headless.has(box.id) || isList(boxes[d + 1])),
    );
    const item = boxes[depth];
    if (!item) continue;

    const adopter = above?.boxes[depth - 1]?.id === boxes[depth - 1]?.id ? above?.boxes[depth] : undefined;
    const rehome = (path: readonly Box[]): readonly Box[] => {
      if (adopter) return [...path.slice(0, depth), adopter, ...path.slice(depth + 1)];
      return isList(path[depth + 1]) ? [...path.slice(0, depth), ...path.slice(depth + 2)] : path;
    };

    const [, end] = extentOf(result, index, item);
    for (let i = index; i < end; i++) result[i] = { ...lineAt(result, i), boxes: rehome(lineAt(result, i).boxes) };
    headless.delete(item.id);
    index--; // it may be an orphan at the next level too
  }
  return result;
}

/** Joins lists that touch and read as one, and gives a new ID to each other box that was split. */
function regroup(lines: Lines): Lines {
  const result: Line[] = [];
  const nextNumber = new Map<number, number>();
  const opened = new Map<number, Box>(); // by original ID

  const open = (box: Box, depth: number, neighbour: Box | undefined): Box => {
    const earlier = opened.get(box.id);
    const resumed = earlier && box.tag === "ol" && depth === 0 ? earlier : undefined;
    const number = nextNumber.get(resumed?.id ?? -1) ?? box.start;
    const continuesNeighbour = box.tag === "ul" || nextNumber.get(neighbour?.id ?? -1) === number;
    if (isList(box) && neighbour?.tag === box.tag && continuesNeighbour) return neighbour;
    return resumed ?? (earlier ? newBox(box.tag, box.start) : box);
  };

  for (const [index, line] of lines.entries()) {
    const above = result.at(-1)?.boxes ?? [];
    const boxes = above.slice(0, sharedDepth(lines[index - 1], line));
    for (const original of line.boxes.slice(boxes.length)) {
      const depth = boxes.length;
      const parent = boxes.at(-1);
      const box = open(original, depth, above[depth - 1] === parent ? above[depth] : undefined);

      if (box.tag === "li" && parent) nextNumber.set(parent.id, (nextNumber.get(parent.id) ?? parent.start) + 1);
      opened.set(original.id, box);
      boxes.push(box);
    }
    result.push({ ...line, boxes });
  }
  return result;
}

/** Removes the formatting that Markdown does not allow in a line's position. */
function fitLine(line: Line): Line {
  const inCode = boxOf(line, "pre") !== undefined;
  const isPlain = inCode || boxOf(line, "td") || (line.tag === "hr" && line.spans.length > 0);
  const fitted: Line = isPlain ? { ...line, tag: "div" } : line;
  if (!inCode) return retargetAddresses(fitted);

  if (line.spans.some((span: Span): unknown => span.picture)) return { ...fitted, boxes: line.boxes.slice(0, -1) };
  return { ...fitted, spans: line.spans.map((span: Span): Span => ({ ...span, marks: {} })) };
}

/** Reports whether Enter cannot lead out of a line's box, so that the caret needs a line beyond it. */
function isEnclosed(line: Line | undefined): boolean {
  return !line || line.tag === "hr" || Boolean(boxOf(line, "table") ?? boxOf(line, "pre"));
}

export function normalize(state: State): State {
  const lines = [...regroup(adoptOrphans(state.lines.map(fitLine)))];
  if (isEnclosed(lines[0])) lines.unshift(newLine());
  if (isEnclosed(lines.at(-1))) lines.push(newLine());
  return withLines(state, lines);
}
