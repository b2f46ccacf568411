// SPDX-License-Identifier: Apache-2.0

// Turns typing into edits. It relies on beforeinput, because phone keyboards may send no keys.

import { deleteBreakAfter, deleteBreakBefore, deleteWholeLines, selectsWholeLines } from "./deletion";
import type { Editor } from "./editor";
import { plainFragment } from "./fragment";
import { insertFragment } from "./insertion";
import { applyTypedMarker } from "./listmarkers";
import { isCollapsed, lineAt, type State, textOf, withoutFinalBreak } from "./model";
import { readRange } from "./positions";
import { toggleStyle } from "./styles";
import { breakLine, clearSelection, erase, followsPicture, insertText } from "./typing";

/** Returns the state with the characters selected that Backspace or Delete removes within the caret's line. */
function selectDeleted(editor: Editor, state: State, e: InputEvent): State {
  const { line, offset } = state.from;
  const target = readRange(editor.root, e.getTargetRanges()[0]);
  if (target?.from.line === line && target.to.line === line && target.from.offset < target.to.offset) {
    return { ...state, ...target };
  }

  const text = textOf(lineAt(state.lines, line));
  const backwards = e.inputType.endsWith("Backward");
  const [before, after] = e.inputType.includes("Word") ? [/\S*\s*$/u, /^\s*\S*/u] : [/.$/su, /^./su];
  const length = (backwards ? before.exec(text.slice(0, offset)) : after.exec(text.slice(offset)))?.[0].length ?? 0;
  return backwards
    ? { ...state, from: { line, offset: offset - length } }
    : { ...state, to: { line, offset: offset + length } };
}

function handleDelete(editor: Editor, e: InputEvent): void {
  const state = editor.current();
  const { lines, from, to } = state;

  if (!isCollapsed(state)) {
    const replaced = editor.currentToReplace();
    const includesBreak = editor.gesture === "triple-click" || (to.offset === 0 && to.line > from.line);
    if (replaced !== state) editor.apply(replaced);
    else if (includesBreak && selectsWholeLines(state)) editor.apply(deleteWholeLines(state));
    else editor.apply(erase(editor.gesture === "triple-click" ? withoutFinalBreak(state) : state));
    return;
  }

  const backwards = e.inputType.endsWith("Backward");
  if (backwards && from.offset === 0) editor.apply(deleteBreakBefore(state));
  else if (!backwards && from.offset === textOf(lineAt(lines, from.line)).length) editor.apply(deleteBreakAfter(state));
  else editor.apply(erase(selectDeleted(editor, state, e)), "deleting");
}

/** Starts a list if the caret follows a marker. That is a step of its own, so Undo brings the text back. */
function applyMarker(editor: Editor): void {
  const next = applyTypedMarker(editor.current());
  if (next) editor.apply(next);
}

/** Handles typed text, and reports whether the browser may insert it too. */
function handleText(editor: Editor, e: InputEvent): boolean {
  const text = e.data ?? e.dataTransfer?.getData("text/plain") ?? "";
  const state = editor.current();

  // A spelling correction or text substitution replaces something other than the selection.
  const target = readRange(editor.root, e.getTargetRanges()[0]);
  const corrects =
    target && (e.inputType === "insertReplacementText" || isCollapsed(state)) && !isCollapsed({ ...state, ...target });
  const replaced = corrects ? { ...state, ...target } : editor.currentToReplace();

  if (/[\n\r\t]/.test(text)) {
    editor.apply(text === "\n" ? breakLine(replaced) : insertFragment(replaced, plainFragment(text)));
  } else if (followsPicture(replaced)) {
    editor.apply(insertText(breakLine(replaced), text), "typing");
  } else if (corrects) {
    editor.apply({ ...insertText(replaced, text), marks: undefined });
  } else if (!isCollapsed(state) || text === "") {
    editor.apply(insertText(replaced, text), "typing");
  } else {
    editor.commit(insertText(state, text), "typing");
    return true;
  }
  return false;
}

export function watchInput(editor: Editor): void {
  const { root } = editor;

  // The browser inserts ordinary letters itself, or it would stop checking and correcting the spelling.
  let alreadyCommitted = false;

  root.addEventListener("beforeinput", (e: InputEvent): void => {
    const type = e.inputType;
    alreadyCommitted = false;
    if (!e.cancelable || type.includes("Composition")) return;
    if (editor.isComposing) editor.acceptPageText();

    if (type === "insertText" || type === "insertReplacementText") alreadyCommitted = handleText(editor, e);
    else if (type === "insertParagraph") editor.apply(breakLine(editor.currentToReplace()));
    else if (type === "insertLineBreak") editor.apply(breakLine(editor.currentToReplace(), true));
    else if (/^delete.*ward$|^deleteContent$/.test(type)) handleDelete(editor, e);
    else if (type === "historyUndo") editor.travel("undo");
    else if (type === "historyRedo") editor.travel("redo");
    else if (type === "formatBold") editor.apply(toggleStyle(editor.current(), "bold"));
    else if (type === "formatItalic") editor.apply(toggleStyle(editor.current(), "italic"));

    if (!alreadyCommitted) e.preventDefault();
  });

  root.addEventListener("input", (event: Event): void => {
    const e = event as InputEvent;
    if (editor.isComposing) return;

    if (alreadyCommitted || e.inputType?.startsWith("history")) editor.show();
    else editor.acceptPageText();
    alreadyCommitted = false;
    if (e.data?.endsWith(" ")) applyMarker(editor);
  });

  root.addEventListener("compositionstart", (): void => {
    const state = editor.current();
    const replaced = editor.currentToReplace();

    // The browser would join the selected lines in its own way.
    if (replaced !== state || state.to.line > state.from.line) editor.apply(clearSelection(replaced), "typing");
    editor.startComposition();
  });

  root.addEventListener("compositionend", (e: CompositionEvent): void => {
    editor.acceptPageText();
    if (e.data.endsWith(" ")) applyMarker(editor);
  });
}
