// SPDX-License-Identifier: Apache-2.0

// The patron's uploads. Files are sent one after the other, each with a message that shows its progress.

import { newId, type Outcome } from "../shared/api";
import { $, setText } from "../shared/dom";
import { fileProblem, watchForFiles } from "../shared/file";
import { type Key, t } from "./texts";
import type { UnsentFile } from "./savedchat";
import type { SentFile } from "./wire";

export interface UploadHandlers {
  draft(id: string, file: File): void;
  progress(id: string, part: number): void;
  /** Returns the seq up to which the patron has seen the chat. */
  seen(): number;
  send(file: File, id: string, seen: number, progress: (part: number) => void, signal: AbortSignal): Promise<Outcome<SentFile>>;
  sent(id: string, answer: SentFile): void;
  /** Removes the draft; false if the file has arrived all the same. */
  drop(id: string): boolean;
  /** Files could not be sent, for these reasons. */
  failed(reasons: string): void;
  /** The files that have not arrived yet have changed. */
  unsent(files: UnsentFile[]): void;
}

const refusals: Partial<Record<string, Key>> = { "too-large": "form.files.large", throttled: "file.throttled", "chat-closed": "file.closed" };

export class Uploads {
  private queue: Promise<void> = Promise.resolve();
  private errors: string[] = []; // since the patron last chose files
  private readonly running = new Map<string, { name: string; abort: AbortController }>();

  constructor(private readonly handlers: UploadHandlers, private readonly signal: AbortSignal) {
    const text = $<HTMLTextAreaElement>("text");
    watchForFiles({ button: $("attach"), input: $<HTMLInputElement>("file"), text, over: $("talk"), page: true }, (files) => void this.add(files), signal);
    signal.addEventListener("abort", () => this.running.forEach((r) => r.abort.abort()));
  }

  /** Whether files are being sent, or wait for that. */
  get busy(): boolean {
    return this.running.size > 0;
  }

  /** Resolves when every file so far has been sent, or has failed. */
  get settled(): Promise<void> {
    return this.queue;
  }

  /** Cancels an upload, also one that has not started. */
  cancel(id: string): void {
    this.running.get(id)?.abort.abort();
    this.note(id, null);
    this.handlers.drop(id);
    $("text").focus();
  }

  /** Notes that a file is to be sent, or no longer. */
  private note(id: string, running: { name: string; abort: AbortController } | null): void {
    if (running) this.running.set(id, running);
    else this.running.delete(id);
    this.handlers.unsent([...this.running].map(([id, { name }]) => ({ id, name })));
  }

  /** Sends files, and names those that cannot be sent. */
  async add(files: File[]): Promise<void> {
    const seen = this.handlers.seen();
    this.errors = [];
    setText($("compose-error"), "");
    for (const file of files) {
      const wrong = await fileProblem(file);
      if (wrong) {
        this.showError(t(`file.${wrong}`, { name: file.name }));
        continue;
      }
      if (this.signal.aborted) return;
      const id = newId();
      const abort = new AbortController();
      this.note(id, { name: file.name, abort });
      this.handlers.draft(id, file);
      this.queue = this.queue.then(() => this.send(id, file, seen, abort.signal));
    }
    $("text").focus();
  }

  private async send(id: string, file: File, seen: number, signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    setText($("file-note"), t("file.begun", { name: file.name }));
    const got = await this.handlers.send(file, id, seen, (part) => this.handlers.progress(id, part), signal);
    if (!this.signal.aborted) this.note(id, null);
    if (signal.aborted) return setText($("file-note"), "");
    if (got.ok) this.handlers.sent(id, got.body);
    else if (this.handlers.drop(id)) {
      setText($("file-note"), "");
      const key = got.problem.field === "files" ? "file.many" : got.problem.field === "file" ? "file.damaged" : (refusals[got.problem.code] ?? "file.failed");
      return this.showError(t(key, { name: file.name }));
    }
    setText($("file-note"), t("file.sent", { name: file.name }));
  }

  private showError(text: string): void {
    if (!this.errors.includes(text)) this.errors.push(text);
    setText($("compose-error"), this.errors.join(" "));
    this.handlers.failed(this.errors.join(" "));
  }
}
