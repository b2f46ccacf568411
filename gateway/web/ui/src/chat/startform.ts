// SPDX-License-Identifier: Apache-2.0

// The form before a chat: whether staff are there, and the question. When they are not, it leaves the question to be answered
// by mail.

import { banMarks } from "./banmarks";
import { AttachmentList } from "../form/attachmentlist";
import { call, newId, newToken, retryable } from "../shared/api";
import { $, codePoints, holdsFocus, looksLikeEmail, make, maxText, setText, showAddress } from "../shared/dom";
import { whenIdle } from "../shared/idle";
import { addressQuestion } from "./addressquestion";
import { type Availability, showAvailability } from "./availability";
import { focusInFrame } from "./framefocus";
import { FAQSuggestions } from "./faqsuggestions";
import { helpline } from "./helpline";
import type { HostPage } from "./hostpage";
import { showNotices } from "./notices";
import { heldMs, QuestionSender } from "./questionsender";
import { keepTypingInView, revealInStartForm } from "./suggestionrow";
import { day, setup, t } from "./texts";
import { clearUndoHistory } from "./undohistory";
import type { Department, Opened, OpenRequest } from "./wire";

const refreshMs = 3000; // with the second for which a node keeps its answer, a change shows within five

// The desk has refused a chat as closed. While it calls itself open all the same, a ban is the reason, and the form takes questions by e-mail.
let refused = false;

export class StartForm {
  private timer = 0;
  private active = false;
  private busy = false; // the question is being sent
  private failed = false; // the question in the form couldn't be sent, and the form says so
  private awaitsFocus = false; // the form has been given the focus before it was shown
  private nodeIndex = 0;
  private state: Department["state"] = setup.state;
  private latest: Availability = { state: setup.state, unattended: setup.unattended, next_open: setup.nextOpen, wait_seconds: setup.wait };
  private latestAt = Date.now();
  private prefersMail = false;
  private begunByMail = false; // the patron began to fill in the form while chat was closed
  private short = ""; // the address of which it was asked whether it is complete
  private readonly sender: QuestionSender;
  private readonly attachments: AttachmentList;
  private receiptTimeout: AbortController | undefined;
  private readonly suggestions: FAQSuggestions;

  constructor(
    private readonly nodes: string[],
    private readonly host: HostPage,
    private readonly stores: boolean, // the browser allows storage
    private readonly onStart: (opening: OpenRequest, files: File[]) => Promise<string>,
  ) {
    this.sender = new QuestionSender(nodes);
    this.attachments = new AttachmentList($("pre"), {
      place: (row: HTMLElement): void => $("file-error").before(row),
      changed: (): void => this.attachmentsChanged(),
    });
    $("start").addEventListener("submit", (e) => {
      e.preventDefault();
      void this.submit();
    });
    const question = $<HTMLTextAreaElement>("question");
    question.addEventListener("keydown", (e) => {
      if (e.key === "Enter" && (e.ctrlKey || e.metaKey)) void this.submit();
    });
    this.suggestions = new FAQSuggestions($("suggested"), nodes, { reveal: revealInStartForm });
    this.suggestions.watch(question);
    keepTypingInView(question);
    $("start").addEventListener("input", (e) => {
      if ((e.target as Element).hasAttribute("aria-invalid")) this.showError("");
    });
    const resizes = new ResizeObserver(revealFocusedField);
    for (const id of ["pre", "start-footer", "start-actions"]) resizes.observe($(id));
    question.addEventListener("input", revealFocusedField); // with the room for its suggestions
    // Measuring during focusInFrame's navigation would make WebKit scroll the field to the top afterwards.
    question.addEventListener("focus", (): void => void requestAnimationFrame(revealFocusedField));
    $("keep-not").addEventListener("change", (): void => this.render());
    $("other-way").addEventListener("click", () => {
      if (this.bothWays) return void this.submit(false);

      this.prefersMail = !this.prefersMail;
      this.showError("");
      this.render();
      question.focus();
    });
    $("asked-more").addEventListener("click", (): void => this.askAgain(true));
    document.addEventListener("visibilitychange", () => this.scheduleRefresh());
  }

  /** Shows the form in place of a chat, and gives it the focus if that was in the chat. */
  open(focused = this.awaitsFocus): void {
    this.active = true;
    this.awaitsFocus = false;
    $("pre").hidden = false;
    $("pre").scrollTop = 0;
    $("app").dataset["phase"] = "pre";
    setText($("status"), "");
    this.scheduleRefresh();
    this.shown();
    if (focused) this.focus();
    $("talk").hidden = true;
  }

