// SPDX-License-Identifier: Apache-2.0

import { $, make } from "../shared/dom";
import { readPage } from "../shared/page";

/** Switches between the answer's Markdown and a preview, which the server renders and sanitises. */
export function watchPreview(answer: HTMLTextAreaElement): void {
  const preview = $("answer-preview");
  let latestRequest = 0;

  function showPreview(visible: boolean): void {
    answer.hidden = visible;
    preview.hidden = !visible;
    $<HTMLFieldSetElement>("formatting").disabled = visible;
    $("show-editor").setAttribute("aria-pressed", String(!visible));
    $("show-preview").setAttribute("aria-pressed", String(visible));
  }

  async function loadPreview(): Promise<void> {
    const request = ++latestRequest;
    preview.replaceChildren(make("p", "muted", "Loading preview…"));
    showPreview(true);

    const form = new FormData();
    form.set("answer", answer.value);
    const page = await readPage("/faqs/preview", form);
    if (request !== latestRequest) return;

    const failure = make("p", "error", "Couldn’t load the preview. Your text is still under Write.");
    preview.replaceChildren(page?.querySelector("#shown + div") ?? failure);
  }

  $("show-preview").addEventListener("click", () => void loadPreview());
  $("show-editor").addEventListener("click", () => showPreview(false));
  answer.addEventListener("invalid", () => showPreview(false));
  answer.addEventListener("input", () => showPreview(false)); // an image was dropped
}
