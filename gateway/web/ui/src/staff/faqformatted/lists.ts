// SPDX-License-Identifier: Apache-2.0

// Lists and headings: what the toolbar's buttons do to the selected lines.

import type { Attrs, Node, NodeType, ResolvedPos } from "prosemirror-model";
import { liftListItem, sinkListItem } from "prosemirror-schema-list";
import { type EditorState, TextSelection, type Transaction } from "prosemirror-state";
import { isBlank, isList, isPictureLine, runCommand, selectedLines, setCaret, withoutFinalBreak } from "./lines";
import { nodes } from "./schema";

type Selected = Pick<EditorState, "doc" | "selection">;

/** It is random, so that the series of a restored draft cannot collide with new ones. */
export const newSeries = (): number => Math.random();

/** Returns the number that an item after a numbered list's last would have. */
export const nextNumber = (list: Node): number => list.attrs.start + list.childCount;

/** Returns the depth of the innermost list around a position, or 0. */
export function listDepth($at: ResolvedPos): number {
  let depth = $at.depth;
  while (depth > 0 && !isList($at.node(depth))) depth--;
  return depth;
}

export const indent = (tr: Transaction): boolean => runCommand(tr, sinkListItem(nodes.li));
export const outdent = (tr: Transaction): boolean => runCommand(tr, liftListItem(nodes.li));

/** Returns the list above a line, if only pictures and empty lines are between them, and those lines. */
export function listAbove($line: ResolvedPos): { list: Node; end: number; between: Node[] } | null {
  const container = $line.node(-1);
  const isFiller = (node: Node): boolean => node.type === nodes.line && node.textContent.trim() === "";

  let index = $line.index(-1);
  while (index > 0 && isFiller(container.child(index - 1))) index--;

  const list = container.maybeChild(index - 1);
  const between = container.children.slice(index, $line.index(-1));
  return list && isList(list) ? { list, end: $line.posAtIndex(index, -1), between } : null;
}

/** Makes a line an item. It continues a list that it touches, or that only that list's pictures separate it from. */
export function wrapLine(tr: Transaction, $line: ResolvedPos, type: NodeType, attrs: Attrs | null = null): void {
  const above = listAbove($line);
  const pictures = above?.between.filter(isPictureLine) ?? [];
  const continues =
    above?.list.type === type && attrs?.start !== 1 && (above.between.length === 0 || pictures.length > 0);
  const own = continues ? above.list.attrs : { series: newSeries(), ...attrs };

  const below = tr.doc.nodeAt($line.after());
  if (type === nodes.ol && below?.type === type) tr.setNodeAttribute($line.after(), "series", own.series);

  const range = tr.doc.resolve($line.pos).blockRange();
  if (range) tr.wrap(range, [{ type, attrs: own }, { type: nodes.li }]);
  if (continues) tr.delete(above.end, $line.before()).insert(above.end - 2, pictures);
}

/** Runs an edit on each of some lines, from the last to the first, and keeps the selection. */
function editLines(tr: Transaction, lines: ResolvedPos[], edit: () => void): void {
  const first = tr.steps.length;
  const { selection } = tr;
  for (const $line of lines.toReversed()) {
    setCaret(tr, tr.mapping.slice(first).map($line.pos));
    edit();
  }
  tr.setSelection(selection.map(tr.doc, tr.mapping.slice(first)));
}

function leaveLists(tr: Transaction): void {
  while (listDepth(tr.selection.$from) > 0 && outdent(tr));
}

export function isInList(state: Selected, type: NodeType): boolean {
  const lines = selectedLines(state);
  return lines.length > 0 && lines.every(($line): boolean => $line.node(listDepth($line)).type === type);
}

export function toggleList(tr: Transaction, type: NodeType): void {
  const lines = selectedLines(tr);
  if (isInList(tr, type)) {
    editLines(tr, lines, (): void => leaveLists(tr));
    return;
  }

  for (const [index, { pos }] of lines.entries()) {
    const $line = tr.doc.resolve(tr.mapping.map(pos));
    const depth = listDepth($line);
    if (depth > 0) {
      if ($line.node(depth).type !== type) tr.setNodeMarkup($line.before(depth), type, {});
      continue;
    }

    // Empty lines between the new items would split their list.
    const above = index > 0 ? listAbove($line) : null;
    if (above?.between.every(isBlank)) tr.delete(above.end, $line.before());

    const start = tr.mapping.map(pos);
    tr.setBlockType(start, start, nodes.line);
    wrapLine(tr, tr.doc.resolve(start), type);
  }
}

/** Indents or outdents the selected items. */
export function changeLevel(tr: Transaction, deeper: boolean): boolean {
  if (tr.selection instanceof TextSelection) tr.setSelection(withoutFinalBreak(tr.selection));
  return deeper ? indent(tr) : outdent(tr);
}

export function isHeading(state: Selected): boolean {
  const lines = selectedLines(state);
  return lines.length > 0 && lines.every(($line): boolean => $line.parent.type === nodes.heading);
}

export function toggleHeading(tr: Transaction): void {
  const type = isHeading(tr) ? nodes.line : nodes.heading;
  editLines(tr, selectedLines(tr), (): void => {
    if (type === nodes.heading) leaveLists(tr);
    tr.setBlockType(tr.selection.from, tr.selection.from, type);
  });
}
