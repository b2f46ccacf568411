// SPDX-License-Identifier: Apache-2.0

// Connects the toolbar and its dialogs to the formatted editor, while that is shown.

import { $, setText } from "../../shared/dom";
import { shortcutKey } from "../../textbox/undo";
import { editDescription } from "../faqimage";
import type { LinkDialog } from "../faqlink";
import { formatButton, shortcuts } from "../faqtoolbar";
import type { Editor } from "./editor";
import { linkAt, selectLinkText, setLink } from "./links";
import { changeLevel, isInList, toggleList } from "./listbuttons";
import { itemDepth } from "./lists";
import { boxOf, objectChar, type State, selectedSpans, textOf, withLines } from "./model";
import { describePicture, selectedPicture } from "./pictures";
import { picturePath } from "./render";
import { hasStyle, isHeading, toggleHeading, toggleStyle } from "./styles";
import { addRow, removeRow } from "./tables";

interface Command {
  run: (state: State) => State;
  isOn?: (state: State) => boolean;
  isOffered?: (state: State) => boolean;
}

const inList = ({ lines, from }: State): boolean => itemDepth(lines[from.line]) >= 0;
const inTable = ({ lines, from }: State): boolean => boxOf(lines[from.line], "td") !== undefined;

const commands: Record<string, Command> = {
  bold: { run: (state) => toggleStyle(state, "bold"), isOn: (state) => hasStyle(state, "bold") },
  italic: { run: (state) => toggleStyle(state, "italic"), isOn: (state) => hasStyle(state, "italic") },
  heading: { run: toggleHeading, isOn: isHeading },
  bullets: { run: (state) => toggleList(state, "ul"), isOn: (state) => isInList(state, "ul") },
  numbers: { run: (state) => toggleList(state, "ol"), isOn: (state) => isInList(state, "ol") },
  indent: { run: (state) => changeLevel(state, true), isOffered: inList },
  outdent: { run: (state) => changeLevel(state, false), isOffered: inList },
  "add-row": { run: addRow, isOffered: inTable },
  "remove-row": { run: removeRow, isOffered: inTable },
};

/** Returns a function that runs a command on the selection as it is now. A dialog loses the selection. */
export function holdSelection(editor: Editor): (command?: (state: State) => State) => void {
  const held = editor.current();
  return (command = (state: State): State => state): void =>
    editor.run((): State => command(withLines(held, editor.lines)));
}

function editLink(editor: Editor, dialog: LinkDialog): void {
  const selected = selectLinkText(editor.current());
  const label = textOf({ spans: selectedSpans(selected) }).replaceAll(objectChar, "");
  const href = linkAt(selected)?.href ?? "";
  const isExisting = href !== "" && selectedSpans(selected).length > 0;
  const wasAddress = selectedSpans(selected)[0]?.marks.isAddress;
  const resume = holdSelection(editor);

  dialog.open({
    text: label,
    url: href || (/^(https?:\/\/|www\.)\S+$/.test(label) ? label : ""),
    insert(text: string, url: string, typed: string): void {
      const keepsWords = text === label && selectedSpans(selected).length > 0 && !(wasAddress && url !== href);
      const words = wasAddress && text === label ? typed : text || typed;
      resume((state: State): State => setLink(selectLinkText(state), url, keepsWords ? undefined : words));
    },
    cancel: (): void => resume(),
    remove: isExisting ? (): void => resume((state: State): State => setLink(selectLinkText(state), "")) : undefined,
  });
}

async function editPicture(editor: Editor, { id, alt }: { id: string; alt: string }): Promise<void> {
  const resume = holdSelection(editor);
  const description = await editDescription(picturePath + id, alt);
  resume((state: State): State => (description ? describePicture(state, description) : state));
}

/** Shows on the buttons what applies at the caret, and below the editor where its link leads. */
export function showSelection(editor: Editor): void {
  const state = editor.root.hidden ? null : editor.current();
  for (const [name, { isOn, isOffered }] of Object.entries(commands)) {
    const button = formatButton(name);
    if (isOn) button?.setAttribute("aria-pressed", String(state !== null && isOn(state)));
    if (isOffered) button?.toggleAttribute("hidden", state === null || !isOffered(state));
  }

  const picture = state && selectedPicture(state)?.picture;
  const href = state && linkAt(state)?.href;
  const description = picture ? `Description: ${picture.alt || "none"}. Press Image to edit it.` : "";
  setText($("answer-target"), [href ? `Links to ${href}` : "", description].join(" ").trim());
}

export function watchFormattedToolbar(editor: Editor, linkDialog: LinkDialog): void {
  const toolbar = $("formatting");

  // The Markdown box listens on the buttons themselves, so capturing keeps the click from it.
  const onClick = (e: MouseEvent): void => {
    const button = e.target instanceof Element && !editor.root.hidden ? e.target.closest("button") : null;
    const name = button?.dataset.format ?? "";
    const command = commands[name];
    const picture = button?.id === "picture" ? selectedPicture(editor.current())?.picture : undefined;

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
    formatButton(name)?.click();
  });
  editor.addEventListener("select", (): void => showSelection(editor));
}
