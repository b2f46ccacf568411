// SPDX-License-Identifier: Apache-2.0

// Conveniences of the staff's pages, which all work without scripts.

import { readPage } from "../shared/page";
import { setUpTextBoxes } from "../textbox/textbox";
import { watchAddresses } from "./addresses";
import { announceResults } from "./announce";
import { ignoreDoubleSubmits } from "./doubleclick";
import { watchDropdowns } from "./dropdown";
import { openOrphanedDraft } from "./faqdraftname";
import { watchSections } from "./sections";
import { watchMappings } from "./mapping";
import { keepLongText } from "./maxlength";
import { untickOnInput } from "./overrides";
import { watchProblems } from "./problems";
import { watchSelection } from "./selection";
import { watchSignOut } from "./signout";
import { watchSuggestions } from "./suggestions";
import { watchUnsavedForms } from "./unsaved";
import { addZonePicker } from "./zonepicker";

watchSignOut();
document.querySelectorAll<HTMLInputElement>("input#zone").forEach(addZonePicker);
document.querySelectorAll<HTMLElement>("[data-sections]").forEach(watchSections);
document.querySelectorAll<HTMLInputElement>("[data-overrides]").forEach(untickOnInput);
announceResults();
ignoreDoubleSubmits();
keepLongText();
setUpTextBoxes();
watchAddresses();
watchDropdowns();
watchMappings();
watchProblems();
watchSelection();
watchSuggestions();
watchUnsavedForms();
void openOrphanedDraft();

// Ask for confirmation before an action that can't be undone.
document.addEventListener("click", (e) => {
  const button = e.target instanceof Element ? e.target.closest<HTMLElement>("[data-sure]") : null;
  if (button && !confirm(button.dataset["sure"])) e.preventDefault();
});

// A part of the page that says how far something is: it is fetched again every so many seconds until nothing is going on.
async function refresh(part: HTMLElement): Promise<void> {
  const fresh = (await readPage(location.href))?.getElementById(part.id);
  if (!fresh || fresh.isEqualNode(part)) return later(part);
  const focused = [...part.querySelectorAll("a, button")].findIndex((x) => x === document.activeElement);
  part.replaceWith(fresh);
  if (focused >= 0) fresh.querySelectorAll<HTMLElement>("a, button")[focused]?.focus();
  const says = document.getElementById(`${fresh.id}-over`);
  if (says && !fresh.dataset["refresh"]) says.textContent = says.dataset["over"] ?? "";
  later(fresh);
}

function later(part: HTMLElement | null): void {
  const seconds = Number(part?.dataset["refresh"]);
  if (part && seconds > 0) setTimeout(() => void refresh(part), seconds * 1000);
}

later(document.querySelector<HTMLElement>("[data-refresh]"));

// A search that shows what it finds while one types: the server finds it, as it does without scripts.
for (const form of document.querySelectorAll<HTMLFormElement>("form[data-finds]")) {
  const field = form.querySelector("input")!;
  const id = form.dataset["finds"] ?? "";
  field.addEventListener("input", async () => {
    const q = field.value;
    const found = (await readPage(`${form.action}?${new URLSearchParams({ q })}`))?.getElementById(id);
    if (found && q === field.value) document.getElementById(id)?.replaceChildren(...found.children);
  });
}

// A link that opens a second page in a window beside the one that it leads to.
document.addEventListener("click", (e) => {
  const link = e.target instanceof Element ? e.target.closest<HTMLElement>("a[data-beside]") : null;
  if (link) window.open(link.dataset["beside"], "_blank", `noopener,width=420,height=720,top=40,left=${Math.max(0, screen.availWidth - 440)}`);
});

// Buttons that copy the text of an element, where the browser can, and say so for two seconds.
if (navigator.clipboard) {
  for (const button of document.querySelectorAll<HTMLElement>("[data-copy]")) {
    const from = document.getElementById(button.dataset["copy"] ?? "");
    const label = button.textContent ?? "";
    button.hidden = from === null;
    button.setAttribute("aria-live", "polite");
    button.addEventListener("click", () => {
      void navigator.clipboard.writeText(from?.textContent ?? "").then(() => {
        button.textContent = "Copied";
        setTimeout(() => (button.textContent = label), 2000);
      });
    });
  }
}

// A list of sets, one a line, "a = b = c": say while it is typed which lines are no set yet. The server has the last word.
for (const box of document.querySelectorAll<HTMLTextAreaElement>("textarea[data-sets]")) {
  const says = document.getElementById(box.dataset["sets"] ?? "");
  let pause = 0;
  const check = () => {
    const alone: number[] = [];
    box.value.split("\n").forEach((line, i) => {
      const words = line.split(/[=,]/).filter((word) => word.trim() !== "");
      if (line.trim() !== "" && !line.trim().startsWith("#") && words.length < 2) alone.push(i + 1);
    });
    const more = alone.length > 5 ? ` and ${alone.length - 5} more` : "";
    const lines = (alone.length === 1 ? "Line " : "Lines ") + alone.slice(0, 5).join(", ") + more;
    if (says) says.textContent = alone.length === 0 ? "" : `${lines}: add another word for the same thing after an equals sign.`;
  };
  box.addEventListener("input", () => {
    clearTimeout(pause);
    pause = setTimeout(check, 600);
  });
  check();
}

// A form that may take a while says so once it is sent.
const busy = (on: boolean, part: ParentNode) => part.querySelectorAll<HTMLElement>(".busy").forEach((p) => (p.hidden = !on));
document.addEventListener("submit", (e) => e.target instanceof HTMLFormElement && busy(true, e.target));
addEventListener("pageshow", () => busy(false, document)); // the browser has kept the page

// A form that was refused comes back with an error message: focus it for those who use a screen reader or magnifier.
document.getElementById("wrong")?.focus();