  /** Says that a chat has expired, until the next question is sent. */
  showCleared(on: boolean): void {
    setText($("cleared"), on ? t("clear.done") : "");
    describeBy($("question"), "cleared", on); // the focus begins below it
  }

  /** Updates the form when it comes into view. It doesn't poll while hidden or during a chat. */
  shown(): void {
    if (!this.active) return;

    this.showState(this.latest);
    if (Date.now() - this.latestAt > refreshMs) void this.refresh();
  }

  /** Ends the form's work, since a chat takes its place. With keepText, what was entered waits for the next chat. */
  close(keepText: boolean): void {
    if (this.active && !keepText) this.empty(); // otherwise it may hold a question from a link, for the next chat
    this.removeReceipt();
    this.showCleared(false);
    this.active = this.awaitsFocus = false;
    clearTimeout(this.timer);
  }

  focus(): void {
    if (!this.active) this.awaitsFocus = true;
    else if (!$("asked").hidden) focusInFrame($("asked"));
    else focusInFrame($("question"));
  }

  /** Whether the form has the focus, or would have it if it were shown. */
  get focused(): boolean {
    return this.awaitsFocus || holdsFocus($("pre"));
  }

  /** The question as far as it is written. */
  get question(): string {
    return this.active ? $<HTMLTextAreaElement>("question").value.trim() : "";
  }

  /** The names of the attached files. */
  get fileNames(): string {
    return this.active && this.attachments.files.length ? this.attachments.names : "";
  }

  /** Returns all that the patron has entered and chosen, and empties the form: nothing is lost, so the browser needn't ask whether to leave. */
  take(): URLSearchParams {
    const taken = new URLSearchParams();
    for (const [name, field] of textFields()) if (field.value) taken.set(name, field.value);
    if ($<HTMLInputElement>("keep-not").checked) taken.set("keep", "no");
    if (this.prefersMail) taken.set("way", "mail");
    else if (this.bothWays) taken.set("way", "both");
    if (this.attachments.names) taken.set("files", this.attachments.names);

    this.empty();
    this.shown();
    return taken;
  }

  /** Fills in what take has returned on another page. Call it before the form is shown. */
  fill(taken: URLSearchParams): void {
    for (const [name, field] of textFields()) field.value = taken.get(name) || field.value;
    if (taken.get("keep") === "no") $<HTMLInputElement>("keep-not").checked = true;
    if (taken.get("way") === "mail") this.prefersMail = true;
    this.begunByMail = taken.get("way") === "both";
    this.attachments.askAgain(taken.get("files") ?? "");
  }

  /** Asks for the department's state every few seconds while the page is visible. */
  private scheduleRefresh(): void {
    clearTimeout(this.timer);
    if (!this.active) return;
    this.timer = window.setTimeout(() => void this.refresh(), refreshMs);
  }

  private async refresh(): Promise<void> {
    if (this.host.visible && document.visibilityState === "visible") {
      const base = this.nodes[this.nodeIndex] ?? "";
      const got = await call<Department[]>(base, "GET", "/departments", { ms: 4000 });
      if (!this.active) return;
      if (got.ok) {
        const mine = got.body.find((d) => d.id === setup.department);
        if (mine) {
          this.latest = mine;
          this.latestAt = Date.now();
          showNotices(mine);
          this.showState(mine);
        }
      } else {
        this.nodeIndex = (this.nodeIndex + 1) % this.nodes.length;
        if (got.status === 0) {
          setText($("availability"), t("availability.unreachable"));
          $("availability").className = "availability closed";
        }
      }
    }
    this.scheduleRefresh();
  }

  private showState(d: Availability): void {
    if (!$("asked").hidden) return;
    let state = d.unattended ? "closed" : d.state; // a chat would wait in vain
    if (state === "closed" || state === "tickets") refused = false;
    else if (refused) state = "closed";
    if (this.rendered && this.chatClosed) this.begunByMail = this.filledIn;
    this.state = state;
    showAvailability(state, d);
    if (state === "online" || state === "away") this.host.send({ type: "open" });
    this.render();
  }

  private get chatClosed(): boolean {
    return this.state === "closed" || this.state === "tickets";
  }

  /** Whether the question is to be answered by mail, not in a chat. */
  private get byMail(): boolean {
    return this.chatClosed || this.prefersMail;
  }

  /** Whether chat has opened while the patron was writing. Send question then stays where it was, and Start chat stands beside it. */
  private get bothWays(): boolean {
    return this.begunByMail && !this.byMail;
  }

