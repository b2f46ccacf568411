// SPDX-License-Identifier: Apache-2.0

// Tells the patron of answers that they don't see, because the panel is hidden, they have scrolled up or they look at another tab: by their
// number in the title and on the button, and by a sound. What an answer says stays in the chat, since others may see the screen.

import { $ } from "../shared/dom";
import type { LogEnd } from "../shared/logend";
import { Chime } from "./chime";
import { showTitleBadge } from "./heading";
import type { HostPage } from "./hostpage";
import type { ChatStorage } from "./savedchat";
import type { OtherTabs } from "./tabs";

const elsewhereMs = 300; // a tab in which the patron sees the answer says so within this time

export class Attention {
  private unread: number[] = []; // seqs of answers
  readUpTo: number;
  private notice = { text: "", seq: 0 };
  private readonly chime = new Chime();
  private timer = 0;

  constructor(
    private readonly chat: string,
    private readonly storage: ChatStorage,
    private readonly host: HostPage,
    private readonly tabs: OtherTabs,
    private readonly log: LogEnd,
    private readonly concealed: () => boolean,
    private readonly signal: AbortSignal,
  ) {
    this.readUpTo = storage.chat?.read ?? 0;
    const sound = $("sound");
    this.setSilent(storage.chat?.silent ?? false);
    sound.addEventListener(
      "click",
      () => {
        const on = sound.getAttribute("aria-pressed") === "true";
        this.setSilent(on);
        this.tabs.tell({ type: "silent", chat, on });
        if (!on) this.chime.play();
      },
      { signal },
    );
    if (navigator.userActivation?.hasBeenActive) this.chime.unlock(); // by the click on Start chat
    for (const touch of ["pointerup", "keydown"]) document.addEventListener(touch, () => this.chime.unlock(), { signal });
    signal.addEventListener("abort", () => {
      clearTimeout(this.timer);
      this.reset();
      this.show();
    });
  }

  get visible(): boolean {
    return this.host.visible && document.visibilityState === "visible" && !this.concealed();
  }

  /** Whether something is newer than what the patron has read. */
  isNews(seq: number): boolean {
    return seq > this.readUpTo;
  }

  /** Notes answers that have arrived. */
  arrived(seqs: number[]): void {
    const fresh = seqs.filter((seq) => seq > this.readUpTo);
    if (!fresh.length) return;
    this.unread.push(...fresh);
    this.look();
    if (this.unread.length) this.alert();
  }

  /**
   * Sets the state that the patron must not miss, such as the inactivity warning, or "" for none.
   * Like a message, it is unread until they have seen the chat at seq.
   */
  setNotice(text: string, seq: number): void {
    const changed = text !== this.notice.text;
    if (changed) this.notice = { text, seq: text ? seq : 0 };

    if (text && this.visible && !this.log.unreadBelow) this.see(seq);
    else if (changed && this.isNews(this.notice.seq)) this.alert();
    else if (changed) this.show();
  }

  private alert(): void {
    this.show();
    clearTimeout(this.timer);
    this.timer = window.setTimeout(() => void this.ring(), elsewhereMs);
  }

  /** Marks the answers whose beginning has come into sight as read, and with the last one the notice. */
  look(): void {
    if (!this.visible) return;

    const seq = Math.max(this.log.reached, this.log.unreadBelow ? 0 : this.notice.seq);
    if (this.isNews(seq)) this.see(seq);
  }

  private see(seq: number): void {
    if (seq > this.readUpTo) this.tabs.tell({ type: "read", chat: this.chat, seq });
    this.read(seq);
  }

  /** Notes up to which answer the patron has read, here or in another tab. */
  read(seq: number): void {
    if (seq > this.readUpTo) {
      this.readUpTo = seq;
      this.storage.update({ read: seq });
    }
    this.unread = this.unread.filter((s) => s > this.readUpTo);
    this.show();
  }

  /** Forgets which answers were read: after a restore of the desk the seqs begin anew. */
  reset(): void {
    this.readUpTo = 0;
    this.notice = { text: "", seq: 0 };
    this.unread = [];
  }

  setSilent(on: boolean): void {
    this.storage.update({ silent: on });
    $("sound").setAttribute("aria-pressed", String(!on));
  }

  private show(): void {
    const n = this.unread.length;
    const notice = this.isNews(this.notice.seq) ? this.notice.text : "";
    this.host.send({ type: "unread", n, notice });
    showTitleBadge(n || notice ? String(n || "!") : "");
  }

  /** Plays the sound, in one of the open tabs. */
  private async ring(): Promise<void> {
    const last = Math.max(this.notice.seq, ...this.unread);
    if (!this.isNews(last) || this.storage.chat?.silent) return;
    const play = () => this.chime.play();
    try {
      await navigator.locks.request(`refdesk:sound:${this.chat}:${last}`, { ifAvailable: true }, async (lock) => {
        if (!lock || this.signal.aborted || !play()) return;
        await new Promise((resolve) => setTimeout(resolve, 10 * elsewhereMs));
      });
    } catch {
      play(); // Web Locks are missing without HTTPS, and refused where storage is blocked
    }
  }
}
