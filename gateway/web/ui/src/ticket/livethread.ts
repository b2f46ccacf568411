// SPDX-License-Identifier: Apache-2.0

// Keeps a ticket's thread and side panel current. It never changes what the reply box would send, or moves the focus.

import { $, make, setText } from "../shared/dom";
import { setPageTitle } from "../shared/title";
import { hasDraft } from "./boxes";
import { updateUndo } from "./focus";
import { announceTicket, keepCurrent } from "./live";
import { morphParts } from "./morph";

const parts = ["main h1", ".ticket-actions", "#warnings", "#messages > div", "main .values", "#unread-tickets"];

/** A reader within this many pixels of the thread's end follows new messages. */
const nearEnd = 48;

function entries(page: Document): HTMLElement[] {
  return [...page.querySelectorAll<HTMLElement>(".entry[id]:not(.system)")];
}

/** Describes whom a page's reply box would write to, and what it would quote. */
function audience(page: Document): string {
  const rows = page.querySelectorAll("#reply :is(.recipients .pick, .unverified, .included, .remark)");
  return [...rows].map((row: Element): string => row.outerHTML).join("");
}

/** Edits a fresh page so that no message collapses, or stops being new, while it is being read. */
function keepReadingState(page: Document): void {
  for (const details of page.querySelectorAll(".entry[id] > .folded")) {
    const summary = details.querySelector("summary");
    if (!summary || document.querySelector(`#${details.parentElement?.id} > .folded`)) continue;

    for (const extra of summary.querySelectorAll(".words, :scope > .icon")) extra.remove();
    const head = make("p", "entry-head");
    head.append(...summary.childNodes);
    summary.replaceWith(head);
    details.replaceWith(...details.childNodes);
  }

  for (const badge of document.querySelectorAll(":is(.entry-head, .audience) > .new")) {
    const head = page.getElementById(badge.closest("li")?.id ?? "")?.querySelector(".entry-head, .audience");
    if (!head?.querySelector(".new")) head?.querySelector(".end")?.before(badge.cloneNode(true));
  }
}

/** Updates the reply box's preview of its quote, which may have been redacted. That of an outdated quote is removed. */
function updateQuote(page: Document): void {
  const shown = document.querySelector<HTMLElement>("[data-quote-of]");
  const selector = `[data-quote-of="${shown?.dataset.quoteOf}"]`;
  if (page.querySelector(selector)?.tagName === shown?.tagName) morphParts(page, [selector]);
  else shown?.remove();
}

export class LiveThread {
  /** The recipients or the quote have changed since the reply box was rendered. */
  boxOutdated = false;

  private readonly messages: HTMLElement = $("messages");
  private readonly notice: HTMLElement = $("new-message");
  private readonly ticket: number = Number($("ticket").dataset.ticket);
  private readonly audience: string = audience(document);
  private fetched: string = $("ticket").dataset.ticketsSeen ?? "";
  private seen: string = this.fetched;
  private firstUnseen: HTMLElement | undefined;
  private undoTimer = 0;

  constructor() {
    const query = new URLSearchParams(location.search);
    const side = document.querySelector<HTMLElement>(".outside #text")?.dataset.answers;
    if (side) query.set("side", side);

    keepCurrent({
      url: `/tickets/${this.ticket}?${query}`,
      ticket: this.ticket,
      postpone: (): boolean => document.querySelector("main .dropdown[open]") !== null,
      show: (page: Document): boolean => this.show(page),
    });

    this.notice.addEventListener("click", (): void => {
      this.reveal();
      this.messages.focus({ preventScroll: true });
    });
    for (const scroller of [this.messages, document]) {
      scroller.addEventListener("scroll", (): void => {
        if (this.firstUnseen && this.atEnd()) this.caughtUp();
      });
    }
    this.expireUndo();
  }

  /**
   * The pane's direction is reversed, so scrollTop is 0 at the end and negative above it. In a short
   * window the page scrolls instead.
   */
  private atEnd(): boolean {
    const { height, bottom } = this.messages.getBoundingClientRect();
    const endInWindow = height > 0 && bottom > nearEnd && bottom < innerHeight + nearEnd;
    return endInWindow && this.messages.scrollTop > -nearEnd;
  }

  private show(page: Document): boolean {
    const fresh = page.getElementById("ticket")?.dataset;
    if (Number(fresh?.ticket) !== this.ticket) return false; // it was merged into another

    const known = new Set(entries(document).map((entry: HTMLElement): string => entry.id));
    const following = this.atEnd();

    const fromTop = this.messages.scrollHeight + this.messages.scrollTop;

    this.fetched = fresh?.ticketsSeen ?? this.fetched;
    this.boxOutdated = audience(page) !== this.audience;
    keepReadingState(page);
    updateQuote(page);
    morphParts(page, parts);
    setPageTitle(page.title);

    const added = entries(document).find((entry: HTMLElement): boolean => !known.has(entry.id));
    if (added) setText($("thread-news"), `New message: ${added.querySelector(".entry-head")?.textContent}`);
    this.firstUnseen ??= added;

    if (following) {
      this.reveal();
    } else {
      this.messages.scrollTop = fromTop - this.messages.scrollHeight;
      this.notice.hidden = !this.firstUnseen;
      this.advanceSeen();
    }
    this.expireUndo();
    return true;
  }

  private reveal(): void {
    const top = this.firstUnseen?.getBoundingClientRect().top;
    if (top !== undefined) this.messages.scrollTop += top - this.messages.getBoundingClientRect().top;
    this.firstUnseen?.scrollIntoView({ block: "nearest" });
    this.caughtUp();
  }

  private caughtUp(): void {
    this.firstUnseen = undefined;
    this.notice.hidden = true;
    this.advanceSeen();
  }

  /** Updates the cursor for collision detection, unless the user may have missed a message. */
  private advanceSeen(): void {
    if (!this.firstUnseen && !hasDraft()) this.seen = this.fetched;

    for (const field of document.querySelectorAll<HTMLInputElement>("#ticket [name=seen]")) {
      if (!this.boxOutdated || !field.closest(".composer")) field.value = this.seen;
    }
  }

  /** Refetches when an undo period ends, since there is no event if the email stays queued. */
  private expireUndo(): void {
    updateUndo();
    clearTimeout(this.undoTimer);
    const rows = [...document.querySelectorAll<HTMLElement>("[data-undo-ms]")];
    const delay = Math.min(...rows.map((row: HTMLElement): number => Number(row.dataset.undoMs)));
    if (rows.length > 0) this.undoTimer = window.setTimeout(() => announceTicket(this.ticket), delay);
  }
}
