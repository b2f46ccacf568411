// SPDX-License-Identifier: Apache-2.0

// Content that is copied or pasted, and how it fits into the list, cell or paragraph at the caret. ProseMirror's own
// paste would run a whole line into the one at the caret, and overwrite a table's rows.

import { Fragment, type Node, type ResolvedPos } from "prosemirror-model";
import type { Selection, Transaction } from "prosemirror-state";
import { CellSelection, cellAround } from "prosemirror-tables";
import {
  atLineEnd,
  containerOf,
  holdsOnlyLines,
  isBlank,
  isList,
  promoteSublist,
  removeBlock,
  selectsWholeLines,
  setCaret,
  startsItem,
  withoutFinalBreak,
} from "./lines";
import { nodes, schema } from "./schema";

export interface Clip {
  blocks: Fragment;
  whole: boolean; // it was copied as whole lines, which do not run into the text around them
}

const isLine = (node: Node | null): boolean => node?.type === nodes.line;
const textLine = (text: string): Node => nodes.line.create(null, text ? schema.text(text) : null);

export function plainClip(text: string): Clip {
  const lines = text
    .replaceAll("\ufffc", "")
    .replaceAll("\t", "    ")
    .split(/\r\n|[\n\r\v\u2028\u2029]/);
  if (lines.length > 1 && lines.at(-1) === "") lines.pop();
  return { blocks: Fragment.from(lines.map(textLine)), whole: false };
}

/** Makes content that was cut out of a document valid by itself, and detaches its lists from their series. */
function detach(content: Fragment): Fragment {
  const children = content.content.flatMap((node: Node): readonly Node[] => {
    if (node.isTextblock || node.isLeaf) return [node];

    const inner = detach(node.content);
    if (node.type === nodes.li && isList(inner.firstChild)) return promoteSublist(inner).content;
    return [node.type.create({ ...node.attrs, series: null }, inner)];
  });
  return Fragment.from(children);
}

export function copySelection(selection: Selection): Clip {
  const whole = selectsWholeLines(selection);
  if (selection instanceof CellSelection) {
    const { content } = selection.content();
    if (selection.ranges.length === 1 && !whole)
      return { blocks: selection.$anchorCell.nodeAfter?.content ?? content, whole };
    return {
      blocks: content.firstChild?.type === nodes.table ? content : Fragment.from(nodes.table.create(null, content)),
      whole,
    };
  }

  const { $from, from, to } = withoutFinalBreak(selection);
  let depth = $from.sharedDepth(to);
  let blocks = $from.doc.slice(from, to).content;
  if ($from.node(depth).isTextblock) {
    blocks = Fragment.from(whole ? $from.parent.copy(blocks) : nodes.line.create(null, blocks));
    depth--;
  }

  // Items and rows need their list or table. Whole lines bring the item that they start, and their quotation or code block.
  const isEnclosed = depth > 0 && $from.node(depth).type !== nodes.li;
  let takesParent = whole && (isEnclosed || (startsItem($from) && depth === $from.depth - 1));
  for (; takesParent || blocks.firstChild?.type.isInGroup("block") === false; depth--) {
    blocks = Fragment.from($from.node(depth).copy(blocks));
    takesParent = false;
  }
  return { blocks: detach(blocks), whole };
}

/** Returns the lines of blocks, for a place that can hold only those. Items keep their markers. */
function flatten(blocks: Fragment, indent: string = ""): Node[] {
  return blocks.content.flatMap((node: Node): Node[] => {
    if (node.isTextblock) return [nodes.line.create(null, node.content)];
    if (!isList(node)) return flatten(node.content, indent);

    return node.children.flatMap((item: Node, index: number): Node[] => {
      const marker = indent + (node.type === nodes.ol ? `${node.attrs.start + index}. ` : "• ");
      const [first = textLine(""), ...rest] = flatten(item.content, `${indent}  `);
      return [first.copy(first.content.addToStart(schema.text(marker))), ...rest];
    });
  });
}

/** Returns the only line of blocks, without a marker. A table or rule has none. */
function onlyLine(blocks: Fragment): Node | null {
  const node = blocks.childCount === 1 ? blocks.child(0) : null;
  if (!node || node.type === nodes.table) return null;
  return node.isTextblock ? node : onlyLine(node.content);
}

/** Returns blocks as text for other programs, with tabs between cells. */
export function plainText(blocks: Fragment): string {
  const textOf = (content: Fragment): string =>
    flatten(content)
      .map((line: Node): string => line.textContent)
      .join("\n");
  const rowText = (row: Node): string => row.children.map((cell: Node): string => textOf(cell.content)).join("\t");
  const blockText = (node: Node): string =>
    node.type === nodes.table ? node.children.map(rowText).join("\n") : textOf(Fragment.from(node));
  return onlyLine(blocks)?.textContent ?? blocks.content.map(blockText).join("\n");
}

/** Replaces a range, and puts the caret at the end of the new content. */
function place(tr: Transaction, from: number, to: number, content: Fragment): void {
  tr.replaceWith(from, to, content);
  setCaret(tr, from + content.size, -1);
}

