// SPDX-License-Identifier: Apache-2.0

// The Remove action of a chat's messages and files.

import { button } from "../shared/dom";
import { icon } from "../staff/icon";
import type { Field, Form, Line } from "./wire";

function field(name: string, type: string, value: string): Field {
  return { var: name, type, values: [value], label: "", options: [], required: false };
}

/** Returns the form that confirms the removal of a line. */
export function removalForm(line: Line): Form {
  const notice = line.note ? "" : " The patron is told that a message was removed, and may have seen it already.";
  return {
    command: "redact",
    title: line.file ? "Remove file" : "Remove message",
    instructions: `This can’t be undone.${notice}`,
    fields: [field("said", "fixed", line.text), field("line", "hidden", String(line.n))],
  };
}

function removeButtons(): HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>("#pane-lines .remove-line")];
}

/** Returns a line's Remove button. The arrow keys lead to those of the other lines. */
export function removeButton(line: Line, remove: () => void): HTMLElement {
  const control = button("button square bare remove-line", "", remove, "Remove");
  control.title = "Remove";
  control.setAttribute("aria-description", line.text.slice(0, 60));
  control.append(icon("bin"));
  control.addEventListener("keydown", (e: KeyboardEvent): void => {
    if (e.altKey || (e.key !== "ArrowUp" && e.key !== "ArrowDown")) return;
    e.preventDefault();
    const all = removeButtons();
    all[all.indexOf(control) + (e.key === "ArrowUp" ? -1 : 1)]?.focus();
  });
  return control;
}

/** Makes only the last Remove button a tab stop, however long the chat is. */
export function updateTabStop(): void {
  const all = removeButtons();
  for (const control of all) control.tabIndex = control === all.at(-1) ? 0 : -1;
}
