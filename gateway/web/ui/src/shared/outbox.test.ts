// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { Outbox } from "./outbox";

globalThis.window = globalThis;

/** Returns an outbox of IDs, and a log of what it does. wait is what sending returns. */
function setUp(t, ...ids) {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const link = { log: [], wait: 1000 };
  const send = (id) => {
    if (link.wait !== null) link.log.push(id);
    return link.wait;
  };

  const outbox = new Outbox(
    [],
    (id) => id,
    send,
    () => link.log.push("late"),
  );
  for (const id of ids) outbox.add(id);
  return [outbox, link];
}

const ignore = () => {};

test("an item is sent only after the one before it has been settled", (t) => {
  const [outbox, link] = setUp(t, "a", "b");
  assert.deepEqual(link.log, ["a"]);

  outbox.settle("a", (id) => link.log.push(`settled ${id}`));
  assert.deepEqual(link.log, ["a", "settled a", "b"]);
});

test("a repeated answer neither settles nor resends the next item", (t) => {
  const [outbox, link] = setUp(t, "a", "b");
  outbox.settle("a", ignore);
  outbox.settle("a", (id) => link.log.push(`settled ${id}`));

  assert.deepEqual(link.log, ["a", "b", "settled undefined"]);
  assert.deepEqual(outbox.items, ["b"]);
});

test("only an unanswered item is reported as late", (t) => {
  const [outbox, link] = setUp(t, "a");
  outbox.settle("a", ignore);
  t.mock.timers.tick(1000);
  outbox.add("b");
  t.mock.timers.tick(1000);

  assert.deepEqual(link.log, ["a", "b", "late"]);
});

test("a retry replaces the timeout, and applies only to the item in flight", (t) => {
  const [outbox, link] = setUp(t, "a", "b");
  outbox.retry("a", 5000);
  outbox.retry("b", 1);
  t.mock.timers.tick(4999);
  assert.deepEqual(link.log, ["a"]);

  t.mock.timers.tick(1);
  assert.deepEqual(link.log, ["a", "a"]);
});

test("the item in flight is sent first on the next connection", (t) => {
  const [outbox, link] = setUp(t, "a");
  link.wait = null;
  outbox.interrupt();
  outbox.add("b");
  t.mock.timers.tick(60_000);

  link.wait = 1000;
  outbox.flush();
  assert.deepEqual(link.log, ["a", "a"]);
});