/** Puts rows or items before or after the caret's own, which is at depth, or in its place if that is empty. */
function placeBeside(tr: Transaction, $at: ResolvedPos, depth: number, content: Fragment): void {
  const [before, after] = [$at.before(depth), $at.after(depth)];
  const atStart = $at.pos - before === $at.depth - depth + 1;
  place(
    tr,
    atStart || isBlank($at.node(depth)) ? before : after,
    atStart && !isBlank($at.node(depth)) ? before : after,
    content,
  );
}

/** Inserts blocks beside the caret's item. Lines become items, and anything but a list like its own splits that. */
function insertIntoList(tr: Transaction, $at: ResolvedPos, { blocks, whole }: Clip): void {
  const list = $at.node(-2);
  const first = blocks.child(0);
  const isOneList = blocks.childCount === 1 && isList(first);

  // A step that was cut from a sublist returns to one that ends above the caret.
  const sublist = list.maybeChild($at.index(-2) - 1)?.lastChild;
  const atStart = startsItem($at) && $at.parentOffset === 0;
  const returns = whole && isOneList && atStart && first.type !== list.type && first.type === sublist?.type;

  if (returns && !isBlank($at.parent)) {
    place(tr, $at.before(-1) - 2, $at.before(-1) - 2, first.content);
  } else if (isOneList && first.type === list.type && (whole || (first.attrs.start ?? 1) === 1)) {
    placeBeside(tr, $at, $at.depth - 1, first.content);
  } else if (blocks.content.every(isLine)) {
    const lines = blocks.content.filter((line: Node): boolean => !isBlank(line));
    const items = lines.map((line: Node): Node => nodes.li.create(null, line));
    if (items.length > 0) placeBeside(tr, $at, $at.depth - 1, Fragment.from(items));
  } else {
    const isEmpty = isBlank($at.parent) && $at.node(-1).childCount === 1;
    const $gap = tr.doc.resolve(atStart && !isEmpty ? $at.before(-1) : $at.after(-1));
    if ($gap.nodeBefore && $gap.nodeAfter) tr.split($gap.pos);

    const pos = $gap.pos + ($gap.nodeBefore ? 1 : -1);
    place(tr, pos, pos, blocks);
    if (isEmpty) removeBlock(tr, $at.before());
  }
}

/** Inserts blocks into the caret's line. Unless they are whole, lines at their ends run into its text. */
function insertIntoLine(tr: Transaction, $at: ResolvedPos, { blocks, whole }: Clip): void {
  const hasHead = $at.parentOffset > 0;
  const hasTail = !atLineEnd($at);
  if (hasHead && hasTail) tr.split($at.pos, 1, [{ type: nodes.line }]);

  const from = hasHead ? $at.pos + 1 : $at.before();
  place(tr, from, hasHead || hasTail ? from : $at.after(), blocks);

  const keepsFormat = hasHead || isLine($at.parent); // a heading would become a line
  if (hasTail && !whole && isLine(blocks.lastChild) && keepsFormat) tr.join(from + blocks.size);
  if (hasHead && !whole && isLine(blocks.firstChild)) tr.join(from);
}

/** Returns the content of a clip's only line, if that is meant as words within the caret's line. */
function asWords($at: ResolvedPos, { blocks, whole }: Clip): Fragment | null {
  const line = onlyLine(blocks);
  const isPlain = isLine(blocks.firstChild);
  const withinWords = $at.parentOffset > 0 && (!atLineEnd($at) || /\s$/.test($at.parent.textContent));
  const fits = isBlank($at.parent) ? isPlain : withinWords || (!whole && line === blocks.firstChild);
  return line && (fits || cellAround($at)) ? line.content : null;
}

/** Inserts a clip at the caret. Unformatted words take the marks of their place. */
export function insertClip(tr: Transaction, clip: Clip): void {
  const { $from } = tr.selection;
  const { blocks, whole } = clip;
  const words = asWords($from, clip);
  const $cell = cellAround($from);
  const areLines = blocks.content.every(isLine);

  if (words) {
    const text = words.childCount === 1 && words.child(0).marks.length === 0 ? words.child(0).text : undefined;
    place(tr, $from.pos, $from.pos, text ? Fragment.from(schema.text(text, $from.marks())) : words);
  } else if ($cell && blocks.childCount === 1 && blocks.child(0).type === nodes.table) {
    placeBeside(tr, $from, $cell.depth, blocks.child(0).content);
  } else if (holdsOnlyLines($from)) {
    const lines = flatten(blocks);
    if (lines.length > 0) insertIntoLine(tr, $from, { blocks: Fragment.from(lines), whole });
  } else if (
    containerOf($from).type === nodes.li &&
    (!areLines || (startsItem($from) && (whole || isBlank($from.parent))))
  ) {
    insertIntoList(tr, $from, clip);
  } else {
    insertIntoLine(tr, $from, clip);
  }
}
