// SPDX-License-Identifier: Apache-2.0

// The FAQ editor's Image dialog. It stays open during the upload, so that the FAQ can't be saved
// without the image.

import { newId } from "../shared/api";
import { $, setText } from "../shared/dom";
import { fileProblem, isPicture, uploadFile } from "../shared/file";
import { escapeInline, markdownLink } from "../textbox/markdown";
import { insertBlock, replaceRange, saveSelection } from "../textbox/textbox";
import { isInEmptyItem } from "./faqblocks";

/** Takes the focus back from the dialog, and inserts the image unless the user has cancelled. */
export type ImageTarget = (image: { id: string; description: string } | null) => void;

const pictureScheme = "picture:";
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

/**
 * Asks for an image's description, and resolves to it, or to "" if the user cancels. The dialog stays open
 * until accept resolves to true.
 */
function describe(
  { src, name, text }: { src: string; name: string; text: string },
  accept: (signal: AbortSignal) => Promise<boolean>,
): Promise<string> {
  const dialog = $<HTMLDialogElement>("image-dialog");
  const description = $<HTMLInputElement>("image-description");
  const closed = new AbortController();
  const { signal } = closed;
  let busy = false;

  description.value = text;
  $<HTMLImageElement>("image-thumbnail").src = src;
  setText($("image-name"), name);
  setText($("image-status"), "");
  setText($("image-insert"), name ? "Insert" : "Update");
  dialog.showModal();

  return new Promise((resolve): void => {
    const finish = (result: string): void => {
      closed.abort();
      dialog.close();
      resolve(result);
    };

    async function submit(e: Event): Promise<void> {
      e.preventDefault();
      description.value = description.value.trim();
      if (busy || !description.reportValidity()) return;

      busy = true;
      if (await accept(signal)) finish(description.value);
      busy = false;
    }

    const onClose = (): void => {
      if (!dialog.open) finish(""); // otherwise the event is about the previous image
    };
    dialog.addEventListener("submit", (e: Event): void => void submit(e), { signal });
    dialog.addEventListener("close", onClose, { signal });
    $("image-cancel").addEventListener("click", (): void => finish(""), { signal });
  });
}

/** Asks for a new description of an image in the answer. It resolves to "" if the user cancels. */
export function editDescription(src: string, text: string): Promise<string> {
  return describe({ src, name: "", text }, async (): Promise<boolean> => true);
}

/** Adds a chosen, pasted or dropped image. It resolves to why it was refused, or to "". */
export async function addImage(file: File, target: ImageTarget): Promise<string> {
  const fault = await fileProblem(file);
  if (fault || !isPicture(file.type)) return `Not added: ${file.name} ${fault ? faults[fault] : wrongType}`;

  const src = URL.createObjectURL(file);
  let url = "";
  const description = await describe({ src, name: file.name, text: "" }, async (signal): Promise<boolean> => {
    url = await upload(file, signal);
    return url !== "";
  });
  URL.revokeObjectURL(src);

  target(description ? { id: url.slice(pictureScheme.length), description } : null);
  return "";
}

export function markdownImageTarget(answer: HTMLTextAreaElement): ImageTarget {
  const restoreSelection = saveSelection(answer);
  return (image): void => {
    restoreSelection();
    if (!image) return;

    const markdown = `!${markdownLink(escapeInline(image.description), pictureScheme + image.id)}`;
    if (isInEmptyItem(answer)) replaceRange(answer, markdown);
    else insertBlock(answer, markdown);
  };
}
