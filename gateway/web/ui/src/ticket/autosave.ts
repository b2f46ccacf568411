// SPDX-License-Identifier: Apache-2.0

// Stores a page's unsent message on the desk while it is edited, and before the page is left.

import { kept } from "../board/kept";
import { setText } from "../shared/dom";
import { readPage } from "../shared/page";
import type { TicketFiles, Uploaded } from "./files";
import { mergeBox } from "./merge";
import { highlightSend } from "./sendbuttons";

/** The response to a save. If newer is set, nothing was saved, because another window has changed the draft. */
interface Stored {
  version: number;
  newer: boolean;
  defaultStatus?: string;
}

/** A text field with its attachments. */
export interface Box {
  form: HTMLFormElement;
  text: HTMLTextAreaElement;
  files: TicketFiles | null;
}

export interface DraftSource {
  path: string;
  boxes: Box[];
  /** Returns everything that is to be stored. */
  content(): URLSearchParams;
  /** The URL that renders the boxes with the stored draft. Without it, another window's changes are not merged. */
  page?: string;
}

// The first letter is saved soon, because it shows colleagues who is writing.
const firstDelayMs = 300;
const nextDelayMs = 2000;

/** A keystroke, even with an input method, rarely changes more characters than this. */
const maxKeystrokeLength = 8;

/** Browsers finish sending a request of up to 64 KiB after the page is closed. */
const maxKeepaliveBytes = 60_000;

/** The failures that also prevent sending, by HTTP status. */
const faults: Record<number, string> = {
  0: "The desk can’t be reached. Your text is still here. Please try again in a moment.",
  401: "You are signed out. Sign in again in a new tab. Your text stays here.",
  403: "Another user has signed in to this browser, so your text can’t be saved or sent.",
};

/** The hidden fields that describe the page, not the message. */
const pageFields = ["by", "draft", "seen", "default-state"];

/** Lets the desk tell this page's saves from those of other windows. */
const pageId: string = String(1 + Math.floor(Math.random() * 2 ** 48));

const refresh: Record<string, string> = { "Refdesk-Refresh": "1" };

/** Returns the message in a form. */
export function formContent(form: HTMLFormElement): URLSearchParams {
  const content = new URLSearchParams();
  for (const [name, value] of new FormData(form)) {
    if (name !== "key" && !pageFields.includes(name)) content.append(name, String(value));
  }
  return content;
}

/** Puts a text before that of a box, unless one contains the other, and adds files. */
export function joinInto(box: Box, text: string, files: Uploaded[] = []): void {
  if (text.includes(box.text.value)) box.text.value = text;
  else if (!box.text.value.includes(text)) box.text.value = `${text}\n\n${box.text.value}`;
  box.files?.restore(files);
}

function versionIn(page: Document): string | undefined {
  return page.querySelector<HTMLInputElement>("main input[name=draft]")?.value;
}

function setVersion(version: string): void {
  for (const field of document.querySelectorAll<HTMLInputElement>("main input[name=draft]")) field.value = version;
}

function warn(text: string): void {
  for (const line of document.querySelectorAll<HTMLElement>("#draft-note, #note-note")) setText(line, text);
}

function showState(text: string): void {
  for (const label of document.querySelectorAll(".draft-state")) label.textContent = text;
}

export class Autosave {
  private saved: string;
  private base: FormData[]; // the boxes at the version that this page is based on
  private timer = 0;
  private lastSave = 0;
  private queue: Promise<void> = Promise.resolve();
  private pending = 0;
  private fault = "";
  private merges = 0;
  private mergesAtPress = 0;
  private edited = false;
  private holding = false;
  private released = false;
  private finished = false; // a form that sends or discards the draft is on its way

  constructor(private readonly source: DraftSource) {
    this.saved = String(source.content());
    this.base = this.snapshot();
    for (const { form, text } of source.boxes) {
      this.saveInsertions(text);
      form.autocomplete = "off"; // the stored draft is newer than what the browser remembers
      form.addEventListener("input", (): void => this.schedule());
      form.addEventListener("change", (): void => void this.save());
    }

    document.addEventListener("submit", (e: SubmitEvent): void => this.submitted(e));
    document.addEventListener("pointerdown", (): void => {
      this.mergesAtPress = this.merges;
    });
    document.addEventListener("click", (e: MouseEvent): void => this.clicked(e));
    document.addEventListener("visibilitychange", (): void => void (document.hidden && this.save()));
    addEventListener("beforeunload", (e: BeforeUnloadEvent): void => {
      if (this.noteUnsaved()) void this.save();
      if (!this.finished && this.wouldLoseWork()) e.preventDefault();
    });
    addEventListener("pagehide", (): void => {
      if (this.noteUnsaved()) void this.post(); // there is no time to queue
    });
    addEventListener("pageshow", (e: PageTransitionEvent): void => {
      if (e.persisted) location.reload();
    });
    if (kept.read("saving") === source.path) void this.catchUp();
  }

  private get changed(): boolean {
    return String(this.source.content()) !== this.saved;
  }

  private get uploading(): boolean {
    return this.source.boxes.some((box: Box): boolean => box.files?.uploading === true);
  }

  private wouldLoseWork(): boolean {
    return this.uploading || (this.changed && this.fault !== "");
  }

  /** Inserting or deleting a saved reply can change the highlighted Send button, so that is saved at once. */
  private saveInsertions(text: HTMLTextAreaElement): void {
    let length = text.value.length;
    text.addEventListener("input", (): void => {
      if (Math.abs(text.value.length - length) > maxKeystrokeLength) void this.save();
      length = text.value.length;
    });
  }

