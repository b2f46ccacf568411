// SPDX-License-Identifier: Apache-2.0

// Whether the user is looking at this page. A visible window may be beside the one in which they work.

/** Reports whether what appears on the page now counts as seen. */
export function hasAttention(): boolean {
  return !document.hidden && document.hasFocus();
}

/** Calls listener whenever the user returns to the page. */
export function onAttention(listener: () => void): void {
  const check = (): void => {
    if (hasAttention()) listener();
  };
  document.addEventListener("visibilitychange", check);
  addEventListener("focus", check);
}
