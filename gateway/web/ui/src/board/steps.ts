// SPDX-License-Identifier: Apache-2.0

// The buttons below what the desk says: what the person may want to do next.

import { button, make } from "../shared/dom";
import type { Step } from "./wire";

export function stepButtons(steps: Step[], take: (s: Step) => void): HTMLElement {
  const box = make("div", "row wrap");
  box.append(
    ...steps.map((s) => {
      const b = button("quiet small told-do", s.label, () => take(s));
      b.dir = "auto";
      return b;
    }),
  );
  return box;
}
