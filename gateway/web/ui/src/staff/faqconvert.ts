// SPDX-License-Identifier: Apache-2.0

// Requests to convert an answer between Markdown and the formatted editor's HTML.

import { readPage } from "../shared/page";

const timeoutMs = 15_000;

/** The editor's HTML for an answer. */
export interface Rendered {
  content: ParentNode;
  obstacle: string; // why the formatted editor cannot edit the answer, or ""
}

/** A request that the desk refused, or that it did not answer if the status is 0. */
export class RequestFailure extends Error {
  constructor(readonly status: number) {
    super(`status ${status}`);
  }

  /** Says what happened and what to do about it. */
  get advice(): string {
    if (this.status === 401) return "You are signed out. Sign in again in another tab, then try again here.";
    if (this.status === 403) return "You no longer have permission to do this.";
    if (this.status === 422)
      return "The answer’s formatting is too complex. Remove some of it, or paste the text without formatting.";
    if (this.status === 413) return "The answer is too long. Shorten it, or split it into several FAQs.";
    return "The desk isn’t responding. Please try again.";
  }
}

/** Posts a form, and resolves to the response whatever its status. */
export async function post(url: string, body: FormData, headers: Record<string, string> = {}): Promise<Response> {
  try {
    return await fetch(url, { method: "POST", body, headers, signal: AbortSignal.timeout(timeoutMs) });
  } catch {
    throw new RequestFailure(0);
  }
}

function formWith(name: string, value: string): FormData {
  const form = new FormData();
  form.set(name, value);
  return form;
}

/** Returns the Markdown for the editor's HTML, and whether it renders exactly like that. */
export async function toMarkdown(html: string): Promise<{ answer: string; exact: boolean }> {
  const response = await post("/faqs/editor/markdown", formWith("html", html));
  if (!response.ok) throw new RequestFailure(response.status);

  return response.json().catch((): never => {
    throw new RequestFailure(0);
  });
}

/** Resolves to null if the desk refuses or does not answer. */
export async function renderForEditor(markdown: string): Promise<Rendered | null> {
  const timeout = new Promise<null>((resolve): number => setTimeout(resolve, timeoutMs, null));
  const page = await Promise.race([readPage("/faqs/editor/html", formWith("answer", markdown)), timeout]);
  const content = page?.getElementById("formatted");
  return content ? { content, obstacle: content.dataset.obstacle ?? "" } : null;
}
