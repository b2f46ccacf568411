// SPDX-License-Identifier: Apache-2.0

// Files for the patron. What was chosen stands above the field until it is sent or removed, and goes out with the text there.

import { newId } from "../shared/api";
import { $, button, make } from "../shared/dom";
import { fileProblem, formatSize, isPicture, pastedFiles, uploadFile, uploadProgress, watchForFiles } from "../shared/file";
import { KeyedList } from "../shared/keyedlist";
import { announce } from "./announcer";
import type { Chat, ChosenFile } from "./chat";
import type { Answer, Line } from "./wire";

const faults = { large: "is too large. Files can be up to 10 MB. Send a link instead, or a screenshot if it’s a photo.", empty: "is empty.", failed: "can’t be read." };

/** Returns the names of the files that leaving the page would discard, including uploads in progress. */
export function unsentFiles(c: Chat): string[] {
  return [...c.files.map((f: ChosenFile): string => f.file.name), ...c.drafts.flatMap((d): string[] => (d.file ? [d.text] : []))];
}

export class BoardUploads {
  readonly button = $<HTMLButtonElement>("pane-attach");
  private readonly text = $<HTMLTextAreaElement>("pane-text");
  private readonly list = new KeyedList<ChosenFile | string>(
    $("pane-files"),
    (f) => (typeof f === "string" ? `lost ${f}` : f.id),
    (f) => (typeof f === "string" ? this.lostNotice(f) : this.preview(f)),
    () => undefined,
  );
  private queue: Promise<void> = Promise.resolve(); // they are sent one after the other

  constructor(
    private readonly chat: () => Chat | null, // the one in the pane
    private readonly changed: (c: Chat) => void,
    private readonly bar: (id: string) => HTMLProgressElement | null | undefined,
  ) {
    watchForFiles({ button: this.button, input: $<HTMLInputElement>("pane-file"), text: this.text, over: $("pane") }, (files) => void this.add(files));
    $("pane-note").addEventListener("paste", (e: ClipboardEvent): void => this.refuseInNote(e));
  }

  private refuseInNote(e: ClipboardEvent): void {
    const c: Chat | null = this.chat();
    if (!c || !pastedFiles(e).length) return;

    c.say("Not attached: a note can’t hold files.", true);
    this.changed(c);
  }

  /** Shows the files that a chat's next message takes along. */
  show(c: Chat): void {
    this.list.show([...c.lostFiles, ...c.files]);
  }

  private async add(files: File[]): Promise<void> {
    const c = this.chat();
    if (!c) return;
    if (!c.head?.writable) {
      c.say("Not attached: you can only send files in your own chats.", true);
      return this.changed(c);
    }
    for (const file of files) {
      c.lostFiles = c.lostFiles.filter((name: string): boolean => name !== file.name);
      const wrong = await fileProblem(file);
      if (wrong) c.say(`Not attached: ${file.name} ${faults[wrong]}`, true);
      else c.files.push({ id: newId(), file });
    }
    this.changed(c);
    if (c !== this.chat() || !c.files.length) return;
    announce(`${c.files.map((f) => f.file.name).join(", ")}: press Send, or remove it.`);
    this.text.focus();
  }

  private lostNotice(name: string): HTMLElement {
    const dismiss = (): void => {
      const c = this.chat();
      if (!c) return;
      c.lostFiles = c.lostFiles.filter((other: string): boolean => other !== name);
      this.changed(c);
      this.text.focus();
    };

    const li = make("li");
    li.append(make("span", "error", `${name} is no longer attached. Attach it again to send it.`), button("quiet small", "OK", dismiss));
    return li;
  }

  private preview(f: ChosenFile): HTMLElement {
    const li = make("li");
    if (isPicture(f.file.type)) {
      const img = make("img");
      img.alt = ""; // the name stands beside it
      const reader = new FileReader();
      reader.onload = () => (img.src = String(reader.result));
      reader.readAsDataURL(f.file);
      li.append(img);
    }
    const remove = () => {
      const c = this.chat();
      if (!c) return;
      c.files = c.files.filter((x) => x !== f);
      this.changed(c);
      this.text.focus();
    };
    li.append(make("bdi", "", f.file.name), make("small", "muted", formatSize(f.file.size, "en")), button("quiet small", "Remove", remove, "Remove " + f.file.name));
    return li;
  }

  /** Sends the files that waited for a held message, now that it is a line of the chat. */
  sendReleased(c: Chat, l: Line): void {
    const released: ChosenFile[] = c.files.filter((f: ChosenFile): boolean => f.heldWith?.includes(l.id) ?? false);
    if (released.length && l.mine && !l.note) this.send(c, released);
  }

  /** Sends those of the chosen files that are still there. */
  send(c: Chat, chosen: ChosenFile[]): void {
    for (const f of chosen.filter((x) => c.files.includes(x))) {
      const { id, file } = f;
      const abort = new AbortController();
      const says = { sending: "Sending " + file.name, cancel: "Don’t send " + file.name };
      const row = uploadProgress({ url: "", name: file.name, type: file.type, size: file.size }, says, () => {
        abort.abort();
        this.drop(c, id);
        this.text.focus();
      });
      c.drafts.push({ id, text: file.name, file: row });
      this.queue = this.queue.then(() => this.upload(c, f, abort.signal));
    }
    c.files = c.files.filter((x) => !chosen.includes(x));
    this.changed(c);
  }

  /** Uploads one. Its line comes as an event and takes the draft's place; what couldn't be sent is there to be sent again. */
  private async upload(c: Chat, f: ChosenFile, signal: AbortSignal): Promise<void> {
    const changed: boolean = (await fileProblem(f.file)) !== ""; // edited or moved since it was attached
    if (signal.aborted) return;
    if (changed) {
      c.lostFiles.push(f.file.name);
      announce(`Not sent: ${f.file.name}. Attach it again.`);
      this.drop(c, f.id);
      return;
    }

    announce("Sending " + f.file.name);
    const progress = (part: number) => {
      const bar = this.bar(f.id);
      if (bar) bar.value = part;
    };
    const got = await uploadFile<Answer>([`/chats/${c.number}/files`], f.file, f.id, {}, progress, signal);
    announce(got.ok ? f.file.name + " was sent" : "");
    if (got.ok || signal.aborted || !this.drop(c, f.id)) return;
    c.say(got.problem.detail ?? `Not sent: ${f.file.name}. The server isn’t responding; please try again.`, true);
    if (got.status === 0) c.files.push(f);
    this.changed(c);
  }

  private drop(c: Chat, id: string): boolean {
    const had = c.drafts.length;
    c.drafts = c.drafts.filter((d) => d.id !== id);
    this.changed(c);
    return c.drafts.length < had;
  }
}
