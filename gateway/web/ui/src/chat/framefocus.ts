// SPDX-License-Identifier: Apache-2.0

/**
 * Focuses an element that has an ID, after the patron has opened the chat.
 *
 * WebKit ignores focus() in a cross-origin frame until the user has clicked or typed in it, and the
 * chat button is outside the frame. Navigating to a fragment does move the focus, but sets no caret,
 * and scrolls the element to the top.
 */
export function focusInFrame(element: HTMLElement): void {
  element.focus();
  if (document.activeElement === element || window.parent === window || !element.offsetParent) return;

  const positions = new Map<HTMLElement, number>();
  for (let box = element.parentElement; box; box = box.parentElement) positions.set(box, box.scrollTop);

  const url = location.href;
  location.replace(`#${element.id}`);
  if (element instanceof HTMLTextAreaElement) element.setSelectionRange(element.value.length, element.value.length);
  history.replaceState(null, "", url);
  for (const [box, top] of positions) box.scrollTop = top;
}
