// SPDX-License-Identifier: Apache-2.0

// The open chat's two text fields, Reply and Note. Each has its own text, undo history and send button,
// and nothing here moves text from one to the other. A change in the chat's state never switches them.

import { $, setText } from "../shared/dom";
import { keepScrollPosition } from "../shared/logend";
import { type ReplyContext, ReplyHints } from "../staff/replyhints";
import { insertBlock, setUpTextBox } from "../textbox/textbox";
import type { UndoHistory } from "../textbox/undo";
import { announce } from "./announcer";
import type { Chat, FieldName } from "./chat";
import { sendKey } from "./enter";
import { chosenField, type FieldChoice, rememberField } from "./fieldchoice";
import { closeDockedForm } from "./form";
import type { Head } from "./wire";

const maxHeightPx = 220;
const fieldNames: FieldName[] = ["reply", "note"];

/** How a note that is typed into Reply begins (gateway/console). */
const noteCommand = /^\s*(>>[^>\n].*$|[!！](note|n)\s)/i;

/** The commands that let the user reply, with the labels of their buttons. */
const replyCommands: ReadonlyMap<string, string> = new Map([
  ["accept", "Accept"],
  ["reopen", "Reopen"],
  ["claim", "Claim"],
  ["join", "Join"],
]);

/** Reports whether a command, which may be a forced variant such as "claim!", lets the user reply. */
export function enablesReply(command: string): boolean {
  return replyCommands.has(command.replace(/!$/, ""));
}

interface Field {
  tab: HTMLElement;
  box: HTMLTextAreaElement;
  history: UndoHistory;
}

export interface ComposerHandlers {
  send(field: FieldName): void;
  leftReply(): void;
}

function findField(tabId: string, boxId: string): Field {
  const box = $<HTMLTextAreaElement>(boxId);
  return { tab: $(tabId), box, history: setUpTextBox(box) };
}

function isColleaguesChat(h: Head): boolean {
  return h.owner !== "" && h.state !== "waiting" && !h.mine && !h.writable;
}

/** Returns the warning for a text in Reply, or "" if the patron will simply receive it. */
function replyWarning(h: Head, text: string): string {
  if (noteCommand.test(text)) return "Internal note: only staff see this.";
  if (h.writable) return h.left_text;

  const offered = [...replyCommands].find(([name]): boolean => h.commands.some((command) => command.name === name));
  const active = h.state === "claimed" || h.state === "waiting";
  if (active) return offered ? `${offered[1]} this chat to reply.` : "You can’t reply in this chat.";
  return offered ? `This chat has ended. ${offered[1]} it to reply.` : "This chat has ended.";
}

/** Returns the reminder that notes don't answer the patron, or "" if none is needed. */
function noteReminder(h: Head | null, saved: boolean): string {
  if (!h) return "";

  const patron = h.who || "The patron";
  const waiting = h.waits ? `${patron} is still waiting for a reply.` : "";
  if (!saved) return h.writable ? waiting : "";
  if (h.writable) return `Note saved. ${patron} can’t see it. ${waiting}`.trimEnd();
  return waiting && `Note saved. ${waiting}`;
}

export class Composer {
  private readonly fields: Record<FieldName, Field> = {
    reply: findField("reply-tab", "pane-text"),
    note: findField("note-tab", "pane-note"),
  };
  private readonly hints = new ReplyHints(
    this.fields.reply.box,
    (): ReplyContext => ({ patron: { number: String(this.chat?.number ?? 0) }, files: [] }),
  );
  private chat: Chat | null = null;
  private selected: FieldName = "reply";
  private provisional = false; // the chat is still loading, and the user has not chosen a field
  private noteSaved = false; // since Note was selected

  constructor(private readonly on: ComposerHandlers) {
    for (const name of fieldNames) this.listen(name);

    $("pane-form").addEventListener("submit", (e: Event): void => {
      e.preventDefault();
      on.send("reply");
    });
    $("pane-save-note").addEventListener("click", (): void => on.send("note"));
  }

  private listen(name: FieldName): void {
    const { tab, box } = this.fields[name];
    tab.addEventListener("click", (): void => this.enter(name));
    tab.addEventListener("keydown", (e: KeyboardEvent): void => {
      if (e.key !== "ArrowLeft" && e.key !== "ArrowRight") return;
      e.preventDefault();
      this.choose(name === "reply" ? "note" : "reply");
      this.fields[this.selected].tab.focus();
    });

    box.addEventListener("focus", (): void => {
      this.provisional = false;
    });
    box.addEventListener("keydown", (e: KeyboardEvent): void => {
      if (!sendKey(e)) return;
      e.preventDefault();
      this.on.send(name);
    });
    box.addEventListener("input", (): void => {
      if (name === "note") this.choose(name); // also if the chat merely opened on it

      const hint = $("pane-hint").textContent;
      this.draw();
      if ($("pane-hint").textContent !== hint) announce($("pane-hint").textContent ?? "");
    });
  }

