// SPDX-License-Identifier: Apache-2.0

// The summary that the Chats page shows while no chat is open. The server renders it, and this file
// refetches its parts when the board changes.

import { $, setText } from "../shared/dom";
import { readPage } from "../shared/page";
import { icon } from "../staff/icon";
import { closedStatus } from "./duty";
import { settings } from "./sound";
import type { Board } from "./wire";

const checkIntervalMs = 1000;
const maxAgeMs = 60_000;

const headings: Record<string, string> = {
  on: "You are online",
  away: "You are away",
  "off-shift": "You are not on the rota now",
  "no-department": "You are not in a department",
};

export class ShiftSummary {
  private wanted = ""; // the board's values on which the summary depends
  private shown = "";
  private fetchedAt = Date.now();
  private fetching = false;
  private duty = "";

  constructor(private readonly audible: () => boolean) {
    document.getElementById("start")?.addEventListener("click", clearConfirmation);
    this.showChecks();
    setInterval(() => {
      this.showChecks();
      void this.refresh();
    }, checkIntervalMs);
  }

  take(b: Board): void {
    const cameBack = this.duty === "off" && b.me.duty !== "off";
    if (cameBack) clearConfirmation();
    this.duty = b.me.duty;

    setText($("shift-status"), closedStatus(b.me) || (headings[b.me.duty] ?? "You are offline"));
    setText($("start"), b.mine.length > 0 ? "Go online" : "Start shift"); // with chats, the dock offers End shift
    const gone: number[] = b.mine.filter((row) => row.gone).map((row) => row.chat);
    const wanted = JSON.stringify([b.urgent, b.missed, b.tickets, b.me.shifts, b.total.to_tag, b.to_tag, gone]);
    if (wanted !== this.wanted) this.shown = ""; // an undo may restore the old values before the next refresh
    this.wanted = wanted;
  }

  disconnected(): void {
    setText($("shift-status"), "Connecting…");
  }

  private showChecks(): void {
    const permitted = "Notification" in window && Notification.permission === "granted";
    showCheck($("check-sound"), "Sound", this.audible() && settings.ring !== "off");
    showCheck($("check-notifications"), "Notifications", permitted && settings.notes);
  }

  private async refresh(): Promise<void> {
    const stale = this.wanted !== this.shown || Date.now() - this.fetchedAt > maxAgeMs;
    const disconnected = $("dock-link").textContent !== "";
    if (!stale || disconnected || this.fetching || document.hidden || $("no-pane").hidden) return;

    const wanted = this.wanted;
    this.fetching = true;
    const page = await readPage("/board/shift");
    this.fetching = false;
    if (!page?.getElementById("wrap-up") || wanted !== this.wanted) return;

    this.shown = wanted;
    this.fetchedAt = Date.now();
    for (const part of page.querySelectorAll("[data-refresh]")) replacePart(part);
    updateWrapUps([...page.querySelectorAll("#wrap-up-rows > li")]);
  }
}

/** Removes the confirmation with which the page was loaded, such as "Your shift has ended". */
function clearConfirmation(): void {
  document.querySelector("p.flash[role=status]")?.remove();
}

function showCheck(element: HTMLElement, name: string, on: boolean): void {
  const text = `${name} ${on ? "on" : "off"}`;
  if (element.textContent !== text) element.replaceChildren(on ? icon("check", "good") : icon("alert"), text);
}

/** Replaces the element with the same ID if it has changed. A focused link keeps the focus. */
function replacePart(part: Element): void {
  const old = $(part.id);
  if (old.isEqualNode(part)) return;

  const focused = old.querySelector<HTMLAnchorElement>("a:focus");
  old.replaceWith(part);
  [...part.querySelectorAll("a")].find((link) => link.href === focused?.href)?.focus();
}

/** Adds and removes rows. The others stay in place, with their focus and chosen tag. */
function updateWrapUps(rows: Element[]): void {
  const list = $("wrap-up-rows");
  for (const old of [...list.children]) {
    if (!rows.some((row) => row.id === old.id)) old.remove();
  }
  list.append(...rows.filter((row) => !document.getElementById(row.id)));
  $("wrap-up").hidden = rows.length === 0;
}
