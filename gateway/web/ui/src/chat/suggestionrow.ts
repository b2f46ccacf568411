// SPDX-License-Identifier: Apache-2.0

// Where the start form shows its suggestions.

import { $ } from "../shared/dom";

/**
 * On a touch screen, reserves a row under the question, because the keyboard hides the rest of the form.
 * It moves the element, so that the focus order matches. A library without FAQs gets no row.
 */
export function reserveSuggestionRow(box: HTMLElement, question: HTMLElement): void {
  if (!box.hasAttribute("data-has-faqs")) return;

  const touch = matchMedia("(pointer: coarse)");
  const home = new Comment();
  box.before(home);

  const place = (): void => {
    box.classList.toggle("reserved", touch.matches);
    (touch.matches ? question : home).after(box);
  };
  touch.addEventListener("change", place);
  place();
}

/**
 * Scrolls an open answer clear of the pinned buttons, as far as its question stays in sight. It avoids
 * scrollIntoView, which would also scroll the page that embeds the chat.
 */
export function revealInStartForm(item: HTMLElement): void {
  const panel = $("pre");
  const view = panel.getBoundingClientRect();
  const box = item.getBoundingClientRect();
  const covered = Number.parseFloat(panel.style.scrollPaddingBlockEnd) || 0;

  const hiddenBelow = box.bottom - (view.bottom - covered);
  const roomAbove = box.top - view.top;
  panel.scrollTop += Math.max(0, Math.min(hiddenBelow, roomAbove));
}
