// SPDX-License-Identifier: Apache-2.0

// Bold and italics that switch on and off as in a word processor.

import { bold, italic, type Style, underscored } from "../textbox/emphasis";
import { replaceRange } from "../textbox/textbox";
import { type Edit, Line, lineRange } from "./faqline";

/**
 * A span that the user is typing in, between two markers. Until it is finished it may be empty or end
 * in a space, which Markdown does not allow.
 */
interface OpenSpan {
  style: Style;
  marker: string; // the first; the second is its mirror image
  head: string; // the field's text before the first marker
  tail: string; // and after the second
  existed: boolean; // the user is editing it, so it stays as written unless that has broken it
}

/** Returns the smallest replacement that turns one text into another. */
function difference(from: string, to: string): Edit {
  const shorter = Math.min(from.length, to.length);
  let start = 0;
  let kept = 0;
  while (start < shorter && from[start] === to[start]) start++;
  while (start + kept < shorter && from.at(-kept - 1) === to.at(-kept - 1)) kept++;
  return { text: to.slice(start, to.length - kept), start, end: from.length - kept };
}

function mirrored(marker: string): string {
  return [...marker].reverse().join("");
}

export class Emphasis {
  private span: OpenSpan | null = null;
  private readonly styles: Style;

  /** A field that is not Markdown is a ticket reply, which has its own italics and may be plain text. */
  constructor(
    private readonly field: HTMLTextAreaElement,
    isMarkdown: boolean,
  ) {
    this.styles = isMarkdown ? bold | italic : bold | underscored;
    if (isMarkdown) field.addEventListener("beforeinput", (e: InputEvent): void => this.reopen(e));
    for (const type of ["keyup", "click"]) field.addEventListener(type, (): void => this.finishIfLeft());
    field.form?.addEventListener("submit", (): void => this.finish(), true);

    const beforePaste = (e: ClipboardEvent): void => {
      if (!/^.+$/.test(e.clipboardData?.getData("text/plain") ?? "")) this.finish(); // more than a few words
    };
    field.addEventListener("paste", beforePaste, true);
  }

  /** The field's text as it will be saved. */
  get text(): string {
    return this.finished()?.text ?? this.field.value;
  }

  /** The style of the selection, or of what is typed next. */
  get style(): Style {
    if (this.span && this.typed() !== null) return this.span.style;

    const { line, offset } = this.caretLine();
    return line.styleOf(this.field.selectionStart - offset, this.field.selectionEnd - offset);
  }

  /** Reports whether the user is typing in a span. */
  get isOpen(): boolean {
    return this.typed() !== null;
  }

  /** Reports whether the caret is between two markers with nothing else. */
  get isEmpty(): boolean {
    return this.typed() === "";
  }

  /** Turns a style on or off for the selection, or else for what is typed next. */
  toggle(style: Style): void {
    const { selectionStart, selectionEnd, value } = this.field;
    if (value.slice(selectionStart, selectionEnd).trim() === "") {
      this.field.setSelectionRange(selectionEnd, selectionEnd);
      this.switchTo(this.style ^ style);
    } else {
      this.finish();
      this.toggleSelection(style);
    }
  }

  /** Gives what is typed next a style. */
  switchTo(style: Style): void {
    this.stepOut();

    const change = style ^ this.style;
    if (change === 0) return;

    const { selectionStart: caret, value } = this.field;
    const marker = (change & bold ? "**" : "") + (change & italic ? "*" : "") + (change & underscored ? "_" : "");
    replaceRange(this.field, marker + mirrored(marker));
    this.field.setSelectionRange(caret + marker.length, caret + marker.length);
    this.span = { style, marker, head: value.slice(0, caret), tail: value.slice(caret), existed: false };
  }

  /** Finishes the open span, and moves the caret past the markers of a span that ends at it. */
  stepOut(): void {
    this.finish();
    if (this.field.selectionStart !== this.field.selectionEnd) return;

    const { line, offset } = this.caretLine();
    const caret = offset + line.skipClosers(this.field.selectionStart - offset);
    this.field.setSelectionRange(caret, caret);
  }

