// SPDX-License-Identifier: Apache-2.0

// Places an open menu so that it is neither cut off nor makes the page or its pane scroll.

const gapPx = 4;

/** A menu covers its button rather than becoming shorter than this. */
const minHeightPx = 160;

/** While measured, a menu is parked this far up and to the left, where it causes no scrollbars. */
const parkPx = 10000;

function shift(box: HTMLElement, dx: number, dy: number): void {
  box.style.margin = `${dy}px ${-dx}px ${-dy}px ${dx}px`;
}

/** Returns the part of the window in which the descendants of parent can be seen. */
function visibleArea(parent: Element): DOMRect {
  const dock = document.getElementById("dock");
  let top = dock && !dock.contains(parent) ? Math.max(0, dock.getBoundingClientRect().bottom) : 0;
  let left = 0;
  let { clientWidth: right, clientHeight: bottom } = document.documentElement;

  for (let pane: Element | null = parent; pane && pane !== document.body; pane = pane.parentElement) {
    if (getComputedStyle(pane).overflow === "visible") continue;

    const { x, y } = pane.getBoundingClientRect();
    top = Math.max(top, y);
    left = Math.max(left, x);
    right = Math.min(right, x + pane.clientWidth);
    bottom = Math.min(bottom, y + pane.clientHeight);
  }
  return new DOMRect(left + gapPx, top + gapPx, right - left - 2 * gapPx, bottom - top - 2 * gapPx);
}

/** Returns where a parked box would be in its usual place. */
function unparkedRect(box: HTMLElement): DOMRect {
  const { x, y, width, height } = box.getBoundingClientRect();
  return new DOMRect(x + parkPx, y + parkPx, width, height);
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(value, max));
}

/** Fits the open menu, if any. It moves to the other side of its button if it needs the room there. */
export function fitDropdown(): void {
  const box = document.querySelector<HTMLElement>(".dropdown[open] > .dropdown-box");
  const menu = box?.parentElement;
  if (!box || !menu) return;

  box.style.cssText = "";
  shift(box, -parkPx, -parkPx);
  const area = visibleArea(menu);
  const button = menu.getBoundingClientRect();
  if (box.offsetWidth > area.width) box.style.maxInlineSize = `${area.width}px`;

  const natural = unparkedRect(box);
  const opensUp = natural.bottom <= button.top;
  const above = button.top - gapPx - area.top;
  const below = area.bottom - (opensUp ? button.bottom + gapPx : natural.top);
  const fits = natural.height <= (opensUp ? above : below);
  const up = fits ? opensUp : above > below;
  box.style.maxBlockSize = `${Math.min(area.height, Math.max(minHeightPx, up ? above : below))}px`;

  const { x, y, width, height } = unparkedRect(box);
  const top = up ? area.top + above - height : area.bottom - below;
  shift(box, clamp(x, area.left, area.right - width) - x, clamp(top, area.top, area.bottom - height) - y);
}
