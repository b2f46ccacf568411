// SPDX-License-Identifier: Apache-2.0

// The form of a command in a dialog. The console defines its fields (XEP-0004), so that XMPP clients show the same form.

import { resetAnnouncer } from "./announcer";
import { sendKey } from "./enter";
import { Picker } from "./picker";
import type { Answer, Field, Form, Values } from "./wire";
import { $, button, isEscape, make } from "../shared/dom";
import { setUpTextBox } from "../textbox/textbox";

let count = 0;

/** Commands whose instructions would only repeat the title. */
const selfExplanatory = ["close", "transfer", "ticket", "tag", "untag", "fields", "wait"];

/** Labels for the submit button, where the title doesn't work as one. */
const submitLabels: Record<string, string> = { tell: "Send", ask: "Send", wait: "Send", fields: "Save" };

/** Closes the form that is docked in the chat pane, if there is one. */
export function closeDockedForm(): void {
  $("pane").querySelector("dialog")?.close();
}

/** Reports whether the user has written in a text box of the open modal form. A docked form keeps its text. */
export function formHasText(): boolean {
  if ($("pane").contains($("dock-form"))) return false;
  return [...$("dock-form").querySelectorAll<HTMLInputElement | HTMLTextAreaElement>("textarea, input:not([type])")].some((box) => box.value.trim() !== "" && box.value !== box.defaultValue);
}

/**
 * Shows a form until it is accepted or cancelled. Resolves with the last answer, or null if nothing
 * was sent. typed holds earlier input, and is updated as the user types. A docked form opens
 * inside the chat pane and is not modal, so the conversation can be scrolled and copied from. chat is the
 * number of the chat whose own dialog this is, if any.
 */
export function fill(form: Form, send: (values: Values) => Promise<Answer>, typed: Values = {}, chat: number = 0, docked = false): Promise<Answer | null> {
  const dialog = $<HTMLDialogElement>("dock-form");
  dialog.close();
  dialog.querySelector("form")?.remove();
  dialog.dataset["chat"] = chat ? String(chat) : "";
  if ($("pane-form").contains(document.activeElement)) $("pane-title").focus(); // or the browser would return the cursor to the field
  resetAnnouncer();
  $(docked ? "pane" : "dock").append(dialog);

  const body = make("form", "fields");
  body.method = "dialog";
  const title = make("h2", "", form.title);
  title.id = "form-title";
  body.append(title);
  if (form.instructions && !selfExplanatory.includes(form.command)) body.append(make("p", "hint", form.instructions));
  if (docked) body.append(make("p", "hint", "Cancel keeps your draft."));
  const warnings = (form.warnings ?? []).map((text: string, i: number): HTMLElement => Object.assign(make("p", "remark warn", text), { id: `form-warning-${i}` }));
  dialog.setAttribute("aria-describedby", warnings.map((p: HTMLElement): string => p.id).join(" "));
  body.append(...warnings);
  const reads = form.fields.map((f) => {
    const [element, read] = asked({ ...f, values: typed[f.var] ?? f.values });
    if (f.var === "address" || form.command === "email") element.querySelector("input")?.setAttribute("inputmode", "email");
    if (f.var === "anyway" || f.var === "force") element.hidden = read()[0] !== "1"; // until the desk asks
    element.addEventListener("input", () => {
      typed[f.var] = read();
    });
    body.append(element);
    return [f.var, read, element] as const;
  });
  const wrong = Object.assign(make("p", "error"), { role: "alert", hidden: true });
  const row = make("div", "row");
  const no = button(form.keep_open ? "main" : "quiet", form.keep_open ? "Keep chat open" : "Cancel", () => dialog.close());
  const yes = make("button", form.keep_open ? "quiet" : "main", submitLabels[form.command] ?? form.title);
  yes.type = "submit";
  row.append(no, yes);
  if (form.keep_open) {
    no.type = "submit"; // Enter in a field clicks the first submit button
    no.addEventListener("click", (e: MouseEvent): void => e.preventDefault());
  }
  if (docked && Object.keys(typed).length > 0) {
    const discard = (): void => {
      if (!confirm("Discard what you have written?")) return;
      for (const name of Object.keys(typed)) delete typed[name];
      dialog.close();
    };
    no.after(button("quiet discard", "Discard", discard));
  }
  body.append(wrong, row);
  body.addEventListener("keydown", (e) => {
    if (docked && isEscape(e)) {
      e.stopPropagation();
      return dialog.close();
    }
    if (isEscape(e) && formHasText()) {
      e.preventDefault();
      e.stopPropagation();
      if (confirm("Discard what you have written?")) dialog.close();
    }
    if (isEscape(e) && !e.defaultPrevented && e.target instanceof HTMLInputElement && e.target.type === "search" && !e.target.value) {
      e.stopPropagation();
      return dialog.close(); // WebKit's search fields swallow Escape even when empty
    }
    if (form.command !== "tell" || !(e.target instanceof HTMLTextAreaElement) || !sendKey(e)) return; // a message is sent as in a chat
    e.preventDefault();
    body.requestSubmit();
  });
  dialog.prepend(body);
  return new Promise((resolve) => {
    let sent: Promise<Answer> | null = null;
    body.addEventListener("submit", async (e) => {
      e.preventDefault();
      if (yes.ariaDisabled) return; // it is on its way
      yes.ariaDisabled = "true";
      const a = await (sent = send(Object.fromEntries(reads.map(([name, read]) => [name, read()]))));
      yes.ariaDisabled = null;
      if (!body.isConnected) return;
      if (!a.failed && !a.refused || a.held) return dialog.close();
      wrong.hidden = false;
      wrong.textContent = a.failed ?? a.text ?? "";
      const invalid: HTMLElement | undefined = reads.find(([name]) => name === a.field)?.[2];
      if (invalid) invalid.hidden = false;
      wrong.scrollIntoView({ block: "nearest" }); // pinned buttons are in sight already
      row.scrollIntoView({ block: "nearest" });
      invalid?.querySelector("input")?.focus();
    });
    const closed = () => {
      if (dialog.open && body.isConnected) return; // the event comes late, and is about the form before this one
      dialog.removeEventListener("close", closed);
      body.remove();
      resetAnnouncer();
      resolve(sent);
    };
    dialog.addEventListener("close", closed);
    if (docked) dialog.show();
    else dialog.showModal();
    if (form.keep_open) no.focus({ preventScroll: true });
  });
}

