// SPDX-License-Identifier: Apache-2.0

// The buttons of the "To wrap up" card, on the Chats and End shift pages.

import { $, setText } from "../shared/dom";
import type { Dock } from "./dock";

export function watchWrapUp(dock: Dock): void {
  const card = document.getElementById("wrap-up");
  if (!card) return;

  card.addEventListener("click", (e) => {
    const suggestion = (e.target as Element).closest<HTMLButtonElement>("[data-tag]");
    const select = suggestion?.form?.querySelector("select");
    if (suggestion && select) select.value = suggestion.dataset.tag ?? "";
  });

  card.addEventListener("submit", async (e) => {
    e.preventDefault();
    const form = e.target as HTMLFormElement;
    if (form.ariaBusy) return;

    form.ariaBusy = "true";
    await decide(dock, form, (e.submitter as HTMLButtonElement).value);
    form.ariaBusy = null;
  });
}

async function decide(dock: Dock, form: HTMLFormElement, command: string): Promise<void> {
  const chat = Number(form.dataset.chat);
  const tags = new FormData(form).getAll("tags").map(String).filter(Boolean);

  if (!(await saveNote(dock, form, chat))) return;

  const warns = command === "close" && (await dock.warnsOnClose(chat));
  let answer = warns ? null : await dock.submit(chat, command, { tags });
  if (!answer || (command === "close" && answer.refused === "invalid")) {
    // Only the full form has the warnings, and the closing fields that a department may require.
    const completed = await dock.fillIn(chat, command, { tags });
    if (!completed) return;
    answer = completed;
  }
  if (answer.refused || answer.failed) {
    dock.notices.add(answer.failed ?? answer.text ?? "That did not work.");
    return;
  }

  const steps = command === "close" ? [{ label: "Undo", text: `!undo ${chat}` }] : [];
  dock.notices.add(answer.text ?? "", { steps, routine: true });
  removeRow(form);

  if (answer.steps?.some((step) => step.form === "ticket")) {
    const created = await dock.fillIn(chat, "ticket");
    if (created?.text) dock.notices.add(created.text, { routine: !created.refused && !created.failed });
  }
}

/** Saves the hand-over note that End shift offers, because deciding removes its field. It returns false if that fails. */
async function saveNote(dock: Dock, form: HTMLFormElement, chat: number): Promise<boolean> {
  const note = form.querySelector("textarea");
  if (!note?.value.trim()) return true;

  const answer = await dock.submit(chat, "note", { text: [note.value] });
  if (answer.refused || answer.failed) dock.notices.add(answer.failed ?? answer.text ?? "The note was not saved.");
  else note.value = "";
  return note.value === "";
}

/** Removes a decided chat, unless a refresh already has, and moves the focus to the next one. */
function removeRow(form: HTMLFormElement): void {
  if (form.isConnected) {
    form.closest("li")?.remove();
    setText($("wrap-up-total"), String(Number($("wrap-up-total").textContent) - 1));
  }

  const next = $("wrap-up-rows").querySelector("a");
  $("wrap-up").hidden = !next;
  if (document.activeElement?.matches("body, #dock")) (next ?? $("dock")).focus();
}
