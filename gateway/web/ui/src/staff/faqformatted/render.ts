// SPDX-License-Identifier: Apache-2.0

// Shows lines as the editor's HTML, which gateway/format/markdown converts.

import { type Box, type Line, type Lines, type Span, sharedDepth } from "./model";
import { itemNumbers } from "./structure";

export const styleTags = [
  ["code", "code"],
  ["italic", "i"],
  ["bold", "b"],
  ["struck", "del"],
] as const;

export const picturePath = "/faqs/pictures/f/";

/** Pictures in this document do not load, so building a page to compare costs no requests. */
const inert: Document = document.implementation.createHTMLDocument();

function element(tag: string, attributes: Record<string, string> = {}, ...children: Node[]): HTMLElement {
  const result = inert.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) result.setAttribute(name, value);
  result.append(...children);
  return result;
}

function renderSpan({ text, marks, picture, placeholder }: Span): Node {
  if (picture) return element("img", { src: picturePath + picture.id, alt: picture.alt });
  if (placeholder) return element("span", { "data-placeholder": String(placeholder), contenteditable: "false" });

  return styleTags.reduce(
    (node: Node, [style, tag]): Node => (marks[style] ? element(tag, {}, node) : node),
    inert.createTextNode(text),
  );
}

function renderLine(line: Line): HTMLElement {
  const result = element(line.tag);
  let parent = result;
  for (const span of line.spans) {
    const { href } = span.marks;
    if (!href) parent = result;
    else if (parent.getAttribute("href") !== href) parent = result.appendChild(element("a", { href }));
    parent.append(renderSpan(span));
  }

  // The caret needs something to stand before.
  const isOpenEnded = line.spans.length === 0 || line.spans.at(-1)?.placeholder;
  if (isOpenEnded && line.tag !== "hr") result.append(element("br"));
  return result;
}

/** Returns an element that holds the lines, and is not part of the page. */
export function renderLines(lines: Lines): HTMLElement {
  const root = element("div");
  const numbers = itemNumbers(lines);
  let open: HTMLElement[] = [];

  const renderBox = (box: Box, firstChild: Box | undefined): HTMLElement => {
    const start = box.tag === "ol" ? (numbers.get(firstChild?.id ?? -1) ?? 1) : 1;
    return element(box.tag, start === 1 ? {} : { start: String(start) });
  };

  for (const [index, line] of lines.entries()) {
    open = open.slice(0, sharedDepth(lines[index - 1], line));
    for (const box of line.boxes.slice(open.length)) {
      open.push((open.at(-1) ?? root).appendChild(renderBox(box, line.boxes[open.length + 1])));
    }
    (open.at(-1) ?? root).append(renderLine(line));
  }
  return root;
}

function sameElement(a: Node, b: Node): boolean {
  if (!(a instanceof Element && b instanceof Element) || a.localName !== b.localName) return false;

  const names = a.getAttributeNames();
  return (
    names.length === b.attributes.length &&
    names.every((name: string): boolean => a.getAttribute(name) === b.getAttribute(name))
  );
}

/** Gives a node the children of another. What is already right stays, with its spelling marks and loaded pictures. */
export function patch(shown: Node, wanted: Node): void {
  const stale = [...shown.childNodes];
  const fresh = [...wanted.childNodes];

  let next: Node | null = null;
  while (stale.length !== fresh.length && stale.at(-1)?.isEqualNode(fresh.at(-1) ?? null)) {
    next = stale.pop() ?? null;
    fresh.pop();
  }

  for (const [index, node] of fresh.entries()) {
    const old = stale[index];
    if (!old) shown.insertBefore(node, next);
    else if (old.isEqualNode(node)) continue;
    else if (old instanceof Text && node instanceof Text) old.data = node.data;
    else if (sameElement(old, node)) patch(old, node);
    else old.replaceWith(node);
  }
  for (const old of stale.slice(fresh.length)) old.remove();
}