  private schedule(): void {
    this.finished = false;
    if (!this.changed) return;

    this.edited = true;
    showState("");
    const delay = Date.now() - this.lastSave > nextDelayMs ? firstDelayMs : nextDelayMs;
    this.timer ||= window.setTimeout((): void => void this.save(), delay);
  }

  /** Saves after any earlier save, whose version it needs. */
  private save(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = 0;
    this.lastSave = Date.now();
    this.queue = this.queue.then((): Promise<void> => this.post());
    return this.queue;
  }

  private async post(): Promise<void> {
    if (!this.changed || this.finished) return;

    const body = this.source.content();
    const content = String(body);
    const forms = this.snapshot();
    for (const name of pageFields) body.set(name, String(forms[0]?.get(name) ?? ""));
    body.set("page", pageId);

    this.edited = true;
    this.pending++;
    showState("");
    const keepalive = content.length < maxKeepaliveBytes;
    const request = { method: "POST", body, keepalive, headers: { Accept: "application/json" } };
    const response = await fetch(this.source.path, request).catch((): null => null);
    const stored: Stored | null = response?.ok ? await response.json().catch((): null => null) : null;
    const current = stored?.newer && this.source.page ? await readPage(this.source.page, undefined, refresh) : null;
    this.pending--;

    if (!stored) this.report(faults[response?.status ?? 0] ?? "Your draft could not be saved. It may be too long.");
    else if (!stored.newer) this.accept(stored, content, forms);
    else if (current && versionIn(current)) this.merge(current);
    else this.report("This version is not saved, because you changed the draft in another window.");
  }

  private report(fault: string): void {
    if (fault !== this.fault) warn(fault);
    this.fault = fault;
  }

  private snapshot(): FormData[] {
    return this.source.boxes.map((box: Box): FormData => new FormData(box.form));
  }

  private accept(stored: Stored, content: string, forms: FormData[]): void {
    this.report("");
    setVersion(String(stored.version));
    this.saved = content;
    this.base = forms;
    if (stored.defaultStatus) highlightSend(stored.defaultStatus);

    if (this.changed) this.schedule();
    else if (stored.version !== 0) showState("Draft saved");
  }

  /** Shows the draft of a freshly rendered page, together with the edits that were not saved here. */
  private merge(page: Document): void {
    const version = versionIn(page) ?? "0";
    this.merges++;
    this.saved = "";

    for (const [i, box] of this.source.boxes.entries()) {
      const current = page.querySelector<HTMLFormElement>(`form#${box.form.id}`);
      if (!current) continue;
      mergeBox(box, this.base[i] ?? new FormData(), current);
      this.base[i] = new FormData(current);
    }

    setVersion(version);
    this.report("");
    if (version === "0")
      warn("You sent or discarded this draft in another window. What you added here is a new draft.");
    else warn("You also edited this draft in another window. Its changes are shown, so check them before you send.");
  }

  private submitted(e: SubmitEvent): void {
    const form = e.target as HTMLFormElement;
    if (!form.closest("main")) return;

    this.hold(e, (): void => form.requestSubmit(e.submitter));
    if (!e.defaultPrevented && form.querySelector("[name=draft]")) this.finished = true;
  }

  private clicked(e: MouseEvent): void {
    // Pressing Send blurs the text and so saves it, which can bring in changes before the button is released.
    const mergedMeanwhile = e.detail > 0 && this.merges !== this.mergesAtPress;
    if (mergedMeanwhile && (e.target as Element).closest(".send-row [type=submit]")) e.preventDefault();

    const link = (e.target as Element).closest<HTMLAnchorElement>("a[href]:not([target])");
    const newTab = e.ctrlKey || e.metaKey || e.shiftKey;
    if (link && !newTab && !this.fault) this.hold(e, (): void => link.click());
  }

  /**
   * Delays a navigation until the desk has the draft, so that the next page shows it. The navigation is
   * dropped if saving fails, or brings in text that the user has not seen.
   */
  private hold(e: Event, resume: () => void): void {
    if (e.defaultPrevented || this.released || !(this.changed || this.pending > 0 || this.uploading)) return;
    e.preventDefault();
    if (this.holding) return;

    this.holding = true;
    void this.flush().then((ready: boolean): void => {
      this.holding = false;
      this.released = true;
      if (ready) resume();
      this.released = false;
    });
  }

  private async flush(): Promise<boolean> {
    const merges = this.merges;
    const uploaded = await Promise.all(this.source.boxes.map((box: Box) => box.files?.whenIdle()));
    await this.save();
    return !uploaded.includes(false) && merges === this.merges && !Object.values(faults).includes(this.fault);
  }

  /** Reports whether the page is being left before its last save, and tells the next page so. */
  private noteUnsaved(): boolean {
    const unsaved = !this.finished && (this.changed || this.pending > 0);
    if (unsaved) kept.write("saving", this.source.path);
    return unsaved;
  }

  /** A reload fetches the new page before the old one has saved, so this looks out for that save. */
  private async catchUp(): Promise<void> {
    const main = document.querySelector("main");
    main?.setAttribute("data-catching-up", "");

    for (const delay of [100, 400, 1500, 3000]) {
      await new Promise((resolve) => setTimeout(resolve, delay));
      const page = await readPage(location.href, undefined, refresh);
      if (!page || this.edited || this.finished || this.uploading) break;
      if (versionIn(page) === versionIn(document)) continue;

      location.reload(); // the next page looks again, because two saves may have been on their way
      return;
    }

    kept.write("saving", "");
    main?.removeAttribute("data-catching-up");
  }
}
