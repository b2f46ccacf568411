// SPDX-License-Identifier: Apache-2.0

// Announces results that screen readers would otherwise miss.

import { make } from "../shared/dom";
import { appendAnnouncement } from "../shared/liveregion";

// Screen readers stop speaking when a page loads or the focus moves, and miss a region's first content.
const settleMs = 1000;

export function announce(text: string): void {
  const parent = document.querySelector("dialog:modal") ?? document.body; // the rest is inert
  const region =
    parent.querySelector(":scope > .announcements") ?? parent.appendChild(make("div", "announcements unseen"));
  region.setAttribute("aria-live", "polite");
  setTimeout((): void => appendAnnouncement(region, text), settleMs);
}

/** Announces the notice that a page loads with, and the browser's validation messages. */
export function announceResults(): void {
  const notice = document.querySelector(".flash[role=status]")?.textContent;
  if (notice) addEventListener("load", (): void => announce(notice));

  // The browser fires this for every invalid field, and then focuses the one that it reports.
  const onInvalid = (event: Event): void => {
    const field = event.target as HTMLInputElement;
    setTimeout((): void => {
      if (field === document.activeElement) announce(field.validationMessage);
    });
  };
  document.addEventListener("invalid", onInvalid, true);
}
