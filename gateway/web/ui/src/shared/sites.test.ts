// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { listed } from "./sites";

const sites = ["https://library.example", "https://*.uni.example"];

test("a site is listed by its origin, or below a wildcard's domain", () => {
  for (const origin of ["https://library.example", "https://law.uni.example", "https://a.b.uni.example"]) {
    assert.equal(listed(sites, origin), true, origin);
  }
});

test("similar origins are not listed", () => {
  for (const origin of [
    "http://library.example",
    "https://library.example:8443",
    "https://www.library.example",
    "https://library.example.other.test",
    "https://uni.example",
    "https://otheruni.example",
    "http://law.uni.example",
    "https://law.uni.example.other.test",
    "null",
  ]) {
    assert.equal(listed(sites, origin), false, origin);
  }
});
