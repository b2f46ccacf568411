// SPDX-License-Identifier: Apache-2.0

import { setup, t } from "../chat/texts";
import { $, button, make, setText } from "../shared/dom";
import { fileProblem, formatSize, maxFile, watchForFiles } from "../shared/file";
import { icon } from "./icon";
import { reveal } from "./reveal";

/** Removes the checkboxes in which a rejected form has kept its files, and returns the ticked files. */
function takeKeptFiles(box: HTMLElement): File[] {
  return [...box.querySelectorAll<HTMLInputElement>("[data-kept]")].flatMap((input) => {
    input.parentElement?.remove();
    const decoded = atob(input.value);
    const bytes = new Uint8Array(decoded.length).map((_, i) => decoded.charCodeAt(i));
    return input.checked ? new File([bytes], input.getAttribute("data-kept") ?? "") : [];
  });
}

/**
 * Replaces the file input with a list to which files can be added, dropped or pasted. It returns a check
 * to run before sending, because a browser cannot read a file that has since been edited or moved.
 */
export function enhanceAttachments(): () => Promise<boolean> {
  const box = $("attachments");
  const choose = $("choose");
  const submitted = $<HTMLInputElement>("file");
  const limit = Number(box.getAttribute("data-limit"));
  const files = new Map<File, HTMLElement>(); // with their rows

  function updateInput(): void {
    const transfer = new DataTransfer();
    for (const file of files.keys()) transfer.items.add(file);
    submitted.files = transfer.files;
  }

  function addRow(file: File): void {
    const row = make("p", "help-file");
    const label = make("span");
    label.append(make("bdi", "", file.name), " ", make("small", "", formatSize(file.size, setup.locale)));

    const onRemove = () => {
      choose.focus();
      removeRow(file);
    };
    const remove = button("icon", "", onRemove, t("form.files.remove", { name: file.name }));
    remove.append(icon("close"));
    row.append(icon("doc"), label, remove);
    choose.before(row);
    files.set(file, row);
  }

  function removeRow(file: File): void {
    files.get(file)?.remove();
    files.delete(file);
    updateInput();
  }

  /** Removes folders and unreadable files, and returns their names. */
  async function removeUnreadable(): Promise<string> {
    const names: string[] = [];
    for (const file of files.keys()) {
      if ((await fileProblem(file)) !== "failed") continue;

      names.push(file.name);
      removeRow(file);
    }
    return names.join(", ");
  }

  async function checkFiles(): Promise<boolean> {
    const name = await removeUnreadable();
    if (!name) return true;

    setText($("file-error"), t("form.files.unreadable", { name }));
    reveal(choose);
    return false;
  }

  async function add(chosen: File[]): Promise<void> {
    const refused: string[] = [];
    for (const file of chosen) {
      const total = [...files.keys()].reduce((sum, f) => sum + f.size, file.size);
      if (total > maxFile || files.size === limit) {
        refused.push(file.name);
      } else {
        addRow(file);
      }
    }

    updateInput();
    const name = await removeUnreadable();
    const unreadable = name && t("form.files.unreadable", { name });
    const full = refused.length ? t("form.files.full", { name: refused.join(", "), max: limit }) : "";
    setText($("file-error"), `${full} ${unreadable}`.trim());
  }

  // The input stays last in the form, so that all text is sent before the files.
  submitted.hidden = true;
  $("form").append(submitted);
  $("form-contact").before(box);
  choose.hidden = false;

  const picker = Object.assign(make("input"), { type: "file", multiple: true, hidden: true, id: "picker" });
  box.append(picker);
  watchForFiles({ button: choose, input: picker, text: $("question"), over: box, page: true }, add);
  choose.addEventListener("paste", (e) => add([...(e.clipboardData?.files ?? [])]));

  for (const file of takeKeptFiles(box)) addRow(file);
  if (submitted.files?.length) void add([...submitted.files]);
  else updateInput();
  return checkFiles;
}
