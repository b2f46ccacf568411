// SPDX-License-Identifier: Apache-2.0

// The buttons below the messages, which offer what fits the state of the chat.

import { $, button, make } from "../shared/dom";
import { type Key, t } from "./texts";

export interface ActionHandlers {
  end(): void;
  stay(): void;
  confirmPresence(): void;
  keepWaiting(): void;
  newChat(): void;
  comeBack(): void;
  save(): void;
  mail(): void;
  /** Scrolls to an element. */
  reveal(element: HTMLElement): void;
}

export interface Offers {
  over: boolean;
  nextStep: Key | "";
  /** "New chat" is the main button: there is neither an address to give nor a message to write. */
  newChatFirst: boolean;
  /** A link to the transcript can be mailed: it is kept, and the page isn't asking for an address already. */
  mail: boolean;
  /** The patron has ended the chat, and can go back to it. */
  back: boolean;
}

export class Actions {
  private readonly row = $("after-actions");
  private unfolded: boolean = false;

  constructor(private readonly on: ActionHandlers) {}

  show(o: Offers): void {
    const want = o.over ? `over ${o.newChatFirst} ${o.mail} ${o.back}` : ["end.ask", "still", "late"].includes(o.nextStep) ? o.nextStep : "none";
    if (this.row.dataset["want"] === want) return;
    this.row.dataset["want"] = want;
    const { on } = this;
    if (want === "end.ask") {
      this.row.replaceChildren(action("end-yes", t("end.yes"), true, on.end), action("end-no", t("end.no"), false, on.stay));
    } else if (want === "still") {
      this.row.replaceChildren(action("here", t("still.here"), true, on.confirmPresence));
    } else if (want === "late") {
      this.row.replaceChildren(action("keep-waiting", t("late.keep"), false, on.keepWaiting));
    } else if (o.over) {
      this.row.replaceChildren(action("again", t("again"), o.newChatFirst, on.newChat));
      if (o.back) this.row.append(action("back", t("back"), false, on.comeBack));
      this.row.append(action("clear", t("clear"), false, on.newChat), ...this.copyMenu(o.mail));
    } else {
      this.row.replaceChildren();
    }
  }

  /** Returns the button that unfolds the ways to get a copy of the chat, and their row. They come last, so that nothing else moves. */
  private copyMenu(mail: boolean): HTMLElement[] {
    const copies = make("div", "row copies");
    copies.id = "copies";
    copies.append(action("save", t("save"), false, this.on.save));
    if (mail) copies.append(action("mail", t("letter.ask"), false, this.on.mail));
    copies.append(action("print", t("print"), false, () => print()));

    const unfold = (on: boolean): void => {
      this.unfolded = on;
      copies.hidden = !on;
      toggle.setAttribute("aria-expanded", String(on));
    };
    const toggle = action("copy", t("copy"), false, (): void => {
      unfold(!this.unfolded);
      if (this.unfolded) this.on.reveal(copies);
    });
    toggle.setAttribute("aria-controls", copies.id);
    unfold(this.unfolded);
    return [toggle, copies];
  }
}

function action(id: string, text: string, main: boolean, act: () => void): HTMLButtonElement {
  const b = button(main ? "main" : "quiet", text, act);
  b.id = id;
  return b;
}
