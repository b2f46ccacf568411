// SPDX-License-Identifier: Apache-2.0

import assert from "node:assert/strict";
import { test } from "node:test";
import { addressDoubt, addressesIn } from "./addresses";

test("addressesIn drops names and punctuation", () => {
  const list = '"Okafor, Mia" <mia@uni.example>; leo@example.org,sam+x@example.org\nor noor@example.org.';
  assert.deepEqual(addressesIn(list), ["mia@uni.example", "leo@example.org", "sam+x@example.org", "noor@example.org"]);
  assert.deepEqual(addressesIn("ask @ben or mia@"), []);
});

test("addressDoubt tells incomplete addresses from misspelt ones", () => {
  for (const [want, addresses] of [
    ["incomplete", ["mia@gmail", "mia@gmail.", "mia@uni..example"]],
    ["misspelt", ["mia@gmial.com", "MIA@HOTMAL.COM", "mia@library.con"]],
    ["", ["mia@gmail.com", "gmial.com@example.org", "mia@notgmial.com", "mia@con.example"]],
  ]) {
    for (const address of addresses) assert.equal(addressDoubt(address), want, address);
  }
});
