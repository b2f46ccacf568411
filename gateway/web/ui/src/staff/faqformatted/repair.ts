// SPDX-License-Identifier: Apache-2.0

// Repairs a document after any edit, so that the edits themselves can be simple.

import type { Node } from "prosemirror-model";
import { Selection, TextSelection, type Transaction } from "prosemirror-state";
import { holdsOnlyLines, isList, liftLine } from "./lines";
import { retargetLinks } from "./links";
import { newSeries, nextNumber } from "./lists";
import { nodes } from "./schema";

/** Numbers the lists in a container, whose content starts at start. It adds the places where lists read as one to joints. */
function numberLists(tr: Transaction, container: Node, start: number, joints: number[]): void {
  const nextInSeries = new Map<number, number>();
  let lastSeries = 0;
  let above: Node | null = null;

  container.forEach((child: Node, offset: number): void => {
    const pos = start + offset;
    let node = child;
    if (node.type === nodes.ol) {
      const continuesLast = node.attrs.start > 1 && node.attrs.start === nextInSeries.get(lastSeries);
      const series: number = node.attrs.series ?? (continuesLast ? lastSeries : newSeries());
      node = nodes.ol.create({ series, start: nextInSeries.get(series) ?? node.attrs.start }, node.content);
      if (!node.sameMarkup(child)) tr.setNodeMarkup(pos, null, node.attrs);

      nextInSeries.set(series, nextNumber(node));
      lastSeries = series;
    }

    if (
      above &&
      isList(above) &&
      above.type === node.type &&
      (node.type === nodes.ul || nextNumber(above) === node.attrs.start)
    ) {
      joints.push(pos);
    }
    above = node;
  });
}

/** Removes styles and links from code blocks, and moves pictures out of them. */
function fitCodeBlocks(tr: Transaction): void {
  const pictureLines: number[] = [];
  tr.doc.descendants((node: Node, pos: number, parent: Node | null): boolean => {
    if (parent?.type !== nodes.pre) return !node.isTextblock;

    if (node.children.some((child: Node): boolean => !child.isText)) pictureLines.push(pos + 1);
    else tr.removeMark(pos, pos + node.nodeSize);
    return false;
  });
  for (const pos of pictureLines.reverse()) liftLine(tr, tr.doc.resolve(pos));
}

/** Reports whether the caret needs a line beyond the document's first or last place. */
const isEnclosed = (edge: Selection): boolean => !(edge instanceof TextSelection) || holdsOnlyLines(edge.$from);

export function repair(tr: Transaction): Transaction {
  const { storedMarks } = tr;
  fitCodeBlocks(tr);

  const joints: number[] = [];
  numberLists(tr, tr.doc, 0, joints);
  tr.doc.descendants((node: Node, pos: number): boolean => {
    if (node.isTextblock) retargetLinks(tr, node, pos + 1);
    else numberLists(tr, node, pos + 1, joints);
    return !node.isTextblock;
  });
  for (const pos of joints.sort((a: number, b: number): number => b - a)) tr.join(pos);

  if (isEnclosed(Selection.atEnd(tr.doc))) tr.insert(tr.doc.content.size, nodes.line.create());
  if (isEnclosed(Selection.atStart(tr.doc))) tr.insert(0, nodes.line.create());
  return tr.setStoredMarks(storedMarks);
}
