// SPDX-License-Identifier: Apache-2.0

// Undo and redo for a field. A browser keeps one history for the whole page, and scripts cannot
// clear it, so in a field that chats share it would bring back text written to another patron.

interface Snapshot {
  text: string;
  start: number;
  end: number;
}

interface Steps {
  undo: Snapshot[];
  redo: Snapshot[];
  text: string; // the text that they lead to
}

type Direction = "undo" | "redo";

const maxSteps = 200;
const directions: Record<string, Direction> = { historyUndo: "undo", historyRedo: "redo" };

/** Returns the key that is pressed with Ctrl or Cmd, or else "". On a non-Latin layout it goes by position. */
export function shortcutKey(e: KeyboardEvent): string {
  if (!(e.ctrlKey || e.metaKey) || e.altKey || e.isComposing) return "";

  const latin = /^[ -~]+$/.test(e.key);
  return (latin ? e.key : e.code.replace("Key", "")).toLowerCase();
}

function shortcut(e: KeyboardEvent): Direction | undefined {
  const key = shortcutKey(e);
  if (key === "z") return e.shiftKey ? "redo" : "undo";
  return key === "y" && e.ctrlKey ? "redo" : undefined;
}

export class UndoHistory {
  private readonly byOwner = new WeakMap<object, Steps>();
  private steps: Steps = { undo: [], redo: [], text: "" };
  private before: Snapshot | null = null; // set if the edit in progress starts a step
  private typing = ""; // the input type that continues the last step
  private caret = 0; // where the last edit ended

  constructor(private readonly field: HTMLTextAreaElement | HTMLInputElement) {
    const element: HTMLElement = field;
    element.addEventListener("keydown", (e: KeyboardEvent): void => this.intercept(e, shortcut(e)));
    element.addEventListener("beforeinput", (e: InputEvent): void => this.beforeInput(e));
    element.addEventListener("input", (e: Event): void => this.afterInput(e as InputEvent), { capture: true });
    this.sync();
  }

  /** Shows the text of an owner, such as a chat, with that owner's history. Without one, the history is empty. */
  load(text: string, owner: object = {}): void {
    if (this.field.value !== text) this.field.value = text;
    this.steps = this.byOwner.get(owner) ?? { undo: [], redo: [], text };
    this.byOwner.set(owner, this.steps);
    this.before = null;
    this.typing = "";
    this.sync();
  }

  /** Clears the history if a script has assigned the text, as when a message was sent. */
  private sync(): void {
    if (this.steps.text === this.field.value) return;

    Object.assign(this.steps, { undo: [], redo: [], text: this.field.value });
    this.typing = "";
  }

  private snapshot(): Snapshot {
    const { value, selectionStart, selectionEnd } = this.field;
    return { text: value, start: selectionStart ?? value.length, end: selectionEnd ?? value.length };
  }

  private intercept(e: Event, direction: Direction | undefined): void {
    if (!direction || !e.cancelable) return;

    e.preventDefault();
    this.sync();
    this.move(direction);
  }

  private beforeInput(e: InputEvent): void {
    this.sync();
    if (directions[e.inputType]) {
      this.intercept(e, directions[e.inputType]);
      return;
    }

    const now = this.snapshot();
    const keystroke = /^(insertText|deleteContent)/.test(e.inputType) && (e.data?.length ?? 0) <= 2;
    const inPlace = now.start === this.caret && now.end === this.caret;
    const continues = e.inputType === this.typing && (e.isComposing || (keystroke && inPlace));
    this.before = continues ? null : now;
    this.typing = keystroke || e.isComposing ? e.inputType : "";
  }

  private afterInput(e: InputEvent): void {
    const direction = directions[e.inputType];
    if (direction) {
      // The browser has applied its own history without a cancellable event.
      this.field.value = this.steps.text;
      this.move(direction);
      return;
    }
    if (this.field.value === this.steps.text) return;

    if (this.before) this.steps.undo = [...this.steps.undo, this.before].slice(-maxSteps);
    this.before = null;
    this.steps.redo = [];
    this.steps.text = this.field.value;
    this.caret = this.snapshot().end;
  }

  private move(direction: Direction): void {
    const target = this.steps[direction].pop();
    if (!target) return;

    this.steps[direction === "undo" ? "redo" : "undo"].push(this.snapshot());
    this.steps.text = target.text;
    this.typing = "";

    this.field.value = target.text;
    if (this.field.selectionStart !== null) this.field.setSelectionRange(target.start, target.end);
    this.field.dispatchEvent(new Event("input", { bubbles: true }));
  }
}
