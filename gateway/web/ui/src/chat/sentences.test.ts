// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { ChatModel } from "./model";

// texts.ts reads these two elements when it loads. Without a translation, a text is its key.
const elements = { setup: { locale: "en" }, texts: { "wait.promised": "{minutes} min", talking: "With {by}" } };
globalThis.document = { getElementById: (id) => ({ textContent: JSON.stringify(elements[id]) }) };
const { newCourse, nextStep, noticeText, ownWords, statusText, waitedInVain, wantsAddress } = await import(
  "./sentences"
);

const state = (model, course = {}) => [Object.assign(new ChatModel(), model), { ...newCourse(), ...course }];

const soon = "2026-03-09T10:05:00Z";
const address = { given: "mia@example.org" };
const timedOut = { phase: "closed", endedSilent: true, writableUntil: soon };

for (const [name, model, course, status, step, asksForAddress] of [
  ["first in line", { place: 1 }, {}, "waiting", "", false],
  ["further back", { place: 3, waitMinutes: 4 }, {}, "waiting.place wait.most", "", false],
  ["in danger", { place: 3, waitMinutes: 4, danger: true }, {}, "waiting", "", false],
  ["waiting too long", { late: true, waitMinutes: 4 }, {}, "waiting", "late", true],
  ["choosing to wait on", { late: true, waitText: "Sorry" }, { keepsWaiting: true }, "Sorry", "", false],
  ["waiting with nobody on duty", { unattended: true }, {}, "wait.closed", "unattended", true],
  ["talking", { phase: "talking", by: "Ana" }, {}, "With Ana", "", false],
  [
    "asked for an address",
    { phase: "talking", by: "Ana", contactWanted: true },
    {},
    "With Ana",
    "contact.wanted",
    true,
  ],
  ["about to leave", { contactWanted: true }, { confirmingEnd: true }, "waiting", "end.ask", false],
  ["missed", { phase: "missed" }, {}, "missed", "missed.do", true],
  ["missed, with an address", { phase: "missed" }, address, "missed", "contact.at", false],
  ["missed, not kept", { phase: "missed" }, { ...address, notKept: true }, "missed", "contact.not.kept", false],
  ["left the queue, not kept", {}, { ...address, notKept: true, left: true }, "", "contact.not.kept", false],
  ["timed out, not kept", timedOut, { ...address, notKept: true }, "closed.silent", "contact.not.kept", false],
  ["ticketed, not kept", { phase: "ticketed", ticket: 7 }, { ...address, notKept: true }, "missed", "ticket", false],
  ["ticketed", { phase: "ticketed", ticket: 7 }, address, "missed", "ticket", false],
  ["closed by staff", { phase: "closed", by: "Ana", endedBy: "Ana" }, {}, "closed.by", "closed.writable", false],
  ["timed out", timedOut, {}, "closed.silent", "closed.continue", true],
  ["left unanswered", {}, { left: true, leftUnanswered: true }, "ended", "left.mail", true],
  ["left after an answer", { phase: "talking" }, { left: true }, "ended", "", false],
  ["answered by an FAQ", { phase: "missed" }, { answeredByFAQ: true }, "helped", "", false],
  ["lost", { phase: "missed" }, { lost: true }, "lost", "", false],
]) {
  test(`what a patron is told: ${name}`, () => {
    const [m, c] = state(model, course);
    assert.deepEqual(
      [statusText(m, c), nextStep(m, c, true), wantsAddress(m, c, false)],
      [status, step, asksForAddress],
    );
  });
}

test("a chat that can't be reopened does not invite a message", () => {
  assert.equal(nextStep(...state({ phase: "closed" }), false), "");
  assert.equal(nextStep(...state(timedOut), false), "left.mail");
});

test("a promise counts down, and never exceeds what staff promised", (t) => {
  t.mock.timers.enable({ apis: ["Date"], now: Date.parse(soon) - 301_000 });
  const promised = state({ promisedUntil: soon, promisedMinutes: 5 });
  assert.equal(statusText(...promised), "5 min");

  t.mock.timers.tick(300_000);
  assert.equal(statusText(...promised), "1 min");

  t.mock.timers.tick(1000);
  assert.equal(statusText(...promised), "wait.soon");
});

test("the notice that the library's page can read has no name or message", () => {
  const notice = (phase) => noticeText(...state({ phase, by: "Ana", waitText: "About your fine" }), "");
  assert.deepEqual(["waiting", "talking", "missed", "closed"].map(notice), ["", "", "missed", "closed"]);
});

test("the partner service is offered only to patrons who got no answer", () => {
  assert.equal(waitedInVain(...state({})), false);
  assert.equal(waitedInVain(...state({ late: true })), true);
  assert.equal(waitedInVain(...state({ phase: "ticketed" })), true);
  assert.equal(waitedInVain(...state({ phase: "ticketed", answered: true })), false);
  assert.equal(waitedInVain(...state({ phase: "missed" }, { answeredByFAQ: true })), false);
});

test("a question is split before the fields that the page added", () => {
  assert.deepEqual(ownWords("Is it in?\n\npage.fields\nTitle: Emma"), ["Is it in?", "page.fields\nTitle: Emma"]);
  assert.deepEqual(ownWords("What are page.fields?"), ["What are page.fields?", ""]);
});
