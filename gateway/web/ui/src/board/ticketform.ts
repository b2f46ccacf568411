// SPDX-License-Identifier: Apache-2.0

// What a chat's Create ticket form adds to other forms: it outlasts the page, and the chat can change beside it.

import { $, button, make } from "../shared/dom";
import { TypedEmails } from "./typedemails";
import type { Values } from "./wire";

const offers = new WeakMap<HTMLInputElement, TypedEmails>();

/** Returns the reply, subject and address that were typed into the form. */
export function ticketText(typed: Values = {}): string {
  return [typed.answer, typed.text, typed.address].flat().filter(Boolean).join(" · ");
}

/**
 * Keeps the open form from silently reversing a correction of the chat's email address. An untouched
 * field follows the chat. Below one that differs, the chat's address is offered.
 */
export function syncAddress(email: string, typed: Values = {}): void {
  const input = addressInput();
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

  const restore = button("quiet small", "Keep that address", (): void => enter(input, email));
  const notice = make("p", "remark warn", `This replaces the chat’s address, ${email}. `);
  notice.id = "replaced-address";
  notice.role = "status";
  notice.append(restore);
  input.after(notice);
}

/** Offers the addresses in the patron's messages inside the open form, which covers the chat's details. */
export function offerAddresses(addresses: string[]): void {
  const input = addressInput();
  if (!input) return;

  if (!offers.has(input)) {
    const box = make("div", "patron-emails stack");
    box.hidden = true;
    input.parentElement?.after(box);
    offers.set(input, new TypedEmails(box, (address: string): void => enter(input, address)));
  }
  offers.get(input)?.show(addresses.filter((address: string): boolean => address !== input.value.trim()));
}

function addressInput(): HTMLInputElement | null {
  return $("pane").querySelector<HTMLInputElement>("dialog[open] [inputmode=email]");
}

/** Sets a field as if the user had typed the value. */
function enter(input: HTMLInputElement, value: string): void {
  input.value = value;
  input.focus();
  input.dispatchEvent(new Event("input", { bubbles: true }));
}
