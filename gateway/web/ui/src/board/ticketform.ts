// SPDX-License-Identifier: Apache-2.0

// What a chat's Create ticket form adds to other forms: it outlasts the page, and the chat can change beside it.

import { $, button, make } from "../shared/dom";
import { TypedEmails } from "./typedemails";
import type { Head, Values } from "./wire";

const offers = new WeakMap<HTMLInputElement, TypedEmails>();

/** Returns the reply, subject and address that were typed into the form. */
export function ticketText(typed: Values = {}): string {
  return [typed.answer, typed.text, typed.address].flat().filter(Boolean).join(" · ");
}

/**
 * Keeps the open form from silently reversing a correction of the chat's email address. An untouched
 * field follows the chat, or the unsaved address in the Patron panel. Below one that differs from the
 * chat's, that address is offered.
 */
export function syncAddress(head: Head, unsaved: string | undefined, typed: Values = {}): void {
  const input = addressInput();
  if (!input) return;

  const email: string = head.email;
  const changed = (input.dataset.chatEmail ?? email) !== email;
  const edited: boolean = input.dataset.unsaved !== unsaved;
  input.dataset.chatEmail = email;
  if (unsaved === undefined) delete input.dataset.unsaved;
  else input.dataset.unsaved = unsaved;
  if ((changed || edited) && !typed.address) input.value = unsaved ?? email;

  // If the ticket has an address of its own, an empty field stands for that.
  const value = input.value.trim().toLowerCase();
  const differs = email !== "" && (value !== "" || !head.address_notice) && value !== email.toLowerCase();
  const text: string = `This ${value ? "replaces" : "removes"} the chat’s address, ${email}. `;
  const shown = document.getElementById("replaced-address");
  if (differs && shown?.firstChild?.textContent === text) return;
  shown?.remove();
  if (!differs) return;

  const restore = button("quiet small", "Keep that address", (): void => enter(input, email));
  const notice = make("p", "remark warn", text);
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
