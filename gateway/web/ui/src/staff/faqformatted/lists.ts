// SPDX-License-Identifier: Apache-2.0

// Moves lines into and out of lists, and items between levels. An item's box directly follows its list's.

import {
  type Box,
  boxOf,
  extentOf,
  isBlank,
  isIn,
  isList,
  isPictureLine,
  type Line,
  type Lines,
  lineAt,
  newBox,
  replaceLines,
} from "./model";

export type ListTag = "ul" | "ol";

/** Returns the position of a line's innermost item among its boxes, or -1. */
export function itemDepth(line: Line | undefined): number {
  return line?.boxes.findLastIndex((box: Box): boolean => box.tag === "li") ?? -1;
}

export const listOf = (line: Line | undefined): Box | undefined => line?.boxes[itemDepth(line) - 1];

function mapBoxes(lines: Lines, [start, end]: [number, number], change: (boxes: readonly Box[]) => Box[]): Lines {
  return lines.map(
    (line: Line, i: number): Line => (i >= start && i < end ? { ...line, boxes: change(line.boxes) } : line),
  );
}

function itemExtent(lines: Lines, index: number): [number, number] {
  return extentOf(lines, index, boxOf(lines[index], "li"));
}

export function isNested(line: Line): boolean {
  return line.boxes[itemDepth(line) - 2]?.tag === "li";
}

/** Reports whether an item has another above it at its level, under which it can move. */
export function canIndent(lines: Lines, index: number): boolean {
  const depth = itemDepth(lines[index]);
  const above = lines[itemExtent(lines, index)[0] - 1];
  return depth >= 0 && isIn(above, listOf(lines[index]));
}

/** Moves an item under the one above. Without a tag, it joins any sublist that is there. */
export function indent(lines: Lines, index: number, tag?: ListTag): Lines {
  if (!canIndent(lines, index)) return lines;

  const depth = itemDepth(lines[index]);
  const extent = itemExtent(lines, index);
  const above = lineAt(lines, extent[0] - 1).boxes;
  const existing = above[depth + 1];
  const joins = existing && isList(existing) && (!tag || existing.tag === tag);
  const sublist = joins ? existing : newBox(tag ?? listOf(lines[index])?.tag ?? "ul");
  return mapBoxes(lines, extent, (boxes) => [...above.slice(0, depth + 1), sublist, ...boxes.slice(depth)]);
}

/** Moves an item up a level, or out of its list, whose numbers then continue below it. */
export function outdent(lines: Lines, index: number): Lines {
  const line = lineAt(lines, index);
  const depth = itemDepth(line);
  const [list, item] = [line.boxes[depth - 1], line.boxes[depth]];
  if (!list || !item) return lines;

  const [start, end] = itemExtent(lines, index);
  if (!isNested(line)) {
    return mapBoxes(lines, [start, end], (boxes) => {
      const rest = boxes.slice(depth + 1);
      return [...boxes.slice(0, depth - 1), ...(rest[0]?.tag === list.tag ? [list, ...rest.slice(1)] : rest)];
    });
  }

  // What follows it within its parent now belongs to it.
  const [, parentEnd] = extentOf(lines, index, line.boxes[depth - 2]);
  const ownSublist = lineAt(lines, end - 1).boxes[depth + 1];
  const sublist = ownSublist?.tag === list.tag ? ownSublist : newBox(list.tag);
  const outer = [...line.boxes.slice(0, depth - 2), item];
  const moved = mapBoxes(lines, [start, end], (boxes) => [...outer, ...boxes.slice(depth + 1)]);
  return mapBoxes(moved, [end, parentEnd], (boxes) => [
    ...outer,
    ...boxes.slice(depth - 1).map((box: Box): Box => (box.id === list.id ? sublist : box)),
  ]);
}

export function leaveLists(lines: Lines, index: number): Lines {
  return itemDepth(lines[index]) < 0 ? lines : leaveLists(outdent(lines, index), index);
}

/** Puts an item into another list at its level. */
export function moveToList(lines: Lines, index: number, list: Box): Lines {
  const depth = itemDepth(lines[index]);
  return mapBoxes(lines, itemExtent(lines, index), (boxes) => [
    ...boxes.slice(0, depth - 1),
    list,
    ...boxes.slice(depth),
  ]);
}

/** Gives an item of a numbered list another number, from which the items after it count on. */
export function renumber(lines: Lines, index: number, number: number): Lines {
  const old = listOf(lines[index]);
  const list = newBox("ol", number);
  const [, end] = extentOf(lines, index, old);
  return mapBoxes(lines, [index, end], (boxes) => boxes.map((box: Box): Box => (box.id === old?.id ? list : box)));
}

/** Replaces a list's box in all its lines. */
export function replaceList(lines: Lines, old: Box | undefined, list: Box): Lines {
  return mapBoxes(lines, [0, lines.length], (boxes) => boxes.map((box: Box): Box => (box.id === old?.id ? list : box)));
}

/** Returns the index of the nearest line above that is in a list or has words, or -1. */
function lastWordsAbove(lines: Lines, index: number): number {
  return lines
    .slice(0, index)
    .findLastIndex((line: Line): boolean => itemDepth(line) >= 0 || !(isBlank(line) || isPictureLine(line)));
}

/**
 * Makes a line an item. It continues the list above, also across pictures, which join that list's last
 * item. A given list is continued across anything.
 */
export function toItem(lines: Lines, index: number, tag: ListTag, given?: Box): Lines {
  const line = lineAt(lines, index);
  const depth = line.boxes.length;
  const aboveIndex = lastWordsAbove(lines, index);
  const above = lines[aboveIndex]?.boxes ?? [];
  const between = lines.slice(aboveIndex + 1, index);
  const pictures = between.filter(isPictureLine);

  const neighbour = above[depth]?.tag === tag ? above[depth] : undefined;
  const joins = neighbour && (given ? given.id === neighbour.id : between.length === 0 || pictures.length > 0);
  const list = joins ? neighbour : (given ?? newBox(tag));
  const item: Line = { ...line, tag: "div", boxes: [...line.boxes, list, newBox("li")] };

  const adopted = pictures.map((picture: Line): Line => ({ ...picture, boxes: above.slice(0, depth + 2) }));
  const edited = joins
    ? replaceLines(lines, aboveIndex + 1, index + 1, ...adopted, item)
    : replaceLines(lines, index, index + 1, item);

  const below = lines[index + 1]?.boxes[depth];
  return below?.tag === tag ? replaceList(edited, below, list) : edited;
}
