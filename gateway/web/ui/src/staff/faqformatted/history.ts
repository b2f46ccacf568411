// SPDX-License-Identifier: Apache-2.0

// Undo and redo for the formatted editor.

import type { State } from "./model";

export type Direction = "undo" | "redo";

const maxSteps = 1000;

export class History {
  private steps: Record<Direction, State[]> = { undo: [], redo: [] };
  private kind: string = ""; // of the edits that continue the last step

  /** Records the state before an edit. Consecutive edits of the same kind, if they have one, are one step. */
  record(before: State, kind: string): void {
    const continues = kind !== "" && kind === this.kind;
    this.steps = { undo: continues ? this.steps.undo : [...this.steps.undo, before].slice(-maxSteps), redo: [] };
    this.kind = kind;
  }

  endStep(): void {
    this.kind = "";
  }

  move(direction: Direction, current: State): State | undefined {
    const target = this.steps[direction].pop();
    if (target) this.steps[direction === "undo" ? "redo" : "undo"].push(current);
    this.endStep();
    return target;
  }

  /** Changes every recorded state. */
  rewrite(change: (state: State) => State): void {
    this.steps = { undo: this.steps.undo.map(change), redo: this.steps.redo.map(change) };
  }
}
