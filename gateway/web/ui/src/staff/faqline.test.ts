// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { bold, italic, underscored } from "../textbox/emphasis";
import { Line, lineRange } from "./faqline";

/** Toggles a style between « and », as the toolbar does, and marks the new selection in the same way. */
function toggle(marked, style, styles = bold | italic) {
  const line = new Line(marked.replace(/[«»]/g, ""), styles);
  const range = [marked.indexOf("«"), marked.indexOf("»") - 1];
  const { text, start, end } = line.set(style, !line.has(style, ...range), ...range);
  return `${text.slice(0, start)}«${text.slice(start, end)}»${text.slice(end)}`;
}

for (const [name, before, style, want] of [
  ["a word", "a «b» c", bold, "a **«b»** c"],
  ["a bold word", "a **«b»** c", bold, "a «b» c"],
  ["a bold word with its markers", "a «**b**» c", bold, "a «b» c"],
  ["the middle of a span", "**a «b» c**", bold, "**a** «b» **c**"],
  ["a partly bold selection", "«a **b** c»", bold, "**«a b c»**"],
  ["one of two styles", "***«a»***", italic, "**«a»**"],
  ["a list item", "«- a»", bold, "- **«a»**"],
  ["a table row", "«| a | b |»", bold, "| **«a** | **b»** |"],
  ["a table's rule", "«| --- |»", bold, "«| --- |»"],
  ["a link", "«[a](/x_y)»", bold, "[**«a»**](/x_y)"],
  ["a wildcard", "«wom*n»", italic, "*«wom\\*n»*"],
]) {
  test(`toggling a style: ${name}`, () => assert.equal(toggle(before, style), want));
}

for (const [before, want] of [
  ["see «Emma», or *phobi*", "see _«Emma»_, or *phobi*"],
  ["see _«Emma»_, a_b_c", "see «Emma», a_b_c"],
  ["E«mm»a b", "_E«mm»a_ b"],
  ["**«a»**", "**_«a»_**"],
  ["«at https://w.test/a»", "_«at_ https://w.test/a»"],
  ["«ana@w.test»", "«ana@w.test»"],
  ["«draft».pdf", "«draft».pdf"],
  ["«[a](https://w.test/x_y)»", "[_«a»_](https://w.test/x_y)"],
]) {
  test(`toggling a reply's italics: ${before}`, () =>
    assert.equal(toggle(before, underscored, bold | underscored), want));
}

test("search wildcards are not italics", () => {
  const source = "wom*n or librar* here";
  assert.equal(new Line(source, bold | italic).styleOf(source.indexOf("or")), 0);
});

test("lineRange extends a range to whole lines", () => {
  assert.deepEqual(lineRange("ab\ncd\nef", 4), [3, 5]);
  assert.deepEqual(lineRange("ab\ncd\nef", 2), [0, 2]);
  assert.deepEqual(lineRange("ab\ncd\nef", 3, 7), [3, 8]);
});
