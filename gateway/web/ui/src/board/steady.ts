// SPDX-License-Identifier: Apache-2.0

// Nothing moves under a hand: what has come or moved takes no click for half a second, because the click was meant for what stood there
// before. Keys are not affected, and neither is what the person has scrolled or opened.

import { make } from "../shared/dom";
import { announce } from "./announcer";
import { focusDock } from "./focus";

const steadyMs = 500;
const warningMs = 10_000;
const dragPx = 16; // a pointer that travels further is dragging, or cancelling its click

/** What can move by itself, with all that it contains. */
const moving = "main, .pane-head, .lists li, .lists form, .shift-wrap li, .dock li, .ringing button, #ticket-list tr";

/** Turn on sound is left out, because the press alone does its job and removes it. */
const controls = "a, button:not(#sound), summary, label";

interface Place {
  x: number;
  y: number;
  shown: boolean;
  until: number; // it takes no click before
}

/** Says next to the pointer that a click did nothing. The dock has no room for it while a chat rings. */
function warnIgnored(click: MouseEvent, control: Element | null): void {
  control?.classList.add("slipped");
  setTimeout(() => control?.classList.remove("slipped"), 2000);
  // Typing a space would press the control, which may claim another patron's chat.
  if (control && control === document.activeElement) focusDock();
  // A touch can leave the cursor in the open chat, although it was meant to open another.
  if (control && !control.closest("#pane") && document.activeElement?.matches("#pane-form textarea")) focusDock();

  clearWarning();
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

/** Warns if a control moves away or disappears while it is pressed. The result reports whether an event belongs to such a press. */
function watchPresses(): (e: Event) => boolean {
  let press: { down: PointerEvent; control: Element; box: DOMRect } | null = null;
  let lostAt = -Infinity;
  const followsLostPress = (e: Event): boolean => e.timeStamp < lostAt + steadyMs;

  addEventListener("pointerdown", (down: PointerEvent): void => {
    const control = down.button === 0 ? (down.target as Element).closest(controls) : null;
    press = control && { down, control, box: control.getBoundingClientRect() };
    lostAt = -Infinity;
  }, true);

  addEventListener("pointerup", (up: PointerEvent): void => {
    if (!press) return;
    const { down, control, box } = press;
    press = null;

    const { x, y } = control.getBoundingClientRect();
    const moved = x !== box.x || y !== box.y;
    const dragged = Math.hypot(up.x - down.x, up.y - down.y) > dragPx;
    if (!moved || dragged || control.contains(document.elementFromPoint(up.x, up.y))) return;

    lostAt = up.timeStamp;
    warnIgnored(up, control);
  }, true);

  // After a touch, the browser would focus whatever has taken the control's place.
  addEventListener("mousedown", (e: MouseEvent) => followsLostPress(e) && e.preventDefault(), true);
  return followsLostPress;
}

export function guardClicks(): void {
  const followsLostPress = watchPresses();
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
    const warned = e.detail > 0 && followsLostPress(e);
    const early = e.detail > 0 && e.composedPath().some((at) => at instanceof Element && e.timeStamp < (places.get(at)?.until ?? 0));
    if (warned || early) {
      e.preventDefault();
      e.stopImmediatePropagation();
      if (!warned) warnIgnored(e, (e.target as Element).closest(controls));
    } else if (!(e.target as Element).matches("#pane-form textarea")) {
      clearWarning(); // a click into the reply box suggests that the user thinks another chat has opened
    }
  }, true);
}
