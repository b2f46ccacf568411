// SPDX-License-Identifier: Apache-2.0

// Tells the desk that the patron has ended a chat. That comes after whatever they were still sending, because a later message would
// reopen the chat. While the desk is unreachable it retries, even after the view has closed, and stores nothing.

import { Pause } from "../shared/pause";

const retryMs = 15 * 60_000; // after which the desk has ended the chat, and other sites have dropped it
const maxPauseMs = 8000;

export interface DepartureHandlers {
  /** Sends the waiting messages and files, and reports whether none is left. */
  flush(): Promise<boolean>;
  /** Gives up the waiting messages. */
  discard(): void;
  /** Tells the desk, and reports whether it has answered. If late is set, the patron may have gone on with the chat elsewhere. */
  leave(late: boolean): Promise<boolean>;
  /** Is called when retrying has changed. */
  changed(): void;
}

export class Departure {
  /** The desk knows that the patron has left. */
  confirmed: boolean = false;
  /** An attempt has failed, and another will follow. */
  retrying: boolean = false;
  /** Resolves once the departure is confirmed, which may be never. */
  readonly confirmation: Promise<void>;
  private confirm: () => void = (): void => undefined;
  private running: Promise<boolean> | undefined;
  private requesting: boolean = false;
  private readonly pause: Pause = new Pause();

  /** @param late says that messages or files have to go first. */
  constructor(
    private late: boolean,
    private readonly on: DepartureHandlers,
  ) {
    this.confirmation = new Promise((resolve: () => void): void => {
      this.confirm = resolve;
    });
  }

  /** Makes attempts until one succeeds, or the time is up. */
  async run(): Promise<void> {
    const listeners = new AbortController();
    addEventListener("online", (): void => this.pause.wake(), { signal: listeners.signal });
    addEventListener("pagehide", (): void => this.hurry(), { signal: listeners.signal });

    const deadline = Date.now() + retryMs;
    for (let tries = 0; !(await this.attempt()) && Date.now() < deadline; tries++) {
      this.setRetrying(true);
      await this.pause.for(Math.min(500 * 2 ** tries, maxPauseMs));
    }

    listeners.abort();
    this.on.discard();
    this.setRetrying(false);
  }

  /** Makes an attempt now, or joins the one that is running, and reports whether the departure is confirmed. */
  attempt(): Promise<boolean> {
    if (this.confirmed) return Promise.resolve(true);

    this.running ??= this.deliver().finally((): void => {
      this.running = undefined;
    });
    return this.running;
  }

  private async deliver(): Promise<boolean> {
    if (await this.on.flush()) {
      this.requesting = true;
      this.confirmed = await this.on.leave(this.late);
      this.requesting = false;
    }

    this.late = true;
    if (this.confirmed) {
      this.confirm();
      this.pause.wake();
    }
    return this.confirmed;
  }

  /** Makes a last attempt as the page goes. Only one request can outlive the page, so the messages are given up. */
  private hurry(): void {
    this.on.discard();
    if (!this.requesting) void this.on.leave(true);
  }

  private setRetrying(on: boolean): void {
    this.retrying = on;
    this.on.changed();
  }
}
