// SPDX-License-Identifier: Apache-2.0

function serialize(form: HTMLFormElement): string {
  return JSON.stringify([...new FormData(form)]);
}

/** Asks for confirmation before a link, a reload or another form discards edits to settings or a text box. */
export function watchUnsavedForms(): void {
  const selector = 'form[data-unsaved], form[action^="/settings/"]';
  for (const form of document.forms) {
    if (form.matches(selector)) watchForm(form);
    else if (form.querySelector("[data-text-box]")) warnOnLeave(form, (): boolean => hasUnsavedText(form));
  }
}

function hasUnsavedText(form: HTMLFormElement): boolean {
  const rejected = document.getElementById("wrong") !== null;
  return [...form.querySelectorAll("textarea")].some(
    (box: HTMLTextAreaElement): boolean => box.value.trim() !== "" && (rejected || box.value !== box.defaultValue),
  );
}

function watchForm(form: HTMLFormElement): void {
  // A form that the server rejected holds unsaved input from the start.
  const rejected = form.hasAttribute("data-rejected") || form.querySelector("#wrong");
  const saved = rejected ? null : serialize(form);
  const isDirty = () => serialize(form) !== saved;

  const note = form.querySelector("[data-unsaved-note]");
  form.addEventListener("input", () => {
    const text = isDirty() ? "Unsaved changes" : "";
    if (note && note.textContent !== text) note.textContent = text;
  });

  warnOnLeave(form, isDirty);
}

function warnOnLeave(form: HTMLFormElement, isDirty: () => boolean): void {
  let submitting = false;
  form.addEventListener("submit", () => {
    submitting = true;
  });
  addEventListener("beforeunload", (event) => {
    if (!submitting && isDirty()) event.preventDefault();
    submitting = false;
  });
}
