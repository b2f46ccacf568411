// SPDX-License-Identifier: Apache-2.0

// The FAQ editor's Image dialog. It stays open during the upload, so that the FAQ can't be saved
// without the image.

import { newId } from "../shared/api";
import { $, setText } from "../shared/dom";
import { fileProblem, isPicture, uploadFile } from "../shared/file";
import { escapeInline, markdownLink } from "../textbox/markdown";
import { insertBlock, replaceRange, saveSelection } from "../textbox/textbox";
import { isInEmptyItem } from "./faqblocks";

const faults = { large: "is larger than 10 MB.", empty: "is empty.", failed: "can’t be read." };
const wrongType = "isn’t an image that browsers can show. Save it as PNG, JPEG, GIF or WebP first.";

/** Uploads the image, and resolves to its URL, or to "" after saying why it failed. */
async function upload(file: File, signal: AbortSignal): Promise<string> {
  const status = $("image-status");
  setText(status, "Uploading…");

  const got = await uploadFile<{ url: string }>(["/faqs/pictures/add"], file, newId(), {}, (): void => {}, signal);
  if (signal.aborted) return "";
  if (got.ok) return got.body.url;

  setText(status, `Not added. ${got.problem.detail || "The desk isn’t responding; please try again."}`);
  return "";
}

/** Asks for a description and uploads the image. It resolves to its Markdown, or to "" if the user cancels. */
function describe(file: File): Promise<string> {
  const dialog = $<HTMLDialogElement>("image-dialog");
  const description = $<HTMLInputElement>("image-description");
  const thumbnail = $<HTMLImageElement>("image-thumbnail");
  const closed = new AbortController();
  const { signal } = closed;
  let uploading = false;
  let markdown = "";

  async function submit(e: Event): Promise<void> {
    e.preventDefault();
    description.value = description.value.trim();
    if (uploading || !description.reportValidity()) return;

    uploading = true;
    const url = await upload(file, signal);
    uploading = false;
    if (!url) return;

    markdown = `!${markdownLink(escapeInline(description.value), url)}`;
    dialog.close();
  }

  description.value = "";
  thumbnail.src = URL.createObjectURL(file);
  setText($("image-name"), file.name);
  setText($("image-status"), "");
  dialog.addEventListener("submit", (e: Event): void => void submit(e), { signal });
  $("image-cancel").addEventListener("click", (): void => dialog.close(), { signal });
  dialog.showModal();

  return new Promise((resolve): void => {
    const finish = (): void => {
      closed.abort();
      URL.revokeObjectURL(thumbnail.src);
      resolve(markdown);
    };
    dialog.addEventListener("close", finish, { signal });
  });
}

/** Adds a chosen, pasted or dropped image at the caret. It resolves to why it was refused, or to "". */
export async function addImage(answer: HTMLTextAreaElement, file: File): Promise<string> {
  const fault = await fileProblem(file);
  if (fault || !isPicture(file.type)) return `Not added: ${file.name} ${fault ? faults[fault] : wrongType}`;

  const restoreSelection = saveSelection(answer);
  const markdown = await describe(file);
  restoreSelection();

  if (markdown && isInEmptyItem(answer)) replaceRange(answer, markdown);
  else if (markdown) insertBlock(answer, markdown);
  return "";
}
