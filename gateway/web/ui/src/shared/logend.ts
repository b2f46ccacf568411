// SPDX-License-Identifier: Apache-2.0

const nearEndPx = 60; // a reader who has scrolled up by less still follows the log
const atEndPx = 16; // the last line is in sight
const firstLinePx = 32; // from the top of a message's text to the bottom of its first line
const marginPx = 8; // above a message that the log has scrolled to
const overlapPx = 80; // between screenfuls: the button, and a line of text
const burstMs = 1000; // some XMPP clients send each line of pasted text as a message

/** The event on a log that has scrolled or changed its size, so that other messages may be in sight. */
export const viewChanged = "refdesk:view";

/** Reports whether a log has stopped following its end. */
export function scrolledUp(log: HTMLElement): boolean {
  return log.hasAttribute("data-scrolled-up");
}

/**
 * Runs a function that measures a text field by collapsing it. The log above grows meanwhile, which
 * scrolls it back, and Safari does not undo that.
 */
export function keepScrollPosition(log: HTMLElement, fitField: () => void): void {
  const top: number = log.scrollTop;
  fitField();
  if (log.scrollTop !== top) log.scrollTop = top;
}

function seqOf(message: HTMLElement | undefined): number {
  return Number(message?.dataset["seq"] ?? 0);
}

function textBox(message: HTMLElement): DOMRect {
  return (message.querySelector(".text") ?? message).getBoundingClientRect();
}

/**
 * LogEnd follows the end of a log when lines are added or the log gets smaller, but no further than
 * the beginning of the first unread message. A button leads to new text that is out of sight.
 *
 * Incoming messages have a data-seq attribute. The caller keeps the read marker, and advances it to
 * `reached` while the user is looking.
 */
export class LogEnd {
  private size = "";
  private top = 0; // the last known scroll position
  private collapsed = false; // the log had no height when it last settled
  private paused = false; // the log stopped short of its end, and the reader has not scrolled back
  private furthest = 0; // the highest value of reached
  private passed = 0; // the last message when follow was called
  private messageBelow = false; // new text of a message is out of sight
  private notice: HTMLElement | undefined; // see pointTo
  private kept: HTMLElement | undefined; // see keep
  private readonly holds = new Map<number, number>(); // by seq, until when a message must not scroll out of sight

  constructor(
    private readonly log: HTMLElement,
    private readonly button: HTMLElement,
    private readonly readUpTo: () => number,
    signal?: AbortSignal,
  ) {
    const options: AddEventListenerOptions = signal ? { signal } : {};
    log.addEventListener("scroll", (): void => this.scrolled(), options);
    button.addEventListener("mousedown", (e: MouseEvent): void => e.preventDefault(), options); // the message field keeps the focus
    button.addEventListener("click", (): void => this.advance(), options);

    const sizes = new ResizeObserver((): void => {
      this.settle();
      this.notify();
    });
    for (const e of [log, ...log.children]) if (e !== button) sizes.observe(e);
    signal?.addEventListener("abort", () => sizes.disconnect());
  }

  /** The seq of the last message whose beginning is in sight or further up, or 0. */
  get reached(): number {
    if (!this.log.clientHeight) return 0;

    const bottom = this.log.getBoundingClientRect().bottom;
    return seqOf(this.messages.reverse().find((m: HTMLElement): boolean => textBox(m).top + firstLinePx <= bottom));
  }

  /** Whether an unread message begins below the visible part of the log. */
  get unreadBelow(): boolean {
    return seqOf(this.messages.pop()) > Math.max(this.readUpTo(), this.reached);
  }

  /** Goes to the end, even past unread messages. */
  follow(): void {
    this.passed = seqOf(this.messages.pop());
    this.furthest = this.passed;
    this.kept = undefined;
    this.holds.clear();
    this.setScrolledUp(false);
    this.settle();
    this.notify();
  }

  /** Goes to the first unread message, unless there is none or the reader is still on the way there. */
  resume(): void {
    this.passed = 0;
    if (!this.paused && seqOf(this.messages.pop()) > this.readUpTo()) this.setScrolledUp(false);
    this.settle();
  }

  /** Keeps the beginning of a message in sight until the reader scrolls. */
  hold(seq: number): void {
    this.holds.set(seq, Infinity);
  }

  /** Stops new messages from scrolling away something above them that is being read, until the reader moves on. */
  keep(element: HTMLElement | undefined): void {
    this.kept = element;
  }

  /** Undoes hold. */
  release(): void {
    this.holds.clear();
  }

  /** Shows the button until a notice below the messages has come into sight. It replaces the previous one. */
  pointTo(notice: HTMLElement | undefined): void {
    this.notice = notice;
    this.settle();
  }

  /** Goes to the beginning of the first message from seq on, or to the end if there is none. */
  goTo(seq: number): void {
    this.holds.clear();
    this.moveTo(this.positionOf(this.messages.find((m: HTMLElement): boolean => seqOf(m) >= seq)));
    this.update();
    this.notify();
  }

