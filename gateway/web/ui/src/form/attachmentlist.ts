// SPDX-License-Identifier: Apache-2.0

// The files of a question that has not been sent yet, in the hosted form and in the widget. They can be chosen, dropped or pasted.

import { setup, t } from "../chat/texts";
import { $, button, make, setText } from "../shared/dom";
import { fileProblem, formatSize, maxFile, watchForFiles } from "../shared/file";
import { icon } from "./icon";

export interface AttachmentHandlers {
  /** Puts a file's row into the page. */
  place(row: HTMLElement): void;
  /** Is called when the files or the error have changed. */
  changed(): void;
}

/** The page must have the elements attachments, choose, picker, file-error and question. */
export class AttachmentList {
  private readonly rows = new Map<File, HTMLElement>();
  private missing: string = "";

  /** @param zone is highlighted while a file is dragged over the page. */
  constructor(
    zone: HTMLElement,
    private readonly on: AttachmentHandlers,
  ) {
    const add = (files: File[]): void => void this.add(files);
    watchForFiles({ button: $("choose"), input: $("picker"), text: $("question"), over: zone, page: true }, add);
    $("choose").addEventListener("paste", (e: ClipboardEvent): void => add([...(e.clipboardData?.files ?? [])]));
  }

  get files(): File[] {
    return [...this.rows.keys()];
  }

  /** The names of the files, or of those that the patron has yet to attach again. */
  get names(): string {
    return namesOf(this.files) || this.missing;
  }

  /** Adds the files that are within the limits, and names the others after an error that is to stay. */
  async add(chosen: File[], error: string = ""): Promise<void> {
    const limit = Number($("attachments").dataset.limit);
    const refused: File[] = [];
    for (const file of chosen) {
      const total = this.files.reduce((sum: number, f: File): number => sum + f.size, file.size);
      if (total > maxFile || this.rows.size === limit) refused.push(file);
      else this.addRow(file);
    }
    this.on.changed();

    const unreadable = await this.removeUnreadable();
    const full = refused.length ? t("form.files.full", { name: namesOf(refused), max: limit }) : "";
    this.showError([error, full, unreadable].filter(Boolean).join(" "));
  }

  /** Reports whether all files can be sent. Call it before sending: a browser cannot read a file that has since been edited or moved. */
  async check(): Promise<boolean> {
    const unreadable = await this.removeUnreadable();
    if (unreadable) this.showError(unreadable);
    return !unreadable;
  }

  clear(): void {
    for (const file of this.files) this.remove(file);
    this.showError("");
  }

  /** Asks for the files that were attached on another page, if there are any. A URL can only carry their names. */
  askAgain(names: string): void {
    if (names) this.showError(t("form.files.dropped", { name: names }));
    this.missing = names;
  }

  private showError(text: string): void {
    this.missing = "";
    setText($("file-error"), text);
    this.on.changed();
  }

  private addRow(file: File): void {
    const row = make("p", "help-file");
    const label = make("span");
    label.append(make("bdi", "", file.name), " ", make("small", "", formatSize(file.size, setup.locale)));

    const onRemove = (): void => {
      $("choose").focus();
      this.remove(file);
    };
    const remove = button("icon", "", onRemove, t("form.files.remove", { name: file.name }));
    remove.append(icon("close"));
    row.append(icon("doc"), label, remove);
    this.on.place(row);
    this.rows.set(file, row);
  }

  private remove(file: File): void {
    this.rows.get(file)?.remove();
    this.rows.delete(file);
    this.on.changed();
  }

  /** Removes folders and unreadable files, and returns the error that names them, or "". */
  private async removeUnreadable(): Promise<string> {
    const removed: File[] = [];
    for (const file of this.files) {
      if ((await fileProblem(file)) !== "failed") continue;

      removed.push(file);
      this.remove(file);
    }
    return removed.length ? t("form.files.unreadable", { name: namesOf(removed) }) : "";
  }
}

function namesOf(files: File[]): string {
  return files.map((file: File): string => file.name).join(", ");
}
