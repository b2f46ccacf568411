// SPDX-License-Identifier: Apache-2.0

// The bullets and numbers of pasted lists.

import { inherited, isHidden } from "./appearance";

const fixedMarkers = new WeakMap<Element, string>();
const listTypes: Record<string, string> = {
  "lower-alpha": "a",
  "lower-latin": "a",
  "upper-alpha": "A",
  "upper-latin": "A",
  "lower-roman": "i",
  "upper-roman": "I",
};
const romanDigits: [number, string][] = [
  [10, "x"],
  [9, "ix"],
  [5, "v"],
  [4, "iv"],
  [1, "i"],
];

function roman(n: number): string {
  const digit = romanDigits.find(([value]: [number, string]): boolean => value <= n);
  return digit ? digit[1] + roman(n - digit[0]) : "";
}

/** Returns the bullet or number that the page shows before a list item. */
export function marker(item: Element): string {
  const fixed = fixedMarkers.get(item);
  if (fixed) return fixed;

  const list = item.closest("ol, ul");
  if (!(list instanceof HTMLOListElement)) return "-";

  const items = [...list.querySelectorAll("li")].filter(
    (li: Element): boolean => li.closest("ol, ul") === list && !isHidden(li),
  );
  const step = list.reversed ? -1 : 1;
  let n = (list.reversed && !list.hasAttribute("start") ? items.length : list.start) - step;
  for (const li of items) {
    n = li.hasAttribute("value") ? li.value : n + step;
    if (li === item) break;
  }

  const styles: Record<string, string> = n >= 1 && n <= 26 ? { a: (n + 9).toString(36), i: roman(n) } : {};
  const type = list.type || (listTypes[inherited(item, "list-style|list-style-type")] ?? "");
  const label = styles[type.toLowerCase()] ?? String(n);
  return `${type === type.toUpperCase() ? label.toUpperCase() : label}.`;
}

/** Gives an item a marker that does not depend on its list. */
export function setMarker(item: Element, label: string): void {
  fixedMarkers.set(item, label);
}