  /** Goes to the beginning of something below the messages. */
  show(element: HTMLElement): void {
    this.moveTo(this.positionOf(element));
    this.update();
  }

  /** To be called when the lines have changed. */
  settle(): void {
    if (this.collapsed) this.log.scrollTop = this.top; // a hidden log can lose its position
    this.collapsed = !this.log.clientHeight;
    if (this.collapsed) return;

    const now = performance.now();
    const read = this.readUpTo();
    const seqs = this.messages.map(seqOf);
    const unread = seqs.filter((seq: number): boolean => seq > Math.max(read, this.passed));
    const readElsewhere = seqs.some((seq: number): boolean => seq > this.furthest && seq <= read);
    if (readElsewhere) this.holds.clear();
    for (const seq of unread) this.holds.set(seq, now + burstMs);

    const readyForMore = !this.messageBelow && unread.length > 0;
    if (!scrolledUp(this.log) || (this.paused && (readElsewhere || readyForMore))) {
      const held = this.messages.find((m: HTMLElement): boolean => (this.holds.get(seqOf(m)) ?? 0) > now);
      const limit: number = this.kept ? Math.max(this.log.scrollTop, this.positionOf(this.kept)) : Infinity;
      this.moveTo(Math.min(this.positionOf(held), limit));
    } else if (this.distance < atEndPx) {
      this.setScrolledUp(false);
    }
    this.size = this.measured;
    this.update();
  }

  /** Goes to the first unread message, and from there onward by screenfuls. */
  private advance(): void {
    const { scrollTop, clientHeight } = this.log;
    const read = Math.max(this.readUpTo(), this.reached);
    const firstUnread = this.messages.find((m: HTMLElement): boolean => seqOf(m) > read);
    const nextScreenful = scrollTop + Math.max(clientHeight - overlapPx, clientHeight / 2);
    const pastKept: number = this.kept ? this.positionOf(this.firstAfter(this.kept)) : 0;

    this.holds.clear();
    this.kept = undefined;
    this.moveTo(this.paused ? Math.max(nextScreenful, pastKept) : this.positionOf(firstUnread));
    this.update();
    this.notify();
  }

  private scrolled(): void {
    // The browser scrolls too, when the log or its lines change their height. Only scrolling by the reader counts.
    if (this.size !== this.measured || this.log.scrollTop === this.top) return;

    const back = this.log.scrollTop < this.top;
    if (back) this.paused = false;
    if (!back && this.kept && this.reached >= (seqOf(this.firstAfter(this.kept)) || Infinity)) this.kept = undefined;
    this.holds.clear();
    this.update();

    const stillReading = scrolledUp(this.log) && (back || !this.button.hidden);
    this.setScrolledUp(this.distance >= (stillReading ? atEndPx : nearEndPx));
    this.notify();
  }

  private moveTo(position: number): void {
    this.log.scrollTop = position;
    this.paused = this.distance >= atEndPx;
    this.setScrolledUp(this.paused);
  }

  private setScrolledUp(up: boolean): void {
    this.log.toggleAttribute("data-scrolled-up", up);
    this.paused &&= up;
  }

  /** Records the position, and shows the button if there is new text below it. */
  private update(): void {
    this.top = this.log.scrollTop;
    this.furthest = Math.max(this.furthest, this.reached);

    const last = this.messages.pop();
    const bottom = this.log.getBoundingClientRect().bottom + marginPx;
    const cutOff = this.paused && !!last && textBox(last).bottom > bottom;
    this.messageBelow = cutOff || this.unreadBelow;
    if (this.notice && this.notice.getBoundingClientRect().bottom <= bottom) this.notice = undefined;

    const hidden = !this.messageBelow && !this.notice;
    if (hidden && document.activeElement === this.button) (this.log.querySelector<HTMLElement>("[role=log]") ?? this.log).focus({ preventScroll: true });
    this.button.hidden = hidden;
  }

  private notify(): void {
    this.log.dispatchEvent(new Event(viewChanged));
  }

  /** Returns the scroll position that has a message at the top, or the end if there is no message. */
  private positionOf(message: HTMLElement | undefined): number {
    if (!message) return this.log.scrollHeight;
    return this.log.scrollTop + message.getBoundingClientRect().top - this.log.getBoundingClientRect().top - marginPx;
  }

  private firstAfter(element: HTMLElement): HTMLElement | undefined {
    return this.messages.find((m: HTMLElement): boolean => (element.compareDocumentPosition(m) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0);
  }

  private get messages(): HTMLElement[] {
    return [...this.log.querySelectorAll<HTMLElement>("[data-seq]")];
  }

  private get distance(): number {
    return this.log.scrollHeight - this.log.scrollTop - this.log.clientHeight;
  }

  private get measured(): string {
    return `${this.log.clientHeight} ${this.log.scrollHeight}`;
  }
}
