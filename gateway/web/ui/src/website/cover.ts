// SPDX-License-Identifier: Apache-2.0

// Detects when the library's page covers the chat, for example with a dialog or a drawer.

const pollMs = 250;
const grid = [0.2, 0.5, 0.8];

/** Hit-tests the part of the frame that is in the viewport. Behind a modal dialog, no point hits. */
function isUncovered(frame: HTMLElement): boolean {
  const box = frame.getBoundingClientRect();
  const left = Math.max(box.left, 0);
  const top = Math.max(box.top, 0);
  const width = Math.min(box.right, innerWidth) - left;
  const height = Math.min(box.bottom, innerHeight) - top;
  if (width <= 0 || height <= 0) return false;

  const root = frame.getRootNode() as Document | ShadowRoot;
  const found = grid.flatMap((x) => grid.map((y) => root.elementFromPoint(left + x * width, top + y * height)));
  const misses = found.filter((element) => element !== frame).length;

  // One covered row or column can hide a message, but a patron who is using the chat can see enough.
  return misses < (root.activeElement === frame ? found.length : grid.length);
}

/**
 * Returns a function that reports whether the frame is displayed and uncovered, and calls onChange
 * when its last result is out of date. It polls, because no event reports a dialog in a shadow root.
 */
export function watchCover(frame: HTMLElement, onChange: () => void): () => boolean {
  let last = false;
  const measure = (): boolean => {
    last = isUncovered(frame);
    return last;
  };
  const check = (): void => {
    const before = last;
    if (measure() !== before) onChange();
  };

  setInterval(check, pollMs);
  addEventListener("click", () => setTimeout(check), true);
  return measure;
}