  /** Whether the patron has had the form before them. */
  private get rendered(): boolean {
    return !$("start").hidden;
  }

  private get filledIn(): boolean {
    return this.attachments.files.length > 0 || textFields().some(([, field]): boolean => field.value.trim() !== "");
  }

  private attachmentsChanged(): void {
    $("attachments").hidden = !this.attachments.files.length && $("file-error").hidden;
    if (!this.active || !this.rendered) return;

    this.render();
    if (!$("attachments").hidden) revealAboveButtons($("attachments"));
  }

  private render(): void {
    const mail = this.byMail;
    const both = this.bothWays;
    const app = $("app");
    if (!$("asked").hidden) return;
    $("start").hidden = false;
    helpline.because("unanswered", mail);
    $("email-optional").hidden = mail;
    $<HTMLInputElement>("email").required = mail;
    $("keep-box").hidden = mail;
    const optedOut: boolean = $<HTMLInputElement>("keep-not").checked;
    setText($("email-why"), t(mail ? "ask.why" : optedOut || !setup.kept ? "email.why.not.kept" : "email.why"));
    showOptOutHint("email", optedOut && !mail && !both);
    // The choice applies only to chats, so a question by email is kept for the full period.
    setText($("mail-kept"), optedOut && (mail || both) ? ($("mail-kept").dataset["text"] ?? "") : "");
    placeExtras(mail ? "mail" : "chat");
    $("privacy").hidden = mail || this.host.stored; // it says that nothing is stored
    $("no-address").hidden = this.state !== "closed";
    const forgets = !mail && !this.stores && window.parent !== window;
    $("no-storage").hidden = !forgets;
    describeBy($("question"), "no-storage", forgets); // the focus begins below it
    if (app.dataset["way"] !== (mail ? "mail" : "chat")) {
      // An error may be about the other way. That the question hasn't gone out holds for both.
      if (this.failed) setText($("start-error"), t("start.unsent"));
      else this.showError("");
    }
    const other = $("other-way");
    // Switching is offered only where it makes sense: a closed desk has no chats, and mail is second best while staff are there.
    other.hidden = this.chatClosed || (this.state === "online" && !mail && !both);
    other.className = both ? "main" : "quiet";
    $("start-button").className = both ? "quiet" : "main";
    $("choose").hidden = !mail && !both && $("attachments").hidden && !holdsFocus($("choose"));
    $("choose-label").hidden = !other.hidden; // three labels need two rows
    if (!this.busy) {
      other.textContent = t(both ? "start" : mail ? "by.chat" : "by.mail");
      $("start-button").textContent = t(mail || both ? "ask.send" : "start");
    }
    app.dataset["way"] = mail ? "mail" : "chat";
  }

  private async submit(mail = this.byMail || this.bothWays): Promise<void> {
    const question = $<HTMLTextAreaElement>("question");
    const email = $<HTMLInputElement>("email");
    const button = $<HTMLButtonElement>(this.bothWays && !mail ? "other-way" : "start-button");
    const text = question.value.trim();
    const to = email.value.trim();
    if (this.busy) return;
    if (!text) return this.showError(t("need.question"), question);
    if (codePoints(text) > maxText) return this.showError(t("too.long", { n: codePoints(text), max: maxText }), question);
    if (mail && !to) return this.showError(t("need.address"), email);
    if (to && !looksLikeEmail(to)) return this.showError(t("need.email"), email);
    const doubt = to ? addressQuestion(to) : "";
    if (doubt && to !== this.short) {
      this.short = to;
      return this.showError(t(doubt), email);
    }
    const fields = this.fieldValues();
    if (fields instanceof HTMLElement) return this.showError(fieldError(fields as HTMLInputElement), fields);
    this.showError("");
    this.busy = true;
    button.setAttribute("aria-disabled", "true"); // with the property disabled it would lose the focus
    button.textContent = t(mail ? "ask.sending" : "starting");
    const readable = !this.attachments.files.length || (await this.attachments.check());
    const trouble = readable ? await (mail ? this.sendQuestion(text, to, fields) : this.startChat(text, to, fields)) : t("start.unsent");
    this.busy = false;
    button.removeAttribute("aria-disabled");
    this.render();
    if (trouble) this.showFailure(text, trouble);
  }

  /** Removes what the patron has entered, which the next person at this computer must not find. */
  empty(): void {
    $<HTMLFormElement>("start").reset();
    this.begunByMail = false;
    this.attachments.clear();
    this.showError("");
    this.suggestions.clear();
  }

