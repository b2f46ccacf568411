// SPDX-License-Identifier: Apache-2.0

// The ticket page: drafts, attachments, and the picker for saved replies and FAQs.

import { $ } from "../shared/dom";
import { watchBoxes } from "./boxes";
import { keepDraft } from "./draft";
import { keepFocus } from "./focus";
import { offerFormatting } from "./formatting";
import { setUpForward } from "./forward";
import { LiveThread } from "./livethread";
import { followRecipients } from "./quote";
import { keepCcVisible, offerAnswers, setUpBox } from "./replybox";
import { showSegments } from "./segments";
import { offerAllPatrons, showRecipients } from "./sendbuttons";

const box = document.querySelector<HTMLTextAreaElement>("textarea[data-answers]");

// The thread opens scrolled to its end. If the last email is taller than the pane, show its start.
const last = [...document.querySelectorAll(".entry:not(.system)")].at(-1);
const messages = last?.closest(".messages");
if (last && messages && !location.hash && !last.querySelector(".transcript")) {
  messages.scrollTop += Math.min(0, last.getBoundingClientRect().top - messages.getBoundingClientRect().top);
}

// A link to a collapsed message expands it.
document.getElementById(location.hash.slice(1))?.querySelector(":scope > .folded")?.setAttribute("open", "");

const thread = new LiveThread();
watchBoxes(() => thread.boxOutdated);

// On paper, the whole thread is there.
const folded = [...document.querySelectorAll<HTMLDetailsElement>("details.folded:not([open])")];
addEventListener("beforeprint", () => {
  for (const entry of folded) {
    entry.toggleAttribute("data-closed", !entry.open);
    entry.open = true;
  }
});
addEventListener("afterprint", () => {
  for (const entry of folded) entry.open = !entry.hasAttribute("data-closed");
});

const note = document.querySelector<HTMLTextAreaElement>("#add-note textarea"); // missing in an erased ticket
const path = `/tickets/${box?.dataset["answers"] ?? note?.form?.dataset["ticket"]}`;
const message = box && setUpBox(box, `${path}/files`);
if (message?.form.id === "forward") {
  offerAnswers(message.text);
  setUpForward(message);
} else if (box) {
  offerAnswers(box);
  followRecipients($<HTMLFormElement>("reply"));
  // Access keys also work on hidden buttons, so Alt+S in a note would send the reply's draft.
  $("reply").addEventListener("click", (e) => {
    if ($("ticket").dataset["box"] !== "reply") e.preventDefault();
  });
  keepCcVisible();
  showRecipients($<HTMLFormElement>("reply"));
  offerAllPatrons($<HTMLFormElement>("reply"));
  showSegments($<HTMLFormElement>("reply"), box);
}
if (box) offerFormatting(box);
if (note) keepDraft(message, setUpBox(note, `${path}/files`, "note-"), `${path}/kept`);
keepFocus();
