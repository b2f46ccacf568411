// SPDX-License-Identifier: Apache-2.0

// Writes plain text and links as Markdown that reads the same.

import { findLinks } from "../shared/links";

// The first alternative consumes the underscores within a word, which are literal.
const inlineSyntax = /([\p{L}\p{N}]_+(?=[\p{L}\p{N}]))|[\\*_`~]|<(?=[a-z/!?])|\](?=[(:])|&(?=#?\w+;)/giu;

/** Escapes what would count as markup anywhere in a line. URLs stay as they are. */
export function escapeInline(text: string): string {
  const escapePart = (part: string): string =>
    part.replace(inlineSyntax, (match: string, inWord?: string): string => inWord ?? `\\${match}`);

  let escaped = "";
  let from = 0;
  for (const url of findLinks(text)) {
    escaped += escapePart(text.slice(from, url.index)) + url[0];
    from = url.index + url[0].length;
  }
  return escaped + escapePart(text.slice(from));
}

/** Escapes the start of a heading, quotation or rule. A typed "- " or "1. " still starts a list. */
export function escapeLineStart(line: string): string {
  return line.replace(/^(?:[#>=]|\+(?= |$)|-(?=-|$))/, "\\$&");
}

/** Returns a link. label is Markdown. */
export function markdownLink(label: string, url: string): string {
  const text = label.replace(/(\\.)|[[\]]/g, (match: string, escaped?: string): string => escaped ?? `\\${match}`);
  const target = url
    .replace(/[\s<>"\\]/g, encodeURIComponent)
    .replaceAll("(", "%28")
    .replaceAll(")", "%29");
  return `[${text.replace(/\s*\n\s*/g, " ")}](${target})`;
}
