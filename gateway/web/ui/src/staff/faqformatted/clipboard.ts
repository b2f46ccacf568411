// SPDX-License-Identifier: Apache-2.0

// Copying, pasting and dragging. Foreign HTML never enters the page: it becomes Markdown, which the server renders.

import { Fragment } from "prosemirror-model";
import { type EditorState, Plugin, PluginKey, type Transaction } from "prosemirror-state";
import { CellSelection } from "prosemirror-tables";
import { Decoration, DecorationSet, type EditorView } from "prosemirror-view";
import { kept } from "../../board/kept";
import { newId } from "../../shared/api";
import { setText } from "../../shared/dom";
import { pastedFiles } from "../../shared/file";
import { convertPaste } from "../../textbox/paste";
import { reportPictures } from "../../textbox/textbox";
import { renderForEditor } from "../faqconvert";
import { type Clip, copySelection, insertClip, plainClip, plainText } from "./clip";
import { includesBreak, readSelection, typeText } from "./keys";
import { clearSelection, isBlank, removeLines, selectsWholeLines, setCaret, withoutFinalBreak } from "./lines";
import { fromHTML, nodes, schema, toHTML } from "./schema";
import { removeRows } from "./tables";

/** A copy from the editor. Its HTML carries the ID, since converting that would lose pictures and links to FAQs. */
interface Copy {
  id: string;
  blocks: unknown; // as JSON
  whole: boolean;
}

/** The position of each paste that waits for the server. Its ID also names its undo step. */
type Places = ReadonlyMap<string, number>;

const keptCopy = "faq-copy"; // for pasting into another FAQ
const places = new PluginKey<Places>("pastes");

function placeholder(): HTMLElement {
  const element = document.createElement("span");
  element.dataset.placeholder = "";
  return element;
}

/** Returns text on one line if all of it is embed code, which the server renders as a link. Otherwise it returns null. */
function asEmbedCode(text: string): string | null {
  const line = text.trim().replace(/\s+/g, " ");
  const isMarkup = line.startsWith("<") && line.endsWith(">");
  return isMarkup && /<(iframe|video|audio|embed)[ >]/i.test(line) ? line : null;
}

function removeSelection(tr: Transaction): Transaction {
  if (!selectsWholeLines(tr.selection)) clearSelection(tr);
  else if (tr.selection instanceof CellSelection) removeRows(tr);
  else removeLines(tr);
  return tr;
}

/** Removes what was cut. A line stays if only its text was selected, or the next key would act on its neighbour. */
function cutSelection(tr: Transaction): Transaction {
  if (tr.selection instanceof CellSelection || includesBreak(tr.selection)) return removeSelection(tr);

  clearSelection(tr);
  return tr;
}

/** Moves or copies the selection to where it is dropped. */
function dropSelection(view: EditorView, target: number, moves: boolean): void {
  const { tr, selection } = view.state;
  if (selection.empty || selection.ranges.some(({ $from, $to }): boolean => $from.pos <= target && target <= $to.pos))
    return;

  setCaret(tr, target);
  insertClip(tr, copySelection(selection));

  if (moves) {
    const caret = tr.selection.from;
    const inserted = tr.steps.length;
    const source = withoutFinalBreak(selection).map(tr.doc, tr.mapping);

    // Items go beside the target's item, which can be within the selection. Removing that would remove them too.
    const isIntact = copySelection(source).blocks.eq(copySelection(selection).blocks);
    if (isIntact) removeSelection(tr.setSelection(source));
    setCaret(tr, tr.mapping.slice(inserted).map(caret), -1);
  }
  view.focus();
  view.dispatch(tr);
}

export class Clipboard {
  private copy: Copy | null = null;
  private cut: { before: EditorState; after: EditorState } | null = null;
  private pending: Promise<unknown> = Promise.resolve();

  readonly plugin: Plugin<Places> = new Plugin<Places>({
    key: places,
    state: {
      init: (): Places => new Map(),
      apply: (tr: Transaction, old: Places): Places =>
        tr.getMeta(places) ?? new Map([...old].map(([id, pos]) => [id, tr.mapping.map(pos, -1)])),
    },
    props: {
      decorations(state: EditorState): DecorationSet {
        const waiting = [...(places.getState(state) ?? [])];
        return DecorationSet.create(
          state.doc,
          waiting.map(([key, pos]) => Decoration.widget(pos, placeholder, { key, side: -1 })),
        );
      },
      handleDOMEvents: {
        copy: (view, e): void => this.onCopy(view, e),
        cut: (view, e): void => this.onCopy(view, e),
        paste: (view, e): void => this.onPaste(view, e),
        drop: (view, e): void => this.onDrop(view, e),
        dragstart: readSelection,
        dragover(view, e): void {
          if (view.dragging) e.stopPropagation(); // or the page takes a dragged picture for a file to upload
        },
      },
      handleDrop(view, e, slice, moved): boolean {
        const target = view.posAtCoords({ left: e.clientX, top: e.clientY });
        const isPicture = slice.size === 1 && slice.content.firstChild?.type === nodes.picture;
        if (target && !isPicture) dropSelection(view, target.pos, Boolean(moved));
        return !isPicture;
      },
    },
  });

