// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { bold, emphasise, italic, struck, toChars } from "./emphasis";

for (const [name, runs, want] of [
  ["each style", [["a", bold], [" "], ["b", italic], [" "], ["c", struck]], "**a** *b* ~~c~~"],
  ["all styles at once", [["a", bold | italic | struck]], "~~***a***~~"],
  ["spaces stay outside", [["a"], [" b ", bold], ["c"]], "a **b** c"],
  ["spans join across a space", [["a", bold], [" "], ["b", bold]], "**a b**"],
  ["a span ends with its line", [["a\nb", bold]], "**a**\n**b**"],
  ["a blank span is dropped", [["a"], [" ", bold], ["b"]], "a b"],
  ["punctuation before a letter stays outside", [["Note:", bold], ["see"]], "**Note**:see"],
  ["punctuation before a space stays inside", [["Note:", bold], [" see"]], "**Note:** see"],
  [
    "overlapping spans nest",
    [
      ["a ", bold],
      ["b", bold | italic],
      [" c", italic],
    ],
    "**a *b*** *c*",
  ],
  ["bold can start within a word", [["un"], ["paid", bold]], "un**paid**"],
  ["italics grow to the start of the word", [["un"], ["paid", italic]], "*unpaid*"],
  ["italics can start between Han characters", [["图书"], ["馆", italic]], "图书*馆*"],
  ["italics do not start like a wildcard", [[".pdf", italic]], ".*pdf*"],
]) {
  test(`emphasise: ${name}`, () => {
    assert.equal(emphasise(runs.flatMap(([text, style = 0]) => toChars(text, style))), want);
  });
}

test("an escape, a URL and a surrogate pair are one character each", () => {
  const chars = toChars("\\*😀 https://a.test/x_y b", 0).map((char) => char.text);
  assert.deepEqual(chars, ["\\*", "😀", " ", "https://a.test/x_y", " ", "b"]);
});
