// SPDX-License-Identifier: Apache-2.0

/** Ignores the second click of a double click while the first one's form is being submitted. */
export function ignoreDoubleSubmits(): void {
  let last: SubmitEvent | undefined;
  addEventListener("submit", (event: SubmitEvent): void => {
    last = event;
  });

  addEventListener("click", (event: MouseEvent): void => {
    if (event.detail < 2) last = undefined;
    else if (last?.submitter?.contains(event.target as Node) && !last.defaultPrevented) event.preventDefault();
  });
}
