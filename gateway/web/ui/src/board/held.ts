// SPDX-License-Identifier: Apache-2.0

// The held messages that a newer one has displaced, each with its own buttons.

import { $, button, make } from "../shared/dom";
import type { Head } from "./wire";

interface Handlers {
  send(n: number): void;
  edit(text: string): void;
  discard(n: number, text: string): void;
}

/** Stands before a held message whose reason this tab does not know. */
export const unknownReason = "Not sent yet:";

/** Names the patron on the button that sends a held message. */
export function labelSendButton(send: HTMLElement, patron: string): void {
  const name = patron || "patron";
  const text = `Send to ${name}`;
  if (send.title === text) return; // redrawing could lose a click

  const label = make("span", "cut", "Send to ");
  label.append(make("bdi", "", name));
  send.replaceChildren(label);
  send.title = text;
}

export class EarlierHeld {
  private shown = "";

  constructor(private readonly on: Handlers) {}

  draw(h?: Head, reasonFor?: (text: string) => string | undefined): void {
    const patron = h?.who ?? "";
    const messages = (h?.earlier_held ?? []).map((m) => ({ ...m, reason: reasonFor?.(m.text) ?? unknownReason }));
    const state = JSON.stringify([patron, messages]);
    if (state === this.shown) return; // redrawing would lose the focus
    this.shown = state;

    const list = $("held-earlier");
    list.hidden = messages.length === 0;
    list.replaceChildren(...messages.map((m) => this.row(m.n, m.text, m.reason, patron)));
  }

  private row(n: number, text: string, reason: string, patron: string): HTMLElement {
    const body = make("span", "", text);
    body.dir = "auto";
    body.tabIndex = 0; // a long text scrolls
    const message = make("p");
    message.append(make("strong", "", reason), " ", body);

    const edit = () => {
      this.on.edit(text);
      this.on.discard(n, text);
    };
    const send = action("", () => this.on.send(n));
    send.classList.add("held-send");
    labelSendButton(send, patron);

    const buttons = make("p", "buttons");
    buttons.append(
      send,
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
