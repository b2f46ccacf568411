// SPDX-License-Identifier: Apache-2.0

// The FAQ editor. Chosen, pasted or dropped images are uploaded and inserted as Markdown.

import { newId } from "../shared/api";
import { $, setText } from "../shared/dom";
import { fileProblem, isPicture, uploadFile, watchForFiles } from "../shared/file";
import { insertBlock } from "../textbox/textbox";
import { watchPreview } from "./faqpreview";
import { watchToolbar } from "./faqtoolbar";

const faults = { large: "is larger than 10 MB.", empty: "is empty.", failed: "can’t be read." };
const answer = $<HTMLTextAreaElement>("answer");

async function add(file: File): Promise<void> {
  const note = $("picture-note");
  const wrong = await fileProblem(file);
  if (wrong) return setText(note, `Not added: ${file.name} ${faults[wrong]}`);
  if (!isPicture(file.type)) return setText(note, `Not added: ${file.name} isn’t an image that browsers can show. Save it as PNG, JPEG, GIF or WebP first.`);
  setText(note, `Uploading ${file.name} …`);
  const got = await uploadFile<{ text: string }>(["/faqs/pictures/add"], file, newId(), {}, () => undefined, new AbortController().signal);
  if (!got.ok) return setText(note, `Not added: ${file.name}. ${got.problem.detail || "The desk isn’t responding; please try again."}`);
  insertBlock(answer, got.body.text);
  setText(note, "Added. Between the square brackets, describe the image for people who can’t see it.");
}

watchToolbar(answer);
watchPreview(answer);

const form = answer.form;
if (form && document.getElementById("picture")) {
  watchForFiles({ button: $("picture"), input: $<HTMLInputElement>("picture-input"), text: answer, over: form, page: true }, (files) => {
    void files.reduce((before, file) => before.then(() => add(file)), Promise.resolve());
  });
}
