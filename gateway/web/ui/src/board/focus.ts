// SPDX-License-Identifier: Apache-2.0

// Where somebody is on the page. The cursor goes into a chat's field only when a click or a key asks for it: what is written
// elsewhere would go to a patron.

import { $ } from "../shared/dom";

/** Moves the focus to where typing does nothing. */
export function focusDock(): void {
  $("dock").focus({ preventScroll: true });
}

let lastField: HTMLElement | null = null;

/** Returns the cursor to the field that had it last. It is for a button that the user's own click removes. */
export function resumeTyping(): void {
  lastField?.focus();
}

const withdrawn = "withdrawn";

/** Closes a dialog that an update has made obsolete. What the user was typing into it must not continue in a chat's field. */
export function withdrawDialog(dialog: HTMLDialogElement): void {
  dialog.close(withdrawn);
  focusDock();
}

function written(e: Element | null): string {
  return e instanceof HTMLInputElement || e instanceof HTMLTextAreaElement ? e.value : "";
}

/** To be called when something is asked for that takes a moment. The result reports whether the person still waits for it: they have
 * gone to nothing else on the page and have written nothing meanwhile. */
export function waiting(): () => boolean {
  const at = document.activeElement;
  const text = written(at);
  return () => {
    const now = document.activeElement;
    const displaced: boolean = now === $("dock") && !at?.getClientRects().length;
    return now === null || now === document.body || displaced || (now === at && written(now) === text);
  };
}

/** Focuses the dock when the focused control in it or in a part of the page disappears, and calls home when one of the open chat's
 * own dialogs closes. Whoever clicks beside everything has left on purpose, and stays there. */
export function keepFocus(part: (e: Element) => boolean, dialog: HTMLDialogElement, openChat: () => number, home: () => void): void {
  let last: Element | null = null;
  let covered = false;
  const look = () => {
    const own: boolean = dialog.dataset["chat"] === String(openChat());
    const closed = covered && own && dialog.returnValue !== withdrawn;
    if ((covered = dialog.open)) return;
    dialog.returnValue = "";

    const at = document.activeElement === document.body ? null : document.activeElement;
    if (at && !dialog.contains(at)) last = part(at) || $("dock").contains(at) ? at : null;
    const control: Element | null = last;
    if (!at) last = null;

    if (closed && control && part(control)) home();
    else if (control && !control.getClientRects().length) focusDock();
  };
  new MutationObserver(look).observe(document.body, { subtree: true, childList: true, attributeFilter: ["class", "hidden", "open"] });
  addEventListener("focusin", ({ target }: FocusEvent): void => {
    if (target instanceof HTMLElement && target.matches("input:not(#dock-show *), select, textarea")) lastField = target;
    queueMicrotask(look);
  });
  addEventListener("focusout", () => setTimeout(look));
}
