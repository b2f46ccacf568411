// SPDX-License-Identifier: Apache-2.0

// The FAQ's edit page: a formatted editor and a Markdown box, which share a toolbar and its dialogs.

import { $, setText } from "../shared/dom";
import { watchForFiles } from "../shared/file";
import { Answer } from "./faqanswer";
import { Draft } from "./faqdraft";
import { Editor } from "./faqformatted/editor";
import { insertPicture } from "./faqformatted/pictures";
import { watchFormattedToolbar } from "./faqformatted/toolbar";
import { watchHistory } from "./faqhistory";
import { addImage, type ImageTarget, markdownImageTarget } from "./faqimage";
import { LinkDialog } from "./faqlink";
import { markdownLinkTarget } from "./faqmarkdownlink";
import { watchPreview } from "./faqpreview";
import { watchSaving } from "./faqsave";
import { watchToolbar } from "./faqtoolbar";

const box = $<HTMLTextAreaElement>("answer");
const form = box.form as HTMLFormElement;
const linkDialog = new LinkDialog(form);

const editor = new Editor($("answer-editor"), $("answer-note"));
watchFormattedToolbar(editor, linkDialog);

const emphasis = watchToolbar(box, (): void => linkDialog.open(markdownLinkTarget(box)));
$("answer-markdown").addEventListener("click", (): void => emphasis.finish());

const answer = new Answer(box, editor);
watchPreview(box, (): string => emphasis.text, editor.root);
watchSaving(form, answer, new Draft(form, answer));
watchHistory();

const formattedImageTarget: ImageTarget = (image): void =>
  editor.run((tr): unknown => image !== null && insertPicture(tr, image.id, image.description));

async function addImages(files: File[]): Promise<void> {
  emphasis.finish();

  const refusals: string[] = [];
  for (const file of files) {
    refusals.push(await addImage(file, answer.isFormatted ? formattedImageTarget : markdownImageTarget(box)));
  }
  setText($("answer-note"), refusals.join(" ").trim());
}

if (document.getElementById("picture")) {
  const input = $<HTMLInputElement>("picture-input");
  let queue: Promise<void> = Promise.resolve(); // a file can be dropped while the dialog is open
  watchForFiles(
    { button: $("picture"), input, text: $("answer-field"), over: form, page: true },
    (files: File[]): void => {
      queue = queue.then((): Promise<void> => addImages(files));
    },
  );
}
