// SPDX-License-Identifier: Apache-2.0

// Preformatted text in Markdown, where only a code block keeps its spaces.

const fenceLine = /^ *((?:[-*+] |\d+[.)] )*)(`{3,}|~{3,})([^`]*)$/;

/** Matches a list item, heading, quotation, table, link, bold text or code block. */
const markdownSyntax = /^ *(?:[-*+]|\d+[.)]|#+|[>|]) |\]\(|\*\*\p{L}|^ *```/mu;

/** Reports whether a text has indented lines or aligned columns. */
export function hasLayout(text: string): boolean {
  return /^[ \t\u00a0]+\S|\S(?:[ \u00a0]{3,}|\t+)\S/m.test(text);
}

/** Reports whether source code has a layout to lose, and nothing shows that it is Markdown itself. */
export function needsCodeBlock(source: string): boolean {
  return source.trim().includes("\n") && hasLayout(source) && !markdownSyntax.test(source);
}

/** Returns the lines of a code block. Its fence is longer than any in the text. */
export function codeBlockLines(text: string): string[] {
  let fence = "```";
  while (text.includes(fence)) fence += "`";
  return [fence, ...text.split("\n"), fence];
}

/** Returns the fence of the code block that is open after a line, or "". open is the one before the line. */
export function fenceAfter(line: string, open: string): string {
  const [, markers, fence = "", info = ""] = fenceLine.exec(line) ?? [];
  if (!open) return fence;
  return !markers && fence.startsWith(open) && !info.trim() ? "" : open;
}

/** Reports whether the end of a Markdown text lies within a code block. */
export function endsInCodeBlock(markdown: string): boolean {
  return markdown.split("\n").reduce((open: string, line: string): string => fenceAfter(line, open), "") !== "";
}
