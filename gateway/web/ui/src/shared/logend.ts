// SPDX-License-Identifier: Apache-2.0

const nearEndPx = 60; // a reader who has scrolled up by less still follows the log
const atEndPx = 16; // the last line is in sight

/** The event on a log whose reader has returned to its end. */
export const endReached = "refdesk:end";

/** Reports whether a log's new messages are out of sight, and so count as unread. */
export function scrolledUp(log: HTMLElement): boolean {
  return log.hasAttribute("data-scrolled-up");
}

/**
 * LogEnd keeps the end of a log in sight when lines are added or the log gets smaller. If its reader
 * has scrolled up, a new message shows a button that leads to the end instead.
 */
export class LogEnd {
  private size = "";
  private newest = 0;

  constructor(private readonly log: HTMLElement, private readonly button: HTMLElement, signal?: AbortSignal) {
    const options: AddEventListenerOptions = signal ? { signal } : {};
    const look = () => {
      // The browser scrolls too, when the log or its lines change their height. Only scrolling by the reader counts.
      if (this.size === this.measured) this.setScrolledUp(this.distance >= (button.hidden ? nearEndPx : atEndPx));
    };
    log.addEventListener("scroll", look, options);
    button.addEventListener("mousedown", (e: MouseEvent): void => e.preventDefault(), options); // the message field keeps the focus
    button.addEventListener("click", (): void => this.follow(), options);

    const sizes = new ResizeObserver(() => this.settle());
    for (const e of [log, ...log.children]) if (e !== button) sizes.observe(e);
    signal?.addEventListener("abort", () => sizes.disconnect());
  }

  /** Goes to the end and stays there. */
  follow(): void {
    this.log.scrollTop = this.log.scrollHeight; // before endReached, whose listeners check what is in sight
    this.setScrolledUp(false);
    this.settle();
  }

  /** Scrolls to the first unread message. The button shows if the others do not fit. */
  startAt(message: HTMLElement): void {
    this.log.scrollTop = message.offsetTop;
    this.button.hidden = false;
    this.setScrolledUp(this.distance >= atEndPx);
  }

  /** To be called when the lines have changed. newest is a number that grows with each incoming message. */
  settle(newest: number = this.newest): void {
    if (newest > this.newest && scrolledUp(this.log)) this.button.hidden = false;
    this.newest = newest;

    if (!scrolledUp(this.log)) this.log.scrollTop = this.log.scrollHeight;
    else if (this.log.clientHeight > 0 && this.distance < atEndPx) this.setScrolledUp(false);
    this.size = this.measured;
  }

  private setScrolledUp(up: boolean): void {
    const was = scrolledUp(this.log);
    this.log.toggleAttribute("data-scrolled-up", up);
    if (up) return;

    if (document.activeElement === this.button) (this.log.querySelector<HTMLElement>("[role=log]") ?? this.log).focus({ preventScroll: true });
    this.button.hidden = true;
    if (was) this.log.dispatchEvent(new Event(endReached));
  }

  private get distance(): number {
    return this.log.scrollHeight - this.log.scrollTop - this.log.clientHeight;
  }

  private get measured(): string {
    return `${this.log.clientHeight} ${this.log.scrollHeight}`;
  }
}
