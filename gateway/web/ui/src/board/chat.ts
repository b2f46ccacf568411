// SPDX-License-Identifier: Apache-2.0

// The state of an open chat on the board. Nothing here touches the document.

import { ticketText } from "./ticketform";
import type { Answer, Down, Head, Line, Step, Values } from "./wire";

const undoSendMs = 60_000;

/** The text fields of a chat. */
export type FieldName = "reply" | "note";

/** What makes the console store the text of Note as a note, whatever it contains. */
export const notePrefix = "!note ";

/** A message that is being sent: a text, or a file with its progress bar. */
export interface Draft {
  id: string;
  text: string;
  field?: FieldName; // where the text was typed
  file?: HTMLElement;
}

/** A file that goes out with the next message. */
export interface ChosenFile {
  id: string;
  file: File;
  heldWith?: string[]; // the IDs of the held messages that it was to go out with
}

/** A message of the desk, placed after the line with a number. */
export interface Told {
  after: number;
  text: string;
  bad: boolean;
  steps: Step[]; // what can be done about it
  pinned: boolean; // it is never folded away with other events
  claimed: number; // Head.claimed at the time
  answer: Answer; // empty unless it is the result of a command
  announced?: boolean;
}

/** Returns what the console receives for a draft. */
export function consoleInput(d: Draft): string {
  return d.field === "note" ? notePrefix + d.text : d.text;
}

export class Chat {
  private undoSendUntil = 0;
  head: Head | null = null;
  lines: Line[] = [];
  told: Told[] = [];
  lostFiles: string[] = []; // names of files that were still unsent when an earlier page was left
  drafts: Draft[] = [];
  readonly texts: Record<FieldName, string> = { reply: "", note: "" }; // what was typed and not sent
  dropped = ""; // the held text that was changed or dropped, until the desk holds it no longer
  heldReason: Answer | null = null; // why the held text was not sent, if it was written on this page
  filled = new Map<string, Values>(); // what was typed into forms that were refused, by command
  files: ChosenFile[] = [];
  typing = false;
  tabHidden = false; // the patron's tab is in the background
  got = 0;

  constructor(readonly number: number) {}

  get last(): number {
    return this.lines.at(-1)?.n ?? 0;
  }

  /** What was entered in the Create ticket form and not submitted. */
  get ticketDraft(): string {
    return ticketText(this.filled.get("ticket"));
  }

  /** Takes a new state, and removes what it makes untrue. */
  setHead(h: Head): void {
    const before = this.head;
    this.head = h;
    if (!before) return;

    if (before.held && !h.held) this.heldReason = null;
    const offerEnded = before.offer_to !== "" && h.offer_to === "";
    if (offerEnded || before.claimed < h.claimed) this.forgetResult("transfer");
    if (h.offer_to) this.forgetResult("failed-transfer");
    if (before.pending && !h.pending) this.forgetResult("ticket");
    if (before.mail_at && !h.mail_at) this.forgetResult("pending-email");
    if (before.email !== h.email) this.reportAddress(h);
  }

  /** Says that the email address has changed, unless the result of the user's own command just did. */
  private reportAddress(h: Head): void {
    this.forgetResult("address");
    if (confirmsAddress(this.told.at(-1)?.answer ?? {}, h.email)) return;

    const text = h.email ? `The email address is now ${h.email}${h.verified ? "" : " (not verified)"}.` : "The email address was removed.";
    this.told.push({ after: this.last, text, bad: false, steps: [], pinned: true, answer: { command: "address" }, claimed: h.claimed, announced: true });
  }

  /** Removes the earlier results of a command, or the notifications with a topic, from the log. */
  forgetResult(command: string): void {
    this.told = this.told.filter((t: Told): boolean => t.answer.command !== command);
  }

  /** Adds or replaces lines, and returns the new ones. With reset, it removes all others. */
  takeAll(lines: Line[], reset: boolean): Line[] {
    const fresh: Line[] = lines.filter((l: Line): boolean => this.take(l));
    if (reset) {
      this.lines = [...lines];
      for (const t of this.told) t.after = Math.min(t.after, this.last);
    }
    return fresh;
  }

  /** Adds or replaces a line; true if it is new. */
  take(l: Line): boolean {
    if (l.mine && l.id) this.drafts = this.drafts.filter((d) => d.id !== l.id);
    let i = this.lines.length;
    while (i > 0 && this.lines[i - 1]!.n > l.n) i--;
    if (i > 0 && this.lines[i - 1]!.n === l.n) {
      this.lines[i - 1] = l;
      return false;
    }
    this.lines.splice(i, 0, l);
    if (l.from === "staff" && !l.note) this.forgetResult("wait");
    for (const t of this.told) {
      if (t.answer.seq && t.answer.seq >= l.seq) t.after = Math.max(t.after, l.n); // a result can arrive before its line
    }
    return true;
  }

  say(text: string, bad = false, steps: Step[] = [], answer: Answer = {}): void {
    // Only the newest has steps, but tagging and closing must not take Undo send away.
    const keepsUndoSend = Date.now() < this.undoSendUntil && !steps.some(isUndoSend);
    for (const t of this.told) t.steps = keepsUndoSend ? t.steps.filter(isUndoSend) : [];
    if (steps.some(isUndoSend)) this.undoSendUntil = Date.now() + undoSendMs;

    if (this.head && confirmsAddress(answer, this.head.email)) this.forgetResult("address");

    if (answer.withheld) this.told = this.told.filter((t: Told): boolean => !t.answer.withheld);

    const pinned: boolean = answer.command === "ticket" || answer.command === "email" || Boolean(answer.withheld);
    this.told.push({ after: this.last, text, bad, steps, pinned, answer, claimed: this.head?.claimed ?? 0 });
    if (this.told.length > 50) this.told.shift();
  }

  /** Adds a notification to the log, in the place of the earlier one with its topic. */
  report({ text, topic, button, in_pane, withheld }: Down & { type: "told" }): void {
    if (topic) this.forgetResult(topic);
    if (in_pane) return;

    const steps: Step[] = button ? [{ label: button.label, text: "", form: button.name }] : [];
    const answer: Answer = withheld ? { withheld } : topic ? { command: topic } : {}; // a withheld message stays so, whatever follows
    this.say(text, false, steps, answer);
  }

  /** Removes the button of a step that has been taken. */
  dropStep(step: Step): void {
    for (const t of this.told) t.steps = t.steps.filter((s: Step): boolean => s !== step);
  }

  reset(): void {
    this.lines = [];
    this.told = [];
  }
}

function isUndoSend(step: Step): boolean {
  return step.text === "!undo send";
}

/** Reports whether a command has succeeded, and its result names the address. */
function confirmsAddress(answer: Answer, email: string): boolean {
  return Boolean(answer.seq && (email ? answer.text?.includes(` ${email}`) : answer.command === "email"));
}
