// SPDX-License-Identifier: Apache-2.0

// The state of an open chat on the board. Nothing here touches the document.

import { ticketText } from "./ticketform";
import type { Head, Line, Step, Values } from "./wire";

const undoSendMs = 60_000;

/** A message that is being sent: a text, or a file with its progress bar. */
export interface Draft {
  id: string;
  text: string;
  file?: HTMLElement;
}

/** A file that goes out with the next message. */
export interface ChosenFile {
  id: string;
  file: File;
}

/** A message of the desk, placed after the line with a number. */
export interface Told {
  after: number;
  text: string;
  bad: boolean;
  steps: Step[]; // what can be done about it
  pinned: boolean; // it is never folded away with other events
  announced?: boolean;
}

export class Chat {
  private undoSendUntil = 0;
  head: Head | null = null;
  lines: Line[] = [];
  told: Told[] = [];
  lostFiles: string[] = []; // names of files that were still unsent when an earlier page was left
  drafts: Draft[] = [];
  text = ""; // what was typed and not sent
  dropped = ""; // the held text that was changed or dropped, until the desk holds it no longer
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
    return true;
  }

  say(text: string, bad = false, steps: Step[] = [], pinned = false): void {
    // Only the newest has steps, but tagging and closing must not take Undo send away.
    const keepsUndoSend = Date.now() < this.undoSendUntil && !steps.some(isUndoSend);
    for (const t of this.told) t.steps = keepsUndoSend ? t.steps.filter(isUndoSend) : [];
    if (steps.some(isUndoSend)) this.undoSendUntil = Date.now() + undoSendMs;

    this.told.push({ after: this.last, text, bad, steps, pinned });
    if (this.told.length > 50) this.told.shift();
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
