// SPDX-License-Identifier: Apache-2.0

// Offers the email addresses that the patron typed as messages. One may belong to someone else, so
// it is saved only on request.

import { button, make } from "../shared/dom";
import { icon } from "../staff/icon";

export class TypedEmails {
  private shown = "";

  constructor(
    private readonly box: HTMLElement,
    private readonly use: (address: string) => void,
  ) {}

  show(addresses: string[]): void {
    if (addresses.join() === this.shown) return;

    this.shown = addresses.join();
    this.box.hidden = addresses.length === 0;
    this.box.replaceChildren(...addresses.map((address) => this.offer(address)));
  }

  private offer(address: string): HTMLElement {
    const text = make("p");
    text.append(make("small", "", "Mentioned in this chat"), make("br"), make("b", "", address));

    const use = button("button", "Use this email", () => this.use(address), `Use this email: ${address}`);
    use.prepend(icon("mail"));

    const offer = make("div", "row wrap");
    offer.append(text, use);
    return offer;
  }
}
