// SPDX-License-Identifier: Apache-2.0

// The segment counter of an SMS reply. Carriers charge for each segment.

import { $, setText } from "../shared/dom";
import { replaceRange } from "../textbox/textbox";

// The default alphabet of 3GPP TS 23.038. Characters of its extension table count twice.
const gsmText = /^[\n\r -_a-~£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà€]*$/;
const gsmExtension = "^{}\\[~]|€";

/** Returns the number of segments. A character is never split between two of them. */
function countSegments(text: string): number {
  const gsm = gsmText.test(text);
  const sizes = [...text].map((c) => (gsm && gsmExtension.includes(c) ? 2 : c.length));
  if (sizes.reduce((sum, size) => sum + size, 0) <= (gsm ? 160 : 70)) return text ? 1 : 0;

  let segments = 1;
  let used = 0;
  for (const size of sizes) {
    if (used + size > (gsm ? 153 : 67)) {
      segments++;
      used = 0;
    }
    used += size;
  }
  return segments;
}

/** Replaces the typographic punctuation that would make a text need UCS-2. */
function simplify(text: string): string {
  return text
    .replace(/[‘’`]/g, "'")
    .replace(/[“”„]/g, '"')
    .replace(/[–—]/g, "-")
    .replace(/…/g, "...")
    .replace(/[\t\u00a0\u202f]/g, " ");
}

function plural(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** Counts the reply as it will be sent, including the links to its files. */
export function showSegments(form: HTMLFormElement, field: HTMLTextAreaElement): void {
  const counter = document.getElementById("sms-counter");
  if (!counter) return;
  const offer = $("sms-simplify");
  const max = Number(counter.dataset.max);

  const update = (): void => {
    const links = new FormData(form).getAll("file").map((id) => `${counter.dataset.fileUrl}${id}`);
    const text = [field.value.trim(), ...links].join("\n");
    const segments = countSegments(text);
    const simplified = countSegments(simplify(text));
    const tooLong = text.length > max ? `A text can have up to ${max} characters, including file links.` : "";

    setText($("sms-count"), `${plural(text.length, "character")} · ${tooLong || plural(segments, "segment")}`);
    counter.classList.toggle("several", segments > 1);
    field.setCustomValidity(tooLong);
    setText(offer, simplified < segments ? `Use plain punctuation to fit in ${simplified}` : "");
  };

  offer.addEventListener("click", () => {
    replaceRange(field, simplify(field.value), 0, field.value.length);
    field.focus();
  });

  // Restoring or discarding a draft changes the text without an input event.
  for (const type of ["input", "focusin", "click"]) document.addEventListener(type, update);
  const files = document.getElementById("attached");
  if (files) new MutationObserver(update).observe(files, { childList: true, subtree: true });
  update();
}
