// SPDX-License-Identifier: Apache-2.0

// The text in a chat's reply box exists only in its browser tab, so the user is told before it is left behind.

import { $, button, make } from "../shared/dom";
import { kept } from "./kept";

type ChatText = [chat: number, text: string];

const previewLength = 80;
const unloadWithinMs = 5000;

function noteBox(field: string): HTMLTextAreaElement | null {
  return document.querySelector<HTMLTextAreaElement>(`textarea[name="note-${field}"]`);
}

/** Reports whether submitting the form saves the whole text in its chat's hand-over note. */
function formSaves(form: EventTarget | null, [chat, text]: ChatText): boolean {
  const note = noteBox(`chat-${chat}`);
  return note !== null && note.form === form && note.value.includes(text.trim());
}

function keptTexts(name: string): ChatText[] {
  return JSON.parse(kept.read(name) || "[]") as ChatText[];
}

/** Reports whether a text is in a saved hand-over note, or in one that is being submitted. */
export function isInNote([chat, text]: ChatText, submitted: EventTarget | null): boolean {
  return (
    formSaves(submitted, [chat, text]) ||
    keptTexts("noted").some(([n, saved]: ChatText): boolean => n === chat && saved === text)
  );
}

/** Remembers the texts that went into hand-over notes, once the next page shows that those were saved. */
export function trackNotes(texts: () => ChatText[]): void {
  const form = document.getElementById("hand-over-form");
  const shiftEnded = location.pathname === "/board" && document.querySelector("p.flash[role=status]") !== null;
  const refused = form?.hasAttribute("data-refused") === true; // then it shows only the unsaved notes again
  const wasSaved = ([chat]: ChatText): boolean =>
    shiftEnded || (refused && noteBox(`chat-${chat}`)?.defaultValue === "");

  kept.write("noted", JSON.stringify([...keptTexts("noted"), ...keptTexts("noting").filter(wasSaved)]));
  kept.write("noting", "");
  form?.addEventListener("submit", (): void => {
    kept.write("noting", JSON.stringify(texts().filter((text: ChatText): boolean => formSaves(form, text))));
  });
}

/** Adds a button that copies a listed draft and its files into its hand-over note, if the page has one. */
function offerAsNote(item: HTMLElement): void {
  const note = noteBox(item.dataset.field ?? "");
  const addition = item.dataset.unsent?.trim();
  if (!note || !addition || item.querySelector("button")) return;

  const problem = make("span");
  problem.role = "status";
  const add = (): void => {
    const text = note.value.includes(addition) ? note.value : `${note.value}\n\n${addition}`.trim();
    const tooLong = text.length > note.maxLength;
    problem.textContent = tooLong ? "Not added: the note would be too long." : "";
    if (tooLong) return;

    for (const file of item.querySelectorAll<HTMLElement>("[data-draft-file]")) {
      const box = document.querySelector<HTMLInputElement>(
        `[name="files-${note.name}"][value="${file.dataset.draftFile}"]`,
      );
      if (box) box.checked = true;
    }
    note.value = text;
    note.dispatchEvent(new Event("input", { bubbles: true }));
    note.focus();
  };
  item.append(" ", button("quiet small", "Add to note", add), " ", problem);
}

function chatItem(chat: number, label: string): HTMLElement {
  const link = make("a", "", `Chat ${chat}`);
  link.href = `/chats/${chat}`;

  const item = make("li");
  item.toggleAttribute("data-local");
  item.append(link, " ", make("bdi", "", label));
  return item;
}

/** Adds the chats' unsent texts and files to the End shift page's list of drafts. */
export function listUnsent(texts: ChatText[], files: [chat: number, names: string[]][]): void {
  const list = document.getElementById("unsent-list");
  const state = JSON.stringify([texts, files]);
  if (!list || list.dataset.shown === state) return; // redrawing would lose the focus
  list.dataset.shown = state;

  for (const old of list.querySelectorAll("[data-local]")) old.remove();
  for (const [chat, text] of texts) {
    const item = chatItem(chat, text.length > previewLength ? `${text.slice(0, previewLength)}…` : text);
    item.dataset.field = `chat-${chat}`;
    item.dataset.unsent = `Unsent draft: ${text.trim()}`;
    list.append(item);
  }
  for (const [chat, names] of files) {
    list.append(
      chatItem(chat, `Not sent: ${names.join(", ")}. A chat’s note can’t hold files, so send them in the chat.`),
    );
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
