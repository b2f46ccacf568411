// SPDX-License-Identifier: Apache-2.0

import { $, make } from "../shared/dom";
import { AttachmentList } from "./attachmentlist";

/** Removes the checkboxes in which a rejected form has kept its files, and returns the ticked files. */
function takeKeptFiles(box: HTMLElement): File[] {
  return [...box.querySelectorAll<HTMLInputElement>("[data-kept]")].flatMap((input) => {
    input.parentElement?.remove();
    const decoded = atob(input.value);
    const bytes = new Uint8Array(decoded.length).map((_, i) => decoded.charCodeAt(i));
    return input.checked ? new File([bytes], input.getAttribute("data-kept") ?? "") : [];
  });
}

/** Replaces the hosted form's file input with a list. */
export function enhanceAttachments(): AttachmentList {
  const box = $("attachments");
  const choose = $("choose");
  const submitted = $<HTMLInputElement>("file");

  // The input stays last in the form, so that all text is sent before the files.
  submitted.hidden = true;
  $("form").append(submitted);
  $("form-contact").before(box);
  choose.hidden = false;
  box.append(Object.assign(make("input"), { type: "file", multiple: true, hidden: true, id: "picker" }));

  const list = new AttachmentList(box, {
    place: (row: HTMLElement): void => choose.before(row),
    changed: (): void => {
      const transfer = new DataTransfer();
      for (const file of list.files) transfer.items.add(file);
      submitted.files = transfer.files;
    },
  });

  const files = [...takeKeptFiles(box), ...(submitted.files ?? [])];
  if (files.length) void list.add(files, $("file-error").textContent);
  return list;
}
