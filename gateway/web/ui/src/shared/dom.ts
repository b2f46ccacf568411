// SPDX-License-Identifier: Apache-2.0

// Helpers for the document. Text is inserted as text, never as HTML.

import { withPhones } from "./phones";

export function $<T extends HTMLElement>(id: string): T {
  const found = document.getElementById(id);
  if (!found) throw new Error("no element " + id);
  return found as T;
}

export function make<K extends keyof HTMLElementTagNameMap>(tag: K, className = "", text = ""): HTMLElementTagNameMap[K] {
  const e = document.createElement(tag);
  if (className) e.className = className;
  if (text) e.textContent = text;
  return e;
}

import { findLinks, linkTarget } from "./links";

/** Returns a button that does something when it is pressed. Where the text says too little by itself, label says it all. */
export function button(className: string, text: string, act: (e: MouseEvent) => void, label = ""): HTMLButtonElement {
  const b = make("button", className, text);
  b.type = "button";
  if (label) b.setAttribute("aria-label", label);
  b.addEventListener("click", act);
  return b;
}

/**
 * Sets the text of an element if it differs, so that a live region doesn't announce it again, and hides the element when it
 * is empty. A status region is never hidden: screen readers miss a text that appears together with its region.
 */
export function setText(e: HTMLElement, text: string): void {
  if (e.textContent !== text) e.textContent = text;
  if (e.getAttribute("role") !== "status") e.hidden = text === "";
}

/** Removes a field's validation error as soon as the field is edited. */
export function clearErrorOnInput(field: HTMLElement, message: HTMLElement, signal: AbortSignal): void {
  const clear = () => {
    field.removeAttribute("aria-invalid");
    setText(message, "");
  };
  clear();
  field.addEventListener("input", clear, { signal });
}

/** Reports whether an element has the focus, or something in it. In a frame that isn't so while the page around it has the focus. */
export function holdsFocus(e: HTMLElement): boolean {
  return document.hasFocus() && e.contains(document.activeElement);
}

/** Splits a text into plain parts and links, which open in a new tab. */
export function withLinks(text: string): (Node | string)[] {
  const parts: (Node | string)[] = [];
  let from = 0;
  for (const m of findLinks(text)) {
    parts.push(text.slice(from, m.index));
    const a = make("a", "", m[0]);
    a.href = linkTarget(m[0]);
    a.target = "_blank";
    a.rel = "noopener noreferrer";
    parts.push(a);
    from = m.index + m[0].length;
  }
  parts.push(text.slice(from));
  return withPhones(parts);
}

/**
 * Reports whether a key press belongs to an input method, as when Enter chooses a word in Japanese. Safari sends that Enter after
 * the end of the composition, with the key code 229.
 */
export function composing(e: KeyboardEvent): boolean {
  return e.isComposing || e.keyCode === 229;
}

/** Reports whether Esc was pressed, other than to cancel an input method's candidate. */
export function isEscape(e: KeyboardEvent): boolean {
  return e.key === "Escape" && !composing(e);
}

/** Reports whether an address may have been broken off: "maya@mail" has no dot after its @. */
export function looksCutShort(email: string): boolean {
  return !/@[^.@]+(\.[^.@]+)+$/.test(email);
}

/** Shows an e-mail address exactly as it was typed. */
export function showAddress(e: HTMLElement, text: string): void {
  setText(e, text);
  e.hidden = text === "";
}

export function looksLikeEmail(s: string): boolean {
  return /^[^\s@<>,;"()]+@[^\s@<>,;"()]+$/.test(s);
}

export const maxText = 4000;

/** Returns the length of a text in Unicode code points, as the desk counts it. */
export function codePoints(text: string): number {
  return Array.from(text).length;
}
