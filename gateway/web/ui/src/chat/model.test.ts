// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { ChatModel } from "./model";

const at = "2026-03-09T10:00:00.000Z";
const later = "2026-03-09T10:05:00.000Z";

/** Applies events to a model. Those without a seq follow its last message. */
function apply(model, ...events) {
  for (const event of events) {
    const seq = Math.max(0, ...model.messages.map((m) => m.seq)) + 1;
    model.apply({ seq, at, ...event }, (note) => `${note.key} ${note.by}`);
  }
  return model;
}

const after = (...events) => apply(new ChatModel(), ...events);
const texts = (model) => model.messages.map((m) => m.text);

const claimed = { kind: "claimed", by: "Ana" };
const reconnecting = { kind: "reconnecting" };
const missed = { kind: "missed" };
const closed = { kind: "closed", by: "Ana", writable_until: later };
const ticket = { kind: "ticket", number: 7 };
const promise = { kind: "wait", text: "Five minutes, please.", minutes: 5 };
const unattended = { kind: "wait", text: "", unattended: true };
const still = { kind: "still", until: later };
const fromStaff = (text) => ({ kind: "message", from: "staff", by: "Ana", text });
const fromPatron = (text, id) => ({ kind: "message", from: "patron", id, text });
const file = { kind: "file", from: "staff", file: "https://files.test/f/abc/mia.pdf", name: "mia.pdf", size: 9 };

for (const [name, events, want] of [
  ["a claim starts the conversation", [claimed], { phase: "talking", by: "Ana", answered: false }],
  ["a reply answers the chat", [claimed, fromStaff("Hello")], { answered: true }],
  ["a system message is no answer", [{ kind: "message", from: "system", text: "Hello" }], { answered: false }],
  ["a released chat waits again", [claimed, { kind: "waiting", place: 2 }], { phase: "waiting", by: "", place: 2 }],
  [
    "a transfer names the department",
    [claimed, { kind: "transferred", department: "Law" }],
    { phase: "waiting", department: "Law" },
  ],
  ["a reply ends reconnecting", [claimed, reconnecting, fromStaff("Back")], { phase: "talking" }],
  [
    "a patron's message does not end reconnecting",
    [claimed, reconnecting, fromPatron("Hello?")],
    { phase: "reconnecting" },
  ],
  ["a promise runs from its event", [promise], { promisedUntil: later, promisedMinutes: 5, waitText: promise.text }],
  ["a claim ends a promise", [promise, claimed], { promisedUntil: "", waitText: "" }],
  ["wait_over ends a promise", [promise, { kind: "wait_over" }], { promisedUntil: "", waitText: "" }],
  ["a promise outlasts the end of duty", [promise, unattended], { unattended: true, promisedUntil: later }],
  ["a promise shows that staff are back", [unattended, promise], { unattended: false }],
  [
    "an apology does not show that staff are back",
    [unattended, { kind: "wait", text: "Sorry", late: true }],
    { unattended: true, late: true },
  ],
  ["a claim shows that staff are back", [unattended, claimed], { unattended: false }],
  ["staff ask whether the patron is there", [claimed, still], { stillThereUntil: later }],
  ["a message shows that the patron is there", [claimed, still, fromPatron("Yes")], { stillThereUntil: "" }],
  ["a message requeues a missed chat", [missed, fromPatron("Hello?")], { phase: "waiting", endedAt: "" }],
  ["a missed chat becomes a ticket", [missed, ticket], { phase: "ticketed", ticket: 7 }],
  [
    "a ticket does not end a running chat",
    [claimed, { kind: "contact_wanted" }, ticket],
    { phase: "talking", contactWanted: false },
  ],
  ["closing keeps the time at which a chat was missed", [missed, { kind: "closed", at: later }], { endedAt: at }],
  [
    "staff close a chat",
    [claimed, still, closed],
    { phase: "closed", endedSilent: false, writableUntil: later, stillThereUntil: "" },
  ],
  [
    "a timeout closes a chat",
    [claimed, { kind: "closed", writable_until: later }],
    { phase: "closed", endedSilent: true, by: "Ana" },
  ],
  ["an erasure closes a chat", [claimed, { kind: "closed" }], { phase: "closed", endedSilent: false, endedBy: "" }],
  [
    "a claimed chat reopens with its operator",
    [claimed, closed, { kind: "reopened" }],
    { phase: "talking", endedAt: "", writableUntil: "" },
  ],
  [
    "an unclaimed chat reopens in the queue",
    [{ kind: "closed" }, { kind: "reopened" }],
    { phase: "waiting", endedSilent: false },
  ],
]) {
  test(name, () => assert.partialDeepStrictEqual({ ...after(...events) }, want));
}

