// SPDX-License-Identifier: Apache-2.0

// The formatted editor: a ProseMirror view with this directory's schema and rules.

import { closeHistory, history } from "prosemirror-history";
import type { Node } from "prosemirror-model";
import { EditorState, Plugin, type Transaction } from "prosemirror-state";
import { tableEditing } from "prosemirror-tables";
import { ReplaceStep } from "prosemirror-transform";
import { EditorView } from "prosemirror-view";
import { Clipboard } from "./clipboard";
import { asCommand, keys } from "./keys";
import { type Edit, isBlank } from "./lines";
import { linkTyping, stylesAt } from "./links";
import { applyTypedMarker } from "./listmarkers";
import { repair } from "./repair";
import { fromHTML, nodes, schema, toHTML } from "./schema";

/** ProseMirror reads the end of a composition within this time. */
const compositionDelayMs = 30;

const isComposed = (tr: Transaction): boolean => Boolean(tr.getMeta("composition") ?? tr.getMeta("startsComposition"));

/** Returns the name of a transaction's undo step. Adjacent edits with the same name share one, unless it is "". */
function undoStepOf(tr: Transaction): string {
  if (isComposed(tr)) return "typing";
  if (tr.getMeta("uiEvent") !== "input" || !tr.docChanged) return tr.getMeta("undoStep") ?? "";
  return tr.steps.some((step): boolean => step instanceof ReplaceStep && step.slice.size > 0) ? "typing" : "deleting";
}

/** Scrolls the caret's line into view, unless it is too tall. Unlike ProseMirror, this keeps it clear of the sticky Save bar. */
function revealLine(view: EditorView): boolean {
  const { $head } = view.state.selection;
  const line = $head.parent.isTextblock ? view.nodeDOM($head.before()) : null;
  if (!(line instanceof Element) || line.clientHeight >= view.dom.clientHeight) return false;

  line.scrollIntoView({ block: "nearest" });
  return true;
}

/** Returns an edit after which bold and italics are still switched on or off. */
function keepingStyles(edit: Edit): Edit {
  return (tr: Transaction): unknown => {
    const styles = stylesAt(tr);
    const result = edit(tr);
    if (tr.docChanged && tr.selection.empty && !tr.storedMarksSet) tr.ensureMarks(styles);
    return result;
  };
}

/** It dispatches "edit" when the document changes, and "select" when that or the selection may have. */
export class Editor extends EventTarget {
  readonly clipboard: Clipboard;
  private readonly view: EditorView;
  private readonly plugins: Plugin[];
  private serialized: { doc: Node; html: string } | null = null;
  private undoStep: string = "";

  /** note shows messages about a paste. */
  constructor(
    readonly root: HTMLElement,
    note: HTMLElement,
  ) {
    super();
    this.clipboard = new Clipboard(note, (): Promise<void> => this.afterComposition());

    // A repair would interrupt an input method, so it waits for the composition's end.
    const repairs = new Plugin({
      appendTransaction(all, _, state): Transaction | null {
        const isDue = all.some((tr: Transaction): boolean => tr.docChanged && !isComposed(tr));
        const tr = isDue ? repair(state.tr) : null;
        return tr?.docChanged ? tr : null;
      },
    });
    root.addEventListener("compositionend", (e: CompositionEvent): void => void this.finishComposition(e.data));

    const undo = history({ newGroupDelay: Number.POSITIVE_INFINITY });
    this.plugins = [linkTyping, keys(), this.clipboard.plugin, undo, repairs, tableEditing()];
    this.view = new EditorView(
      { mount: root },
      {
        state: EditorState.create({ schema }),
        handleScrollToSelection: revealLine,
        dispatchTransaction: (tr: Transaction): void => this.dispatch(tr),
      },
    );
  }

  get state(): EditorState {
    return this.view.state;
  }

  get isEmpty(): boolean {
    return isBlank(this.state.doc);
  }

  /** The HTML for markdown.FromEditor. Its links are right even during a composition. */
  get html(): string {
    const { doc, tr } = this.state;
    if (this.serialized?.doc !== doc) this.serialized = { doc, html: toHTML(repair(tr).doc).innerHTML };
    return this.serialized.html;
  }

  /** Shows the server's HTML, or nothing, without a history. */
  load(content: ParentNode | null): void {
    this.show(content ? fromHTML(content) : nodes.doc.create(null, nodes.line.create()));
  }

  /** Shows a document from the JSON for state.doc, without a history. */
  restore(json: unknown): void {
    this.show(schema.nodeFromJSON(json));
  }

  /** Takes the focus, and scrolls to the caret. */
  focus(): void {
    this.view.focus();
    this.view.dispatch(this.state.tr.scrollIntoView());
  }

  /** Runs a command of the toolbar or a dialog, and takes the focus back. */
  run(edit: Edit): void {
    this.view.focus();
    asCommand(keepingStyles(edit))(this.state, this.view.dispatch);
  }

  private show(loaded: Node): void {
    const { doc } = repair(EditorState.create({ doc: loaded }).tr);
    this.view.updateState(EditorState.create({ doc, plugins: this.plugins }));
    this.dispatchEvent(new Event("edit"));
    this.dispatchEvent(new Event("select"));
  }

  private dispatch(tr: Transaction): void {
    const { doc } = this.state;
    const step = undoStepOf(tr);
    if (tr.getMeta("addToHistory") !== false) {
      if (step === "" || step !== this.undoStep) closeHistory(tr);
      this.undoStep = step;
    }

    this.view.updateState(this.state.apply(tr));
    if (this.state.doc !== doc) this.dispatchEvent(new Event("edit"));
    this.dispatchEvent(new Event("select"));
    if (step === "typing" && !isComposed(tr)) this.applyMarker();
  }

  /** Starts a list if the caret follows a marker. That is a step of its own, so Undo brings the text back. */
  private applyMarker(): void {
    asCommand(keepingStyles(applyTypedMarker))(this.state, this.view.dispatch);
  }

  private async afterComposition(): Promise<void> {
    while (this.view.composing) await new Promise((resolve): number => setTimeout(resolve, compositionDelayMs));
  }

  private async finishComposition(text: string): Promise<void> {
    await new Promise((resolve): number => setTimeout(resolve, compositionDelayMs));
    if (this.view.composing) return;

    const tr = repair(this.state.tr);
    if (tr.docChanged) this.view.dispatch(tr.setMeta("addToHistory", false));
    if (text.endsWith(" ") && this.undoStep === "typing") this.applyMarker();
  }
}
