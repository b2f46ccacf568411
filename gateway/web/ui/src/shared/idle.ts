// SPDX-License-Identifier: Apache-2.0

// The timeout after which a page forgets an ended chat or a question's receipt, so that the next
// person at a public computer does not find it.

export const idleMs = 30 * 60_000;

const tickMs = 1000;

// The scroll event is left out, because the page also scrolls by itself.
const userEvents: string[] = ["pointerdown", "click", "keydown", "input", "wheel"];

/**
 * Calls check whenever a deadline may have passed, and used for each click, key or scroll. One long
 * timer would stand still during sleep and in the back/forward cache.
 */
export function watchIdle(signal: AbortSignal, check: () => void, used: (event: Event) => void): void {
  const timer = setInterval(check, tickMs);
  signal.addEventListener("abort", (): void => clearInterval(timer));
  addEventListener("pageshow", check, { signal });

  const onUse = (event: Event): void => {
    check(); // the person who wakes the computer must not extend a deadline that has passed
    if (!signal.aborted) used(event);
  };
  for (const type of userEvents) addEventListener(type, onUse, { signal, capture: true, passive: true });
}

/** Calls expire once the page has not been used for idleMs. Aborting the result cancels that. */
export function whenIdle(expire: () => void): AbortController {
  const watch = new AbortController();
  let usedAt = Date.now();

  const check = (): void => {
    if (Date.now() - usedAt < idleMs) return;

    watch.abort();
    expire();
  };
  watchIdle(watch.signal, check, (): void => {
    usedAt = Date.now();
  });
  return watch;
}
