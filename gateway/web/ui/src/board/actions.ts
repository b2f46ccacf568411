// SPDX-License-Identifier: Apache-2.0

// The commands of the open chat. Their buttons are in pane.part.html; this file shows those that
// the server currently offers.

import { $, button } from "../shared/dom";
import type { Command, Values } from "./wire";

/** Commands that the composer, the patron form, the wrap-up bar or an inline Undo button covers. */
const covered = "send upload c faq answers name email verify who lookup tags help undo followup".split(" ");

export class Actions {
  private readonly buttons = [...document.querySelectorAll<HTMLElement>("#pane :is([data-command], [data-shortcut])")];
  private shown: string | null = null;

  constructor(private readonly run: (command: string, values?: Values) => void) {
    for (const b of this.buttons) {
      b.addEventListener("click", () => run(commandOf(b)));
    }
    for (const b of document.querySelectorAll<HTMLButtonElement>(":is(#pane-wait, #quick-wait) [value]")) {
      b.addEventListener("click", () => run("wait", { text: [b.value] }));
    }
    this.show([]);
  }

  show(commands: Command[]): void {
    const names = commands.map((c) => c.name);
    if (this.shown === names.join()) return;
    this.shown = names.join();

    // In an ended chat to wrap up, Answered replaces Close chat.
    const undecided = names.includes("followup");
    const ended: boolean = undecided && !names.includes("release");
    $("pane-wrap-up").hidden = !undecided;
    for (const b of this.buttons) {
      b.hidden = !names.includes(commandOf(b)) || (ended && b.dataset.command === "close");
    }

    // Any other command goes to the end of the menu, with the server's label.
    const placed = [...covered, ...this.buttons.map(commandOf)];
    const others = commands.filter((c) => !placed.includes(c.name));
    $("pane-other-commands").replaceChildren(...others.map((c) => this.menuItem(c)));
  }

  private menuItem(command: Command): HTMLElement {
    const item = button("choice", command.label, () => this.run(command.name));
    item.dataset.command = command.name;
    return item;
  }
}

function commandOf(b: HTMLElement): string {
  return b.dataset.command ?? b.dataset.shortcut ?? "";
}
