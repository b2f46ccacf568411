// SPDX-License-Identifier: Apache-2.0

// The row of suggestions under the start form's question.

import { $ } from "../shared/dom";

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

/**
 * Keeps the end of the question in view while the patron types there. The box shrinks when the row
 * fills, and browsers do not scroll to the caret again until the next key press.
 */
export function keepTypingInView(question: HTMLTextAreaElement): void {
  let height = question.offsetHeight;
  new ResizeObserver((): void => {
    const shrank = question.offsetHeight < height;
    height = question.offsetHeight;

    const typingAtEnd = document.activeElement === question && question.selectionStart === question.value.length;
    if (shrank && typingAtEnd) question.scrollTop = question.scrollHeight;
  }).observe(question);
}
