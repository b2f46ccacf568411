// SPDX-License-Identifier: Apache-2.0

// Menus that lie over the page (dropdown.css). They are details elements, so they open without scripts. With scripts they keep within
// the window, and close as menus do.

import { isEscape } from "../shared/dom";
import { fitDropdown } from "./dropdownfit";

const open = () => [...document.querySelectorAll<HTMLDetailsElement>(".dropdown[open]")];

/** Closes a menu, and gives the focus to what has opened it. */
function leave(menu: HTMLDetailsElement): void {
  menu.open = false;
  menu.querySelector("summary")?.focus();
}

/** Selects the text of a field that is all there is to fill in, when its menu opens. */
function selectField({ target }: Event): void {
  if (!(target instanceof HTMLDetailsElement) || !target.open) return;

  const field = target.querySelector<HTMLInputElement>("input[data-select-on-open]");
  field?.focus();
  field?.select();
}

// All of these listen before anybody else does: Escape closes a menu and nothing more, and what a choice opens finds the focus in its place.
export function watchDropdowns(): void {
  addEventListener("resize", fitDropdown, true);
  addEventListener("toggle", (e: Event) => (e.target as Element).closest(".dropdown") && fitDropdown(), true);
  addEventListener("toggle", selectField, true);
  for (const kind of ["click", "focusin"]) {
    document.addEventListener(kind, ({ target }) => {
      for (const menu of open()) {
        if (!(target instanceof Element) || target.contains(menu) && kind === "focusin") continue; // Safari gives a pressed button no focus
        if (!menu.contains(target)) menu.open = false;
        else if (kind === "click" && target.closest("button[type=button]")) leave(menu);
      }
    }, true);
  }
  document.addEventListener("keydown", (e) => {
    const [menu] = open();
    if (!isEscape(e) || !menu) return;
    e.stopPropagation();
    leave(menu);
  }, true);
}
