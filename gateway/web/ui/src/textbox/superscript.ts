// SPDX-License-Identifier: Apache-2.0

// Raised and lowered numbers, which would join the number before them in plain text. Imports write
// them the same way (shiftBaseline in htmltext).

import { type Appearance, isVisible, style } from "./appearance";

interface Shift {
  characters: string; // the replacements for plainCharacters
  operator: string;
}

const plainCharacters = "0123456789+-−";
const raised: Shift = { characters: "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻", operator: "^" };
const lowered: Shift = { characters: "₀₁₂₃₄₅₆₇₈₉₊₋₋", operator: "_" };

/** Matches what is clear on the baseline too: a bracketed footnote mark, or small print. */
const clearOnBaseline = /^\[.*\]$|\p{L}{3}/u;

function shiftOf(element: Element): Shift | null {
  const position = element.matches("sup, sub") ? element.localName : style(element, "vertical-align");
  if (position.startsWith("sup")) return raised;
  return position === "sub" ? lowered : null;
}

function shownTexts(element: Element, appearance: Appearance): Text[] {
  const texts: Text[] = [];
  const walker = element.ownerDocument.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode as Text;
    if (text.data.trim() && isVisible(text.parentElement) && appearance.shows(text)) texts.push(text);
  }
  return texts;
}

/** Writes a number in Unicode's shifted digits, or else as in ^(1,2). It reports whether texts held one. */
function shiftTexts(texts: Text[], shift: Shift): boolean {
  const content = texts.map((text: Text): string => text.data.trim()).join("");
  if (/^[\d+−-]+$/.test(content)) {
    const shifted = (char: string): string => shift.characters[plainCharacters.indexOf(char)] ?? char;
    for (const text of texts) text.data = text.data.replace(/\S/g, shifted);
    return true;
  }

  const first = texts[0];
  const last = texts.at(-1);
  if (!first || !last || !/\d/.test(content) || clearOnBaseline.test(content)) return false;

  first.data = first.data.replace(/^\s*/, `$&${shift.operator}(`);
  last.data = last.data.replace(/\s*$/, ")$&");
  return true;
}

/** Rewrites the raised and lowered numbers of a paste, and reports whether there were any. */
export function shiftNumbers(body: Element, appearance: Appearance): boolean {
  let last: Element | null = null;
  for (const element of body.querySelectorAll("sup, sub, :is(span, a, font, small)[style]")) {
    const shift = last?.contains(element) ? null : shiftOf(element);
    if (shift && shiftTexts(shownTexts(element, appearance), shift)) last = element;
  }
  return last !== null;
}
