// SPDX-License-Identifier: Apache-2.0

// The editor's document, and its conversion from and to the HTML that gateway/format/markdown exchanges.
// ProseMirror drops whatever the schema lacks, so it must allow everything that ToEditor can write.

import { DOMParser, DOMSerializer, type MarkSpec, type Node, type NodeSpec, Schema } from "prosemirror-model";
import { tableNodes } from "prosemirror-tables";
import { type Link, newLink } from "./addresses";

export const picturePath = "/faqs/pictures/f/";

function block(tag: string, content: string): NodeSpec {
  return { content, group: "block", parseDOM: [{ tag }], toDOM: () => [tag, 0] };
}

function style(tag: string): MarkSpec {
  return { parseDOM: [{ tag }], toDOM: () => [tag, 0] };
}

/** A link's element has all its attributes, so that they survive if the browser clones it during an edit. */
const link: MarkSpec = {
  attrs: { href: {}, address: { default: null }, isAddress: { default: false } },
  inclusive: false,
  parseDOM: [
    { tag: "[data-link]", getAttrs: (e): Link => JSON.parse(e.dataset.link ?? "") },
    { tag: "a[href]", getAttrs: (e): Link => newLink(e.textContent, e.getAttribute("href") ?? "") },
  ],
  toDOM: ({ attrs }) => [
    attrs.href ? "a" : "span",
    { href: attrs.href || null, "data-link": JSON.stringify(attrs) },
    0,
  ],
};

export const schema = new Schema({
  nodes: {
    doc: { content: "block+" },
    line: block("div", "inline*"),
    heading: {
      content: "inline*",
      group: "block",
      attrs: { level: { default: 2 } },
      parseDOM: [2, 3, 4].map((level) => ({ tag: `h${level}`, attrs: { level } })),
      toDOM: ({ attrs }) => [`h${attrs.level}`, 0],
    },
    rule: { group: "block", parseDOM: [{ tag: "hr" }], toDOM: () => ["hr"] },
    quote: block("blockquote", "block+"),
    pre: block("pre", "line+"),
    ul: block("ul", "li+"),
    ol: {
      content: "li+",
      group: "block",
      attrs: { start: { default: 1 }, series: { default: null } }, // lists of one series continue each other's numbers
      parseDOM: [{ tag: "ol", getAttrs: (e) => ({ start: Number(e.getAttribute("start") ?? 1) }) }],
      toDOM: ({ attrs }) => ["ol", { start: attrs.start === 1 ? null : attrs.start }, 0],
    },
    li: {
      content: "(line | heading | rule | quote | pre | table) block*",
      parseDOM: [{ tag: "li" }],
      toDOM: () => ["li", 0],
    },
    ...tableNodes({ tableGroup: "block", cellContent: "line+", cellAttributes: {} }),
    text: { group: "inline" },
    picture: {
      inline: true,
      group: "inline",
      draggable: true,
      attrs: { src: {}, alt: { default: "" } },
      parseDOM: [
        {
          tag: `img[src^="${picturePath}"]`,
          getAttrs: (e) => ({ src: e.getAttribute("src"), alt: e.getAttribute("alt") }),
        },
        { tag: "br", ignore: true }, // it only keeps an empty line open
      ],
      toDOM: ({ attrs }) => ["img", attrs],
    },
  },
  marks: { link, struck: style("del"), bold: style("b"), italic: style("i"), code: style("code") },
});

export const { nodes, marks } = schema;

/** Reads HTML that the server has written. */
export function fromHTML(content: ParentNode): Node {
  return DOMParser.fromSchema(schema).parse(content, { preserveWhitespace: "full" });
}

/** Pictures in this document do not load. */
const inert: Document = document.implementation.createHTMLDocument();

/** Returns an element that holds the HTML for a document, and is not part of the page. */
export function toHTML(doc: Node): HTMLElement {
  const holder = inert.createElement("div");
  DOMSerializer.fromSchema(schema).serializeFragment(doc.content, { document: inert }, holder);

  for (const line of holder.querySelectorAll("div:empty")) line.append(inert.createElement("br")); // or paragraphs merge
  for (const element of holder.querySelectorAll("[data-link]")) element.removeAttribute("data-link");
  return holder;
}
