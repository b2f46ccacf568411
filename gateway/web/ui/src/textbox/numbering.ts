// SPDX-License-Identifier: Apache-2.0

// In Markdown, "1. 1. 1." counts up, and neighbouring lists become one. A list ends where the punctuation
// after the numbers changes, so "1. 1) 1." keeps the numbers of pasted HTML.

import { fenceAfter } from "./preformatted";

interface Item {
  textColumn: number;
  number: number | null; // null for a bullet
  delimiter: string;
}

const listMarker = /^(?:-|(\d{1,9})([.)]))[ \t]/;

/** Follows the list items that are open from line to line. */
class Lists {
  private readonly open: Item[] = []; // outermost first
  private inParagraph: boolean = false;

  /** Returns the next line, with the delimiters that keep its numbers. */
  rewrite(line: string): string {
    let column = line.search(/[^ ]/);
    if (column < 0) {
      this.inParagraph = false;
      return line;
    }

    let depth = this.open.filter((item: Item): boolean => item.textColumn <= column).length;
    const isIndentedCode = !this.inParagraph && column >= (this.open[depth - 1]?.textColumn ?? 0) + 4;
    if (isIndentedCode) return line;

    let rewritten = line.slice(0, column);
    for (let item = this.itemAt(line, column, depth); item; item = this.itemAt(line, column, depth)) {
      rewritten += `${line.slice(column, item.textColumn - 2)}${item.delimiter}${line[item.textColumn - 1]}`;
      this.open.splice(depth, this.open.length, item);
      this.inParagraph = false;
      column = item.textColumn;
      depth++;
    }

    if (!this.inParagraph) this.open.length = depth;
    this.inParagraph = !line.startsWith("```", column);
    return rewritten + line.slice(column);
  }

  /** Returns the item that starts at a column, within depth other items. */
  private itemAt(line: string, column: number, depth: number): Item | null {
    const [marker, digits, delimiter = "-"] = listMarker.exec(line.slice(column)) ?? [];
    if (!marker) return null;

    const item: Item = { textColumn: column + marker.length, number: digits ? Number(digits) : null, delimiter };
    if (item.number === null) return item;

    const previous = this.open[depth];
    if (!previous) return this.inParagraph && item.number !== 1 ? null : item; // only 1 interrupts a paragraph
    if (previous.number === null) return item;

    const otherDelimiter = previous.delimiter === "." ? ")" : ".";
    return { ...item, delimiter: item.number === previous.number + 1 ? previous.delimiter : otherDelimiter };
  }
}

/** Starts a new list at each item whose number does not follow the one before. */
export function keepNumbers(markdown: string): string {
  const lists = new Lists();
  let fence = "";

  const lines = markdown.split("\n").map((line: string): string => {
    const rewritten = fence ? line : lists.rewrite(line);
    fence = fenceAfter(line, fence);
    return rewritten;
  });
  return lines.join("\n");
}
