// SPDX-License-Identifier: Apache-2.0

// The department's notices, which can change while the page is open: before a chat, and while the patron waits.

import { call } from "../shared/api";
import { $, withLinks } from "../shared/dom";
import { setup } from "./texts";
import type { Department } from "./wire";

/** The text that each element shows. Its textContent differs, because phone numbers are isolated. */
const shown: Map<string, string> = new Map();

for (const id of ["outage", "notice", "waiting-outage", "waiting-greeting"]) {
  const text: string = $(id).textContent;
  shown.set(id, text);
  $(id).replaceChildren(...withLinks(text));
}

// The script removes it along with the forms for browsers without scripts.
const holiday: HTMLElement = $("holiday-name");

function contentLang(): string {
  return $("app").dataset.contentLang || document.documentElement.lang;
}

/** Returns a new element with the name of today's holiday, if patrons may see one. */
export function holidayName(): Node | undefined {
  return holiday.textContent ? holiday.cloneNode(true) : undefined;
}

/** Returns the Greeting or offline message that the start form shows, or "". */
export function shownMessage(): string {
  return shown.get("notice") ?? "";
}

function show(id: string, text = ""): void {
  if (shown.get(id) === text) return;

  shown.set(id, text);
  $(id).replaceChildren(...withLinks(text));
  $(id).hidden = text === "";
  $(id).lang = contentLang();
}

/** Updates the notices from the department's current state. */
export function showNotices(d: Department): void {
  show("outage", d.outage);
  show("waiting-outage", d.outage);
  if (holiday.textContent !== (d.holiday ?? "")) {
    holiday.textContent = d.holiday ?? "";
    holiday.lang = contentLang();
  }

  show("notice", d.message);
  if (d.state !== "closed" && !d.unattended) show("waiting-greeting", d.message);
}

/** Reads the notices from a node. If that fails, they stay as they are. */
export async function refreshNotices(node: string): Promise<void> {
  const got = await call<Department[]>(node, "GET", "/departments", { ms: 4000 });
  const mine: Department | undefined = got.ok
    ? got.body.find((d: Department): boolean => d.id === setup.department)
    : undefined;
  if (mine) showNotices(mine);
}
