// SPDX-License-Identifier: Apache-2.0

// Refetches a ticket page or list when the dock's socket reports a change.

import { $ } from "../shared/dom";
import { readPage } from "../shared/page";

const changeEvent = "refdesk:ticket";
const intervalMs = 1000;
const retryMs = 15_000;

/** Tells the page's other scripts that a ticket has changed. 0 means any ticket. */
export function announceTicket(ticket: number): void {
  dispatchEvent(new CustomEvent(changeEvent, { detail: ticket }));
}

/**
 * Returns the sequence number after which the socket should report changes, or 0 if the page shows no
 * tickets. A reconnecting page asks from the beginning, so that it refetches.
 */
export function ticketsSeen(reconnecting: boolean): number {
  const seen = Number(document.querySelector<HTMLElement>("[data-tickets-seen]")?.dataset.ticketsSeen ?? 0);
  return reconnecting ? Math.min(seen, 1) : seen;
}

export interface LiveView {
  url: string;
  /** The ticket that is shown, or 0 for a list. */
  ticket: number;
  /** How often to refetch without a change, if the view depends on the time. */
  maxAgeMs?: number;
  /** Reports whether an update has to wait. It is called only while one is due, after a change or maxAgeMs. */
  postpone(changed: boolean): boolean;
  /** Shows a fresh copy of the page. It returns false if only a reload can. */
  show(page: Document): boolean;
}

function account(page: Document): string | undefined {
  return page.getElementById("dock")?.dataset.account;
}

/** Keeps a view current, with at most one request a second. A hidden tab makes none, so it marks nothing as read. */
export function keepCurrent(view: LiveView): void {
  let stale = false;
  let expired = false;
  let running = false;

  async function refetch(): Promise<void> {
    const changed = stale;
    stale = false;
    expired = false;
    const page = await readPage(view.url, undefined, { "Refdesk-Refresh": "1" });
    if (!page && !changed) return;
    if (page && view.postpone(changed)) {
      stale ||= changed;
      expired = true;
      return;
    }

    $("out-of-date").hidden = page !== null && account(page) === account(document) && view.show(page);
    if (!page) setTimeout(() => $("out-of-date").hidden || announceTicket(view.ticket), retryMs);
  }

  async function run(): Promise<void> {
    if (running) return;

    running = true;
    while ((stale || expired) && !document.hidden) {
      if (!view.postpone(stale)) await refetch();
      await new Promise((resolve) => setTimeout(resolve, intervalMs));
    }
    running = false;
  }

  addEventListener(changeEvent, (e: Event): void => {
    const changed = (e as CustomEvent<number>).detail;
    stale ||= changed === 0 || view.ticket === 0 || changed === view.ticket;
    void run();
  });
  document.addEventListener("visibilitychange", () => void run());
  if (view.maxAgeMs) {
    setInterval((): void => {
      expired = true;
      void run();
    }, view.maxAgeMs);
  }
}
