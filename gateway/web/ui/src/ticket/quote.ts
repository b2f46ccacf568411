// SPDX-License-Identifier: Apache-2.0

// The reply box's quote checkbox follows the recipients: adding one who hasn't seen the message unticks it.

import { addressesIn } from "../shared/addresses";
import { setText } from "../shared/dom";

/** Keeps the checkbox in step with what the desk would send by default. */
export function followRecipients(form: HTMLFormElement): void {
  const row = form.querySelector<HTMLElement>("[data-quote-readers]");
  const checkbox = row?.querySelector<HTMLInputElement>("[name=quote]");
  const preset = row?.querySelector<HTMLInputElement>("[name=quote-default]");
  const status = row?.querySelector("small");
  if (!row || !checkbox || !preset || !status) return;

  const readers = row.dataset.quoteReaders ?? ""; // empty if the quote starts off for any recipient
  let declined = preset.value === "on" && !checkbox.checked;

  form.addEventListener("input", (e: Event): void => {
    const { name } = e.target as HTMLInputElement;
    if (name === "quote") declined = !checkbox.checked;
    if (name !== "to" && name !== "cc") return;

    const seen =
      readers !== "" && recipients(form).every((address: string): boolean => readers.split(" ").includes(address));
    preset.value = seen ? "on" : "off";
    checkbox.checked = seen && !declined;
    if (readers) setText(status, seen ? "" : (row.dataset.unseen ?? ""));
  });
}

function recipients(form: HTMLFormElement): string[] {
  const data = new FormData(form);
  const typed = [...data.getAll("to"), data.get("cc")].join(" ").toLowerCase();
  return addressesIn(typed);
}
