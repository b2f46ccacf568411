// SPDX-License-Identifier: Apache-2.0

// Whether chats ring for somebody: the switch in the dock, a sentence if they don't, and a small window for going on or off duty for a set time.

import { announce } from "./announcer";
import { clock, minutesUntil } from "./time";
import type { Board, Show } from "./wire";
import { $, button, setText } from "../shared/dom";

const spans: [name: string, minutes: number][] = [["30 min", 30], ["1 h", 60], ["2 h", 120], ["4 h", 240]];

/** How one stands; "until 17:30" takes the place of the $. */
const words: Record<string, string> = {
  on: "You are online$.",
  away: "You are away. Chats ring only if no one else claims them.",
  off: "You are offline$. Chats won’t ring.",
  "off-shift": "You are not on the rota now. Chats won’t ring.",
  unresponsive: "You are offline after two missed chats.",
  gone: "You are offline. Chats won’t ring.",
  "no-department": "You are not in a department. Chats won’t ring.",
};

/** Returns the user's status, without a full stop, if their departments' opening hours explain it. Otherwise returns "". */
export function closedStatus({ duty, closed }: Board["me"]): string {
  if (!closed) return "";
  if (duty === "on") return `You are online, but ${closed}`;
  return duty === "off-shift" ? closed.charAt(0).toUpperCase() + closed.slice(1) : "";
}

export class Duty {
  private readonly switches = [...$("dock-show").querySelectorAll("input")];
  private readonly choices = [...$("duty-choices").querySelectorAll("button")]; // replace the switch on phones
  private readonly box = $("duty-times");
  private readonly at = $<HTMLInputElement>("duty-at");
  private duty: string = "gone";
  private resuming: boolean = false; // the user chose Online or Away, which may have to undo !off

  /** set: on or off, for so many seconds; 0 = as usual. */
  constructor(private readonly set: (on: boolean, seconds: number) => void, private readonly setShow: (show: Show) => void, now: () => number) {
    // During a timed break Offline is already checked, so choosing it fires no change event.
    for (const input of this.switches) input.addEventListener("click", (): void => this.switchTo(input.value as Show));
    document.getElementById("start")?.addEventListener("click", (): void => this.switchTo("online"));
    for (const choice of this.choices) {
      choice.addEventListener("click", () => {
        this.box.hidePopover();
        this.switchTo(choice.value as Show);
      });
    }
    $("duty-on").addEventListener("click", () => set(true, 0));
    for (const on of [true, false]) {
      const name = on ? "Online" : "Offline";
      $(on ? "duty-on-for" : "duty-off-for").append(...spans.map(([text, minutes]) => button("quiet small", text, () => this.choose(on, minutes * 60), `${name} for ${text}`)));
      $(on ? "duty-on-until" : "duty-off-until").addEventListener("click", () => {
        if (!this.at.value) return this.at.focus();
        this.choose(on, minutesUntil(this.at.value, now()) * 60);
      });
    }
    $("duty-usual").addEventListener("click", () => this.choose(true, 0));
  }

  take(b: Board, show: Show): void {
    const { duty } = b.me;
    const hasTimer: boolean = b.me.until > b.now;
    const endsStatus: boolean = duty === "off" || (duty === "on" && show === "online"); // or it was set for an earlier one
    const end = hasTimer && endsStatus ? "until " + clock(b.me.until) : "";
    const closed: string = closedStatus(b.me);
    const status = closed ? `${closed}.` : (words[duty] ?? "").replace("$", end && " " + end);
    const previous = $("duty").textContent;
    if (previous && previous !== status) announce(status);

    setText($("duty"), status);
    $("duty").toggleAttribute("data-usual", duty === "on" && !closed); // the switch says it
    $("duty").dataset["state"] = duty;
    setText($("duty-end"), end);
    $("dock").toggleAttribute("data-has-chats", b.mine.length > 0);
    $("duty-usual").hidden = !hasTimer;
    $("duty-on").hidden = !(duty === "off-shift" || duty === "unresponsive");

    this.duty = duty;
    this.resume();
    this.showing(show);
  }

  /** Removes the status until the desk confirms it again. */
  clear(): void {
    setText($("duty"), "");
  }

  /** Shows which of on, away and off holds. */
  showing(show: Show): void {
    const displayed: Show = this.paused ? "off" : show;
    for (const input of this.switches) input.checked = input.value === displayed;
    for (const choice of this.choices) {
      choice.ariaPressed = String(choice.value === displayed);
      if (choice.value === displayed) setText($("duty-status"), choice.textContent ?? "");
    }
    $("dock").dataset["status"] = show;
  }

  /** Whether the desk overrides the page's availability, which is kept so that ringing resumes after a break. */
  private get paused(): boolean {
    return this.duty === "off" || this.duty === "unresponsive";
  }

  private switchTo(show: Show): void {
    this.setShow(show);
    this.resuming = show !== "off";
    this.resume();
  }

  /** Undoes !off if the user has asked to. The desk reports !off only once one of their sessions is available. */
  private resume(): void {
    if (!this.resuming || this.duty === "gone") return;

    this.resuming = false;
    if (this.paused) this.set(true, 0);
  }

  private choose(on: boolean, seconds: number): void {
    this.resuming = false;
    this.box.hidePopover(); // the focus goes back to the button
    this.set(on, seconds);
  }
}
