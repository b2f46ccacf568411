// SPDX-License-Identifier: Apache-2.0

// The library's line for patrons in danger. It stands under the chat's bar whenever nobody can answer at once, or the patron's own words call
// for it. A button in the bar shows and hides it at any time.

import { $ } from "../shared/dom";

class Helpline {
  private readonly button = document.getElementById("helpline-open"); // null if the library has no such line
  private readonly reasons = new Set<string>();
  private shown = false;

  constructor() {
    if (!this.button) return;
    this.button.hidden = false;
    this.button.addEventListener("click", () => this.show(!this.shown));
  }

  /** Says whether a reason to show the line holds. The patron's choice by the button stands until a reason comes or goes. */
  because(reason: string, holds: boolean): void {
    if (holds === this.reasons.has(reason)) return;
    if (holds) this.reasons.add(reason);
    else this.reasons.delete(reason);
    this.show(this.reasons.size > 0);
  }

  private show(on: boolean): void {
    if (!this.button || on === this.shown) return;
    this.shown = on;
    this.button.setAttribute("aria-expanded", String(on));
    $("helpline").replaceChildren(...(on ? [$<HTMLTemplateElement>("helpline-text").content.cloneNode(true)] : []));
  }
}

export const helpline = new Helpline();
