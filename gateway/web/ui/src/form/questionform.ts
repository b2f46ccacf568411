// SPDX-License-Identifier: Apache-2.0

// Enhances the hosted question form, which also works without scripts.

import { count, t } from "../chat/texts";
import { $, codePoints } from "../shared/dom";
import { enhanceAttachments } from "./attachments";
import { carryForm } from "./language";
import { followErrorLink, send, setError } from "./outcome";
import { expireReceipt } from "./receipt";
import { reveal } from "./reveal";
import { suggestFAQs } from "./suggestions";

/** Explains that a field's text is too long, or returns "". */
function lengthError(input: HTMLInputElement): string {
  const max = Number(input.dataset.max);
  const name = input.dataset.label ?? "";
  const sent = input.type !== "checkbox" || input.checked;
  return sent && codePoints(input.value) > max ? t("form.long", { name, max: count(max) }) : "";
}

function enhance(form: HTMLFormElement): void {
  const attachments = document.getElementById("attachments") ? enhanceAttachments() : undefined;
  carryForm(form, attachments);

  const inputs = [...form.querySelectorAll<HTMLInputElement>("[data-max]")];
  for (const input of inputs) {
    input.addEventListener("input", (): void => setError(input, lengthError(input)));
    if (!input.hasAttribute("aria-invalid")) setError(input, lengthError(input));
  }
  for (const group of form.querySelectorAll("[role=radiogroup]")) {
    group.addEventListener("input", (): void => setError(group, ""));
  }

  form.addEventListener("click", followErrorLink);
  $("send").addEventListener("click", (event: MouseEvent): void => {
    if (event.detail > 1) event.preventDefault(); // it would send without a file that the first click has removed
  });
  form.addEventListener("submit", async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const tooLong = inputs.find(lengthError);
    if (tooLong) reveal(tooLong);
    else if (attachments && !(await attachments.check())) reveal($("choose"));
    else await send(form);
  });

  suggestFAQs($("subject"), $("question"));
}

if (document.getElementById("form")) enhance($("form"));

// The page can be the response to a library's own form, or to one sent before this script ran.
if (!$("outcome").hidden) reveal($("outcome"));
expireReceipt();
