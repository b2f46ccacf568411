// SPDX-License-Identifier: Apache-2.0

// Finding, splitting and removing lines. A line is any textblock, so a heading is one too.

import type { Fragment, Node, ResolvedPos } from "prosemirror-model";
import {
  type Command,
  EditorState,
  NodeSelection,
  Selection,
  TextSelection,
  type Transaction,
} from "prosemirror-state";
import { CellSelection, cellAround } from "prosemirror-tables";
import { liftTarget } from "prosemirror-transform";
import { nodes } from "./schema";

/** A change to a transaction. It returns false, and changes nothing, if it does not apply. */
export type Edit = (tr: Transaction) => unknown;

/** Runs one of ProseMirror's commands as part of a transaction. */
export function runCommand(tr: Transaction, command: Command): boolean {
  const { doc, selection, storedMarks } = tr;
  return command(EditorState.create({ doc, selection, storedMarks }), (result: Transaction): void => {
    for (const step of result.steps) tr.step(step);
    if (result.selectionSet) tr.setSelection(result.selection.getBookmark().resolve(tr.doc));
    if (result.storedMarksSet) tr.setStoredMarks(result.storedMarks);
  });
}

export function setCaret(tr: Transaction, pos: number, direction: -1 | 1 = 1): void {
  const $pos = tr.doc.resolve(pos);
  tr.setSelection(TextSelection.between($pos, $pos, direction));
}

export const isList = (node: Node | null | undefined): boolean => node?.type === nodes.ul || node?.type === nodes.ol;
export const isBlank = (node: Node): boolean => node.textBetween(0, node.content.size, "", "x").trim() === "";
export const isPictureLine = (node: Node | null | undefined): boolean =>
  node?.type === nodes.line && !isBlank(node) && node.textContent.trim() === "";

/** Returns the node that directly holds the line at a position. */
export const containerOf = ($at: ResolvedPos): Node => ($at.parent.isTextblock ? $at.node(-1) : $at.parent);
export const atLineEnd = ($at: ResolvedPos): boolean => $at.parentOffset === $at.parent.content.size;

/** Reports whether a position is in the line beside a list item's marker. */
export const startsItem = ($at: ResolvedPos): boolean =>
  $at.parent.isTextblock && containerOf($at).type === nodes.li && $at.index(-1) === 0;

/** Reports whether a position is in a cell or code block, which can hold only plain lines. */
export const holdsOnlyLines = ($at: ResolvedPos): boolean => containerOf($at).type.spec.content === "line+";

/** Leaves out the line break at the end of a selection, so that its last line stays apart from the next. */
export function withoutFinalBreak(selection: Selection): Selection {
  const { $from, $to } = selection;
  if (!(selection instanceof TextSelection) || $to.parentOffset > 0 || $from.sameParent($to)) return selection;

  const previous = Selection.findFrom($to.doc.resolve($to.before()), -1, true);
  return previous ? new TextSelection($from, previous.$to) : selection;
}

/** Reports whether a selection consists of whole lines, or in a table of whole rows. */
export function selectsWholeLines(selection: Selection): boolean {
  if (selection instanceof CellSelection) return selection.isRowSelection();
  if (!(selection instanceof TextSelection) || selection.empty) return false;

  const { $from, $to } = withoutFinalBreak(selection);
  return $from.parentOffset === 0 && atLineEnd($to) && !cellAround($from) && !cellAround($to);
}

/** Returns the items that replace one whose content starts with a sublist. */
export function promoteSublist(content: Fragment): Fragment {
  const { content: items, nodeSize } = content.child(0);
  const last = items.child(items.childCount - 1);
  return items.replaceChild(items.childCount - 1, last.copy(last.content.append(content.cut(nodeSize))));
}

/** Removes a block, and the containers that it leaves empty. The rest of its item joins the item above, or moves up. */
export function removeBlock(tr: Transaction, pos: number): void {
  const $at = tr.doc.resolve(pos);
  const { parent } = $at;
  const size = $at.nodeAfter?.nodeSize ?? 0;
  const leavesRest = parent.type === nodes.li && $at.index() === 0 && parent.childCount > 1;

  if (leavesRest && $at.index(-1) > 0) {
    tr.delete(pos - 2, pos + size);
  } else if (leavesRest && isList(parent.child(1))) {
    tr.replaceWith($at.before(), $at.after(), promoteSublist(parent.content.cut(size)));
  } else {
    let depth = $at.depth;
    while (depth > 0 && $at.node(depth).childCount === 1 && !$at.node(depth).type.spec.isolating) depth--;
    const start = $at.before(depth + 1);
    tr.delete(start, start + $at.node(depth).child($at.index(depth)).nodeSize);
  }
}

