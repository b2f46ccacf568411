// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { changed } from "./wire";

const rows = (...chats) => chats.map((chat) => ({ chat }));

const board = Object.freeze({
  now: 1,
  waiting: Object.freeze(rows(1, 2, 3)),
  mine: rows(4),
  offered: [],
  others: [],
  to_tag: [],
  colleagues: [{ account: "ana" }, { account: "ben" }],
  departments: [{ id: "law" }, { id: "reference" }],
});

test("changes replace the facts, and keep the lists that they omit", () => {
  assert.deepEqual(changed(board, { now: 2 }), { ...board, now: 2 });
});

test("a claimed chat moves between lists", () => {
  const next = changed(board, { waiting: { gone: [2] }, mine: { put: [{ at: 0, row: { chat: 2 } }] } });
  assert.deepEqual([next.waiting, next.mine], [rows(1, 3), rows(2, 4)]);
});

test("a row that is put replaces its earlier version, at an index of the new list", () => {
  const put = [
    { at: 0, row: { chat: 3, danger: true } },
    { at: 2, row: { chat: 5 } },
  ];
  assert.deepEqual(changed(board, { waiting: { gone: [1], put } }).waiting, [{ chat: 3, danger: true }, ...rows(2, 5)]);
});

test("colleagues are identified by account, and departments by ID", () => {
  const next = changed(board, { colleagues: { gone: ["ana"] }, departments: { gone: ["reference"] } });
  assert.deepEqual([next.colleagues, next.departments], [[{ account: "ben" }], [{ id: "law" }]]);
});
