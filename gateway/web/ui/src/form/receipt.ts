// SPDX-License-Identifier: Apache-2.0

import { whenIdle } from "../shared/idle";

/** Has the empty form replace the page's receipt, if it has one, because that shows the patron's email address. */
export function expireReceipt(): void {
  const receipt = document.querySelector<HTMLElement>("[data-empty-form]");
  if (!receipt) return;

  const showForm = (): void => {
    receipt.remove(); // the next page may be slow to load
    location.replace(receipt.dataset.emptyForm ?? "");
  };
  whenIdle(showForm);

  // Some browsers keep even a page with no-store for Back.
  addEventListener("pagehide", (): void => receipt.remove());
  addEventListener("pageshow", (event: PageTransitionEvent): void => {
    if (event.persisted) showForm();
  });
}
