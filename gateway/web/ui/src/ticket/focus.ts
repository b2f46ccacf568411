// SPDX-License-Identifier: Apache-2.0

// Keeps the keyboard focus across the page loads that a ticket's forms cause.

import { focusDock } from "../board/focus";
import { kept } from "../board/kept";

const boxControls = ["#forward [name=to]", "#text", "#note", "#open-reply", "#messages"];

/** Focuses a control or, if it is gone, the open box or the reply line. */
function focusNear(selector: string): void {
  for (const candidate of selector ? [selector, ...boxControls] : boxControls) {
    const control = document.querySelector<HTMLElement>(candidate);
    control?.focus();
    if (control && control === document.activeElement) return;
  }
}

/** Restores the focus after a change, unless the page has a notice with Undo or an error, which get it. */
export function keepFocus(): void {
  const remembered = kept.read("ticket-focus");
  if (!document.getElementById("undo")) {
    kept.write("ticket-focus", "");
    if (document.querySelector(".flash") && !document.getElementById("wrong")) focusNear(remembered);
  }

  document.addEventListener("submit", (e: SubmitEvent): void => {
    const form = e.target as HTMLFormElement;
    const menu = form.closest("details[id]");
    if (!form.matches(".flash")) kept.write("ticket-focus", menu ? `#${menu.id} > summary` : "");
  });
}

/** Removes the notice of a message that can no longer be unsent. Without a notice, Alt+Z unsends the user's latest. */
export function updateUndo(): void {
  const notice = document.querySelector<HTMLFormElement>('.flash[action$="/undo"]');
  const forms = [...document.querySelectorAll<HTMLFormElement>("[data-undo-ms]")];
  const duplicate = forms.find((form: HTMLFormElement): boolean => form.action === notice?.action);

  if (duplicate) {
    duplicate.hidden = true;
  } else if (notice) {
    if (notice.contains(document.activeElement)) focusDock();
    notice.remove();
  }

  const latest = [...document.querySelectorAll<HTMLElement>("[data-undo-ms] [data-mine]")].at(-1);
  if (latest && !document.querySelector("[accesskey=z]")) latest.accessKey = "z";
}
