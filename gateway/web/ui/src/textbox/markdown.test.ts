// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { escapeInline, escapeLineStart, markdownLink } from "./markdown";

test("escapeInline escapes markup", () => {
  for (const [text, want] of [
    ["wom*n and _this_", String.raw`wom\*n and \_this\_`],
    ["`code` ~~gone~~", String.raw`\`code\` \~\~gone\~\~`],
    [String.raw`C:\Users`, String.raw`C:\\Users`],
    ["<b>bold</b>", String.raw`\<b>bold\</b>`],
    ["[a](b) and [c]: d", String.raw`[a\](b) and [c\]: d`],
    ["&amp; &#38;", String.raw`\&amp; \&#38;`],
    ["*see* https://a.test/_x_*y *now*", String.raw`\*see\* https://a.test/_x_*y \*now\*`],
  ]) {
    assert.equal(escapeInline(text), want);
  }
});

test("escapeInline leaves what only looks like markup", () => {
  for (const text of ["first_name", "café__crème", "1 < 2", "Q&A", "[1]", "www.a.test/~mia/_x_"]) {
    assert.equal(escapeInline(text), text);
  }
});

test("escapeLineStart escapes headings, quotations and rules, but not lists", () => {
  for (const line of ["# 1", "> 5", "===", "---", "-", "+ 1"]) assert.equal(escapeLineStart(line), `\\${line}`);
  for (const line of ["- item", "1. item", "-5", "+353 1 234", "a # b"]) assert.equal(escapeLineStart(line), line);
});

test("neither part of a link can end it early", () => {
  assert.equal(markdownLink("a [b]", "https://a.test/x (y)"), String.raw`[a \[b\]](https://a.test/x%20%28y%29)`);
  assert.equal(markdownLink("a\n  b", 'https://a.test/<"x">'), "[a b](https://a.test/%3C%22x%22%3E)");
});

test("a link's escapes are not escaped again", () => {
  assert.equal(markdownLink(String.raw`a\]`, "https://a.test/x%20y"), String.raw`[a\]](https://a.test/x%20y)`);
});