test("an unknown event changes nothing", () => {
  assert.deepEqual(after(claimed, { kind: "invented" }), after(claimed));
});

test("only another operator is announced after reconnecting", () => {
  assert.deepEqual(texts(after(claimed, reconnecting, claimed)), ["joined Ana"]);
  assert.deepEqual(texts(after(claimed, reconnecting, { kind: "claimed", by: "Ben" })), ["joined Ana", "joined Ben"]);
});

test("messages are sorted by seq, and drafts stay at the end", () => {
  const model = new ChatModel();
  model.addDraft("m1", "draft", at);
  apply(model, { ...fromStaff("second"), seq: 9 }, { ...fromStaff("first"), seq: 4 });

  assert.deepEqual(texts(model), ["first", "second", "draft"]);
});

test("an acknowledged draft appears once, with the stored text", () => {
  const model = new ChatModel();
  model.addDraft("m1", "My card is 4111 1111 1111 1111", at);
  model.addDraft("m2", "Thanks", at);
  apply(
    model,
    { ...fromStaff("Hello"), seq: 9 },
    { ...fromPatron("My card is ****", "m1"), seq: 4, card_masked: true },
  );

  assert.deepEqual(texts(model), ["My card is ****", "Hello", "Thanks"]);
  assert.partialDeepStrictEqual(model.find("m1"), { seq: 4, delivery: "sent", cardMasked: true });
});

test("a staff message with a draft's ID does not acknowledge it", () => {
  const model = new ChatModel();
  model.addDraft("m1", "Mine", at);
  apply(model, { ...fromStaff("Theirs"), id: "m1" });

  assert.partialDeepStrictEqual(model.find("m1"), { text: "Mine", delivery: "sending" });
});

test("only an unsent message can be removed", () => {
  const model = after(fromPatron("Sent", "m1"));
  model.addDraft("m2", "Unsent", at);

  assert.deepEqual([model.removeDraft("m1"), model.removeDraft("m2"), model.removeDraft("m2")], [false, true, false]);
  assert.deepEqual(texts(model), ["Sent"]);
});

test("a retraction leaves no text and no file", () => {
  const model = after(fromStaff("Secret"), file, { kind: "retracted", of: 1 }, { kind: "retracted", of: 2 });

  assert.deepEqual(
    model.messages.map((m) => m.change),
    ["removed", "removed"],
  );
  assert.doesNotMatch(JSON.stringify(model), /Secret|mia|abc/);
});

test("editing a file's name removes the old one from its URL", () => {
  const model = after(file, { kind: "edited", of: 1, text: "[removed].pdf" });

  assert.partialDeepStrictEqual(model.messages[0].file, { name: "[removed].pdf", url: "https://files.test/f/abc" });
  assert.doesNotMatch(JSON.stringify(model), /mia/);
});

test("a reset keeps only unsent messages and the desk's clock", () => {
  const model = after(claimed, fromPatron("Sent", "m1"), ticket);
  const draft = model.addDraft("m2", "Unsent", at);
  model.clockSkew = 1234;
  model.reset();

  assert.deepEqual({ ...model }, { ...new ChatModel(), messages: [draft], clockSkew: 1234 });
});

test("the status does not undo what only events can say", () => {
  const phase = (state, ...events) => {
    const model = after(...events);
    model.applyStatus({ state, now: at });
    return model.phase;
  };

  assert.equal(phase("claimed"), "talking");
  assert.equal(phase("claimed", claimed, reconnecting), "reconnecting");
  assert.equal(phase("closed", missed), "closed");
  assert.equal(phase("closed", missed, ticket), "ticketed");
});

test("the status ends a promise once staff have replied, and never withdraws danger", () => {
  const model = new ChatModel();
  model.applyStatus({ state: "waiting", now: at, promised_until: later, danger: true, wait_seconds: 170 });
  assert.partialDeepStrictEqual({ ...model }, { promisedUntil: later, waitMinutes: 3 });

  model.applyStatus({ state: "claimed", now: at, promised_until: later, promise_replied: true });
  assert.partialDeepStrictEqual({ ...model }, { promisedUntil: "", danger: true });
});

test("deadlines follow the desk's clock, not the computer's", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now: Date.parse("2020-01-01") });
  const model = new ChatModel();
  assert.equal(model.msUntil(later, at), 300_000);

  model.setClock(at);
  t.mock.timers.tick(60_000);
  assert.equal(model.msUntil(later, at), 240_000);
  assert.equal(model.msUntil(""), 0);
});
