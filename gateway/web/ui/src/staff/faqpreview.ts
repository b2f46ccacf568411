// SPDX-License-Identifier: Apache-2.0

// The FAQ editor's preview. The server renders and sanitises it.

import { $ } from "../shared/dom";
import { readPage } from "../shared/page";

const delayMs = 200;

/** Makes an element's content equal to another's, and returns the first element that changed. Other pictures don't reload. */
function patch(shown: Element, fresh: Element): Element | null {
  const stale = [...shown.childNodes];
  const added = [...fresh.childNodes];
  const same = (index: number): boolean => stale.at(index)?.isEqualNode(added.at(index) ?? null) ?? false;

  while (same(0)) for (const nodes of [stale, added]) nodes.shift();
  let next: ChildNode | null = null;
  while (same(-1)) {
    next = stale.pop() ?? null;
    added.pop();
  }
  if (stale.length + added.length === 0) return null;

  const [from, to] = [stale[0], added[0]];
  const isOneEdit = stale.length === 1 && added.length === 1;
  if (isOneEdit && from instanceof Element && to instanceof Element && from.cloneNode().isEqualNode(to.cloneNode()))
    return patch(from, to);

  for (const node of stale) node.remove();
  for (const node of added) shown.insertBefore(node, next);
  return added.find((node: Node): node is Element => node instanceof Element) ?? (shown.id ? null : shown);
}

/** Scrolls the preview, but not the page, until an element is in view. */
function reveal(pane: HTMLElement, element: Element): void {
  const view = pane.getBoundingClientRect();
  const box = element.getBoundingClientRect();
  const margin = 16;
  if (box.height > view.height) return;

  if (box.top < view.top) pane.scrollTop -= view.top - box.top + margin;
  else if (box.bottom > view.bottom) pane.scrollTop += box.bottom - view.bottom + margin;
}

/** Keeps the preview, and the formatted editor's direction, up to date. text returns the answer as it will be saved. */
export function watchPreview(answer: HTMLTextAreaElement, text: () => string, editor: HTMLElement): void {
  const pane = $("answer-preview");
  const shown = $("rendered");
  const language = $<HTMLInputElement>("language");
  let outdated = false;
  let running = false;

  async function load(): Promise<void> {
    const form = new FormData();
    form.set("answer", text());
    form.set("language", language.value);

    const fresh = (await readPage("/faqs/preview/answer", form))?.getElementById("rendered");
    const failure = $("preview-failure");
    failure.hidden = Boolean(fresh);
    if (fresh) for (const element of [shown, editor]) element.dir = fresh.dir;

    const changed = fresh ? patch(shown, fresh) : failure;
    if (changed) reveal(pane, changed);
  }

  /** Sends one request at a time, so that responses arrive in order. */
  async function update(): Promise<void> {
    outdated = true;
    if (running) return;

    running = true;
    while (outdated) {
      await new Promise((resolve): number => setTimeout(resolve, delayMs));
      outdated = false;
      await load();
    }
    running = false;
  }

  for (const field of [answer, language]) field.addEventListener("input", (): void => void update());
  addEventListener("pageshow", (): void => {
    if (answer.value !== answer.defaultValue) void update(); // the browser restored the form
  });

  // Following a link must not leave the editor.
  pane.addEventListener("click", (e: MouseEvent): void => {
    if (e.target instanceof Element) e.target.closest("a")?.setAttribute("target", "_blank");
  });
}
