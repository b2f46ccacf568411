// SPDX-License-Identifier: Apache-2.0

// Takes what is in the form along to another language. It travels in the fragment, which no proxy sees, and the
// new page replaces the old one, so that Back does not show it to the next person.

import type { AttachmentList } from "./attachmentlist";

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

/** Marks a fragment that holds the form. Its value names the files, which cannot come along. */
const marker: string = "carried";

function fieldsOf(form: HTMLFormElement): Field[] {
  return [...form.querySelectorAll<Field>("[data-label][name]:not([type=file]), [type=radio]")];
}

function isTickable(field: Field): field is HTMLInputElement {
  return field.type === "checkbox" || field.type === "radio";
}

function take(form: HTMLFormElement, files: string): URLSearchParams {
  const taken = new URLSearchParams({ [marker]: files });
  for (const field of fieldsOf(form)) if (!isTickable(field) || field.checked) taken.append(field.name, field.value);
  return taken;
}

function fill(form: HTMLFormElement, taken: URLSearchParams): void {
  for (const field of fieldsOf(form)) {
    if (isTickable(field)) field.checked = taken.getAll(field.name).includes(field.value);
    else field.value = taken.get(field.name) ?? field.value;
  }
}

/** Fills in what came from the page in another language, and has the language links take the form along. */
export function carryForm(form: HTMLFormElement, attachments: AttachmentList | undefined): void {
  const came = new URLSearchParams(location.hash.slice(1));
  if (came.has(marker)) {
    fill(form, came);
    attachments?.askAgain(came.get(marker) ?? "");
    history.replaceState(history.state, "", location.pathname + location.search);
  }

  for (const link of document.querySelectorAll<HTMLAnchorElement>(".languages a")) {
    link.addEventListener("click", (event: MouseEvent): void => {
      if (event.ctrlKey || event.metaKey || event.shiftKey || form.hidden) return;

      event.preventDefault();
      if (link.href !== location.href) location.replace(`${link.href}#${take(form, attachments?.names ?? "")}`);
    });
  }
}