/** Removes the selected lines with their line breaks, so that the next line keeps its own format. */
export function removeLines(tr: Transaction): void {
  const { $from, to } = withoutFinalBreak(tr.selection);
  const blocks: number[] = [];
  tr.doc.nodesBetween($from.before(), to + 1, (node: Node, pos: number): boolean => {
    const isUnit = node.isTextblock || node.isLeaf || node.type === nodes.table;
    if (isUnit) blocks.push(pos);
    return !isUnit;
  });

  for (const pos of blocks.reverse()) removeBlock(tr, pos);
  setCaret(tr, Math.min($from.before(), tr.doc.content.size));
}

/** Deletes a range that starts or ends in a cell. Only rows that are wholly within it disappear. */
function deleteAcrossCells(tr: Transaction, from: number, to: number): void {
  const ranges: [number, number][] = [];
  tr.doc.nodesBetween(from, to, (node: Node, pos: number): boolean => {
    const isCovered = from <= pos && pos + node.nodeSize <= to && node.type !== nodes.table_cell;
    if (isCovered || node.isText) ranges.push([Math.max(from, pos), Math.min(to, pos + node.nodeSize)]);
    return !isCovered;
  });
  for (const range of ranges.reverse()) tr.delete(...range);
}

/** Deletes the selection, and leaves a caret in a line where it started. */
export function clearSelection(tr: Transaction, selection: Selection = withoutFinalBreak(tr.selection)): void {
  if (selection.empty) return;

  const { $from, $to, to } = selection;
  const from = Math.min(...selection.ranges.map((range): number => range.$from.pos));
  if (selection instanceof NodeSelection && selection.node.isBlock) tr.replaceWith(from, to, nodes.line.create());
  else if (!$from.parent.isTextblock) tr.deleteSelection();
  else if (cellAround($from)?.pos !== cellAround($to)?.pos) deleteAcrossCells(tr, from, to);
  else tr.delete(from, to);
  setCaret(tr, from);
}

/** Splits the caret's line, and with a depth of 2 its item too. Only the part with its first words stays a heading. */
export function splitLine(tr: Transaction, depth: 1 | 2 = 1): void {
  const { $from, from } = tr.selection;
  const pushesDown = $from.parentOffset === 0 && !atLineEnd($from);
  const second = pushesDown ? $from.parent : { type: nodes.line };

  tr.split(from, depth, depth === 2 ? [{ type: nodes.li }, second] : [second]);
  if (pushesDown) tr.setBlockType(from, from, nodes.line);
}

/** Takes the line at a position out of its quotation or code block. */
export function liftLine(tr: Transaction, $at: ResolvedPos): void {
  const range = $at.blockRange();
  const target = range && liftTarget(range);
  if (range && target !== null) tr.lift(range, target);
}

/** Removes the line break before or after the caret. Cells stay apart. */
export function joinLines(tr: Transaction, direction: -1 | 1): void {
  const { $from } = tr.selection;
  const other = Selection.findFrom(tr.doc.resolve(direction < 0 ? $from.before() : $from.after()), direction);
  const isEmpty = $from.parent.content.size === 0;
  if (!other) {
    if (isEmpty) tr.setBlockType($from.pos, $from.pos, nodes.line);
    return;
  }

  const [$upper, $lower] = direction < 0 ? [other.$from, $from] : [$from, other.$from];
  if (other instanceof NodeSelection) {
    removeBlock(tr, other.from);
  } else if (cellAround($upper)?.pos !== cellAround($lower)?.pos) {
    if (isEmpty && !cellAround($from)) removeBlock(tr, $from.before());
  } else if ($upper.parent.content.size === 0 && !startsItem($upper)) {
    removeBlock(tr, $upper.before());
  } else {
    removeBlock(tr, $lower.before());
    tr.insert($upper.pos, $lower.parent.content);
    setCaret(tr, $upper.pos);
  }
}

/** Returns the starts of the selected lines that can be a heading or a list item. */
export function selectedLines({ doc, selection }: Pick<EditorState, "doc" | "selection">): ResolvedPos[] {
  const { from, to, $from, $to } = withoutFinalBreak(selection);
  const isSingle = isBlank(doc) || ($from.parent.isTextblock && $from.sameParent($to));
  const lines: ResolvedPos[] = [];
  doc.nodesBetween(from, to, (node: Node, pos: number): boolean => {
    if (node.isTextblock && (isSingle || !isBlank(node))) lines.push(doc.resolve(pos + 1));
    return !node.isTextblock && node.type !== nodes.table && node.type !== nodes.pre;
  });
  return lines;
}
