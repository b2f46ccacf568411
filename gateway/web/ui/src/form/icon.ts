// SPDX-License-Identifier: Apache-2.0

import { $ } from "../shared/dom";

/** Returns a copy of one of the icons in the page's template, or "" if it has none of that name. */
export function icon(name: "doc" | "close" | "down"): Node | string {
  const found = $<HTMLTemplateElement>("form-icons").content.querySelector(
    `[href="#i-${name}"], [data-icon="${name}"]`,
  );
  return found?.closest("svg")?.cloneNode(true) ?? "";
}
