// SPDX-License-Identifier: Apache-2.0

// Keeps an admin's list of the desk's problems current while a page stays open.

const pollIntervalMs = 10_000;

interface Banner {
  heading: string;
  problems: string[];
}

export function watchProblems(): void {
  const region: HTMLElement | null = document.getElementById("desk-problems");
  if (region) setTimeout(() => void poll(region), pollIntervalMs);
}

async function poll(region: HTMLElement): Promise<void> {
  try {
    const response: Response = await fetch("/nodes/problems");
    if (response.ok) show(region, (await response.json()) as Banner);
    else if (response.status === 401 || response.status === 403) region.replaceChildren();
  } catch {
    // The node is unreachable, so keep the last list.
  }
  watchProblems();
}

/** Changes only what differs, so that the list stays open, keeps the focus and is not announced again. */
function show(region: HTMLElement, banner: Banner): void {
  if (banner.problems.length === 0) {
    region.replaceChildren();
    return;
  }

  const details: HTMLElement = findOrAppend(region, "details");
  const summary: HTMLElement = findOrAppend(details, "summary");
  if (summary.textContent !== banner.heading) summary.textContent = banner.heading;

  const list: HTMLElement = findOrAppend(details, "ul");
  list.tabIndex = 0; // it may scroll
  if (list.textContent === banner.problems.join("")) return;

  list.replaceChildren();
  for (const text of banner.problems) list.appendChild(document.createElement("li")).textContent = text;
}

function findOrAppend(parent: HTMLElement, tag: "details" | "summary" | "ul"): HTMLElement {
  return parent.querySelector(tag) ?? parent.appendChild(document.createElement(tag));
}
