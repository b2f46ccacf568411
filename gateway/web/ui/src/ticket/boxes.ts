// SPDX-License-Identifier: Apache-2.0

// Opens and collapses the reply and note boxes. Without scripts, the same links reload the page.

import { $, isEscape } from "../shared/dom";

function hasContent(id: string): boolean {
  const form = document.getElementById(id);
  return Boolean(form?.querySelector("textarea")?.value || form?.querySelector(".uploads li"));
}

/** Reports whether any box has unsent text or files. */
export function hasDraft(): boolean {
  return ["reply", "add-note", "forward"].some(hasContent);
}

/** Shows the box "reply" or "note", or the reply line for "none". */
function display(box: string): void {
  $("ticket").dataset.box = box;
  $("reply-state").textContent = hasContent("reply") ? "Draft" : "Reply";
  $("note-state").hidden = !hasContent("add-note");
}

/** Shows an unfinished note or else the reply line, where a new page would open a reply's draft. */
export function returnToNote(): void {
  if (document.getElementById("open-note")) display(hasContent("add-note") ? "note" : "none");
}

/** Shows a box that the user has chosen, and focuses it. */
function show(box: string): void {
  const previous = $("ticket").dataset.box;
  display(box);

  if (box === "none") $(previous === "note" ? "open-note" : "open-reply").focus();
  else document.querySelector<HTMLElement>(box === "note" ? "#note" : "#text, .composer #email")?.focus();
}

/** Sets up the boxes. While outdated() is true, opening an empty reply loads it afresh. */
export function watchBoxes(outdated: () => boolean): void {
  document.querySelector<HTMLElement>(".to-answer")?.addEventListener("keydown", (e: KeyboardEvent): void => {
    if (!isEscape(e)) return;
    e.stopPropagation();
    document.querySelector<HTMLElement>("#close-outside, [data-open=none]")?.click();
  });
  if (!document.getElementById("open-reply")) return;

  for (const link of document.querySelectorAll<HTMLElement>("#ticket [data-open]")) {
    link.addEventListener("click", (e: MouseEvent): void => {
      if (link.dataset.open === "reply" && outdated() && !hasDraft()) return;
      e.preventDefault();
      show(link.dataset.open ?? "none");
    });
  }

  $("ticket").addEventListener("dragenter", (e: DragEvent): void => {
    if ($("ticket").dataset.box === "none" && e.dataTransfer?.types.includes("Files")) show("reply");
  });

  const requested = new URLSearchParams(location.search).get("write");
  if (requested && requested === $("ticket").dataset.box) show(requested);
}
