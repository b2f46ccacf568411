// SPDX-License-Identifier: Apache-2.0

// The keys and clicks that move the caret or the focus, and those of Undo.

import { composing } from "../../shared/dom";
import { shortcutKey } from "../../textbox/undo";
import type { Editor } from "./editor";
import { changeLevel } from "./listbuttons";
import { canIndent, isNested } from "./lists";
import { boxOf, isCollapsed, type Lines, lineAt, type State, startsItem } from "./model";
import { addRow, isRowEmpty, removeRow, selectCell } from "./tables";

/** Returns the state after Tab or Shift+Tab, or null if the key leaves the editor. */
function pressTab(state: State, forwards: boolean): State | null {
  const { lines, from } = state;
  const line = lineAt(lines, from.line);
  if (boxOf(line, "td")) return selectCell(state, forwards) ?? (forwards && !isRowEmpty(state) ? addRow(state) : null);

  const atItemStart = isCollapsed(state) && from.offset === 0 && startsItem(lines, from.line);
  const canMove = atItemStart && (forwards ? canIndent(lines, from.line) : isNested(line));
  return canMove ? changeLevel(state, forwards) : null;
}

export function watchKeys(editor: Editor): void {
  const { root } = editor;
  let withNewRow: Lines | null = null; // the document after Tab last added a row

  /** Reports whether the key stays in the editor. Tabbing through a table leaves no empty row behind. */
  function handleTab(forwards: boolean): boolean {
    const state = editor.current();
    const next = pressTab(state, forwards);
    if (next) {
      editor.apply(next);
      if (next.lines.length > state.lines.length) withNewRow = editor.lines;
    } else if (forwards && state.lines === withNewRow && isRowEmpty(state)) {
      editor.apply(removeRow(state));
    }
    return next !== null;
  }

  root.addEventListener("keydown", (e: KeyboardEvent): void => {
    if (composing(e)) return;

    const shortcut = shortcutKey(e);
    const isTab = (e.key === "Tab" || e.code === "Tab") && !e.ctrlKey && !e.altKey && !e.metaKey; // WebKitGTK has no key for Shift+Tab
    if (/^(Arrow|Home|End|Page)/.test(e.key)) editor.moveOn();
    if (shortcut === "a") editor.moveOn("select-all");

    if (isTab && handleTab(!e.shiftKey)) e.preventDefault();

    if (shortcut === "z") editor.travel(e.shiftKey ? "redo" : "undo");
    else if (shortcut === "y" && e.ctrlKey) editor.travel("redo");
    else return;
    e.preventDefault();
  });

  root.addEventListener("mousedown", (e: MouseEvent): void => {
    if (e.button === 0) editor.moveOn(e.detail >= 3 ? "triple-click" : "");
  });

  root.addEventListener("click", (e: MouseEvent): void => {
    if (!(e.target instanceof Element)) return;
    if (e.target.closest("a")) e.preventDefault();
    if (e.target.localName !== "img" || e.shiftKey) return;

    const range = new Range();
    range.selectNode(e.target);
    root.focus({ preventScroll: true });
    getSelection()?.setBaseAndExtent(range.startContainer, range.startOffset, range.endContainer, range.endOffset);
  });
}
