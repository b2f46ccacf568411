// SPDX-License-Identifier: Apache-2.0

// Sends the form without leaving the page. In a frame, a new page is not announced by screen readers,
// and an error page would replace what the patron has written.

import { t } from "../chat/texts";
import { $, setText } from "../shared/dom";
import { requestPage } from "../shared/page";
import { expireReceipt } from "./receipt";
import { reveal } from "./reveal";

/** Shows the error of a field or radio group, or clears it if the text is empty. */
export function setError(field: Element, text: string): void {
  field.setAttribute("aria-invalid", String(text !== ""));
  setText($(`${field.id}-error`), text);
}

/** Explains a failure without an error summary, such as a reverse proxy's response. */
function failureText(status: number, data: FormData): string {
  const names = [...data.values()].flatMap((value) => (value instanceof File && value.name ? value.name : []));
  return status === 413 && names.length > 0 ? t("form.files.large", { name: names.join(", ") }) : t("ask.failed");
}

/** Shows the server's error summary, or the fallback if its response had none. */
function showErrors(received: HTMLElement | null | undefined, fallback: string): void {
  // A new element is announced even if the previous summary still has the focus.
  $("outcome").replaceWith(received ?? $("outcome").cloneNode(true));
  if (!received) {
    setText($("error-title"), fallback);
    $("error-list").replaceChildren();
  }

  // IDs in the response can differ, because unticked values are not sent.
  const links = [...$("error-list").querySelectorAll("a")];
  for (const field of $("form").querySelectorAll("[id][name]")) {
    const link = links.find((a: HTMLElement): boolean => a.dataset.name === field.getAttribute("name"));
    link?.setAttribute("href", `#${field.id}`);
    setError(field, link?.textContent ?? "");
  }
  $("outcome").hidden = false;
}

/** Posts the form, and shows the confirmation or the errors. The server does the validation. */
export async function send(form: HTMLFormElement): Promise<void> {
  const button = $("send");
  if (button.hasAttribute("aria-disabled")) return;

  button.setAttribute("aria-disabled", "true"); // a disabled button would lose the focus
  setText(button, t("ask.sending"));
  const data = new FormData(form);
  const { status, page } = await requestPage(form.action, data);
  button.removeAttribute("aria-disabled");
  setText(button, t("ask.send"));

  const outcome = page?.getElementById("outcome");
  if (page && outcome?.matches(".help-sent")) {
    document.title = page.title;
    $("outcome").remove();
    form.before(outcome);
    getSelection()?.removeAllRanges(); // Orca reports a caret that disappears as a selection
    outcome.focus(); // before the focused button disappears
    form.hidden = true;
    form.reset(); // or the browser would restore the question for a shared computer's next user
    document.querySelector(".help-message")?.remove(); // as on a receipt that the server renders
    expireReceipt();
  } else {
    showErrors(outcome, failureText(status, data));
  }
  reveal($("outcome"));
}

/** Handles a click on a link in the error summary. A fragment would not scroll the library's page. */
export function followErrorLink(event: MouseEvent): void {
  const link = event.target;
  if (!(link instanceof HTMLAnchorElement) || !link.closest("#error-list")) return;

  event.preventDefault();
  const field = $(link.hash === "#file" ? "choose" : link.hash.slice(1));
  reveal(field.querySelector("input") ?? field);
}