  /** Inserts a line break and what follows it. A span around the caret continues after them. */
  breakLine(text: string): void {
    const { line, offset, end } = this.caretLine();
    if (this.style === 0 || this.field.selectionStart !== this.field.selectionEnd) {
      replaceRange(this.field, text);
      return;
    }

    const edit = line.insert(this.field.selectionStart - offset, new Line(text, 0), 0);
    replaceRange(this.field, edit.text, offset, end);
    this.field.setSelectionRange(offset + edit.end, offset + edit.end);
  }

  /** Moves the open span's markers to where they count. It belongs to the undo step of the typing. */
  finish(): void {
    const result = this.finished();
    const atEnd = this.caretPastText() >= 0 && this.caretPastText() <= (this.span?.marker.length ?? 0);
    this.span = null;
    if (!result) return;

    const { text, start, end } = difference(this.field.value, result.text);
    this.field.setRangeText(text, start, end, "preserve");
    if (atEnd) this.field.setSelectionRange(result.end, result.end);
    this.field.dispatchEvent(new Event("input", { bubbles: true }));
  }

  /** Opens the existing span that the user starts to type in. */
  private reopen(e: InputEvent): void {
    if (this.isOpen || !/^(insertText|insertComposition|delete)/.test(e.inputType)) return;

    const { selectionStart, selectionEnd, value } = this.field;
    const { line, offset } = this.caretLine();
    const found = line.spanAround(selectionStart - offset, selectionEnd - offset);
    if (!found) return;

    const { start, end, marker } = found;
    const head = value.slice(0, offset + start - marker.length);
    this.span = { style: this.style, marker, head, tail: value.slice(offset + end + marker.length), existed: true };
  }

  private finishIfLeft(): void {
    const typed = this.typed();
    if (typed === null || this.caretPastText() > 0 || this.caretPastText() < -typed.length) this.finish();
  }

  /** Returns how far the caret is beyond the open span's text. */
  private caretPastText(): number {
    const { value, selectionEnd } = this.field;
    return selectionEnd - (value.length - (this.span ? this.span.tail.length + this.span.marker.length : 0));
  }

  /** Returns the open span's text, or null if there is none or the text around it has changed. */
  private typed(): string | null {
    if (!this.span) return null;

    const { value } = this.field;
    const before = this.span.head + this.span.marker;
    const after = mirrored(this.span.marker) + this.span.tail;
    const intact = value.startsWith(before) && value.slice(before.length).endsWith(after);
    return intact ? value.slice(before.length, value.length - after.length) : null;
  }

  /** Returns the whole text with the open span finished, or null if there is nothing to finish. */
  private finished(): Edit | null {
    const typed = this.typed();
    if (!this.span || typed === null) return null;
    if (this.span.existed && typed !== "" && typed === typed.trim()) return null;

    const { head, tail, style } = this.span;
    const around = head + tail;
    if (typed === "") return { text: around, start: head.length, end: head.length };

    const [start, end] = lineRange(around, head.length);
    const line = new Line(around.slice(start, end), this.styles);
    const edit = line.insert(head.length - start, new Line(typed, this.styles), style);
    return {
      text: around.slice(0, start) + edit.text + around.slice(end),
      start: start + edit.start,
      end: start + edit.end,
    };
  }

  private caretLine(): { line: Line; offset: number; end: number } {
    const [offset, end] = lineRange(this.field.value, this.field.selectionStart);
    return { line: new Line(this.field.value.slice(offset, end), this.styles), offset, end };
  }

  /** Styles each selected line by itself, since no span may cross a list item. */
  private toggleSelection(style: Style): void {
    const { selectionStart, selectionEnd, value } = this.field;
    const [start, end] = lineRange(value, selectionStart, selectionEnd);

    let offset = start;
    const lines = value
      .slice(start, end)
      .split("\n")
      .map((text: string): { line: Line; from: number; to: number } => {
        const from = Math.max(0, selectionStart - offset);
        const to = Math.min(text.length, selectionEnd - offset);
        offset += text.length + 1;
        return { line: new Line(text, this.styles), from, to };
      });

    const on = !lines.every(({ line, from, to }): boolean => line.has(style, from, to));
    const edits = lines.map(({ line, from, to }): Edit => line.set(style, on, from, to));
    const text = edits.map((edit: Edit): string => edit.text).join("\n");
    const lastLine = start + text.lastIndexOf("\n") + 1;

    replaceRange(this.field, text, start, end);
    this.field.setSelectionRange(start + (edits[0]?.start ?? 0), lastLine + (edits.at(-1)?.end ?? 0));
  }
}
