// SPDX-License-Identifier: Apache-2.0

// A pasted picture is attached, and a placeholder in the text marks where it appears.

import { isPicture } from "../shared/file";
import { replaceRange } from "../textbox/textbox";

function placeholder(name: string): string {
  return `[picture: ${name}]`;
}

/** Inserts a picture's placeholder, and returns it under a unique name. Browsers call every screenshot image.png. */
export function placePicture(field: HTMLTextAreaElement, list: HTMLElement, file: File): File {
  if (!isPicture(file.type) || field.form?.querySelector("#sms-counter")) return file; // texts get a link

  const taken = field.value + list.textContent;
  let number = 1;
  while (taken.includes(`screenshot-${number}.`)) number++;

  const name = `screenshot-${number}.${file.type.replace("image/", "").replace("jpeg", "jpg")}`;
  const before = field.value.slice(0, field.selectionEnd);
  const gap = before === "" || before.endsWith("\n") ? "" : "\n";
  replaceRange(field, `${gap}${placeholder(name)}\n`, field.selectionEnd, field.selectionEnd);
  return new File([file], name, { type: file.type });
}

/** Removes the placeholder of a file that is no longer attached. */
export function removePicture(field: HTMLTextAreaElement, name: string): void {
  const start = field.value.indexOf(placeholder(name));
  if (start >= 0) replaceRange(field, "", start, start + placeholder(name).length);
}

/** Returns a warning if a restored draft refers to pictures that it no longer has, and otherwise "". */
export function missingPictures(field: HTMLTextAreaElement, list: HTMLElement): string {
  const missing = [...field.value.matchAll(/\[picture: ([^\]\n]+)\]/g)]
    .map((match: RegExpMatchArray): string => match[1] ?? "")
    .filter((name: string): boolean => !list.textContent?.includes(name));
  return missing.length > 0 ? `Not attached: ${missing.join(", ")}. Paste again, or delete the placeholder.` : "";
}
