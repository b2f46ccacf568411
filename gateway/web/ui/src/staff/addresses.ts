// SPDX-License-Identifier: Apache-2.0

// Stops a form once if an email address in it looks incomplete or misspelt. It may still be valid.

import { addressesIn } from "../shared/addresses";
import { looksCutShort, make } from "../shared/dom";

const addressFields = "input:is([type=email], [inputmode=email]):not([data-any-address], :disabled, [readonly])";

const warned: WeakMap<HTMLInputElement, string> = new WeakMap();

const commonTypos = /@(gmial|gamil|gmai|gmal|gnail|hotmial|hotmal|outlok|yaho)\.com$|\.(con|cmo)$/i;

function looksWrong(address: string): boolean {
  return looksCutShort(address) || commonTypos.test(address);
}

function warn(field: HTMLInputElement, addresses: string, problem: string): void {
  const warning = make(
    "p",
    "error address-warning",
    `${addresses} looks ${problem}. Correct it, or try again to use it as it is.`,
  );
  warning.role = "alert";
  (field.closest(".recipients, .header-fields") ?? field).after(warning);
  warned.set(field, addresses);

  field.focus();
  field.addEventListener("input", (): void => warning.remove(), { once: true });

  // The Chats page hides a form, and then reuses it for another patron.
  const observer = new IntersectionObserver((): void => {
    if (warning.offsetParent !== null) return;
    warning.remove();
    observer.disconnect();
  });
  observer.observe(warning);
}

function check(e: SubmitEvent): void {
  const form = e.target as HTMLFormElement;
  if (e.submitter?.hasAttribute("formnovalidate")) return;
  for (const warning of form.querySelectorAll(".address-warning")) warning.remove();

  for (const field of form.querySelectorAll<HTMLInputElement>(addressFields)) {
    const doubtful = addressesIn(field.value).filter(looksWrong);
    const list = doubtful.join(", ");
    if (!list || warned.get(field) === list || field.offsetParent === null) continue;

    e.preventDefault();
    e.stopImmediatePropagation();
    warn(field, list, doubtful.every(looksCutShort) ? "incomplete" : "misspelt");
  }
}

/** Checks every form before its own handlers run, including forms that scripts create or send. */
export function watchAddresses(): void {
  addEventListener("submit", check, true);
}
