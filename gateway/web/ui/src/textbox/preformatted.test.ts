// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { codeBlockLines, endsInCodeBlock, hasLayout, needsCodeBlock } from "./preformatted";

test("indents and columns are layout, but two spaces after a sentence are not", () => {
  for (const text of ["a\n  b", "Mon\t9", "Mon   9", "\u00a0a"]) assert.equal(hasLayout(text), true, text);
  for (const text of ["One.  Two.", "a   \nb", "a\n  \nb", ""]) assert.equal(hasLayout(text), false, text);
});

test("only several lines with a layout and no Markdown need a code block", () => {
  assert.equal(needsCodeBlock("if (a) {\n  b();\n}"), true);
  for (const text of ["  one line\n", "a\nb", "- a\n  - b", "  [a](b)\nc", "# Hours\nMon\t9"]) {
    assert.equal(needsCodeBlock(text), false, text);
  }
});

test("a code block's text cannot close it", () => {
  assert.deepEqual(codeBlockLines("a\n b"), ["```", "a", " b", "```"]);

  const lines = codeBlockLines("```\n````");
  assert.equal(endsInCodeBlock(lines.slice(0, -1).join("\n")), true);
  assert.equal(endsInCodeBlock(lines.join("\n")), false);
});

test("only a bare fence of the same kind and at least the same length closes a block", () => {
  for (const text of ["```js\na", "- ```\na", "````\n```", "~~~\n```", "```\n```js", "```\n- ```"]) {
    assert.equal(endsInCodeBlock(text), true, text);
  }
  for (const text of ["", "```inline```", "```\na\n```", "```\n````", "~~~\n~~~", "1. ```\n   ```"]) {
    assert.equal(endsInCodeBlock(text), false, text);
  }
});
