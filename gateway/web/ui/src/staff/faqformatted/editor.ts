// SPDX-License-Identifier: Apache-2.0

// The formatted editor. Browsers disagree about how to edit HTML, so edits are functions from one State to
// the next, and the page only shows the result.

import { selectsEverything } from "./deletion";
import { type Direction, History } from "./history";
import { compare, type Line, type Lines, lineAt, newLine, type State, textOf, withCaret } from "./model";
import { readSelection, revealCaret, toPoint } from "./positions";
import { readLines } from "./read";
import { patch, renderLines } from "./render";
import { normalize } from "./structure";
import { insertText } from "./typing";

/** How the user made the selection, where that changes what an edit means. */
export type Gesture = "" | "triple-click" | "select-all";

/** Returns the state after the browser has changed the text of one line. */
function withText(state: State, index: number, text: string): State {
  const old = textOf(lineAt(state.lines, index));
  const shorter = Math.min(old.length, text.length);
  let start = 0;
  let kept = 0;
  while (start < Math.min(shorter, state.from.offset) && old[start] === text[start]) start++;
  while (start + kept < shorter && old.at(-kept - 1) === text.at(-kept - 1)) kept++;
  while (start + kept < shorter && old[start] === text[start]) start++;

  const replaced = { from: { line: index, offset: start }, to: { line: index, offset: old.length - kept } };
  return insertText({ ...state, ...replaced }, text.slice(start, text.length - kept));
}

/** It dispatches "edit" when the document changes, and "select" when that or the selection may have. */
export class Editor extends EventTarget {
  gesture: Gesture = "";
  private state: State = withCaret([newLine()], 0);
  private serialized: { lines: Lines; html: string } | null = null;
  private history: History = new History();
  private composition: Promise<void> | null = null;
  private endComposition: () => void = (): void => {};

  constructor(readonly root: HTMLElement) {
    super();
    document.addEventListener("selectionchange", (): void => {
      if (!this.composition && readSelection(root)) this.dispatchEvent(new Event("select"));
    });
  }

  get lines(): Lines {
    return this.state.lines;
  }

  get html(): string {
    const { lines } = this.state;
    if (this.serialized?.lines !== lines) this.serialized = { lines, html: renderLines(lines).innerHTML };
    return this.serialized.html;
  }

  get isComposing(): boolean {
    return this.composition !== null;
  }

  /** Shows a document, without a history. */
  load(lines: Lines): void {
    this.history = new History();
    this.state = normalize(withCaret(lines.length > 0 ? lines : [newLine()], 0));
    this.show();
  }

  /** Returns the state with the page's selection. During a composition it is the state from before that. */
  current(): State {
    const selection = this.composition ? null : readSelection(this.root);
    const { from, to } = this.state;
    if (selection && (compare(selection.from, from) !== 0 || compare(selection.to, to) !== 0)) {
      this.state = { lines: this.state.lines, ...selection };
      this.history.endStep();
    }
    return this.state;
  }

  /** Returns the state for an edit that replaces the selection. Replacing everything starts afresh. */
  currentToReplace(): State {
    const state = this.current();
    const isDeliberate = this.gesture === "select-all" || (state.to.line > state.from.line && this.gesture === "");
    return isDeliberate && selectsEverything(state) ? withCaret([newLine()], 0) : state;
  }

  /** Ends the undo step, and any style that was switched on, because the user moves the caret. */
  moveOn(gesture: Gesture = ""): void {
    this.gesture = gesture;
    if (this.composition) return;

    this.state = { ...this.state, marks: undefined };
    this.history.endStep();
  }

  /** Makes a state the current one, without showing it yet. kind is as for History.record. */
  commit(next: State, kind: string = ""): void {
    const edited = next.lines !== this.state.lines;
    if (edited) this.history.record(this.state, kind);
    else this.history.endStep();

    this.state = edited ? normalize(next) : next;
    this.gesture = "";
  }

  apply(next: State, kind: string = ""): void {
    this.commit(next, kind);
    this.show();
  }

  /** Runs a command of the toolbar or a dialog. */
  run(command: (state: State) => State): void {
    if (this.composition) this.acceptPageText();
    const state = this.current();
    this.root.focus({ preventScroll: true });
    this.apply(command(state));
  }

  travel(direction: Direction): void {
    this.state = this.history.move(direction, this.current()) ?? this.state;
    this.show();
  }

  /** Changes the document and all its undo steps, once that cannot disturb an input method. */
  async rewrite(change: (state: State) => State): Promise<void> {
    while (this.composition) await this.composition;

    const apply = (state: State): State => {
      const next = change(state);
      return next === state ? state : normalize(next);
    };
    this.history.rewrite(apply);
    this.state = apply(this.current());
    this.show();
  }

  /** Leaves the page to an input method, whose composition would end with any change to it. */
  startComposition(): void {
    this.current();
    this.composition ??= new Promise((resolve): void => {
      this.endComposition = resolve;
    });
  }

  /** Takes over text that the browser has put into the page by itself. */
  acceptPageText(): void {
    const { lines } = this.state;
    const shown = readLines(this.root);
    const selection = readSelection(this.root);
    this.composition = null;
    this.endComposition();

    if (shown.length === lines.length) {
      const accept = (state: State, line: Line, index: number): State =>
        textOf(line) === textOf(lineAt(lines, index)) ? state : withText(state, index, textOf(line));
      this.apply({ ...shown.reduce(accept, this.state), ...selection }, "typing");
    } else {
      const all = shown.length > 0 ? shown : [newLine()];
      this.apply(withCaret(all, Math.min(selection?.to.line ?? 0, all.length - 1), selection?.to.offset));
    }
  }

  /** Brings the page up to date. */
  show(): void {
    const { lines, from, to } = this.state;
    patch(this.root, renderLines(lines));

    if (document.activeElement === this.root) {
      getSelection()?.setBaseAndExtent(...toPoint(this.root, from), ...toPoint(this.root, to));
      revealCaret(this.root, to);
    } else if (readSelection(this.root)) {
      getSelection()?.removeAllRanges(); // it is stale, and setting it would move the focus
    }
    this.dispatchEvent(new Event("edit"));
    this.dispatchEvent(new Event("select"));
  }
}
