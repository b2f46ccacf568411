// SPDX-License-Identifier: Apache-2.0

import { $ } from "../shared/dom";
import { keepCurrent } from "./live";
import { morphParts } from "./morph";

/** Reports whether rows would move under a selection, the focus or the pointer. */
function inUse(): boolean {
  const pointedAt = !matchMedia("(pointer: coarse)").matches && document.querySelector(".bulk:hover") !== null;
  return pointedAt || document.querySelector(".bulk input:checked, #ticket-list :focus, #filters[open]") !== null;
}

/** Keeps the ticket list current, if this page has one. */
export function watchTicketList(): void {
  if (!document.getElementById("ticket-list")) return;

  keepCurrent({
    url: location.href,
    ticket: 0,
    maxAgeMs: 60_000, // tickets become overdue without an event; board/turn.ts advances the waiting times
    postpone(changed: boolean): boolean {
      const waiting = inUse();
      $("list-changed").hidden = !(waiting && changed);
      return waiting;
    },
    show(page: Document): boolean {
      const selector = ".bulk [name=seen]";
      const seen = page.querySelector<HTMLInputElement>(selector)?.value ?? "";
      morphParts(page, ["#ticket-list", ".views .tabs", "#filters", "main .foot", "#unread-tickets"]);
      document.querySelector(selector)?.setAttribute("value", seen);
      document.dispatchEvent(new Event("change")); // updates Select all
      return true;
    },
  });
}