/** One question: its element, and what reads the answer. */
function asked(f: Field): [HTMLElement, () => string[]] {
  const id = "field-" + ++count;
  const box = make("div", "field");
  switch (f.type) {
    case "hidden":
      box.hidden = true;
      return [box, () => f.values];
    case "fixed":
      box.append(make("p", "fixed", f.values.join("\n")));
      return [box, () => f.values];
    case "match": {
      const [before = "", match = "", after = ""] = f.values;
      const text = box.appendChild(make("p", "fixed"));
      text.dir = "auto";
      text.append(before, make("mark", "", match), after);
      return [box, () => []];
    }
    case "list-multi": {
      const picker = new Picker(f, id);
      return [picker.element, () => picker.chosen];
    }
    case "boolean": {
      const input = make("input");
      input.type = "checkbox";
      input.id = id;
      input.checked = f.values[0] === "1" || f.values[0] === "true";
      const label = make("label", "pick");
      label.append(input, " ", f.label);
      box.append(label);
      return [box, () => [input.checked ? "1" : "0"]];
    }
  }
  const label = make("label", "", f.label);
  label.htmlFor = id;
  box.append(label);
  if (f.type === "list-single") {
    const select = make("select");
    select.id = id;
    select.required = f.required;
    if (!f.required || f.values.length === 0) select.append(new Option("", ""));
    for (const o of f.options) select.append(new Option(o.label, o.value, false, f.values.includes(o.value)));
    box.append(select);
    return [box, () => (select.value ? [select.value] : [])];
  }
  const input = f.type === "text-multi" ? make("textarea") : make("input");
  input.id = id;
  input.required = f.required;
  input.dir = "auto";
  input.defaultValue = f.values.join("\n");
  if (input instanceof HTMLTextAreaElement) {
    input.rows = 4;
    setUpTextBox(input);
  }
  box.append(input);
  if (f.var === "tags") {
    const hint = box.appendChild(make("p", "hint", "Commas also separate tags."));
    hint.id = id + "-hint";
    input.setAttribute("aria-describedby", hint.id);
  }
  return [box, () => (input.value ? [input.value] : [])];
}
