// SPDX-License-Identifier: Apache-2.0

// Browsers silently cut text at a field's maxlength. Lifting the limit for the duration of each edit
// keeps the text whole. The browser's validation then names the limit, and refuses to submit the form.

function liftLimit(event: Event): void {
  const field = event.target;
  const isField = field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement;
  if (!isField || field.maxLength < 0) return;

  const limit = field.maxLength;
  const restore = (): void => {
    clearTimeout(timer);
    field.removeEventListener("input", restore);
    field.maxLength = limit;
    if (field.validity.tooLong && document.activeElement === field) field.reportValidity();
  };

  const timer = setTimeout(restore); // a cancelled edit has no input event
  field.addEventListener("input", restore);
  field.removeAttribute("maxlength");
}

/** Applies to every field, including those that scripts add later. */
export function keepLongText(): void {
  for (const type of ["beforeinput", "paste", "drop"]) addEventListener(type, liftLimit, true);
}
