// SPDX-License-Identifier: Apache-2.0

// Nothing moves under a hand: what has come or moved takes no click for half a second, because the click was meant for what stood there
// before. Keys are not affected, and neither is what the person has scrolled or opened.

import { make } from "../shared/dom";
import { announce } from "./announcer";

const steadyMs = 500;
const warningMs = 10_000;

/** What can move by itself, with all that it contains. */
const moving = "main, .pane-head, .lists li, .lists form, .shift-wrap li, .dock li, .ringing button";

interface Place {
  x: number;
  y: number;
  shown: boolean;
  until: number; // it takes no click before
}

/** Says next to the pointer that a click did nothing. The dock has no room for it while a chat rings. */
function warnIgnored(click: MouseEvent): void {
  const text = "Nothing happened: that had just moved. Check it and click again.";
  const warning = make("p", "remark warn ignored-click", text);
  warning.popover = "manual";
  document.body.append(warning);
  warning.showPopover();
  announce(text);

  const gap = 24;
  const { width, height } = warning.getBoundingClientRect();
  const fitsBelow = click.clientY + gap + height < innerHeight;
  warning.style.left = `${Math.max(0, Math.min(click.clientX - width / 2, innerWidth - width))}px`;
  warning.style.top = `${fitsBelow ? click.clientY + gap : click.clientY - gap - height}px`;
  setTimeout((): void => warning.remove(), warningMs);
}

function clearWarning(): void {
  document.querySelector(".ignored-click")?.remove();
}

export function guardClicks(): void {
  const places = new WeakMap<Element, Place>();
  let layout = "";
  const measure = (byItself: boolean) => {
    const all = [...document.querySelectorAll<HTMLElement>(moving)];
    const now = all.map((e) => `${e.offsetTop},${e.offsetLeft},${e.dataset["chat"]}`).join(); // scrolling doesn't change it
    const changed = now !== layout;
    layout = now;
    for (const e of all) {
      const { x, y, width } = e.getBoundingClientRect();
      const was = places.get(e);
      const moved = !was || (was.shown && changed && Math.hypot(x - was.x, y - was.y) > 4);
      places.set(e, { x, y, shown: width > 0, until: byItself && moved ? performance.now() + steadyMs : (was?.until ?? 0) });
    }
  };
  measure(false);
  new MutationObserver(() => measure(true)).observe(document.body, { subtree: true, childList: true, attributeFilter: ["class", "hidden"] });
  for (const kind of ["scroll", "resize"]) addEventListener(kind, () => measure(false), { capture: true, passive: true });
  addEventListener("keydown", (e: KeyboardEvent) => e.key === "Escape" && clearWarning(), true);
  addEventListener("click", (e) => {
    // A click into the reply box suggests that the user thinks another chat has opened.
    if ((e.target as Element).id !== "pane-text") clearWarning();
    if (e.detail === 0 || !e.composedPath().some((at) => at instanceof Element && e.timeStamp < (places.get(at)?.until ?? 0))) return;
    e.preventDefault();
    e.stopImmediatePropagation();
    const pressed = (e.target as Element).closest("a, button, summary");
    pressed?.classList.add("slipped");
    setTimeout(() => pressed?.classList.remove("slipped"), 2000);
    clearWarning();
    warnIgnored(e);
  }, true);
}