  /** note shows messages about a paste. afterComposition resolves when no input method is composing. */
  constructor(
    private readonly note: HTMLElement,
    private readonly afterComposition: () => Promise<void>,
  ) {}

  /** Resolves when no paste is waiting for the server. */
  async settled(): Promise<void> {
    await this.pending;
  }

  private onCopy(view: EditorView, e: ClipboardEvent): void {
    readSelection();
    const before = view.state;
    if (before.selection.empty || !e.clipboardData) return;

    const { blocks, whole } = copySelection(before.selection);
    this.copy = { id: newId(), blocks: blocks.toJSON(), whole };
    kept.write(keptCopy, JSON.stringify(this.copy));

    const holder = toHTML(nodes.doc.create(null, blocks));
    holder.dataset.copy = this.copy.id;
    e.clipboardData.setData("text/html", holder.outerHTML);
    e.clipboardData.setData("text/plain", plainText(blocks));
    e.preventDefault();

    if (e.type === "cut") view.dispatch(cutSelection(before.tr).scrollIntoView());
    this.cut = e.type === "cut" ? { before, after: view.state } : null;
  }

  private onPaste(view: EditorView, e: ClipboardEvent): void {
    e.preventDefault();
    if (!e.clipboardData) return;

    readSelection();
    const copy = this.copy ?? (JSON.parse(kept.read(keptCopy) || "null") as Copy | null);
    if (!copy?.blocks || !e.clipboardData.getData("text/html").includes(copy.id)) {
      if (pastedFiles(e).length === 0) this.insertForeign(view, e.clipboardData);
      return;
    }

    // Pasting where something was just cut puts it back exactly.
    const { tr, doc, selection } = view.state;
    if (this.cut?.after.doc === doc && this.cut.after.selection.eq(selection)) {
      const { before } = this.cut;
      tr.replaceWith(0, doc.content.size, before.doc.content);
      setCaret(tr, withoutFinalBreak(before.selection).to, -1);
      view.dispatch(tr.scrollIntoView());
    } else {
      this.insert(view, { blocks: Fragment.fromJSON(schema, copy.blocks), whole: copy.whole });
    }
  }

  /** Replaces the selection. Unformatted words are inserted as if they were typed. */
  private insert(view: EditorView, clip: Clip): void {
    const { tr } = view.state;
    const line = clip.blocks.childCount === 1 && !clip.whole ? clip.blocks.child(0) : null;
    const words = line?.type === nodes.line && line.childCount === 1 ? line.child(0) : null;

    if (words?.text && words.marks.length === 0) {
      typeText(tr, view.state, words.text);
    } else {
      clearSelection(tr);
      insertClip(tr, clip);
    }
    view.dispatch(tr.scrollIntoView());
  }

  private onDrop(view: EditorView, e: DragEvent): void {
    if (view.dragging) {
      e.stopPropagation();
      return;
    }

    e.preventDefault();
    const { tr, selection } = view.state;
    setCaret(tr, view.posAtCoords({ left: e.clientX, top: e.clientY })?.pos ?? selection.to);
    view.focus();
    view.dispatch(tr);
    if (e.dataTransfer && !e.dataTransfer.types.includes("Files")) this.insertForeign(view, e.dataTransfer);
  }

  private insertForeign(view: EditorView, data: DataTransfer): void {
    const { text: converted, pictures } = convertPaste(data, "markdown");
    const inCodeBlock = view.state.selection.$from.node(-1)?.type === nodes.pre;
    const markdown = (inCodeBlock ? null : asEmbedCode(data.getData("text/plain"))) ?? converted;
    const plain = plainClip(convertPaste(data, "plain").text ?? data.getData("text/plain"));
    reportPictures(this.note, pictures);

    if (!markdown) {
      this.insert(view, plain);
      return;
    }

    const id = newId();
    const { tr } = view.state;
    clearSelection(tr);
    const waiting = places.getState(view.state.apply(tr));
    view.dispatch(tr.setMeta(places, new Map(waiting).set(id, tr.selection.from)).setMeta("undoStep", id));
    this.pending = Promise.all([this.pending, this.finish(view, id, markdown, plain)]);
  }

  /** Inserts a paste in its place once the server has rendered it. The user may have typed on. */
  private async finish(view: EditorView, id: string, markdown: string, plain: Clip): Promise<void> {
    const rendered = await renderForEditor(markdown);
    await this.afterComposition();

    const { tr, selection } = view.state;
    const pos = places.getState(view.state)?.get(id);
    if (pos === undefined) return; // another answer has been loaded
    if (!rendered) setText(this.note, "Pasted as plain text, because the desk couldn’t format it.");

    const doc = rendered && fromHTML(rendered.content);
    setCaret(tr, pos);
    insertClip(tr, doc && !isBlank(doc) ? { blocks: doc.content, whole: false } : plain);
    if (selection.empty && selection.from === pos) tr.scrollIntoView();
    else tr.setSelection(selection.map(tr.doc, tr.mapping));

    // A later paste at the same place follows this one.
    const waiting = new Map<string, number>();
    for (const [other, at] of places.getState(view.state) ?? [])
      if (other !== id) waiting.set(other, tr.mapping.map(at));
    view.dispatch(tr.setMeta(places, waiting).setMeta("undoStep", id));
  }
}
