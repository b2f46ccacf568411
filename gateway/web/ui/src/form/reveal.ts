// SPDX-License-Identifier: Apache-2.0

import { make } from "../shared/dom";

const isWebKit: boolean = navigator.vendor.startsWith("Apple");

/** Focuses an element and scrolls to it, also in the page around the frame. */
export function reveal(element: HTMLElement): void {
  if (isWebKit && window.parent !== window) scrollWithCaret(element);
  element.focus();
  element.scrollIntoView({ block: "center" }); // clear of a site's sticky header
}

/** WebKit lets a cross-origin frame scroll the page around it only to show a text caret. */
function scrollWithCaret(element: HTMLElement): void {
  const caret = make("div");
  caret.contentEditable = "true";
  caret.inputMode = "none"; // no on-screen keyboard
  caret.style.cssText = `position:absolute;width:1em;top:${scrollY + element.getBoundingClientRect().top}px`;

  document.body.append(caret);
  caret.focus();
  caret.remove();
}
