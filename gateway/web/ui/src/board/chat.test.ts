// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { Chat, consoleInput } from "./chat";

const head = { email: "", verified: false, claimed: 1, offer_to: "", held: "" };
const told = (chat) => chat.told.map((t) => t.text);

test("text typed in Note is a note, even if it looks like a command", () => {
  assert.equal(consoleInput({ text: "!close", field: "note" }), "!note !close");
  assert.equal(consoleInput({ text: "!close", field: "reply" }), "!close");
});

test("lines are sorted, and one that arrives again replaces its earlier version", () => {
  const chat = new Chat(7);
  const isNew = [
    { n: 3, text: "c" },
    { n: 1, text: "secret" },
    { n: 2, text: "b" },
    { n: 1, text: "" },
  ].map((l) => chat.take(l));

  assert.deepEqual(isNew, [true, true, true, false]);
  assert.deepEqual(
    chat.lines.map((l) => l.text),
    ["", "b", "c"],
  );
});

test("only the user's own line confirms a draft", () => {
  const chat = new Chat(7);
  chat.drafts = [{ id: "m1" }, { id: "m2" }];
  chat.take({ n: 1, id: "m1", mine: false });
  chat.take({ n: 2, id: "m2", mine: true });

  assert.deepEqual(chat.drafts, [{ id: "m1" }]);
});

test("a result that arrives before its line moves below it", () => {
  const chat = new Chat(7);
  chat.say("Sent by email.", false, [], { seq: 20 });
  chat.take({ n: 1, seq: 20 });
  chat.take({ n: 2, seq: 21 });

  assert.equal(chat.told[0].after, 1);
});

test("only the newest result has buttons, except Undo send for a minute", (t) => {
  t.mock.timers.enable({ apis: ["Date"] });
  const undoSend = { text: "!undo send" };
  const chat = new Chat(7);
  chat.say("Sent.", false, [undoSend, { text: "!close" }]);
  chat.say("Tagged.");
  assert.deepEqual(chat.told[0].steps, [undoSend]);

  t.mock.timers.tick(60_000);
  chat.say("Closed.");
  assert.deepEqual(chat.told[0].steps, []);
});

test("a changed address is reported once, whether the result or the head comes first", () => {
  const result = "Saved mia@example.org.";
  const say = (chat) => chat.say(result, false, [], { command: "email", seq: 5, text: result });
  const change = (chat) => chat.setHead({ ...head, email: "mia@example.org" });

  for (const [steps, want] of [
    [[change], "The email address is now mia@example.org (not verified)."],
    [[say, change], result],
    [[change, say], result],
  ]) {
    const chat = new Chat(7);
    chat.setHead(head);
    for (const step of steps) step(chat);
    assert.deepEqual(told(chat), [want]);
  }
});

test("the result of a transfer goes when the offer ends", () => {
  const chat = new Chat(7);
  chat.setHead(head);
  chat.say("Offered to Ben.", false, [], { command: "transfer" });
  chat.setHead({ ...head, offer_to: "Ben" });
  assert.deepEqual(told(chat), ["Offered to Ben."]);

  chat.setHead(head);
  assert.deepEqual(told(chat), []);
});

test("a reset removes the lines that the server no longer sends, and keeps results in sight", () => {
  const chat = new Chat(7);
  chat.takeAll([{ n: 1 }, { n: 2 }, { n: 3 }], true);
  chat.say("Tagged.");
  assert.deepEqual(chat.takeAll([{ n: 3 }, { n: 600 }], false), [{ n: 600 }]);
  assert.deepEqual(chat.takeAll([{ n: 600 }, { n: 601 }], true), [{ n: 601 }]);
  assert.deepEqual(chat.lines, [{ n: 600 }, { n: 601 }]);

  chat.takeAll([], true);
  assert.equal(chat.told[0].after, 0);
});

test("the notice that a message was not emailed is never folded, and appears once", () => {
  const chat = new Chat(7);
  chat.setHead({ ...head, mail_at: 1 });
  chat.report({ text: "Will be emailed shortly.", topic: "pending-email" });
  chat.report({ text: "Not emailed.", topic: "pending-email", withheld: true });
  chat.setHead(head);
  chat.report({ text: "Mia has left.", topic: "patron-presence" });
  assert.deepEqual(told(chat), ["Not emailed.", "Mia has left."]);
  assert.deepEqual(
    chat.told.map((t) => t.pinned),
    [true, false],
  );

  chat.say("Closed. Not emailed.", false, [], { command: "close", withheld: true });
  assert.deepEqual(told(chat), ["Mia has left.", "Closed. Not emailed."]);
  assert.equal(chat.told[1].pinned, true);
});
