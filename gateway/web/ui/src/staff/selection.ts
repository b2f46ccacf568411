// SPDX-License-Identifier: Apache-2.0

// Row checkboxes of lists with a Select all box. Events are delegated, because rows can arrive later.

function checkboxes(name: string | undefined): HTMLInputElement[] {
  return [...document.querySelectorAll<HTMLInputElement>(`input[type=checkbox][name="${name}"]`)];
}

function isRowCheckbox(target: EventTarget | null): target is HTMLInputElement {
  return (
    target instanceof HTMLInputElement && document.querySelector(`[data-all="${CSS.escape(target.name)}"]`) !== null
  );
}

function update(changed: EventTarget | null): void {
  for (const all of document.querySelectorAll<HTMLInputElement>("input[data-all]")) {
    const boxes = checkboxes(all.dataset.all);
    if (changed === all) for (const box of boxes) box.checked = all.checked;

    const selected = boxes.filter((box: HTMLInputElement): boolean => box.checked).length;
    all.hidden = boxes.length === 0;
    all.checked = selected > 0 && selected === boxes.length;
    all.indeterminate = selected > 0 && selected < boxes.length;

    const count = document.querySelector(`[data-count="${all.dataset.all}"]`);
    if (count) count.textContent = selected ? `${selected} selected` : "Nothing selected yet";
  }
}

type Field = HTMLInputElement | HTMLSelectElement;

/** Stops a bulk action whose data-needs fields are all empty, because the server's refusal would clear the selection. */
function requireValue(e: MouseEvent): void {
  const needs = e.target instanceof HTMLButtonElement && e.target.dataset.needs;
  const fields = needs ? [...document.querySelectorAll<Field>(needs)] : [];
  const first = fields[0];
  if (!first || fields.some((field: Field): boolean => field.value.trim() !== "")) return;

  e.preventDefault();
  first.value = "";
  first.required = true;
  first.reportValidity();

  // The form's other buttons don't need this field.
  const release = (): void => first.removeAttribute("required");
  addEventListener("click", release, { capture: true, once: true });
}

/** Makes Enter in a field click the button that its data-enter names, instead of the form's first. */
function clickOnEnter(e: KeyboardEvent): void {
  const id = e.target instanceof HTMLInputElement && e.target.dataset.enter;
  if (!id || e.key !== "Enter" || e.isComposing) return;

  e.preventDefault();
  document.getElementById(id)?.click();
}

/** Sets up Select all, ranges with Shift, and the arrow keys. */
export function watchSelection(): void {
  let last: HTMLInputElement | undefined;

  document.addEventListener("click", ({ target, shiftKey }: MouseEvent): void => {
    if (!isRowCheckbox(target)) return;

    const boxes = checkboxes(target.name);
    if (shiftKey && last && boxes.includes(last)) {
      const ends = [boxes.indexOf(last), boxes.indexOf(target)];
      for (const box of boxes.slice(Math.min(...ends), Math.max(...ends) + 1)) box.checked = target.checked;
    }
    last = target;
  });

  document.addEventListener("keydown", (e: KeyboardEvent): void => {
    if (!isRowCheckbox(e.target) || (e.key !== "ArrowDown" && e.key !== "ArrowUp")) return;

    e.preventDefault();
    const boxes = checkboxes(e.target.name);
    boxes[boxes.indexOf(e.target) + (e.key === "ArrowDown" ? 1 : -1)]?.focus();
  });

  document.addEventListener("keydown", clickOnEnter);
  document.addEventListener("click", requireValue);
  document.addEventListener("change", (e: Event): void => update(e.target));
  document.addEventListener("reset", (): void => void setTimeout(() => update(null)));
  update(null);
}
