// SPDX-License-Identifier: Apache-2.0

// The draft of a ticket's reply and note boxes.

import { $ } from "../shared/dom";
import { Autosave, type Box, formContent, joinInto } from "./autosave";
import type { Uploaded } from "./files";
import { markHolding } from "./replybox";
import { selectStatus } from "./sendbuttons";

/** How long discarded files can be restored. It is a little less than the desk's discardedFileTTL. */
const restoreFilesMs = 55 * 60_000;

/** Autosaves both boxes. reply is null in a ticket that cannot be answered. */
export function keepDraft(reply: Box | null, note: Box, path: string): void {
  const own = note.form.dataset["ticket"]; // differs from the page's ticket in a forward
  new Autosave({
    path,
    page: `/tickets/${$("ticket").dataset["ticket"]}?write=reply&side=${own}`,
    boxes: reply ? [reply, note] : [note],
    content(): URLSearchParams {
      const content = reply ? formContent(reply.form) : new URLSearchParams("only-note=1");
      content.set("note", note.text.value);
      for (const file of formContent(note.form).getAll("file")) content.append("note-file", file);
      if (formContent(note.form).has("missing-file")) content.set("note-missing-file", "1");
      return content;
    },
  });
  if (reply) offerDiscard(reply);
}

function setRecipients(form: HTMLFormElement, to: string[], cc: string): void {
  for (const field of form.querySelectorAll<HTMLInputElement>("[name=to], [name=cc]")) {
    if (field.name === "to") field.checked = to.includes(field.value);
    else field.value = cc;
    if (cc) field.closest("details")?.setAttribute("open", "");
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
}

/** Discard draft resets the text, files and recipients, and Restore draft brings them back. */
function offerDiscard(box: Box): void {
  let discarded: { content: URLSearchParams; files: Uploaded[]; at: number } | null = null;

  function update(): void {
    $("throw-away").hidden = box.text.value === "" && !box.form.querySelector(".uploads li");
    $("get-back").hidden = discarded === null;
  }

  function finish(): void {
    box.text.focus();
    box.form.dispatchEvent(new Event("change"));
  }

  $("throw-away").addEventListener("click", (e: MouseEvent): void => {
    e.preventDefault(); // without scripts it submits a form
    const content = formContent(box.form);
    discarded = { content, files: box.files?.clear() ?? [], at: Date.now() };
    box.text.value = "";
    markHolding(box.form, false);
    selectStatus(box.form, "");
    setRecipients(box.form, content.get("to-default")?.split(" ") ?? [], "");
    finish();
  });

  $("get-back").addEventListener("click", (): void => {
    if (!discarded) return;
    const { content, files, at } = discarded;
    const expired = Date.now() - at > restoreFilesMs;
    discarded = null;
    joinInto(box, content.get("text") ?? "", expired ? [] : files);
    if (content.get("holding")) markHolding(box.form, true);
    if (content.get("closes")) selectStatus(box.form, "closed");
    if (expired) box.files?.reportDeleted(files);
    if (content.has("missing-file")) box.files?.fail();
    setRecipients(box.form, content.getAll("to"), content.get("cc") ?? "");
    finish();
  });

  for (const type of ["input", "change"]) box.form.addEventListener(type, update);
  update();
}
