// SPDX-License-Identifier: Apache-2.0

// What the Link dialog edits in the Markdown box.

import { escapeInline, markdownLink } from "../textbox/markdown";
import { replaceRange, saveSelection } from "../textbox/textbox";
import { blockMarker, lineRange, linkEnd } from "./faqline";
import type { LinkTarget } from "./faqlink";

/** The part of the answer that the dialog replaces: a link, or the selection. */
interface Target {
  start: number;
  end: number;
  label: string; // Markdown
  url: string;
}

const links = new RegExp(String.raw`(!?)\[((?:\\.|[^\\\[\]])*)(${linkEnd})`, "g");

/** Returns the link at the selection, or else the text that is selected in the selection's first line. */
function findTarget({ value, selectionStart, selectionEnd }: HTMLTextAreaElement): Target {
  const selected = value.slice(selectionStart, selectionEnd);
  const from = selectionEnd - selected.trimStart().length;
  const [lineStart, lineEnd] = lineRange(value, from);
  const line = value.slice(lineStart, lineEnd);
  const to = Math.min(from + selected.trim().length, lineEnd);

  for (const match of line.matchAll(links)) {
    const start = lineStart + match.index;
    const end = start + match[0].length;
    if (from >= end || to <= start) continue;

    const isImage = match[1] === "!";
    if (isImage) return { start: end, end, label: "", url: "" };
    return { start, end, label: match[2] ?? "", url: match[3]?.slice(2, -1) ?? "" };
  }

  const start = Math.max(from, lineStart + (blockMarker.exec(line)?.[0].length ?? 0));
  const end = Math.max(start, to);
  const label = value.slice(start, end);
  return { start, end, label, url: /^(https?:\/\/|www\.)\S+$/.test(label) ? label : "" };
}

/** Returns a label as the dialog shows it, without escapes and emphasis. */
function plainLabel(label: string): string {
  return label.replace(/^(\*+)(.+)\1$/, "$2").replace(/\\([!-/:-@[-`{-~])/g, "$1");
}

export function markdownLinkTarget(answer: HTMLTextAreaElement): LinkTarget {
  const { start, end, label, url } = findTarget(answer);

  function insert(words: string, href: string, typed: string): void {
    const text = words || typed;
    answer.focus();

    // An exclamation mark before it would make the link an image.
    const space = answer.value[start - 1] === "!" ? " " : "";
    const link = markdownLink(text === plainLabel(label) ? label : escapeInline(text), href);
    replaceRange(answer, space + link, start, end);
  }

  return { text: plainLabel(label), url, insert, cancel: saveSelection(answer) };
}
