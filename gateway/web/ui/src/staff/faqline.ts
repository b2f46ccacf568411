// SPDX-License-Identifier: Apache-2.0

// Reads and changes the bold and italic text in one line of Markdown.

import {
  bold,
  type Char,
  isSpace,
  isWord,
  italic,
  placeMarkers,
  type Style,
  underscoreCloses,
  underscored,
  underscoreOpens,
} from "../textbox/emphasis";

/** Matches the marker of a heading or list item. */
export const blockMarker = /^( *)(#{1,6}|[-*+]|\d{1,9}[.)]) +/;

/** Matches a link's target after its closing bracket. */
export const linkEnd = String.raw`\]\((?:[^\s()]|\([^\s()]*\))*\)`;

const label = String.raw`(?:\\.|[^\\\[\]])*`;
const linkEdge = new RegExp(`^(?:\\[(?=${label}${linkEnd})|${linkEnd})`);
const unsplittable = [`!\\[${label}${linkEnd}`, linkEnd, "`[^`]+`", "<br>", String.raw`\\[!-/:-@\[-\x60{-~]`];
const tokens = new RegExp(String.raw`${unsplittable.join("|")}|https?://[^\s*\]]+|\*+|.`, "gsu");

const markerStyles: Record<string, Style> = { "**": bold, "*": italic, _: underscored };

interface Token extends Char {
  at: number; // offset in the line
  structural: boolean; // part of a list, link or table, which no span may cross
}

/** A changed line, and the range to select in it. */
export interface Edit {
  text: string;
  start: number;
  end: number;
}

function tokenise(line: string): Token[] {
  const markerLength = blockMarker.exec(line)?.[0].length ?? 0;
  const isTableRow = line.trimStart().startsWith("|");

  return [...line.matchAll(tokens)].flatMap(({ 0: text, index: at }): Token[] => {
    const structural =
      at < markerLength || (isTableRow && text === "|") || (/^[[\]]/.test(text) && linkEdge.test(line.slice(at)));
    const token: Token = { text, style: 0, at, structural };
    if (text !== "***") return [token];
    return [
      { ...token, text: "**" },
      { ...token, text: "*", at: at + 2 },
    ];
  });
}

/** Reports whether the server takes a single asterisk between two characters for text, as in wom*n, "*" and *.pdf. */
function isLiteral(before: string, after: string): boolean {
  return /[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Arabic}\d]/u.test(before) || before === after || /[)\].,;:?”’]/.test(after);
}

/** A line as styled characters. Asterisks or underscores that pair up are markers, and the others are text. */
export class Line {
  private readonly chars: Token[];
  private readonly spans: { style: Style; start: number; end: number }[] = []; // between the markers

  /** styles are those that the field's syntax has. */
  constructor(
    private readonly source: string,
    private readonly styles: Style,
  ) {
    const all = tokenise(source);
    const markers = new Set<Token>();
    const open = new Map<Style, Token>();
    const isText = (token: Token): boolean => !token.text.startsWith("*");

    for (const [i, token] of all.entries()) {
      const style = (markerStyles[token.text] ?? 0) & styles;
      if (!style || token.structural) continue;

      const opener = open.get(style);
      const previous = all.slice(0, i).findLast(isText);
      const isWildcard = style === italic && isLiteral(source[token.at - 1] ?? "", source[token.at + 1] ?? "");
      const sides: [string, string] = [source.slice(0, token.at), source.slice(token.at + 1)];
      const closes = style === underscored ? underscoreCloses(...sides) : !isSpace(previous);
      const opens =
        style === underscored ? underscoreOpens(...sides) : !isWildcard && !isSpace(all.slice(i).find(isText));
      if (opener && closes) {
        this.spans.push({ style, start: opener.at + opener.text.length, end: token.at });
        markers.add(opener).add(token);
        open.delete(style);
      } else if (opens) {
        open.set(style, token);
      }
    }

    this.chars = all.filter((token: Token): boolean => !markers.has(token));
    for (const char of this.chars) char.style = char.structural ? 0 : this.styleOf(char.at, char.at + 1);
  }

