// SPDX-License-Identifier: Apache-2.0

// The held messages that a newer one has displaced, each with its own buttons.

import { $, button, make } from "../shared/dom";
import type { Head } from "./wire";

interface Handlers {
  send(n: number): void;
  edit(text: string): void;
  discard(n: number, text: string): void;
}

export class EarlierHeld {
  private shown = "";

  constructor(private readonly on: Handlers) {}

  draw(messages: Head["earlier_held"] = [], reasons?: ReadonlyMap<string, string>): void {
    const state = JSON.stringify(messages);
    if (state === this.shown) return; // redrawing would lose the focus
    this.shown = state;

    const list = $("held-earlier");
    list.hidden = messages.length === 0;
    list.replaceChildren(...messages.map((m) => this.row(m.n, m.text, reasons?.get(m.text))));
  }

  private row(n: number, text: string, reason = "Not sent yet:"): HTMLElement {
    const body = make("span", "", text);
    body.dir = "auto";
    body.tabIndex = 0; // a long text scrolls
    const message = make("p");
    message.append(make("strong", "", reason), " ", body);

    const edit = () => {
      this.on.edit(text);
      this.on.discard(n, text);
    };
    const buttons = make("p", "buttons");
    buttons.append(
      action("Send to patron", () => this.on.send(n)),
      action("Edit", edit),
      action("Discard", () => this.on.discard(n, text)),
    );

    const row = make("div", "held");
    row.append(message, buttons);
    return row;
  }
}

/** Returns a button that ignores the second half of a double click, which was aimed at the row that has just gone. */
function action(label: string, act: () => void): HTMLButtonElement {
  return button("quiet small", label, (e) => {
    if (e.detail < 2) act();
  });
}
