// SPDX-License-Identifier: Apache-2.0

// Translates between points in the page and positions in the document.

import { lineTags, type Position } from "./model";

type Point = [Node, number];
type Extent = { from: Position; to: Position };

const lineSelector = lineTags.join();

const lineElements = (root: HTMLElement): Element[] => [...root.querySelectorAll(lineSelector)];

/** Returns the text nodes, pictures and placeholders within a node. */
function leaves(node: Node): Node[] {
  if (node instanceof Text || (node instanceof Element && node.matches("img, [data-placeholder]"))) return [node];
  return [...node.childNodes].flatMap(leaves);
}

const sizeOf = (leaf: Node): number => (leaf instanceof Text ? leaf.length : 1);
const totalSize = (nodes: Node[]): number => nodes.reduce((sum: number, leaf: Node): number => sum + sizeOf(leaf), 0);

/** A point between lines counts as the start of the next, or as the end of the previous if it ends a range. */
export function toPosition(root: HTMLElement, [node, offset]: Point, endsRange: boolean = false): Position {
  const lines = lineElements(root);
  const point = new Range();
  point.setStart(node, offset);
  const isAhead = (other: Node): boolean => point.comparePoint(other, 0) > 0;

  const index = lines.findLastIndex((line: Element): boolean => line.contains(node));
  const line = lines[index];
  if (line) {
    const before = leaves(line).filter((leaf: Node): boolean => leaf !== node && !isAhead(leaf));
    return { line: index, offset: totalSize(before) + (node instanceof Text ? offset : 0) };
  }

  const next = lines.findIndex(isAhead);
  if (next === 0 || lines.length === 0 || (next > 0 && !endsRange)) return { line: Math.max(0, next), offset: 0 };

  const previous = (next < 0 ? lines.length : next) - 1;
  return { line: previous, offset: totalSize(leaves(lines[previous] as Element)) };
}

export function toPoint(root: HTMLElement, at: Position): Point {
  const line = lineElements(root)[at.line] ?? root;
  const beside = (node: Node, after: number): Point => {
    const parent = node.parentNode as Node;
    return [parent, [...parent.childNodes].indexOf(node as ChildNode) + after];
  };

  let remaining = at.offset;
  for (const leaf of leaves(line)) {
    if (remaining <= sizeOf(leaf)) return leaf instanceof Text ? [leaf, remaining] : beside(leaf, remaining);
    remaining -= sizeOf(leaf);
  }
  return line.localName === "hr" ? beside(line, 0) : [line, 0];
}

/** Returns the positions from the start of one range to the end of another, or null if they are not in the editor. */
export function readRange(root: HTMLElement, first: AbstractRange | undefined, last = first): Extent | null {
  if (!first || !last || !root.contains(first.startContainer) || !root.contains(last.endContainer)) return null;

  const from = toPosition(root, [first.startContainer, first.startOffset]);
  const to = toPosition(root, [last.endContainer, last.endOffset], true);
  const isEmpty = (first === last && first.collapsed) || to.line < from.line;
  return { from, to: isEmpty ? from : to };
}

/** Firefox selects table cells as one range each. */
export function readSelection(root: HTMLElement): Extent | null {
  const selection = getSelection();
  if (!selection?.rangeCount) return null;
  return readRange(root, selection.getRangeAt(0), selection.getRangeAt(selection.rangeCount - 1));
}

export function positionAtPointer(root: HTMLElement, { clientX, clientY }: MouseEvent): Position | null {
  const caret = document.caretPositionFromPoint?.(clientX, clientY);
  const range = caret ? null : document.caretRangeFromPoint?.(clientX, clientY);
  const node = caret?.offsetNode ?? range?.startContainer;
  return node && root.contains(node) ? toPosition(root, [node, caret?.offset ?? range?.startOffset ?? 0]) : null;
}

/** Scrolls the caret's line into view, or only the caret if the line is taller than the editor. */
export function revealCaret(root: HTMLElement, at: Position): void {
  const line = lineElements(root)[at.line];
  if (line && line.clientHeight < root.clientHeight) {
    line.scrollIntoView({ block: "nearest" });
    return;
  }

  const range = new Range();
  range.setStart(...toPoint(root, at));
  const caret = range.getClientRects()[0];
  const view = root.getBoundingClientRect();
  if (caret) root.scrollTop += Math.min(0, caret.top - view.top) + Math.max(0, caret.bottom - view.bottom);
}
