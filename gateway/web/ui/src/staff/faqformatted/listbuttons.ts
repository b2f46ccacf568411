// SPDX-License-Identifier: Apache-2.0

// What the list buttons do to the selected lines.

import { indent, itemDepth, type ListTag, leaveLists, listOf, moveToList, outdent, replaceList, toItem } from "./lists";
import {
  boxOf,
  isBlank,
  isCollapsed,
  isIn,
  type Line,
  type Lines,
  lineAt,
  newBox,
  type State,
  withLines,
} from "./model";
import { selectedBlocks } from "./styles";

export function isInList(state: State, tag: ListTag): boolean {
  const selected = selectedBlocks(state);
  return selected.length > 0 && selected.every((index: number): boolean => listOf(state.lines[index])?.tag === tag);
}

/** Makes a line an item of a kind of list. */
function convert(lines: Lines, index: number, tag: ListTag): Lines {
  const line = lineAt(lines, index);
  const list = listOf(line);
  if (!list) return toItem(lines, index, tag);
  if (list.tag === tag) return lines;

  const neighbour = lines[index - 1]?.boxes[itemDepth(line) - 1];
  return moveToList(lines, index, neighbour?.tag === tag ? neighbour : newBox(tag));
}

export function toggleList(state: State, tag: ListTag): State {
  const selected = selectedBlocks(state);
  if (isInList(state, tag)) return { ...state, lines: selected.reduce(leaveLists, state.lines) };

  const line = lineAt(state.lines, state.from.line);
  if (isCollapsed(state) && selected.length > 0 && listOf(line) && !isBlank(line)) {
    return { ...state, lines: replaceList(state.lines, listOf(line), newBox(tag)) };
  }

  // Empty lines between the new items would split their list.
  const isGap = (other: Line, index: number): boolean =>
    index > (selected[0] ?? index) && index < (selected.at(-1) ?? index) && isBlank(other) && other.boxes.length === 0;
  let lines: Lines = state.lines.filter((other: Line, index: number): boolean => !isGap(other, index));

  for (const index of selected) {
    const { id } = lineAt(state.lines, index);
    lines = convert(
      lines,
      lines.findIndex((other: Line): boolean => other.id === id),
      tag,
    );
  }
  return withLines(state, lines);
}

/** Indents or outdents the selected items. Their sublists move with them. */
export function changeLevel(state: State, deeper: boolean): State {
  let { lines } = state;
  let moved: Line | undefined;
  for (const index of selectedBlocks(state)) {
    const line = lineAt(state.lines, index);
    if (itemDepth(line) < 0 || isIn(line, boxOf(moved, "li"))) continue;

    lines = deeper ? indent(lines, index) : outdent(lines, index);
    moved = line;
  }
  return { ...state, lines };
}
