// SPDX-License-Identifier: Apache-2.0

// Typing, and the keys whose meaning depends on the list, table or line at the caret.

import { selectAll } from "prosemirror-commands";
import { redo, undo } from "prosemirror-history";
import { keydownHandler } from "prosemirror-keymap";
import type { Node } from "prosemirror-model";
import { type Command, type EditorState, Plugin, type Selection, type Transaction } from "prosemirror-state";
import { cellAround, goToNextCell } from "prosemirror-tables";
import type { EditorView } from "prosemirror-view";
import { insertClip, plainClip } from "./clip";
import {
  atLineEnd,
  clearSelection,
  containerOf,
  type Edit,
  isBlank,
  isPictureLine,
  joinLines,
  liftLine,
  removeLines,
  runCommand,
  selectsWholeLines,
  setCaret,
  splitLine,
  startsItem,
  withoutFinalBreak,
} from "./lines";
import { linkTypedText, prepareMarks, stylesAt } from "./links";
import { changeLevel, outdent } from "./lists";
import { followsPicture } from "./pictures";
import { nodes, schema } from "./schema";
import { addRow, isInEmptyRow, removeRows } from "./tables";

/** Returns a command that dispatches an edit, if that applies. */
export function asCommand(edit: Edit): Command {
  return (state, dispatch): boolean => {
    const { tr } = state;
    if (edit(tr) === false) return false;

    dispatch?.(tr.scrollIntoView());
    return true;
  };
}

/** Makes ProseMirror read the selection now. A busy browser reports a change only after the next input. */
export function readSelection(): void {
  document.dispatchEvent(new Event("selectionchange"));
}

/** Replaces the state's selection with text that has no line breaks. */
export function typeText(tr: Transaction, state: EditorState, text: string): void {
  const styles = stylesAt(state);
  const { from, to } = withoutFinalBreak(state.selection);
  clearSelection(tr);
  if (followsPicture(state.selection)) splitLine(tr);

  const start = tr.selection.from;
  tr.insert(start, schema.text(text, styles));
  if (start === from) linkTypedText(tr, state, from, to, text);
}

const isInQuoteOrCode = ({ $from }: Selection): boolean => [nodes.quote, nodes.pre].includes(containerOf($from).type);

/** Starts a new item, which takes the rest of the current one. An item keeps the pictures below its text. */
function splitItem(tr: Transaction): void {
  const { $from } = tr.selection;
  if ($from.parentOffset === 0 && !startsItem($from)) {
    tr.split($from.before());
    return;
  }

  while (atLineEnd(tr.selection.$from) && isPictureLine(tr.doc.nodeAt(tr.selection.from + 1))) {
    setCaret(tr, tr.doc.resolve(tr.selection.from + 2).end());
  }
  splitLine(tr, 2);
}

/** Handles Enter, or Shift+Enter if withinItem is set. Bold and italics stay switched on. */
function breakLine(tr: Transaction, withinItem: boolean): void {
  const styles = stylesAt(tr);
  clearSelection(tr);

  const { $from } = tr.selection;
  const container = containerOf($from);
  const endsItem = container.type === nodes.li && !withinItem;
  const isLast = $from.indexAfter(-1) === container.childCount;

  if (endsItem && isBlank($from.parent) && startsItem($from)) outdent(tr);
  else if (endsItem) splitItem(tr);
  else if (isInQuoteOrCode(tr.selection) && isLast && isBlank($from.parent)) liftLine(tr, $from);
  else splitLine(tr);
  tr.ensureMarks(styles);
}

const tripleClicked = new WeakSet<Selection>();

/** Reports whether a selection includes the break after its last line. A triple click counts as doing so. */
export const includesBreak = (selection: Selection): boolean =>
  tripleClicked.has(selection) || withoutFinalBreak(selection) !== selection;

/** Handles Backspace and Delete, except within a line, where the browser knows what a character or word is. */
function erase(tr: Transaction, direction: -1 | 1): boolean {
  const { selection } = tr;
  const { $from } = selection;

  if (includesBreak(selection) && selectsWholeLines(selection)) {
    removeLines(tr);
  } else if (!selection.empty) {
    const styles = stylesAt(tr);
    clearSelection(tr, selection);
    if ($from.parent.isTextblock) tr.ensureMarks(styles);
  } else if (direction < 0 ? $from.parentOffset > 0 : !atLineEnd($from)) {
    return false;
  } else if (direction < 0 && startsItem($from)) {
    outdent(tr);
  } else if (direction < 0 && isInQuoteOrCode(selection) && $from.index(-1) === 0) {
    liftLine(tr, $from);
  } else {
    joinLines(tr, direction);
  }
  return true;
}

