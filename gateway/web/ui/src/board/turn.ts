// SPDX-License-Identifier: Apache-2.0

// How long a patron has waited for an answer, and what is left of the time that they were promised.

import { deskNow, span } from "./time";

/** From then on a wait stands out. Most desks have this deadline for taking a chat. */
const longWait = 60_000;

export interface Turn {
  waits: number; // since when the patron has waited for an answer; 0 = it is their turn
  promised: number; // by when staff have promised to be with them; 0 = they haven't
}

/** Has an element say how long the patron has waited. It says nothing while it is their turn. */
export function showTurn(e: HTMLElement, t: Turn): void {
  e.dataset["waits"] = String(t.waits);
  e.dataset["promised"] = String(t.promised);
  draw(e);
}

/** Brings all these elements up to date as time passes. */
export function drawTurns(): void {
  for (const e of document.querySelectorAll<HTMLElement>("[data-waits]")) draw(e);
}

function draw(e: HTMLElement): void {
  const now = deskNow();
  const waits = Number(e.dataset["waits"]);
  const promised = Number(e.dataset["promised"]);
  const left = promised - now;
  const text = promised ? (left > 0 ? span(left) + " left" : "time’s up") : waits ? span(now - waits) : "";
  if (e.textContent !== text) e.textContent = text;
  e.classList.toggle("long", promised ? left < longWait : waits > 0 && now - waits >= longWait);
}
