// SPDX-License-Identifier: Apache-2.0

// Bullets and numbers that are typed at the start of a line.

import type { Attrs, Node, NodeType, ResolvedPos } from "prosemirror-model";
import type { Transaction } from "prosemirror-state";
import { holdsOnlyLines, startsItem } from "./lines";
import { indent, newSeries, nextNumber, outdent, wrapLine } from "./lists";
import { nodes } from "./schema";

const marker = /^( *)(?:([-•*])|(\d{1,3})[.)]|([a-z])[.)]) $/;

/** Returns the attributes for a list that a number starts or continues within an ancestor, or null if it does neither. */
function numberedList($at: ResolvedPos, depth: number, number: number): Attrs | null {
  if (number === 1) return { start: 1 };

  const earlier = $at.node(depth).children.slice(0, $at.index(depth));
  const list = earlier.findLast((node: Node): boolean => node.type === nodes.ol);
  return list && nextNumber(list) === number ? { start: number, series: list.attrs.series } : null;
}

/** Returns the number of the item in an ancestor, or NaN if that is no numbered list. */
function itemNumber($at: ResolvedPos, depth: number): number {
  return depth > 0 && $at.node(depth).type === nodes.ol ? $at.node(depth).attrs.start + $at.index(depth) : Number.NaN;
}

/** Moves the caret's item to a list of its own. The items after it follow if the kind of list is the same. */
function moveItem(tr: Transaction, type: NodeType, attrs: Attrs = {}): void {
  const { $from } = tr.selection;
  const list = $from.node(-2);
  if (list.type !== type && $from.indexAfter(-2) < list.childCount) tr.split($from.after(-1));
  if ($from.index(-2) > 0) tr.split($from.before(-1));
  tr.setNodeMarkup(tr.selection.$from.before(-2), type, attrs);
}

function startSublist(tr: Transaction, type: NodeType): void {
  indent(tr);
  if (tr.selection.$from.node(-2).type !== type) moveItem(tr, type);
}

/** Handles a marker beside an item's own, which it repeats, replaces or nests under. number is NaN for a bullet. */
function changeItem(tr: Transaction, number: number): boolean {
  const { $from } = tr.selection;
  const depth = $from.depth - 2;
  const isNumbered = $from.node(depth).type === nodes.ol;

  if (Number.isNaN(number)) {
    if (isNumbered) startSublist(tr, nodes.ul);
    return true;
  }
  if (number === itemNumber($from, depth)) return true;
  if (number === itemNumber($from, depth - 2) + 1) return outdent(tr);

  if (isNumbered && number === 1 && $from.index(depth) > 0) {
    startSublist(tr, nodes.ol);
    return true;
  }

  const attrs = isNumbered ? { start: number, series: newSeries() } : numberedList($from, depth - 1, number);
  if (attrs) moveItem(tr, nodes.ol, attrs);
  return attrs !== null;
}

/** Handles a marker in a line that is no item. number is NaN for a bullet. */
function startList(tr: Transaction, number: number): boolean {
  const { $from } = tr.selection;
  const isBullet = Number.isNaN(number);
  const attrs = isBullet ? {} : numberedList($from, $from.depth - 1, number);
  if (attrs) wrapLine(tr, $from, isBullet ? nodes.ul : nodes.ol, attrs);
  return attrs !== null;
}

/** Returns the text of each line above the one at a position. */
const linesAbove = ($at: ResolvedPos): string[] => $at.doc.textBetween(0, $at.before(), "\n").split("\n");

/** Markdown has no lettered lists, so "a)" and the letters after it become lines of the item above. */
function joinLettered(tr: Transaction, letter: string): boolean {
  const { $from } = tr.selection;
  if (!startsItem($from) || $from.index(-2) === 0) return false;

  const previous = String.fromCharCode(letter.charCodeAt(0) - 1);
  if (letter !== "a" && /^\s*([a-z])[.)] /.exec(linesAbove($from).at(-1) ?? "")?.[1] !== previous) return false;

  tr.join($from.before(-1));
  return true;
}

/** Reports whether a word above ends in an asterisk, as in "9–5*", and no line has started with one since. */
function awaitsFootnote($at: ResolvedPos): boolean {
  const last = linesAbove($at).findLast((text: string): boolean => /^\*|[^\s*]\*[.,;:)]?(\s|$)/.test(text));
  return last !== undefined && !last.startsWith("*");
}

/** Applies the marker before the caret. If it returns false, the text stays and the transaction must be dropped. */
export function applyTypedMarker(tr: Transaction): boolean {
  const { $from, empty } = tr.selection;
  if (!empty || $from.parent.type !== nodes.line || holdsOnlyLines($from)) return false;

  const [, spaces, bullet, digits, letter] =
    marker.exec($from.parent.textBetween(0, $from.parentOffset, "", "\ufffc")) ?? [];
  if (spaces === undefined) return false;
  if (letter) return joinLettered(tr, letter);

  const inItem = startsItem($from);
  if (!inItem && (spaces || (bullet === "*" && awaitsFootnote($from)))) return false;

  tr.delete($from.start(), $from.pos);
  return (inItem ? changeItem : startList)(tr, Number(digits));
}
