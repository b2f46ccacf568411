// SPDX-License-Identifier: Apache-2.0

// The parts of the reply box that the ticket page and Create ticket share.

import { AnswerSearch, type Proposal, source } from "../shared/answers";
import { $, button, composing, isEscape, make, setText } from "../shared/dom";
import { staffFAQItem } from "../shared/stafffaq";
import { earlierAnswerItem } from "../staff/earlieranswer";
import { type ReplyContext, ReplyHints } from "../staff/replyhints";
import type { Syntax } from "../textbox/paste";
import { insertBlock, setUpTextBox } from "../textbox/textbox";
import type { Box } from "./autosave";
import { TicketFiles } from "./files";
import { selectStatus } from "./sendbuttons";

/** Sets up a text field's uploads, pasting and Ctrl+Enter. prefix is that of the IDs of its file controls. */
export function setUpBox(text: HTMLTextAreaElement, uploadPath: string, prefix = ""): Box {
  const form = text.form as HTMLFormElement;
  const files = document.getElementById(`${prefix}attach`) ? new TicketFiles(form, text, uploadPath, prefix) : null;

  setUpTextBox(text, (): Syntax => (form.querySelector("#formatted:checked") ? "formatted" : "plain"));
  text.addEventListener("keydown", (e: KeyboardEvent): void => {
    if (e.key === "Enter" && (e.ctrlKey || e.metaKey)) form.requestSubmit();
  });
  text.addEventListener("input", (): void => {
    if (text.value.trim() !== "") return;
    markHolding(form, false);
    if (new FormData(form).get("closes")) selectStatus(form, "");
  });
  if (prefix === "" && !form.closest(".outside")) offerHints(form, text, files);
  return { form, text, files };
}

/** Keeps the hints of a reply to the patron up to date. */
function offerHints(form: HTMLFormElement, text: HTMLTextAreaElement, files: TicketFiles | null): void {
  const hints = new ReplyHints(text, (): ReplyContext => {
    const department = new FormData(form).get("department"); // only Create ticket has it
    return {
      patron: typeof department === "string" ? { department } : { number: text.dataset.answers ?? "" },
      files: form.querySelector("#sms-counter") ? [] : (files?.chosen ?? []), // a text message links to them all
    };
  });

  const update = (): void => hints.update();
  for (const type of ["input", "change", "focusin"]) form.addEventListener(type, update);
  new MutationObserver(update).observe($("attached"), { childList: true, subtree: true });
  update();
}

/** Records whether a holding reply was inserted. That lasts through any editing, until the box is emptied. */
export function markHolding(form: HTMLFormElement | null, holding: boolean): void {
  const field = form?.querySelector<HTMLInputElement>("[name=holding]");
  if (field) field.value = holding ? "1" : "";
}

/** Selects the status of a saved reply that is about to be inserted. Nothing but Open goes with a holding reply. */
function selectReplyStatus(form: HTMLFormElement, p: Proposal): void {
  const status = new FormData(form).get("holding") && (p.status || p.holding) ? "open" : p.status;
  if (!status) return;

  const menu = form.querySelector<HTMLSelectElement>("select[name=state]"); // on Create ticket
  if (menu) menu.value = status;
  else if (p.status || new FormData(form).get("closes")) selectStatus(form, status);
}

/** Adds a saved reply's tags to a ticket, and returns what happened. */
async function addReplyTags(ticket: string | undefined, p: Proposal): Promise<string> {
  if (!ticket) return `Not tagged ${p.tags?.join(", ")}: add tags after you create the ticket.`;

  const body = new URLSearchParams({ "saved-reply": p.title });
  const request = { method: "POST", body, headers: { Accept: "application/json" } };
  const response = await fetch(`/tickets/${ticket}/tags`, request).catch((): null => null);
  const result: { text: string } | null = response?.ok ? await response.json().catch((): null => null) : null;
  return result?.text ?? "The reply’s tags may not have been added. Please check them.";
}

/** Tells the picker's style how much room there is above the box. */
function measureRoom(box: HTMLElement): void {
  const top = box.closest(".column, main")?.getBoundingClientRect().top ?? 0;
  box.style.setProperty("--room", `${box.getBoundingClientRect().top - Math.max(0, top)}px`);
}

/** Sets up the picker. Each button lists its own kind of answer, and a search covers all kinds. */
export function offerAnswers(field: HTMLTextAreaElement): AnswerSearch {
  const panel = $("at-hand");
  const query = $<HTMLInputElement>("at-hand-q");
  const list = $("at-hand-list");
  const replies = $("pick-reply");
  const buttons = [replies, $("pick-faq")];
  let opener: HTMLElement | null = null;

  const box = field.closest(".composer") as HTMLElement;
  new ResizeObserver((): void => measureRoom(box)).observe(box);
  field.addEventListener("pointerdown", (): void => show(false));

  const show = (visible: boolean, by: HTMLElement | null = null): void => {
    measureRoom(box);
    opener = by;
    panel.hidden = !visible;
    for (const b of buttons) b.setAttribute("aria-expanded", String(b === by));
    (visible ? query : field).focus();
    if (!visible) return;

    query.value = "";
    search.clear();
    void search.find();
  };

  const item = (p: Proposal): HTMLElement => {
    if (p.kind === "staff-faq") return staffFAQItem(p, "choice");

    const insert = (): void => {
      show(false);
      if (p.holding) markHolding(field.form, true);
      if (field.form) selectReplyStatus(field.form, p);
      insertBlock(field, p.text);

      const note = $("saved-reply-note");
      setText(note, "");
      if (p.tags) void addReplyTags(field.dataset.answers, p).then((text: string): void => setText(note, text));
    };
    if (p.kind === "answer") return earlierAnswerItem(p, insert);

    const use = button("choice", p.title || "Insert", insert);
    use.title = p.text;
    use.append(" ", make("small", "", source(p)), make("span", "preview cut", p.text.slice(0, 200)));

    const li = make("li");
    li.append(use);
    return li;
  };

  const search = new AnswerSearch(query, list, $("at-hand-note"), () => Number(field.dataset.answers), item);
  search.suggests = (p: Proposal): boolean => !opener || (p.kind === "reply") === (opener === replies);

  for (const b of buttons) b.addEventListener("click", () => (b === opener ? show(false) : show(true, b)));
  panel.addEventListener("keydown", (e) => {
    if (!isEscape(e)) return;
    e.stopPropagation();
    show(false);
  });
  query.addEventListener("keydown", (e) => {
    if (e.key !== "Enter" || composing(e)) return;
    e.preventDefault(); // it would send the reply
    void search.first().then((choice: HTMLElement | null): void => choice?.click());
  });
  field.addEventListener("keydown", (e) => {
    if (e.key !== "/" || field.value !== "" || e.ctrlKey || e.metaKey || e.altKey) return;
    e.preventDefault();
    show(true);
  });
  if (!panel.hidden) void search.find();
  return search;
}

/** Keeps the Cc field open while it has addresses, so that every recipient stays visible. */
export function keepCcVisible(): void {
  const field = document.querySelector<HTMLInputElement>("#reply-cc");
  const details = field?.closest("details");
  details?.addEventListener("toggle", () => {
    details.open ||= field?.value !== "";
  });

  // Not on toggle, which also fires when a draft is restored.
  details?.querySelector("summary")?.addEventListener("click", (e: MouseEvent): void => {
    if (details.open) return;
    e.preventDefault();
    details.open = true;
    field?.focus();
  });
}
