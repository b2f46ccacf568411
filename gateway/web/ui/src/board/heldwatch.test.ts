// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { HeldWatch } from "./heldwatch";

const held = { chat: 7, id: "m1", text: "It is due on Friday.", at: 1000, expires: 5000 };
const quoted = ["Not sent in chat 7: “It is due on Friday.”"];
const line = { mine: true, id: "", text: held.text, at: 2000 };

/** Returns a page that lists chat 7, and has received a list of held messages with seq 10. */
function openPage(...texts) {
  const shown = new Map();
  const notices = { add: (text, { topic }) => shown.set(topic, text), withdraw: (topic) => shown.delete(topic) };
  const listed = new Set([7]);
  const watch = new HeldWatch(notices, { inReach: (chat) => listed.has(chat), wasOpened: () => false, expired() {} });
  watch.takeList({ seq: 10, at: 1000, held: texts });

  return { watch, listed, notices: () => [...shown.values()], expire: () => watch.takeList({ seq: 20, at: 6000 }) };
}

for (const [name, meanwhile, want] of [
  ["nothing", () => {}, quoted],
  ["its line", (w) => w.takeLine(7, line), []],
  ["its line with a masked text", (w) => w.takeLine(7, { ...line, id: "m1", text: "****" }), []],
  ["the same text from a colleague", (w) => w.takeLine(7, { ...line, mine: false }), quoted],
  ["the same text in another chat", (w) => w.takeLine(8, line), quoted],
  ["the same text from before it was held", (w) => w.takeLine(7, { ...line, at: 500 }), quoted],
  ["a discard on this page", (w) => w.discard(7, held.text), []],
  ["a discard on another page", (w) => w.takeDropped(7, 11), []],
  ["a replayed discard of an earlier message", (w) => w.takeDropped(7, 9), quoted],
  ["a discard in another chat", (w) => w.takeDropped(8, 11), quoted],
]) {
  test(`a message is gone after its deadline, following ${name}`, () => {
    const page = openPage(held);
    meanwhile(page.watch);
    page.expire();
    assert.deepEqual(page.notices(), want);
  });
}

test("a message that goes before its deadline is not quoted", () => {
  const page = openPage(held);
  page.watch.takeList({ seq: 20, at: 2000 });
  assert.deepEqual(page.notices(), []);
});

test("two messages are both quoted if one discard could mean either", () => {
  const page = openPage(held, { ...held, id: "m2", text: "Or Monday." });
  page.watch.takeDropped(7, 11);
  page.expire();
  assert.deepEqual(page.notices(), [...quoted, "Not sent in chat 7: “Or Monday.”"]);
});

test("a message whose chat leaves the lists is quoted once, until it is sent", () => {
  const page = openPage(held);
  page.listed.clear();
  page.watch.review();
  page.watch.review();
  assert.deepEqual(page.notices(), quoted);

  page.watch.takeLine(7, line);
  assert.deepEqual(page.notices(), []);
});

test("nothing is quoted between a reconnect and the next list", () => {
  const page = openPage(held);
  page.watch.reconnected();
  page.listed.clear();
  page.watch.review();
  assert.deepEqual(page.notices(), []);

  page.watch.takeList({ seq: 20, at: 2000, held: [held] });
  assert.deepEqual(page.notices(), quoted);
});

test("the tab's next page quotes what expired in between", () => {
  const next = openPage();
  next.watch.restore(JSON.parse(JSON.stringify(openPage(held).watch.save())));
  next.expire();
  assert.deepEqual(next.notices(), quoted);
});

test("a refusal that arrives before the list is the reason until the chat is writable", () => {
  const { watch } = openPage();
  watch.takeAnswer("m1", { held: true, refused: "closed", text: "The chat has ended." });
  watch.takeList({ seq: 20, at: 2000, held: [held] });

  assert.equal(watch.reasonFor({ chat: 7, writable: false }, held.text), "The chat has ended.");
  assert.equal(watch.reasonFor({ chat: 7, writable: true }, held.text), undefined);
});
