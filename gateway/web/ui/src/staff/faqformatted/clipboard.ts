// SPDX-License-Identifier: Apache-2.0

// Copying, pasting and dragging. Foreign HTML never enters the page: it becomes Markdown, which the server renders.

import { kept } from "../../board/kept";
import { newId } from "../../shared/api";
import { setText } from "../../shared/dom";
import { pastedFiles } from "../../shared/file";
import { convertPaste } from "../../textbox/paste";
import { reportPictures } from "../../textbox/textbox";
import { renderForEditor } from "../faqconvert";
import { deleteSelection, deleteWholeLines, selectsWholeLines } from "./deletion";
import type { Editor } from "./editor";
import { copySelection, type Fragment, plainFragment, plainText } from "./fragment";
import { insertFragment, resolvePlaceholder } from "./insertion";
import {
  boxOf,
  compare,
  isBlank,
  isCollapsed,
  objectChar,
  randomId,
  type State,
  withCaret,
  withLines,
  withoutFinalBreak,
} from "./model";
import { positionAtPointer, readRange } from "./positions";
import { readLines } from "./read";
import { renderLines } from "./render";
import { insertSpans } from "./typing";

/** A copy from the editor. Its HTML carries the ID, since converting that would lose pictures and links to FAQs. */
interface Copy {
  id: string;
  fragment: Fragment;
}

const keptCopy = "faq-copy"; // for pasting into another FAQ

/** Returns text on one line if all of it is embed code, which the server renders as a link. Otherwise it returns null. */
function asEmbedCode(text: string): string | null {
  const line = text.trim().replace(/\s+/g, " ");
  const isMarkup = line.startsWith("<") && line.endsWith(">");
  return isMarkup && /<(iframe|video|audio|embed)[ >]/i.test(line) ? line : null;
}

function removeSelection(state: State): State {
  return selectsWholeLines(state) ? deleteWholeLines(state) : deleteSelection(withoutFinalBreak(state));
}

/** Moves the selection's content to another state's caret. Both have the same lines. */
function move(source: State, target: State): State {
  const fragment = copySelection(source);
  if (compare(target.from, source.from) < 0)
    return insertFragment({ ...target, lines: removeSelection(source).lines }, fragment);
  if (compare(target.from, source.to) <= 0) return source;

  const inserted = insertFragment(target, fragment);
  const removed = removeSelection({ ...withoutFinalBreak(source), lines: inserted.lines });
  return inserted.from.line === source.to.line ? removed : withLines(inserted, removed.lines);
}

export class Clipboard {
  private copy: Copy | null = null;
  private cut: { before: State; after: State } | null = null;
  private dragged: State | null = null;
  private pending: Promise<unknown> = Promise.resolve();

  /** note shows messages about a paste. */
  constructor(
    private readonly editor: Editor,
    private readonly note: HTMLElement,
  ) {
    const { root } = editor;
    root.addEventListener("copy", (e: ClipboardEvent): void => this.onCopy(e, false));
    root.addEventListener("cut", (e: ClipboardEvent): void => this.onCopy(e, true));
    root.addEventListener("paste", (e: ClipboardEvent): void => this.onPaste(e));
    root.addEventListener("dragstart", (e: DragEvent): void => this.onDragStart(e));
    root.addEventListener("drop", (e: DragEvent): void => this.onDrop(e));
    root.addEventListener("dragend", (): void => {
      this.dragged = null;
    });

    // Otherwise the page takes a dragged picture for a file to upload.
    root.addEventListener("dragover", (e: DragEvent): void => {
      if (this.dragged) e.stopPropagation();
    });
  }

  /** Resolves when no paste is waiting for the server. */
  async settled(): Promise<void> {
    await this.pending;
  }

