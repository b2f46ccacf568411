// SPDX-License-Identifier: Apache-2.0

// Reads lines from the editor's HTML, whether the server wrote it or an input method has changed it.

import { linkMarks } from "./links";
import {
  type Box,
  boxTags,
  type Line,
  lineTags,
  type Marks,
  newBox,
  newLine,
  objectChar,
  type Span,
  withSpans,
} from "./model";
import { pictureSpan } from "./pictures";
import { styleTags } from "./render";

function readSpans(node: Node, marks: Marks): Span[] {
  if (node.nodeType === Node.TEXT_NODE) return [{ text: node.nodeValue ?? "", marks }];
  if (node.nodeType !== Node.ELEMENT_NODE) return [];

  const element = node as HTMLElement;
  const attribute = (name: string): string => element.getAttribute(name) ?? "";
  if (element.localName === "img")
    return [{ ...pictureSpan(attribute("src").split("/").at(-1) ?? "", attribute("alt")), marks }];
  if (attribute("data-placeholder"))
    return [{ text: objectChar, marks, placeholder: Number(attribute("data-placeholder")) }];

  const style = styleTags.find(([, tag]): boolean => tag === element.localName)?.[0];
  const link = element.localName === "a" ? linkMarks(element.textContent ?? "", attribute("href")) : {};
  const inner: Marks = { ...marks, ...link, ...(style ? { [style]: true } : {}) };
  return [...element.childNodes].flatMap((child: Node): Span[] => readSpans(child, inner));
}

export function readLines(root: ParentNode): Line[] {
  const lines: Line[] = [];
  let numbered: { list: Box; next: number } | undefined; // the last numbered list at the top

  function boxFor(element: Element, tag: Box["tag"], isTop: boolean): Box {
    const start = Number(element.getAttribute("start") ?? 1);
    if (tag !== "ol" || !isTop) return newBox(tag, start);

    const list = start > 1 && numbered?.next === start ? numbered.list : newBox(tag, start);
    numbered = { list, next: start + element.childElementCount };
    return list;
  }

  function visit(node: Node, boxes: readonly Box[]): void {
    const name = node.nodeName.toLowerCase();
    const boxTag = boxTags.find((tag: string): boolean => tag === name);
    const lineTag = lineTags.find((tag: string): boolean => tag === name);

    if (boxTag || name === "tbody") {
      const inner = boxTag ? [...boxes, boxFor(node as Element, boxTag, boxes.length === 0)] : boxes;
      for (const child of node.childNodes) visit(child, inner);
    } else if (lineTag || node.textContent) {
      lines.push(withSpans(newLine([], boxes, lineTag), readSpans(node, {})));
    }
  }

  for (const child of root.childNodes) visit(child, []);
  return lines;
}
