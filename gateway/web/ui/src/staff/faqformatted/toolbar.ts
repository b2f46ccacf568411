// SPDX-License-Identifier: Apache-2.0

// Connects the toolbar and its dialogs to the formatted editor, while that is shown.

import { toggleMark } from "prosemirror-commands";
import type { MarkType, Node, NodeType } from "prosemirror-model";
import type { EditorState } from "prosemirror-state";
import { isInTable } from "prosemirror-tables";
import { $, setText } from "../../shared/dom";
import { shortcutKey } from "../../textbox/undo";
import { announce } from "../announce";
import { editDescription } from "../faqimage";
import type { LinkDialog } from "../faqlink";
import { formatButton, shortcuts } from "../faqtoolbar";
import type { Editor } from "./editor";
import { readSelection } from "./keys";
import { type Edit, runCommand } from "./lines";
import { linkAt, linkText, setLink, stylesAt } from "./links";
import { changeLevel, isHeading, isInList, listDepth, toggleHeading, toggleList } from "./lists";
import { describePicture, selectedPicture } from "./pictures";
import { marks, nodes } from "./schema";
import { addRow, removeRows } from "./tables";

interface Button {
  run: Edit;
  isOn?: (state: EditorState) => boolean;
  isOffered?: (state: EditorState) => boolean;
}

/** Reports whether all the selected words have a style, or else what is typed next. */
function hasStyle(state: EditorState, style: MarkType): boolean {
  const words: Node[] = [];
  state.selection.content().content.descendants((node: Node): void => {
    if (node.text?.trim()) words.push(node);
  });

  if (words.length === 0) return style.isInSet(stylesAt(state)) !== undefined;
  return words.every((node: Node): unknown => style.isInSet(node.marks));
}

const styleButton = (style: MarkType): Button => ({
  run: (tr) => runCommand(tr, toggleMark(style, null, { removeWhenPresent: false })),
  isOn: (state) => hasStyle(state, style),
});
const listButton = (type: NodeType): Button => ({
  run: (tr) => toggleList(tr, type),
  isOn: (state) => isInList(state, type),
});
const inList = ({ selection }: EditorState): boolean => listDepth(selection.$from) > 0;

const commands: Record<string, Button> = {
  bold: styleButton(marks.bold),
  italic: styleButton(marks.italic),
  heading: { run: toggleHeading, isOn: isHeading },
  bullets: listButton(nodes.ul),
  numbers: listButton(nodes.ol),
  indent: { run: (tr) => changeLevel(tr, true), isOffered: inList },
  outdent: { run: (tr) => changeLevel(tr, false), isOffered: inList },
  "add-row": { run: addRow, isOffered: isInTable },
  "remove-row": { run: removeRows, isOffered: isInTable },
};

function editLink(editor: Editor, dialog: LinkDialog): void {
  const { link, words: label, from, to } = linkText(editor.state.selection);
  const href = link?.href ?? "";
  const wasAddress = link?.isAddress;

  dialog.open({
    text: label,
    url: href || (/^(https?:\/\/|www\.)\S+$/.test(label) ? label : ""),
    insert(text: string, url: string, typed: string): void {
      const keepsWords = text === label && from < to && !(wasAddress && url !== href);
      const words = wasAddress && text === label ? typed : text || typed;
      editor.run((tr): void => setLink(tr, url, keepsWords ? undefined : words));
    },
    cancel: (): void => editor.focus(),
    remove: href && from < to ? (): void => editor.run((tr): void => setLink(tr, "")) : undefined,
  });
}

async function editPicture(editor: Editor, { attrs }: Node): Promise<void> {
  const description = await editDescription(attrs.src, attrs.alt);
  editor.run((tr): unknown => description !== "" && describePicture(tr, description));
}

/** Shows on the buttons what applies at the caret, and below the editor where its link leads. */
export function showSelection(editor: Editor): void {
  const state = editor.root.hidden ? null : editor.state;
  for (const [name, { isOn, isOffered }] of Object.entries(commands)) {
    const button = formatButton(name);
    if (isOn) button?.setAttribute("aria-pressed", String(state !== null && isOn(state)));
    if (isOffered) button?.toggleAttribute("hidden", state === null || !isOffered(state));
  }

  const picture = state && selectedPicture(state.selection)?.attrs;
  const href = state && linkAt(state.selection)?.link?.href;
  const description = picture ? `Description: ${picture.alt || "none"}. Press Image to edit it.` : "";
  setText($("answer-target"), [href ? `Links to ${href}` : "", description].join(" ").trim());
}

export function watchFormattedToolbar(editor: Editor, linkDialog: LinkDialog): void {
  const toolbar = $("formatting");

  // The Markdown box listens on the buttons themselves, so capturing keeps the click from it.
  const onClick = (e: MouseEvent): void => {
    readSelection();

    const button = e.target instanceof Element && !editor.root.hidden ? e.target.closest("button") : null;
    const name = button?.dataset.format ?? "";
    const command = commands[name];
    const picture = button?.id === "picture" ? selectedPicture(editor.state.selection) : null;

    if (command) editor.run(command.run);
    else if (name === "link") editLink(editor, linkDialog);
    else if (picture) void editPicture(editor, picture);
    else return;
    e.stopPropagation();
  };
  toolbar.addEventListener("click", onClick, true);

  // The editor keeps the focus, and with it the caret and a phone's keyboard.
  toolbar.addEventListener("mousedown", (e: MouseEvent): void => {
    if (!editor.root.hidden) e.preventDefault();
  });

  editor.root.addEventListener("keydown", (e: KeyboardEvent): void => {
    const name = e.shiftKey ? undefined : shortcuts[shortcutKey(e)];
    if (!name) return;

    e.preventDefault();
    const button = formatButton(name);
    button?.click();

    // Screen readers report a button's state only while it has the focus.
    const pressed = button?.getAttribute("aria-pressed");
    if (pressed) announce(`${button?.textContent} ${pressed === "true" ? "on" : "off"}`);
  });
  editor.addEventListener("select", (): void => showSelection(editor));
}
