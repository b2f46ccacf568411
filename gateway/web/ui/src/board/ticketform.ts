// SPDX-License-Identifier: Apache-2.0

// What a chat's Create ticket form adds to other forms: it outlasts the page, and the chat can change beside it.

import { $, button, make } from "../shared/dom";
import type { Values } from "./wire";

/** Returns the reply, subject and address that were typed into the form. */
export function ticketText(typed: Values = {}): string {
  return [typed.answer, typed.text, typed.address].flat().filter(Boolean).join(" · ");
}

/**
 * Keeps the open form from silently reversing a correction of the chat's email address. An untouched
 * field follows the chat. Below one that differs, the chat's address is offered.
 */
export function syncAddress(email: string, typed: Values = {}): void {
  const input = $("pane").querySelector<HTMLInputElement>("dialog[open] [inputmode=email]");
  if (!input) return;

  const changed = (input.dataset.chatEmail ?? email) !== email;
  input.dataset.chatEmail = email;
  if (changed && !typed.address) input.value = email;

  const value = input.value.trim().toLowerCase();
  const differs = email !== "" && value !== "" && value !== email.toLowerCase();
  const shown = document.getElementById("replaced-address");
  if (shown && differs && !changed) return;
  shown?.remove();
  if (!differs) return;

  const restore = button("quiet small", "Keep that address", (): void => {
    input.value = email;
    input.dispatchEvent(new Event("input", { bubbles: true }));
    input.focus();
  });
  const notice = make("p", "remark warn", `This replaces the chat’s address, ${email}. `);
  notice.id = "replaced-address";
  notice.role = "status";
  notice.append(restore);
  input.after(notice);
}
