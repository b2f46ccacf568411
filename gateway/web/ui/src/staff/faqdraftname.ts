// SPDX-License-Identifier: Apache-2.0

// Which kept draft belongs to an FAQ's page, also after the FAQ has been deleted.

import { kept } from "../board/kept";

const storedDraft = (slug: string): string => `faq:old:${slug}`;
const newDraft = (query: string): string => `faq:new:${query}`;

/** Moves the draft of a deleted FAQ to a page for a new one, and returns that page. was is its last visibility. */
function moveDraft(slug: string, was: string): string {
  const query = `?${new URLSearchParams({ deleted: slug, was })}`;
  const draft = kept.read(storedDraft(slug));
  if (draft) kept.write(newDraft(query), draft);
  kept.write(storedDraft(slug), "");
  return `/faqs/new${query}`;
}

/** Returns the name of a form's draft, which is the same when the server sends the form back. */
export function draftName(form: HTMLFormElement): string {
  const value = (name: string): string => form.querySelector<HTMLInputElement>(`[name="${name}"]`)?.value ?? "";
  if (value("old")) return storedDraft(value("old"));
  if (value("proposal")) return `faq:proposal:${value("proposal")}`;
  if (value("source")) return `faq:source:${value("source")}`;

  if (value("deleted")) history.replaceState(null, "", moveDraft(value("deleted"), value("was")));
  return newDraft(location.search);
}

/** Leads from the error page of a deleted FAQ to its draft, if this tab has one. */
export async function openOrphanedDraft(): Promise<void> {
  const slug = /^\/faqs\/([^/]+)$/.exec(location.pathname)?.[1];
  const draft = slug && !document.getElementById("answer") ? kept.read(storedDraft(slug)) : "";
  if (!slug || !draft) return;

  const response = await fetch(location.pathname).catch((): null => null);
  if (response?.status === 404) location.replace(moveDraft(slug, (JSON.parse(draft) as { was: string }).was));
}
