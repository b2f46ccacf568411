// SPDX-License-Identifier: Apache-2.0

// The Create ticket page: its reply box and the patron directory look-up.

import type { Proposals } from "../shared/answers";
import { $, button, composing, make, setText } from "../shared/dom";
import { setUpTextBox } from "../textbox/textbox";
import { Autosave, formContent } from "./autosave";
import { offerFormatting } from "./formatting";
import { keepCcVisible, offerAnswers, setUpBox } from "./replybox";

interface Person {
  name: string;
  email: string;
  card: string;
  group: string;
}

interface Matches {
  people: Person[];
  total: number;
  trouble: string;
}

/** Posts a search along with some of the form's fields. The result is null if the request fails. */
async function search<T>(path: string, q: string, fieldIds: string[] = []): Promise<T | null> {
  const body = new URLSearchParams({ q });
  for (const id of fieldIds) body.set(id, $<HTMLInputElement>(id).value);

  try {
    const response = await fetch(path, { method: "POST", body, headers: { Accept: "application/json" } });
    return response.ok ? ((await response.json()) as T) : null;
  } catch {
    return null;
  }
}

function loadAnswers(q: string): Promise<Proposals | null> {
  return search<Proposals>("/tickets/new/answers", q, ["text", "subject", "name", "email", "department"]);
}

function describe(found: Matches | null): string {
  if (!found) return "The look-up failed. Please try again.";
  if (found.trouble) return found.trouble;
  if (found.total === 0) return "Nobody in the patron directory matches.";
  if (found.total > found.people.length)
    return `Showing ${found.people.length} of ${found.total} matches. Type more to narrow them down.`;
  return "Choose the patron. A matching name may be a different person.";
}

function personItem(person: Person): HTMLElement {
  const choose = button("choice", person.name, () => {
    $<HTMLInputElement>("name").value = person.name;
    $<HTMLInputElement>("email").value = person.email;
    $("lookup-list").replaceChildren();
    setText($("lookup-note"), "");
    $("email").focus();
    form.dispatchEvent(new Event("change"));
  });

  const details = [person.email || "no email address", person.card, person.group].filter(Boolean);
  choose.append(" ", make("small", "", details.join(" · ")));

  const item = make("li");
  item.append(choose);
  return item;
}

/** Searches on request instead of while typing, because look-ups are rate limited. */
function offerLookUp(query: HTMLInputElement): void {
  let latest = 0;
  $("lookup").addEventListener("click", async () => {
    const request = ++latest;
    const found = await search<Matches>("/tickets/new/lookup", query.value);
    if (request !== latest) return;

    $("lookup-list").replaceChildren(...(found?.people ?? []).map(personItem));
    setText($("lookup-note"), describe(found));
  });

  query.addEventListener("keydown", (e) => {
    if (e.key !== "Enter" || composing(e)) return;
    e.preventDefault(); // it would create the ticket
    $("lookup").click();
  });
}

const form: HTMLFormElement = $("new-ticket");
const reply: HTMLTextAreaElement = $("answer");

offerAnswers(reply).load = loadAnswers;
keepCcVisible();
setUpTextBox($("text"));
offerFormatting(reply);

const boxes = [setUpBox(reply, "/tickets/new/files")];
new Autosave({ path: "/tickets/new/kept", boxes, content: (): URLSearchParams => formContent(form) });
if (document.getElementById("lookup")) offerLookUp($("lookup-q"));