  /** Keeps a question that couldn't be sent in the form, and says why. */
  showFailure(text: string, why: string): void {
    const question = $<HTMLTextAreaElement>("question");
    question.value ||= text;
    if (why === t("need.email") || why === t("need.address")) {
      this.showError(why, $("email"));
    } else {
      this.showError(why); // no field is at fault
      question.focus();
    }
    this.failed = true;
    void this.refresh();
  }

  /** Returns the values of the department's own fields, or the first invalid one. */
  private fieldValues(): Record<string, string> | HTMLElement {
    const out: Record<string, string> = {};
    for (const f of document.querySelectorAll<HTMLInputElement | HTMLSelectElement>("#start .field")) {
      const value = f.value.trim();
      if (fieldError(f)) return f;
      if (value) out[f.name] = value;
    }
    return out;
  }

  /** Returns what the library's page says about itself. The department's own fields are the patron's to fill in. */
  private get pageFields(): { page_fields?: Record<string, string> } {
    const out = { ...this.host.fields };
    for (const f of document.querySelectorAll<HTMLInputElement>("#start .field")) delete out[f.name];
    return Object.keys(out).length ? { page_fields: out } : {};
  }

  private startChat(text: string, to: string, fields: Record<string, string>): Promise<string> {
    const opening: OpenRequest = { id: newId(), token: newToken(), department: setup.department, question: text, locale: setup.locale, ...this.pageFields };
    const name = $<HTMLInputElement>("name").value.trim();
    if (name) opening.name = name;
    if (setup.staff) opening.staff = setup.staff;
    if (to) opening.email = to;
    if (Object.keys(fields).length) opening.fields = fields;
    if ($<HTMLInputElement>("keep-not").checked) opening.keep_transcript = false;
    if (this.host.invited) opening.invited = true;
    if (this.host.pageURL) opening.page_url = this.host.pageURL;
    if (setup.titles && this.host.pageTitle) opening.page_title = this.host.pageTitle;
    const marks = banMarks();
    if (marks.length) opening.ban_marks = marks;
    return this.onStart(opening, this.attachments.files);
  }

  /** Sends a question to be answered by mail, and returns why that failed, or "". */
  private async sendQuestion(text: string, to: string, fields: Record<string, string>): Promise<string> {
    const name = $<HTMLInputElement>("name").value.trim();
    const question = { department: setup.department, question: text, email: to, locale: setup.locale, fields, ...this.pageFields, ...(name && { name }), ...(setup.staff && { staff: setup.staff }) };
    const got = await this.sender.send(question, this.attachments.files);
    if (typeof got === "string") return got;

    this.showReceipt(got.ticket, to);
    return "";
  }

  private showReceipt(number: string, email: string): void {
    setText($("availability"), "");
    helpline.because("unanswered", true);
    $("asked").hidden = false;
    $("pre").classList.add("has-receipt");
    this.showCleared(false);
    // The library's own text thanks the patron.
    if (document.getElementById("receipt-text")) $("asked-text").replaceChildren(make("b", "", t("form.number", { number })), " ", t("ask.why"));
    else setText($("asked-text"), t("ask.thanks", { number }));
    showAddress($("asked-address"), email);
    $("asked").focus();
    $("start").hidden = true;
    placeExtras("receipt");
    this.empty();
    this.receiptTimeout = whenIdle((): void => this.askAgain(holdsFocus($("asked"))));
  }

  /** Shows the empty form if there is a receipt, which has the patron's address. */
  dismissReceipt(): void {
    if (!$("asked").hidden) this.askAgain(false);
  }

  private removeReceipt(): void {
    this.receiptTimeout?.abort();
    this.prefersMail = false;
    $("asked").hidden = true;
    $("pre").classList.remove("has-receipt");
    setText($("asked-text"), "");
    showAddress($("asked-address"), "");
  }

  /** Shows the empty form in place of the receipt. */
  private askAgain(focus: boolean): void {
    this.removeReceipt();
    clearUndoHistory();
    this.showState(this.latest);
    if (focus) this.focus();
    void this.refresh();
  }

  private showError(text: string, at?: HTMLElement): void {
    this.failed = false;
    setText($("start-error"), text);
    for (const e of $("start").querySelectorAll("[aria-invalid]")) {
      e.removeAttribute("aria-invalid");
      describeBy(e, "start-error", false);
    }

    if (text && at) {
      describeBy(at, "start-error", true);
      at.setAttribute("aria-invalid", "true");
      at.focus();
    }
  }
}

