// SPDX-License-Identifier: Apache-2.0

// Writes styled text as Markdown. Markers count only in certain positions, and readers would see the
// others as asterisks, so a span gives way at its edges until its markers count.

/** A set of the bits below. */
export type Style = number;

export const italic: Style = 1;
export const bold: Style = 2;
export const struck: Style = 4;

/** The italics of a ticket reply, in which a single asterisk is always a search wildcard. */
export const underscored: Style = 8;

/** A character, or a piece of Markdown that no marker may split. */
export interface Char {
  text: string;
  style: Style;
}

interface Marked extends Char {
  before: string;
  after: string;
}

const outermostFirst: [Style, string][] = [
  [struck, "~~"],
  [bold, "**"],
  [italic, "*"],
  [underscored, "_"],
];
const unspacedScript = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}]/u;

export function isWord(char: Char | undefined): boolean {
  return /^[\p{L}\p{M}\p{N}]/u.test(char?.text ?? "");
}

export function isSpace(char: Char | undefined): boolean {
  return (char?.text ?? "").trim() === "";
}

// These two have the rules of cluster/lib/richtext/italic.go.

/** Reports whether an underscore between two texts can open italics. */
export function underscoreOpens(before: string, after: string): boolean {
  return /^[^\s_]/.test(after) && !/[\p{L}\p{M}\p{N}_/\\.@=#%-]$/u.test(before) && !/^[\w.+-]+@/.test(after);
}

/** Reports whether an underscore between two texts can close italics. After a URL, it would be part of it. */
export function underscoreCloses(before: string, after: string): boolean {
  const endsInURL = /(https?:\/\/|\bwww\.)[^\s*)]*$/i.test(before);
  return /[^\s_]$/.test(before) && !endsInURL && !/^([\p{L}\p{M}\p{N}_/\\@=]|\.[\p{L}\p{N}])/u.test(after);
}

/** Splits Markdown without emphasis into characters. An escape or a URL counts as one. */
export function toChars(text: string, style: Style): Char[] {
  return (text.match(/https?:\/\/\S+|\\[!-/:-@[-`{-~]|./gsu) ?? []).map(
    (char: string): Char => ({ text: char, style }),
  );
}

/** Reports whether a marker already stands before the character at an index. */
function hasMarker(chars: Marked[], index: number): boolean {
  return Boolean(chars[index]?.before || chars[index - 1]?.after);
}

/** Returns where the span that starts at an index ends. It includes spaces, but no outer marker. */
function spanEnd(chars: Marked[], start: number, style: Style): number {
  const continues = (char: Char | undefined): boolean =>
    char !== undefined && char.text !== "\n" && ((char.style & style) !== 0 || isSpace(char));

  let end = start + 1;
  while (continues(chars[end]) && !hasMarker(chars, end)) end++;
  return end;
}

/** Is like fit, for underscores. They count only around whole words, so the range may grow. */
function fitWords(chars: Marked[], start: number, end: number): [number, number] {
  const join = (some: Marked[]): string => some.map((char: Marked): string => char.text).join("");
  const before = (i: number): string => join(chars.slice(0, i));
  const after = (i: number): string => join(chars.slice(i));
  const withinWord = (i: number): boolean => isWord(chars[i - 1]) && isWord(chars[i]) && !hasMarker(chars, i);

  let from = start;
  let to = end;
  while (withinWord(from)) from--;
  while (withinWord(to)) to++;
  while (from < to && !underscoreOpens(hasMarker(chars, from) ? "" : before(from), after(from))) from++;
  while (from < to && !underscoreCloses(before(to), hasMarker(chars, to) ? "" : after(to))) to--;
  return [from, to];
}

/** Returns the nearest range around which markers count. It may be empty. */
function fit(chars: Marked[], start: number, end: number, style: Style): [number, number] {
  const text = (i: number): string => chars[i]?.text ?? "";
  const withinWord = (i: number): boolean =>
    isWord(chars[i - 1]) && isWord(chars[i]) && !unspacedScript.test(text(i - 1));

  // The server takes a single asterisk for a search wildcard in wom*n and in *.pdf, and ~~~ for text.
  const isWildcard = (i: number): boolean =>
    style === italic && (withinWord(i) || text(i) === text(i - 1) || /^[)\].,;:?”’]/.test(text(i)));
  const followsTilde = (i: number): boolean => style === struck && text(i - 1).endsWith("~");

  const isEdge = (inner: number, outer: number): boolean =>
    isWord(chars[inner]) || (!isSpace(chars[inner]) && isSpace(chars[outer]));
  const canOpen = (i: number): boolean => isEdge(i, i - 1) && !isWildcard(i) && !followsTilde(i);
  const canClose = (i: number): boolean => isEdge(i - 1, i) && !followsTilde(i);

  let from = start;
  let to = end;
  while (style === italic && withinWord(from) && !hasMarker(chars, from)) from--;
  while (from < to && !canOpen(from)) from++;
  while (from < to && !canClose(to)) to--;
  return [from, to];
}

/** Returns each character with the markers on either side of it. */
export function placeMarkers(text: Char[]): { before: string; text: string; after: string }[] {
  const chars = text.map((char: Char): Marked => ({ ...char, before: "", after: "" }));
  for (const [style, marker] of outermostFirst) {
    for (let start = 0; start < chars.length; start++) {
      if (((chars[start]?.style ?? 0) & style) === 0) continue;

      const end = spanEnd(chars, start, style);
      const [from, to] = style === underscored ? fitWords(chars, start, end) : fit(chars, start, end, style);
      const first = chars[from];
      const last = chars[to - 1];
      if (first && last && from < to) {
        first.before += marker;
        last.after = marker + last.after;
      }
      start = Math.max(end, to) - 1;
    }
  }
  return chars;
}

/** Returns styled text as Markdown. */
export function emphasise(text: Char[]): string {
  return placeMarkers(text)
    .map((char): string => char.before + char.text + char.after)
    .join("");
}
