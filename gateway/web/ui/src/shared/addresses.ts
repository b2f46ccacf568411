// SPDX-License-Identifier: Apache-2.0

// Email addresses in typed text.

import { looksCutShort } from "./dom";

/** Returns the addresses in a list, without display names. */
export function addressesIn(list: string): string[] {
  const found = list.match(/[^\s,;<>"]+@[^\s,;<>"]+/g) ?? [];
  return found.map((address: string): string => address.replace(/\.$/, ""));
}

// The bot has the same pattern in wording/address.go.
const commonTypos = /@(gmial|gamil|gmai|gmal|gnail|hotmial|hotmal|outlok|yaho)\.com$|\.(con|cmo)$/i;

/** Returns what seems to be wrong with an address, which may still be valid. */
export function addressDoubt(address: string): "incomplete" | "misspelt" | "" {
  if (looksCutShort(address)) return "incomplete";
  return commonTypos.test(address) ? "misspelt" : "";
}
