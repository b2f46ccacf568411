// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { keepNumbers } from "./numbering";

for (const [name, markdown, want = markdown] of [
  ["a list that counts up", "1. a\n2. b\n3. c"],
  ["a list that starts later", "9. a\n10. b"],
  ["repeated numbers", "1. a\n1. b\n1. c", "1. a\n1) b\n1. c"],
  ["a gap", "1. a\n5. b\n6. c", "1. a\n5) b\n6) c"],
  ["a reversed list", "3. a\n2. b\n1. c", "3. a\n2) b\n1. c"],
  ["neighbouring lists", "1. a\n2. b\n\n1. c", "1. a\n2. b\n\n1) c"],
  ["lists with a paragraph between them", "1. a\n\nThen:\n\n1. b"],
  ["a list after bullets", "1. a\n- b\n1. c"],
  ["a sublist", "1. a\n   1. b\n   2. c\n2. d\n   1. e"],
  ["a gap in a sublist", "1. a\n   1. b\n   3. c\n2. d", "1. a\n   1. b\n   3) c\n2. d"],
  ["two markers on a line", "- 1. a\n  1. b", "- 1. a\n  1) b"],
  ["years within a paragraph", "It opened in\n1990. It closed in\n2020. Sorry."],
  ["a code block", "```\n1. a\n1. b\n```\n1. c\n1. d", "```\n1. a\n1. b\n```\n1. c\n1) d"],
  ["indented code", "    1. a\n    1. b"],
]) {
  test(`keepNumbers: ${name}`, () => {
    assert.equal(keepNumbers(markdown), want);
    assert.equal(keepNumbers(want), want);
  });
}
