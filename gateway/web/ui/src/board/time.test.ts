// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { clock, dayAndTime, minutesUntil, span, syncClock } from "./time";

// The dock names the library's time zone.
globalThis.document = { getElementById: () => ({ dataset: { zone: "Europe/Berlin" } }) };

test("span rounds down to one unit", () => {
  const seconds = [-5, 59.9, 60, 3599, 3600, 48 * 3600 - 1, 48 * 3600];
  assert.deepEqual(
    seconds.map((s) => span(s * 1000)),
    ["0 s", "59 s", "1 min", "59 min", "1 h", "47 h", "2 days"],
  );
});

test("clock uses the library's time zone unless it is given another", () => {
  const time = Date.parse("2026-03-09T23:05Z");
  assert.equal(clock(time), "00:05");
  assert.equal(clock(time, "America/New_York"), "19:05");
  assert.match(clock(time, "Nowhere/Unknown"), /^\d\d:\d\d$/);
});

for (const [name, now, time, want] of [
  ["later today", "2026-03-09T09:00+01:00", "17:30", 510],
  ["tomorrow", "2026-03-09T23:00+01:00", "00:00", 60],
  ["the current time", "2026-03-09T09:00+01:00", "09:00", 1440],
  ["across the start of summer time", "2026-03-29T01:00+01:00", "04:00", 120],
  ["a time that summer time skips", "2026-03-29T01:00+01:00", "02:30", 60],
  ["across the end of summer time", "2026-10-25T01:00+02:00", "04:00", 240],
]) {
  test(`minutesUntil: ${name}`, () => assert.equal(minutesUntil(time, Date.parse(now)), want));
}

test("today is the library's day by the desk's clock", () => {
  syncClock(Date.parse("2026-03-10T00:30+01:00"));
  assert.equal(dayAndTime(Date.parse("2026-03-10T00:10+01:00")), "Today, 00:10");
  assert.equal(dayAndTime(Date.parse("2026-03-09T23:50+01:00")), "9 Mar, 23:50");
});
