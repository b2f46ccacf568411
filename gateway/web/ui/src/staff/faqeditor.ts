// SPDX-License-Identifier: Apache-2.0

// The FAQ editor: a text box with a toolbar, dialogs for links and images, and a live preview.

import { $, setText } from "../shared/dom";
import { watchForFiles } from "../shared/file";
import { addImage } from "./faqimage";
import { LinkDialog } from "./faqlink";
import { watchPreview } from "./faqpreview";
import { watchToolbar } from "./faqtoolbar";

const answer = $<HTMLTextAreaElement>("answer");
const linkDialog = new LinkDialog(answer);
const emphasis = watchToolbar(answer, (): void => linkDialog.open());
watchPreview(answer, (): string => emphasis.text);

async function addImages(files: File[]): Promise<void> {
  emphasis.finish();

  const refusals: string[] = [];
  for (const file of files) refusals.push(await addImage(answer, file));
  setText($("answer-note"), refusals.join(" ").trim());
}

if (answer.form && document.getElementById("picture")) {
  const input = $<HTMLInputElement>("picture-input");
  let queue: Promise<void> = Promise.resolve(); // a file can be dropped while the dialog is open
  watchForFiles({ button: $("picture"), input, text: answer, over: answer.form, page: true }, (files: File[]): void => {
    queue = queue.then((): Promise<void> => addImages(files));
  });
}
