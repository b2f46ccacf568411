// SPDX-License-Identifier: Apache-2.0

// Files in chats, shared by the patron's page and the staff's board: choosing, uploading and showing them.

import { type Outcome, retryable } from "./api";
import { button, make } from "./dom";

/** A file as a message shows it. Its url is empty while it is being uploaded. */
export interface FileInfo {
  url: string;
  name: string;
  type: string;
  size: number;
}

export const maxFile = 10 * 2 ** 20;

const quietMs = 20000; // an upload without progress for this long is sent to the next node
const rounds = 5;
const pictures = ["image/png", "image/jpeg", "image/gif", "image/webp"];

/** The object URLs of the pictures that this page has uploaded, by upload ID. Their previews need no download. */
const uploadedPictures = new Map<string, string>();

export function isPicture(type: string): boolean {
  return pictures.includes(type);
}

/** Formats the size of a file for a language, as wording.Size does in Go: 312 bytes, 20 kB, 2.5 MB. */
export function formatSize(bytes: number, locale?: string): string {
  if (bytes < 1000) return bytes.toLocaleString(locale, { style: "unit", unit: "byte", unitDisplay: "long" });

  const [n, unit, digits] = bytes < 999500 ? [bytes / 1e3, "kilobyte", 0] : [bytes / 1e6, "megabyte", 1];
  return n.toLocaleString(locale, { style: "unit", unit, minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/** Reports whether a file may tell where it was taken: the desk takes the place out of other photos. */
function mayTellPlace(type: string): boolean {
  return type.startsWith("video/");
}

/** Returns a link to a file that opens in a new tab, with a small preview if it is a picture. The words for a place mark what may tell one. */
export function fileLink(f: FileInfo, uploadId: string, locale?: string, place = "may show where it was taken"): HTMLElement {
  const a = make("a", "file");
  a.href = f.url;
  a.target = "_blank";
  a.rel = "noopener noreferrer";
  if (isPicture(f.type)) {
    const img = make("img");
    img.alt = ""; // the name stands beside it
    img.loading = "lazy";
    img.referrerPolicy = "no-referrer";
    img.addEventListener("error", (): void => {
      if (img.src.startsWith("blob:")) img.src = f.url; // the local file has been moved or changed
      else img.remove();
    });
    img.src = uploadedPictures.get(uploadId) ?? f.url;
    a.append(img);
  }
  a.append(make("bdi", "", f.name), " ", make("small", "", formatSize(f.size, locale)));
  if (mayTellPlace(f.type)) a.append(" ", make("small", "", place));
  return a;
}

/** Returns the progress bar of an upload, with a button that cancels it. */
export function uploadProgress(f: FileInfo, says: { sending: string; cancel: string }, cancel: () => void): HTMLElement {
  const e = make("span", "file");
  const bar = make("progress");
  bar.max = 1;
  bar.value = 0;
  bar.setAttribute("aria-label", says.sending);
  const stop = button("quiet", "✕", cancel, says.cancel);
  stop.title = says.cancel;
  e.append(make("bdi", "", f.name), stop, bar);
  return e;
}

/** Says why a file can't be sent, "" if it can. A folder and a file that was moved away can't be read. */
export async function fileProblem(f: File, limit: number = maxFile): Promise<"" | "large" | "empty" | "failed"> {
  if (f.size > limit) return "large";
  try {
    return (await f.slice(0, 1).arrayBuffer()).byteLength ? "" : "empty";
  } catch {
    return "failed";
  }
}

/** Uploads a file to the first URL that accepts it. Every attempt carries the same id, so that the file is sent once. */
export async function uploadFile<T>(
  urls: string[],
  file: File,
  id: string,
  headers: Record<string, string>,
  progress: (part: number) => void,
  signal: AbortSignal,
  fields: Record<string, string> = {},
): Promise<Outcome<T>> {
  if (isPicture(file.type)) uploadedPictures.set(id, URL.createObjectURL(file));

  const form = new FormData();
  for (const [name, value] of Object.entries({ id, ...fields })) form.append(name, value);
  form.append("file", file);
  for (let round = 1; ; round++) {
    let got: Outcome<T> | undefined;
    for (const url of urls) {
      got = await postForm<T>(url, form, headers, progress, signal);
      if (signal.aborted || !retryable(got)) return got;
    }
    if (round === rounds) return got!;
    await new Promise((resolve) => setTimeout(resolve, 400 * 2 ** round));
  }
}

/** Makes one attempt, by XMLHttpRequest, since fetch doesn't report the progress of an upload. */
export function postForm<T>(url: string, form: FormData, headers: Record<string, string> = {}, progress?: (part: number) => void, signal?: AbortSignal): Promise<Outcome<T>> {
  return new Promise((resolve) => {
    const x = new XMLHttpRequest();
    if (signal?.aborted) return resolve(outcome<T>(x)); // a request that was never sent has no loadend
    const stop = () => x.abort();
    let stalled = 0;
    const moved = () => {
      clearTimeout(stalled);
      stalled = window.setTimeout(stop, quietMs);
    };
    x.upload.addEventListener("progress", (e) => (moved(), progress?.(e.loaded / e.total)));
    x.addEventListener("loadend", () => {
      clearTimeout(stalled);
      signal?.removeEventListener("abort", stop);
      resolve(outcome<T>(x));
    });
    signal?.addEventListener("abort", stop);
    x.open("POST", url);
    for (const [name, value] of Object.entries({ Accept: "application/json", ...headers })) x.setRequestHeader(name, value);
    moved();
    x.send(form);
  });
}

function outcome<T>(x: XMLHttpRequest): Outcome<T> {
  try {
    const body: unknown = JSON.parse(x.responseText);
    if (x.status >= 200 && x.status < 300) return { ok: true, status: x.status, body: body as T };

    const problem = body as { code: string };
    const proxyLimit = x.status === 413 && problem.code !== "too-large";
    if (x.status && !proxyLimit) return { ok: false, status: x.status, problem, retry: Number(x.getResponseHeader("Retry-After")) || 1 };
  } catch {
    // There was no answer, or one by a proxy in between.
  }
  if (x.status === 413) return { ok: false, status: 413, problem: { code: "too-large", detail: "The file is too large for the server." }, retry: 1 };
  return { ok: false, status: 0, problem: { code: "unreachable" }, retry: 1 };
}

/** Returns the pasted files, unless there is also text: text copied from an office program comes with a picture of itself. */
export function pastedFiles({ clipboardData: data }: ClipboardEvent): File[] {
  return data && !data.types.includes("text/plain") ? [...data.files] : [];
}

/** Accepts files from the file dialog, from the clipboard when pasted into the text field, and dropped onto an element with data-drop, with
 * page also beside all such elements: no file goes to two places. */
export function watchForFiles(
  at: { button: HTMLElement; input: HTMLInputElement; text: HTMLElement & { disabled?: boolean }; over: HTMLElement; page?: boolean },
  take: (files: File[], pasted?: boolean) => void,
  signal?: AbortSignal,
): void {
  const options = signal ? { signal } : {};
  const has = (d: DataTransfer | null) => d?.types.includes("Files") ?? false;
  const open = (e: Event) => {
    const zone = e.target instanceof Element ? e.target.closest("[data-drop]") : null;
    return !at.text.disabled && at.text.offsetParent !== null && (zone ? zone === at.over : at.page === true);
  };
  at.button.addEventListener("click", () => at.input.click(), options);
  at.input.addEventListener(
    "change",
    () => {
      take([...(at.input.files ?? [])]);
      at.input.value = ""; // so that choosing the same file again is a change
    },
    options,
  );
  at.text.addEventListener(
    "paste",
    (e) => {
      const files: File[] = pastedFiles(e);
      if (!files.length) return;
      e.preventDefault();
      take(files, true);
    },
    options,
  );
  // A file dropped outside of a drop zone would replace the page.
  document.addEventListener(
    "dragover",
    (e) => {
      if (!has(e.dataTransfer)) return;
      if (open(e)) e.dataTransfer!.dropEffect = "copy";
      else if (!e.defaultPrevented) e.dataTransfer!.dropEffect = "none"; // nobody else takes it either
      e.preventDefault();
      at.over.classList.toggle("dropping", open(e));
    },
    options,
  );
  const away = () => at.over.classList.remove("dropping");
  document.addEventListener("dragleave", (e) => e.relatedTarget === null && away(), options);
  document.addEventListener(
    "drop",
    (e) => {
      away();
      if (!has(e.dataTransfer)) return;
      e.preventDefault();
      if (open(e)) take([...e.dataTransfer!.files]);
    },
    options,
  );
}
