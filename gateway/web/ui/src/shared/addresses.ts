// SPDX-License-Identifier: Apache-2.0

// Email addresses in typed text.

/** Returns the addresses in a list, without display names. */
export function addressesIn(list: string): string[] {
  const found = list.match(/[^\s,;<>"]+@[^\s,;<>"]+/g) ?? [];
  return found.map((address: string): string => address.replace(/\.$/, ""));
}
