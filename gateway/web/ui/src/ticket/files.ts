// SPDX-License-Identifier: Apache-2.0

// Files for a ticket's answer: chosen, pasted or dropped, they are uploaded at once and go with the answer when it is sent.

import { newId } from "../shared/api";
import { $, button, make, setText } from "../shared/dom";
import { fileProblem, formatSize, maxFile, uploadFile, uploadProgress, watchForFiles } from "../shared/file";
import { missingPictures, placePicture, removePicture } from "./pictures";

export interface Uploaded {
  file: string; // its id
  name: string;
  url: string;
  size: number;
}

/** The limits of cluster/desk/ticket_files.go, in bytes and in words. */
const replyLimits = { file: 25 * 2 ** 20, total: 50 * 2 ** 20, text: "25 MB each, 50 MB in total" };
const forwardLimits = { file: maxFile, total: maxFile, text: "10 MB in total" };

const earlierFault = "Not attached: a file was too large or could not be uploaded.";

function renderedUpload(li: HTMLElement): Uploaded {
  const { file = "", name = "", url = "", size } = li.dataset;
  return { file, name, url, size: Number(size) };
}

export class TicketFiles {
  private busy = 0;
  private waiting = false; // the answer goes out once all files are there
  private submitter: HTMLElement | null = null; // the button that it then goes out with
  private uploads: Promise<unknown> = Promise.resolve();
  private readonly stored = new Map<Element, Uploaded>();
  private readonly list: HTMLElement;
  private readonly sizes = new Map<Element, { name: string; size: number }>();
  private readonly limits: typeof replyLimits;

  /** prefix is that of the IDs of the form's file controls. */
  constructor(private readonly form: HTMLFormElement, private readonly text: HTMLTextAreaElement, private readonly path: string, private readonly prefix = "") {
    this.list = $(prefix + "attached");
    this.limits = form.closest(".outside") ? forwardLimits : replyLimits;
    $(prefix + "attach").title = `Attach files (up to 20, ${this.limits.text})`;
    const rendered = [...this.list.querySelectorAll<HTMLElement>("li[data-file]")].map(renderedUpload);
    const missing = this.list.querySelector(".failed");
    this.list.replaceChildren();
    this.restore(rendered);
    if (missing) this.fail();
    watchForFiles({ button: $(prefix + "attach"), input: $<HTMLInputElement>(prefix + "attach-input"), text, over: form, page: true }, (files, pasted) => {
      for (const file of files) {
        this.busy++;
        const upload = this.add(pasted ? placePicture(text, this.list, file) : file).finally(() => this.settled());
        this.uploads = Promise.all([this.uploads, upload]);
      }
    });
    form.addEventListener("submit", (e) => {
      const failure = this.list.querySelector<HTMLElement>(".failed button");
      if (failure) {
        e.preventDefault();
        this.say("Not sent, because a file is missing.");
        return failure.focus();
      }
      if (this.busy === 0) return;
      e.preventDefault();
      this.waiting = true;
      this.submitter = e.submitter;
      this.say("Your message will be sent when the uploads finish.");
    });
    this.say(missingPictures(text, this.list));
  }

  /** The files in the order in which they will be sent, including those that are being uploaded. */
  get chosen(): { name: string; size: number }[] {
    return [...this.sizes.values()];
  }

  get uploading(): boolean {
    return this.busy > 0;
  }

  /** Waits for the uploads in progress, and reports whether they succeeded. */
  async whenIdle(): Promise<boolean> {
    if (!this.uploading) return true;
    await this.uploads;
    return !this.list.querySelector(".failed");
  }

  /** Adds files that are already uploaded. */
  restore(files: Uploaded[]): void {
    for (const f of files) {
      if ([...this.stored.values()].some((other: Uploaded): boolean => other.file === f.file)) continue;
      this.show(this.list.appendChild(make("li")), f);
    }
  }

  /** Repeats what another window has added and removed since base. current is the form with its draft. */
  merge(base: FormData, current: HTMLFormElement): void {
    const before = base.getAll("file");
    const theirs = [...current.querySelectorAll<HTMLElement>("li[data-file]")].map(renderedUpload);
    this.waiting = false;
    for (const [li, f] of this.stored) {
      if (!before.includes(f.file) || theirs.some((other: Uploaded): boolean => other.file === f.file)) continue;
      li.remove();
      this.sizes.delete(li);
      this.stored.delete(li);
    }
    this.restore(theirs.filter((f: Uploaded): boolean => !before.includes(f.file)));

    if (current.querySelector(".failed") && !base.has("missing-file")) this.fail();
  }

