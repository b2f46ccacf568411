// SPDX-License-Identifier: Apache-2.0

// Whose turn it is in a chat that somebody has taken: how long a patron has waited for an answer, and what is left of the time that they were promised.

import { span } from "./time";

/** From then on a wait stands out. Most desks have this deadline for taking a chat. */
export const longWait = 60_000;

export interface Turn {
  waits: number; // since when the patron has waited for an answer; 0 = it is their turn
  promised: number; // by when staff have promised to be with them; 0 = they haven't
}

let skew = 0; // how far the desk's clock is ahead of this one

/** Has an element say whose turn it is. In a short one, nothing stands while it is the patron's. */
export function showTurn(e: HTMLElement, t: Turn, short = false): void {
  e.dataset["waits"] = String(t.waits);
  e.dataset["promised"] = String(t.promised);
  e.classList.toggle("short", short);
  draw(e);
}

/** Brings all these elements up to date as time passes. */
export function drawTurns(ahead = skew): void {
  skew = ahead;
  for (const e of document.querySelectorAll<HTMLElement>("[data-waits]")) draw(e);
}

function draw(e: HTMLElement): void {
  const now = Date.now() + skew;
  const waits = Number(e.dataset["waits"]);
  const promised = Number(e.dataset["promised"]);
  const short = e.classList.contains("short");
  const left = promised - now;
  const wait = waits ? (short ? "" : "waits ") + span(now - waits) : short ? "" : "answered";
  const rest = left > 0 ? span(left) + " left" : "time’s up";
  const text = !promised ? wait : short ? rest : `${wait} · ${rest}`;
  if (e.textContent !== text) e.textContent = text;
  e.classList.toggle("long", promised ? left < longWait : waits > 0 && now - waits >= longWait);
}