/** Returns the fields that hold text, with the department's own, by their names in a URL's fragment. */
function textFields(): [string, HTMLInputElement][] {
  const fields = [...$("start").querySelectorAll<HTMLInputElement>("#question, #name, #email, .field")];
  return fields.map((field) => [field.name ? `field.${field.name}` : field.id, field]);
}

/**
 * Puts "Text us" after the fields or the receipt, and the language menu last. In a question by email the menu takes the place of the
 * privacy choice. It moves the elements, so that the focus order matches.
 */
function placeExtras(layout: "chat" | "mail" | "receipt"): void {
  const place = (e: Element | null, parent: string, before: string | null): void => {
    if (e && e.parentElement !== $(parent)) $(parent).insertBefore(e, before ? $(before) : null);
  };
  const sms = document.getElementById("text-us");
  const menu = document.querySelector("details.languages");

  if (layout === "receipt") {
    place(sms, "pre", null);
    place(menu, "pre", null);
    return;
  }

  place(sms, "start", "no-address");
  if (layout === "mail") place(menu, "start-privacy", null);
  else place(menu, "start", "start-footer");
}

/** Explains what is wrong with one of the department's own fields, or returns "". */
function fieldError(field: HTMLInputElement | HTMLSelectElement): string {
  const max = 2000;
  const name = field.labels?.[0]?.firstChild?.textContent?.trim() ?? "";
  const value = field.value.trim();
  if (!value && field.required) return t("form.required", { name });
  return codePoints(value) > max ? t("form.long", { name, max }) : "";
}

/** Adds an ID to a field's aria-describedby, or removes it. */
function describeBy(field: Element, id: string, on: boolean): void {
  const others = (field.getAttribute("aria-describedby") ?? "").split(" ").filter((x) => x && x !== id);
  field.setAttribute("aria-describedby", (on ? [...others, id] : others).join(" "));
}

/** Says beside an email field, to a patron who asked not to keep the chat, that a question answered by email is kept. */
export function showOptOutHint(field: "email" | "contact-email", optedOut: boolean): void {
  const hint: string = `${field}-kept`;
  $(hint).hidden = !optedOut;
  describeBy($(field), hint, optedOut);
}

/**
 * Keeps the focused field in view above the pinned buttons when the layout changes. It avoids
 * scrollIntoView, which would also scroll the page that embeds the chat.
 */
function revealFocusedField(): void {
  const field = document.activeElement;
  revealAboveButtons(field?.matches("#pre :is(input, textarea, select)") ? field : null);
}

function revealAboveButtons(field: Element | null): void {
  const margin = 4; // for the focus ring
  const panel = $("pre");
  const pinned = $("start-footer").offsetHeight ? $("start-footer") : $("start-actions");
  const covered = pinned.offsetHeight + margin;
  panel.style.scrollPaddingBlockEnd = `${covered}px`; // applies when the focus moves
  if (!field || pinned.contains(field)) return;

  const view = panel.getBoundingClientRect();
  const box = field.getBoundingClientRect();
  const row: Element = field.nextElementSibling?.closest(".some.one-row") ?? field; // of suggestions
  const hiddenBelow = Math.max(0, row.getBoundingClientRect().bottom - (view.bottom - covered));
  const roomAbove = box.top - view.top - margin;
  panel.scrollTop += Math.min(hiddenBelow, roomAbove);
}

/**
 * Opens the chat on the first node that answers, or returns a sentence that says why it failed. Repeats have the same id, so that
 * one chat is opened.
 */
export async function openChat(nodes: string[], opening: OpenRequest): Promise<Opened | string> {
  const begun = Date.now();
  for (let round = 0; round < 4; round++) {
    for (const base of nodes) {
      const got = await call<Opened>(base, "POST", "/chats", { body: opening, ms: 10000 });
      if (got.ok) return got.body;
      if (got.problem.code === "unavailable" && Date.now() - begun > heldMs) return t("start.held");
      if (retryable(got)) continue;
      switch (got.problem.code) {
        case "department-closed":
          refused = true;
          return got.problem.next_open ? t("availability.next", { when: day(got.problem.next_open) }) : t("availability.closed");
        case "throttled":
          return t("start.throttled");
        default:
          return t(got.problem.field === "email" ? "need.email" : got.problem.field === "fields" ? "form.total" : "start.failed");
      }
    }
    await new Promise((resolve) => setTimeout(resolve, 500 * (round + 1)));
  }
  return t("start.failed");
}
