// SPDX-License-Identifier: Apache-2.0

/** Unticks a checkbox when the user changes the field that it overrides, whose value would otherwise be discarded. */
export function untickOnInput(box: HTMLInputElement): void {
  document.getElementById(box.getAttribute("data-overrides") ?? "")?.addEventListener("input", (): void => {
    box.checked = false;
  });
}
