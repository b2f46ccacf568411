// SPDX-License-Identifier: Apache-2.0

// Saves the FAQ form without leaving the page until the desk has answered.

import { newId } from "../shared/api";
import { $, setText } from "../shared/dom";
import type { Answer } from "./faqanswer";
import { post, RequestFailure } from "./faqconvert";
import type { Draft } from "./faqdraft";

/** With these, the desk sends the form back and says what is wrong. */
const refusals = [409, 422];

const answerMissing = "Please enter an answer.";

export function watchSaving(form: HTMLFormElement, answer: Answer, draft: Draft): void {
  const failure = $("save-failure");
  const note = $("answer-note");
  const key = form.querySelector("[name=key]") as HTMLInputElement;
  let lastAttempt = "";

  /** Returns the form's data. A retry keeps its idempotency key only if nothing else has changed. */
  function formData(state: string): FormData {
    const data = new FormData(form);
    data.set("state", state);
    data.delete("key");

    const attempt = JSON.stringify([...data]);
    if (lastAttempt && attempt !== lastAttempt) key.value = newId();
    lastAttempt = attempt;
    data.set("key", key.value);
    return data;
  }

  /** Submits the form as a page, to show the desk's reason for refusing it. */
  function showRefusal(state: string): void {
    form.append(Object.assign(document.createElement("input"), { type: "hidden", name: "state", value: state }));
    if (form.action.endsWith(location.pathname)) form.action += location.search; // it names the draft
    key.value = newId();
    draft.leave(false);
    form.submit();
  }

  /** Reports whether the page is being left. */
  async function save(state: string): Promise<boolean> {
    if (!(await answer.convert())) return false;

    // The header leaves the confirmation for the page that opens next.
    const response = await post(form.action, formData(state), { "Refdesk-Refresh": "1" });
    if (response.redirected && new URL(response.url).pathname.startsWith("/faqs/")) {
      draft.leave(true);
      location.assign(response.url);
    } else if (refusals.includes(response.status)) {
      showRefusal(state);
    } else {
      throw new RequestFailure(response.status);
    }
    return true;
  }

  async function submit(state: string): Promise<void> {
    const focused = document.activeElement as HTMLElement | null;
    setText(failure, "");
    setText($("unsaved-note"), "Saving…");
    form.inert = true; // what is typed now would be lost

    let problem = "";
    try {
      if (await save(state)) return;
    } catch (e) {
      problem = `Not saved, but your text is still here. ${(e instanceof RequestFailure ? e : new RequestFailure(0)).advice}`;
    }

    form.inert = false;
    setText($("unsaved-note"), "Unsaved changes");
    setText(failure, problem);
    if (problem) focused?.focus({ preventScroll: true });
    else answer.focus();
  }

  form.addEventListener("submit", (e: SubmitEvent): void => {
    e.preventDefault();
    if (form.inert) return;

    if (answer.isEmpty) {
      setText(note, answerMissing);
      answer.focus();
    } else {
      void submit((e.submitter as HTMLButtonElement | null)?.value ?? "");
    }
  });

  answer.addEventListener("change", (): void => {
    if (note.textContent === answerMissing) setText(note, "");
  });

  addEventListener("pageshow", (e: PageTransitionEvent): void => {
    if (e.persisted && form.inert) location.reload();
  });
}