/** Handles Tab and Shift+Tab. It returns false if the key leaves the editor. */
function pressTab(tr: Transaction, forwards: boolean): boolean {
  const { $from, empty } = tr.selection;
  if (cellAround($from)) {
    if (runCommand(tr, goToNextCell(forwards ? 1 : -1))) return true;
    if (!forwards || isInEmptyRow(tr.selection)) return false;

    addRow(tr);
    return true;
  }

  if (!empty || $from.parentOffset > 0 || !startsItem($from)) return false;
  return (forwards || $from.node(-3).type === nodes.li) && changeLevel(tr, forwards);
}

/** Takes over the input that the browser would get wrong. It inserts ordinary letters itself, to check their spelling. */
function onBeforeInput(view: EditorView, e: InputEvent): void {
  if (!e.cancelable || view.composing) return;

  readSelection();
  const { state } = view;
  const { tr, selection } = state;
  const text = e.inputType === "insertText" ? (e.data ?? "") : "";

  if (e.inputType === "insertLineBreak" || text === "\n") {
    breakLine(tr, text === "");
  } else if (/[\n\r\t]/.test(text)) {
    clearSelection(tr);
    insertClip(tr, plainClip(text));
  } else if (text && (!selection.empty || followsPicture(selection))) {
    typeText(tr, state, text);
    tr.setMeta("uiEvent", "input");
  } else {
    return;
  }
  e.preventDefault();
  view.dispatch(tr.scrollIntoView());
}

/** Clears the selection, and sets the marks for the composed text. Changing those later would end the composition. */
function onCompositionStart(view: EditorView): void {
  readSelection();
  const { state } = view;
  const { tr } = state;
  clearSelection(tr);
  prepareMarks(tr, state);
  if (tr.docChanged || tr.storedMarksSet) view.dispatch(tr.setMeta("startsComposition", true));
}

export function keys(): Plugin {
  let withNewRow: Node | null = null; // the document after Tab last added a row

  const eraseTowards = (direction: -1 | 1): Command => asCommand((tr: Transaction): boolean => erase(tr, direction));

  const bindings: Record<string, Command> = {
    Enter: asCommand((tr: Transaction): void => breakLine(tr, false)),
    "Shift-Enter": asCommand((tr: Transaction): void => breakLine(tr, true)),
    "Mod-a": selectAll,
    "Mod-z": undo,
    "Mod-y": redo,
    "Shift-Mod-z": redo,
  };
  for (const modifier of ["", "Shift-", "Mod-", "Alt-"]) bindings[`${modifier}Backspace`] = eraseTowards(-1);
  for (const modifier of ["", "Mod-", "Alt-"]) bindings[`${modifier}Delete`] = eraseTowards(1);
  const handleBindings = keydownHandler(bindings);

  /** Tabbing through a table leaves no empty row behind. */
  function handleTab(view: EditorView, forwards: boolean): boolean {
    const { doc, selection } = view.state;
    const stays = asCommand((tr: Transaction): boolean => pressTab(tr, forwards))(view.state, view.dispatch);

    if (stays && view.state.doc !== doc) withNewRow = view.state.doc;
    if (!stays && forwards && doc === withNewRow && isInEmptyRow(selection))
      asCommand(removeRows)(view.state, view.dispatch);
    return stays;
  }

  return new Plugin({
    props: {
      handleKeyDown(view: EditorView, e: KeyboardEvent): boolean {
        const isTab = (e.key === "Tab" || e.code === "Tab") && !e.ctrlKey && !e.altKey && !e.metaKey; // WebKitGTK has no key for Shift+Tab
        return isTab ? handleTab(view, !e.shiftKey) : handleBindings(view, e);
      },

      // This also keeps the selection to the line in a cell.
      handleTripleClick(view: EditorView): boolean {
        tripleClicked.add(view.state.selection);
        return true;
      },

      handleDOMEvents: {
        beforeinput: onBeforeInput,
        compositionstart: onCompositionStart,

        // ProseMirror would type over the final line break too, and into the last of several cells.
        keypress: (): boolean => true,
        click(_: EditorView, e: MouseEvent): void {
          if (e.target instanceof Element && e.target.closest("a")) e.preventDefault();
        },
      },
    },
  });
}