  private onCopy(e: ClipboardEvent, cuts: boolean): void {
    const state = this.editor.current();
    if (isCollapsed(state) || !e.clipboardData) return;

    const fragment = copySelection(state);
    this.copy = { id: newId(), fragment };
    kept.write(keptCopy, JSON.stringify(this.copy));

    const holder = renderLines(fragment.lines);
    holder.dataset.copy = this.copy.id;
    e.clipboardData.setData("text/html", holder.outerHTML);
    e.clipboardData.setData("text/plain", plainText(fragment));
    e.preventDefault();

    this.cut = null;
    if (!cuts) return;

    const replaced = this.editor.currentToReplace();
    this.editor.apply(replaced === state ? removeSelection(state) : replaced);
    this.cut = { before: state, after: this.editor.current() };
  }

  private onPaste(e: ClipboardEvent): void {
    e.preventDefault();
    if (!e.clipboardData) return;

    const html = e.clipboardData.getData("text/html");
    const copy = this.copy ?? (JSON.parse(kept.read(keptCopy) || "null") as Copy | null);
    const state = this.editor.currentToReplace();
    if (!copy || !html.includes(copy.id)) {
      if (pastedFiles(e).length === 0) this.insertForeign(state, e.clipboardData);
      return;
    }

    // Pasting where something was just cut puts it back exactly.
    const { before, after } = this.cut ?? {};
    const putsBack =
      before && after?.lines === state.lines && isCollapsed(state) && compare(after.from, state.from) === 0;
    const end = before && withoutFinalBreak(before).to;
    this.editor.apply(
      putsBack && end ? withCaret(before.lines, end.line, end.offset) : insertFragment(state, copy.fragment),
    );
  }

  private insertForeign(state: State, data: DataTransfer): void {
    const { text: converted, pictures } = convertPaste(data, "markdown");
    const inCodeBlock = boxOf(state.lines[state.from.line], "pre") !== undefined;
    const embedCode = inCodeBlock ? null : asEmbedCode(data.getData("text/plain"));
    const markdown = embedCode ?? converted;
    const plain = plainFragment(convertPaste(data, "plain").text ?? data.getData("text/plain"));
    reportPictures(this.note, pictures);

    if (!markdown) {
      this.editor.apply(insertFragment(state, plain));
      return;
    }

    const placeholder = randomId();
    this.editor.apply(insertSpans(state, [{ text: objectChar, marks: {}, placeholder }]));

    const finish = async (): Promise<void> => {
      const rendered = await renderForEditor(markdown);
      if (!rendered) setText(this.note, "Pasted as plain text, because the desk couldn’t format it.");

      const lines = rendered ? readLines(rendered.content) : [];
      const fragment = lines.every(isBlank) ? plain : { lines };
      await this.editor.rewrite((at: State): State => resolvePlaceholder(at, placeholder, fragment));
    };
    this.pending = Promise.all([this.pending, finish()]);
  }

  private onDragStart(e: DragEvent): void {
    const state = this.editor.current();
    if (!(e.target instanceof HTMLImageElement)) {
      this.dragged = isCollapsed(state) ? null : state;
      if (!this.dragged) e.preventDefault(); // a link that is not selected
      return;
    }

    const range = new Range();
    range.selectNode(e.target);
    const picture = readRange(this.editor.root, range);
    const isSelected = picture && compare(state.from, picture.from) <= 0 && compare(picture.to, state.to) <= 0;
    this.dragged = isSelected ? state : { ...state, ...picture };
  }

  private onDrop(e: DragEvent): void {
    const { editor, dragged } = this;
    this.dragged = null;
    e.preventDefault();

    const at = positionAtPointer(editor.root, e) ?? editor.current().to;
    const target = withCaret(editor.lines, at.line, at.offset);
    editor.run((): State => target);

    if (dragged?.lines === editor.lines) {
      e.stopPropagation();
      editor.apply(e.ctrlKey || e.altKey ? insertFragment(target, copySelection(dragged)) : move(dragged, target));
    } else if (e.dataTransfer && !e.dataTransfer.types.includes("Files")) {
      this.insertForeign(target, e.dataTransfer);
    }
  }
}