  /** Returns the styles whose spans contain a whole range. */
  styleOf(start: number, end: number = start): Style {
    return this.spans.reduce(
      (all, span): Style => (span.start <= start && end <= span.end ? all | span.style : all),
      0,
    );
  }

  /** Returns the innermost span that contains a range, if it has the same marker at both ends. */
  spanAround(from: number, to: number): { start: number; end: number; marker: string } | null {
    const around = this.spans.filter((span): boolean => span.start <= from && to <= span.end);
    if (around.length === 0) return null;

    const start = Math.max(...around.map((span): number => span.start));
    const end = Math.min(...around.map((span): number => span.end));
    const marker = /^\**/.exec(this.source.slice(end))?.[0] ?? "";
    return /\**$/.exec(this.source.slice(0, start))?.[0] === marker ? { start, end, marker } : null;
  }

  /** Returns the offset after the markers that close a span at an offset, or else that offset. */
  skipClosers(offset: number): number {
    const run = (this.styles & underscored ? /^[*_]*/ : /^\**/).exec(this.source.slice(offset))?.[0].length ?? 0;
    const closes = this.spans.some((span): boolean => span.end >= offset && span.end < offset + run);
    return closes ? offset + run : offset;
  }

  /** Reports whether all words in a range have a style. */
  has(style: Style, start: number, end: number): boolean {
    const selected = this.within(start, end).filter((char: Token): boolean => !isSpace(char));
    const words = selected.some(isWord) ? selected.filter(isWord) : selected;
    return words.every((char: Token): boolean => (char.style & style) !== 0);
  }

  /** Turns a style on or off in a range. */
  set(style: Style, on: boolean, start: number, end: number): Edit {
    const selected = this.within(start, end).filter((char: Token): boolean => !isSpace(char));
    const first = selected[0];
    const last = selected.at(-1);
    if (!first || !last || /^[\s|:-]*$/.test(this.source)) return { text: this.source, start, end };

    for (const char of this.within(start, end)) char.style = on ? char.style | style : char.style & ~style;
    return write(this.chars, this.chars.indexOf(first), this.chars.indexOf(last) + 1, false);
  }

  /** Inserts text in a style. The result selects it with its markers. */
  insert(offset: number, text: Line, style: Style): Edit {
    const before = this.chars.filter((char: Token): boolean => char.at < offset);
    const added = text.chars.map(
      (char: Token): Token => ({ ...char, style: char.structural ? 0 : char.style | style }),
    );
    const chars = [...before, ...added, ...this.chars.slice(before.length)];
    return write(chars, before.length, before.length + added.length, true);
  }

  private within(start: number, end: number): Token[] {
    return this.chars.filter(
      (char: Token): boolean => !char.structural && char.at < end && char.at + char.text.length > start,
    );
  }
}

/** Writes a line, and selects the characters from one index up to another. */
function write(chars: Char[], from: number, to: number, withMarkers: boolean): Edit {
  // A wildcard would end the italics around it.
  const escaped = chars.map(
    (char: Char): Char => (char.text === "*" && char.style & italic ? { ...char, text: "\\*" } : char),
  );
  const marked = placeMarkers(escaped);
  const upTo = (index: number): string =>
    marked
      .slice(0, index)
      .map((char): string => char.before + char.text + char.after)
      .join("");

  const opener = withMarkers ? "" : (marked[from]?.before ?? "");
  const closer = withMarkers ? "" : (marked[to - 1]?.after ?? "");
  return { text: upTo(marked.length), start: upTo(from).length + opener.length, end: upTo(to).length - closer.length };
}

/** Returns the offsets of the lines that contain a range. */
export function lineRange(text: string, start: number, end: number = start): [number, number] {
  return [text.slice(0, start).lastIndexOf("\n") + 1, `${text}\n`.indexOf("\n", end)];
}
