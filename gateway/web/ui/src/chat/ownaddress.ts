// SPDX-License-Identifier: Apache-2.0

// The email address that the patron entered, for as long as the desk uses it. The desk says only that
// staff have replaced it: the new one may come from the directory, and the patron may be somebody else.

import { $ } from "../shared/dom";
import type { ChatStorage, SavedChat } from "./savedchat";
import type { ChatStatus } from "./wire";

/** The elements that show the address, or have a field with it. */
const places: string[] = ["after-address", "contact", "letter", "letter-address"];

export class OwnAddress {
  private entered: string;
  private replaced: boolean = false;

  /** @param onReplaced removes the old address from the forms. */
  constructor(
    private readonly saved: SavedChat,
    private readonly storage: ChatStorage,
    private readonly onReplaced: (old: string) => void,
  ) {
    this.entered = saved.emailOutdated ? "" : (saved.opening.email ?? "");
  }

  /** The address, or "" if there is none or it was replaced. */
  get current(): string {
    return this.replaced ? "" : this.entered;
  }

  /** Whether the page may be showing the address. */
  get shown(): boolean {
    return this.current !== "" && places.some((id: string): boolean => !$(id).hidden);
  }

  /** Notes an address that the desk has taken from the patron. */
  set(email: string): void {
    this.entered = email;
    this.replaced = false;
    if (email !== this.saved.opening.email) this.outdateOpening();
  }

  applyStatus(status: ChatStatus): void {
    if (!status.email_replaced || !this.current) return;

    this.replaced = true;
    this.outdateOpening();
    this.onReplaced(this.entered);
  }

  /** Keeps the next page from going back to the address of the start form. */
  private outdateOpening(): void {
    this.saved.emailOutdated = true;
    this.storage.update({ emailOutdated: true });
  }
}
