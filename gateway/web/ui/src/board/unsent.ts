// SPDX-License-Identifier: Apache-2.0

// The text in a chat's reply box exists only in its browser tab, so the user is told before it is left behind.

import { $, button, make } from "../shared/dom";

const previewLength = 80;
const unloadWithinMs = 5000;

/** Adds a button that copies a listed draft into its hand-over note, if the page has one. */
function offerAsNote(item: HTMLElement): void {
  const note = document.querySelector<HTMLTextAreaElement>(`textarea[name="note-${item.dataset.field}"]`);
  const draft = item.dataset.unsent?.trim();
  if (!note || !draft || item.querySelector("button")) return;

  const problem = make("span");
  problem.role = "status";
  const addition = `Unsent draft: ${draft}`;
  const add = (): void => {
    const text = note.value.includes(addition) ? note.value : `${note.value}\n\n${addition}`.trim();
    const tooLong = text.length > note.maxLength;
    problem.textContent = tooLong ? "Not added: the note would be too long." : "";
    if (tooLong) return;

    note.value = text;
    note.dispatchEvent(new Event("input", { bubbles: true }));
    note.focus();
  };
  item.append(" ", button("quiet small", "Add to note", add), " ", problem);
}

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
    item.dataset.field = `chat-${chat}`;
    item.dataset.unsent = text;
    list.append(item);
  }
  for (const item of list.querySelectorAll("li")) offerAsNote(item);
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
