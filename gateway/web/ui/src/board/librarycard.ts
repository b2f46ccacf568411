// SPDX-License-Identifier: Apache-2.0

// What to know about the patron's library, where several share the desk: its card, under the patron. It comes out of the card's own page.

import { $, setText } from "../shared/dom";
import { readPage } from "../shared/page";

export class LibraryCard {
  private path = "";

  constructor() {
    $("home").addEventListener("submit", (e) => {
      e.preventDefault();
      void this.confirm(e.target as HTMLFormElement);
    });
  }

  /** Shows the card at a path; "" = there is none. */
  show(path: string): void {
    if (path === this.path) return;
    this.path = path;
    $("home").hidden = true;
    if (path) void this.read();
  }

  private async read(): Promise<void> {
    const path = this.path;
    const page = await readPage(path);
    if (path !== this.path) return;
    const card = page?.getElementById("library-card");
    if (!card) {
      this.path = ""; // the next look at the chat tries again
      return;
    }
    setText($("home-name"), page?.querySelector("h1")?.textContent ?? "");
    card.removeAttribute("id");
    $("home-card").replaceChildren(document.adoptNode(card));
    $("home").hidden = false;
  }

  private async confirm(form: HTMLFormElement): Promise<void> {
    const got = await fetch(form.action, { method: "POST", body: new FormData(form) }).catch(() => null);
    if (got?.ok) return this.read();
    const hint = form.querySelector<HTMLElement>(".hint");
    if (hint) setText(hint, "The server isn’t responding. Please try again.");
  }
}