  /** Shows a chat's texts and selects the field on which it opens. */
  show(c: Chat | null): void {
    this.keep();
    this.chat = c;
    this.noteSaved = false;
    if (!c) return;

    for (const name of fieldNames) this.fields[name].history.load(c.texts[name], c);

    const choice = chosenField(c.number);
    const onNote = choice ? choice === "note" : c.texts.note.trim() !== "";
    this.select(onNote ? "note" : "reply");
    this.provisional = choice !== "reply";
  }

  /** Stores both texts with their chat. */
  keep(): void {
    if (!this.chat) return;
    for (const name of fieldNames) this.chat.texts[name] = this.fields[name].box.value;
  }

  /** Switches to a field without moving the cursor. Call it only for the user's own action. */
  select(name: FieldName): void {
    this.provisional = false;
    if (name === this.selected) return;

    this.selected = name;
    this.noteSaved = false;
    $("pane-form").dataset.field = name;
    for (const other of fieldNames) {
      const { tab, box } = this.fields[other];
      tab.ariaSelected = String(other === name);
      tab.tabIndex = other === name ? 0 : -1;
      box.hidden = other !== name;
    }

    if (name === "note") this.on.leftReply();
    this.draw();
  }

  /** Switches to a field, and remembers that for the open chat. */
  private choose(name: FieldName, choice: FieldChoice = name): void {
    if (this.chat) rememberField(this.chat.number, choice);
    this.select(name);
  }

  /** Chooses a field and puts the cursor into it. */
  enter(name: FieldName, choice: FieldChoice = name): void {
    if (!this.chat) return;
    if ($("pane-form").offsetParent === null) closeDockedForm(); // it replaces the fields in a narrow pane

    const switched: boolean = name !== this.selected;
    this.choose(name, choice);
    this.focus();

    // Orca does not read a field that takes the place of the focused one.
    if (switched) announce(this.fields[name].box.ariaLabel ?? "");
    if (switched && name === "note") announce($("pane-hint").textContent ?? "");
  }

  focus(): void {
    const { box } = this.fields[this.selected];
    box.blur(); // after a dialog, Chromium restores the focus but not always the caret, and keys would be lost
    box.focus();
  }

  /** Enters a field and inserts text, by default at the end. */
  insert(name: FieldName, text: string, at: number = this.fields[name].box.value.length): void {
    const { box } = this.fields[name];
    this.enter(name);
    box.setSelectionRange(at, at);
    insertBlock(box, text, "\n");
  }

  /** Returns a field's text, without trailing white space. */
  text(name: FieldName): string {
    return this.fields[name].box.value.trimEnd();
  }

  clear(name: FieldName): void {
    if (this.chat) this.fields[name].history.load("", this.chat);
    this.draw();
  }

  /** Puts unsent text back into its field, above anything typed since. It switches nothing. */
  giveBack(c: Chat, name: FieldName, text: string): void {
    this.keep();
    c.texts[name] = [text, c.texts[name]].filter(Boolean).join("\n");
    if (c !== this.chat) return;

    this.fields[name].history.load(c.texts[name], c);
    if (name === "note") this.noteSaved = false;
  }

  confirmNote(c: Chat): void {
    if (c === this.chat) this.noteSaved = true;
    announce(noteReminder(c.head, true) || "Note saved.");
  }

  draw(): void {
    const h = this.chat?.head ?? null;
    if (h && this.provisional) this.select(isColleaguesChat(h) ? "note" : this.selected);

    this.hints.update();
    const reply = this.fields.reply.box;
    reply.placeholder = h ? `Reply to ${h.who || "the patron"}` : "";
    reply.ariaLabel = reply.placeholder || "Reply to the patron";
    $("reply-draft").hidden = this.selected === "reply" || this.text("reply") === "";
    $("note-draft").hidden = this.text("note") === "";

    // The label names the audience once text hides the placeholder.
    const { box } = this.fields[this.selected];
    let hint = noteReminder(h, this.noteSaved);
    let labelled = box.value !== "";
    if (box === reply) {
      hint = h ? replyWarning(h, box.value) : "";
      labelled = /^\s*[^\s!！]/.test(box.value) && hint === "";
    }
    setText($("pane-hint"), hint);
    $("pane-form").dataset.label = labelled ? box.placeholder : "";

    if (box.offsetParent === null) return; // a hidden field has no height
    keepScrollPosition($("pane-log"), (): void => {
      box.style.blockSize = "auto";
      box.style.blockSize = `${Math.min(box.scrollHeight, maxHeightPx)}px`;
    });
  }
}
