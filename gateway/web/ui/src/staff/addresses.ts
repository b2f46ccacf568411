// SPDX-License-Identifier: Apache-2.0

// Stops a form once if an email address in it looks incomplete or misspelt. It may still be valid.

import { addressDoubt, addressesIn } from "../shared/addresses";
import { make } from "../shared/dom";

const addressFields = "input:is([type=email], [inputmode=email]):not([data-any-address], :disabled, [readonly])";

const warned: WeakMap<HTMLInputElement, string> = new WeakMap();

/** Returns a sentence about a visible field's doubtful addresses, or "" if they have stopped the form before. */
function newDoubt(field: HTMLInputElement): string {
  const doubtful = addressesIn(field.value).filter(addressDoubt);
  if (!doubtful[0] || field.offsetParent === null) return "";

  const doubt = `${doubtful.join(", ")} looks ${addressDoubt(doubtful[0])}.`;
  return warned.get(field) === doubt ? "" : doubt;
}

function warn(field: HTMLInputElement, text: string): void {
  const warning = make("p", "error address-warning", text);
  warning.role = "alert";
  (field.closest(".recipients, .header-fields") ?? field).after(warning);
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
    const doubt = newDoubt(field);
    if (!doubt) continue;

    e.preventDefault();
    e.stopImmediatePropagation();
    warn(field, `${doubt} Correct it, or try again to use it as it is.`);
    warned.set(field, doubt);
    field.focus();
  }
}

/** Shows a hint when the user leaves an edited field. */
function hint(e: Event): void {
  const field = e.target;
  if (!(field instanceof HTMLInputElement) || !field.matches(addressFields)) return;

  const show = (): void => {
    const doubt = newDoubt(field);
    if (doubt) warn(field, `${doubt} Please check it.`);
  };

  // During a click, the hint would move the button away from the pointer.
  if (document.querySelector(":is(a, button, input, label, summary):active")) {
    addEventListener("mouseup", (): number => window.setTimeout(show), { once: true, capture: true });
  } else {
    setTimeout(show);
  }
}

/** Checks every form before its own handlers run, including forms that scripts create or send. */
export function watchAddresses(): void {
  addEventListener("submit", check, true);
  addEventListener("change", hint, true);
}
