// SPDX-License-Identifier: Apache-2.0

// The text in a chat's reply box exists only in its browser tab, so the user is told before it is left behind.

import { $, make } from "../shared/dom";

const previewLength = 80;
const unloadWithinMs = 5000;

/** Adds the chats' unsent texts to the End shift page's list of drafts. */
export function listUnsent(texts: [chat: number, text: string][]): void {
  const list = document.getElementById("unsent-list");
  const state = JSON.stringify(texts);
  if (!list || list.dataset.shown === state) return; // redrawing would lose the focus
  list.dataset.shown = state;

  for (const old of list.querySelectorAll("[data-local]")) old.remove();
  for (const [chat, text] of texts) {
    const link = make("a", "", `Chat ${chat}`);
    link.href = `/chats/${chat}`;

    const item = make("li");
    item.toggleAttribute("data-local");
    item.append(link, " ", make("bdi", "", text.length > previewLength ? `${text.slice(0, previewLength)}…` : text));
    list.append(item);
  }
  $("unsent").hidden = list.children.length === 0;
}

/**
 * Asks for confirmation before the tab closes with unsent text. Browsers don't say why a page unloads,
 * so this exempts the links, forms and reloads that the page can see, which all keep the text.
 */
export function warnBeforeClosing(hasUnsent: () => boolean): void {
  let navigatedAt = Number.NEGATIVE_INFINITY;
  const navigating = (): void => {
    navigatedAt = performance.now();
  };

  (window as { navigation?: EventTarget }).navigation?.addEventListener("navigate", (e: Event): void => {
    if (!(e as { destination?: { sameDocument: boolean } }).destination?.sameDocument) navigating();
  });
  addEventListener("submit", (e: SubmitEvent): void => {
    if (!e.defaultPrevented) navigating();
  });
  addEventListener("click", (e: MouseEvent): void => {
    if (!e.defaultPrevented && e.target instanceof Element && e.target.closest("a[href]:not([target])")) navigating();
  });
  addEventListener("keydown", (e: KeyboardEvent): void => {
    if (e.key === "F5" || (e.key === "r" && (e.ctrlKey || e.metaKey))) navigating();
  });

  addEventListener("beforeunload", (e: BeforeUnloadEvent): void => {
    if (performance.now() - navigatedAt > unloadWithinMs && hasUnsent()) e.preventDefault();
  });
}