  /** Lists files that can no longer be restored. */
  reportDeleted(files: Uploaded[]): void {
    for (const f of files) this.fail(`Not restored: ${f.name} was discarded too long ago. Attach it again.`);
  }

  /** Removes all files, and returns those that were uploaded. */
  clear(): Uploaded[] {
    const files = [...this.stored.values()];
    this.waiting = false;
    for (const remove of this.list.querySelectorAll("button")) remove.click();
    return files;
  }

  private show(li: HTMLElement, f: Uploaded): void {
    this.stored.set(li, f);
    this.sizes.set(li, f);
    li.replaceChildren(this.attached(f, () => this.remove(li, f.name)));
  }

  private remove(li: HTMLElement, name: string): void {
    li.remove();
    removePicture(this.text, name);
    this.sizes.delete(li);
    this.stored.delete(li);
    this.say("");
    this.text.focus();
    this.form.dispatchEvent(new Event("change"));
  }

  /** Shows why a file is missing. The form cannot be sent until the user has dismissed that. */
  fail(text: string = earlierFault): void {
    this.waiting = false;
    const li = make("li", "failed");
    const reason = make("span", "", text);
    reason.setAttribute("role", "alert");
    li.append(reason, " ", button("quiet small", "Leave it out", () => this.remove(li, "")));
    li.append(Object.assign(make("input"), { type: "hidden", name: "missing-file", value: "1" }));
    this.list.append(li);
    this.say("");
    this.form.dispatchEvent(new Event("change"));
  }

  private say(text: string, visible = true): void {
    $(this.prefix + "attach-note").classList.toggle("unseen", !visible);
    setText($(this.prefix + "attach-note"), text);
  }

  private async add(file: File): Promise<void> {
    const wrong = await fileProblem(file, this.limits.file);
    const sum = this.chosen.reduce((total, f) => total + f.size, file.size);
    if (wrong || sum > this.limits.total) {
      const large = `is too large. Files can be up to ${this.limits.text}. Send a link instead, or a screenshot if it’s a photo.`;
      const faults = { large, empty: "is empty.", failed: "can’t be read." };
      removePicture(this.text, file.name);
      return this.fail(`Not attached: ${file.name} ${faults[wrong || "large"]}`);
    }
    const abort = new AbortController();
    const li = make("li");
    const drop = () => {
      abort.abort();
      this.remove(li, file.name);
    };
    const says = { sending: "Uploading " + file.name, cancel: "Don’t attach " + file.name };
    const row = uploadProgress({ url: "", name: file.name, type: file.type, size: file.size }, says, drop);
    li.append(row);
    this.list.append(li);
    this.sizes.set(li, file);
    const progress = (part: number) => {
      const bar = row.querySelector("progress");
      if (bar) bar.value = part;
    };
    const got = await uploadFile<Uploaded>([this.path], file, newId(), {}, progress, abort.signal);
    if (got.ok && li.isConnected) {
      this.show(li, got.body);
      this.say(got.body.name + " is attached.", false);
      this.form.dispatchEvent(new Event("change"));
    } else if (!abort.signal.aborted) {
      drop();
      this.fail(`Not attached: ${file.name}. ${(!got.ok && got.problem.detail) || "The desk isn’t responding; please try again."}`);
    }
  }

  private settled(): void {
    this.busy--;
    if (!this.waiting || this.busy > 0) return;
    this.waiting = false;
    this.form.requestSubmit(this.submitter);
  }

  private attached(f: Uploaded, drop: () => void): HTMLElement {
    const row = make("span", "attached");
    const id = make("input");
    id.type = "hidden";
    id.name = "file";
    id.value = f.file;
    const link = make("a", "cut", f.name);
    link.title = f.name;
    link.href = f.url;
    link.target = "_blank";
    link.rel = "noopener noreferrer";
    link.dir = "auto";
    row.append(id, link, " ", make("small", "", formatSize(f.size, "en")), " ", button("button bare small", "×", drop, "Remove " + f.name));
    return row;
  }
}
