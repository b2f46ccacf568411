// SPDX-License-Identifier: Apache-2.0

// The pane of one chat: its lines, commands and text fields. The console handles what is typed in Reply like input from an XMPP client:
// it is a message for the patron, a command, or held back. What is typed in Note is always sent as !note.

import { newId } from "../shared/api";
import { Actions } from "./actions";
import { announce } from "./announcer";
import { Answers } from "./answers";
import { hasAttention, onAttention } from "./attention";
import { type Chat, consoleInput, type Draft, type FieldName } from "./chat";
import { Composer, enablesReply } from "./composer";
import type { BoardConnection } from "./connection";
import { rememberField } from "./fieldchoice";
import { waiting, withdrawDialog } from "./focus";
import { closeDockedForm, fill } from "./form";
import { EarlierHeld, labelSendButton, unknownReason } from "./held";
import type { HeldWatch } from "./heldwatch";
import { isIncoming, Lines } from "./lines";
import { removalForm } from "./remove";
import { Patron } from "./patron";
import { stepButtons } from "./steps";
import { TypedEmails } from "./typedemails";
import { offerAddresses, syncAddress } from "./ticketform";
import { dayAndTime, deskNow } from "./time";
import { drawTimer } from "./timer";
import { BoardUploads, unsentFiles } from "./uploads";
import type { Answer, Form, Head, Line, Step, Values } from "./wire";
import { $, make, setText } from "../shared/dom";
import { scrolledUp, viewChanged } from "../shared/logend";

const typingMs = 4000;
const maxExcerpt = 80;
const hintMs = 60_000; // fallback; the server ends the typing indicator after clocks.typing
const undoable = ["tag", "close", "release"]; // the desk can take them back for a minute
const withoutDialog: string[] = ["send", "still", "endwait", "form"]; // the cursor need not wait for these
const takesHeldText: string[] = ["note", "ask"];

/** Wait times are shown below the question until the user first replies or gives one, if the patron is there to read it. */
function offersWait(c: Chat, h: Head): boolean {
  const replied = c.lines.some((l) => l.mine && !l.note);
  return h.waits > 0 && !h.gone && !h.promised && !h.urgent && !replied && h.commands.some((command) => command.name === "wait");
}

/** Reports whether a command's result would only repeat a line of the chat's log. */
function repeatsLog(c: Chat, a: Answer): boolean {
  const doneHere = Boolean(a.seq) && a.chat === c.number && c.lines.length > 0;
  return doneHere && ["wait", "claim", "accept", "name"].includes(a.command ?? "");
}

/** Returns a warning for each thing that only this page has of a chat, and that the patron has not received. */
function unsentWarnings(c: Chat): string[] {
  const reply: string = c.texts.reply.trim();
  const excerpt: string = [...reply].length > maxExcerpt ? `${[...reply].slice(0, maxExcerpt).join("")}…` : reply;
  const files: string[] = [...c.lostFiles, ...unsentFiles(c)].map((name: string): string => `the file ${name}`);
  const unsent: string[] = reply ? [`“${excerpt}”`, ...files] : files;

  const warnings: string[] = unsent.length ? [`Not sent yet: ${unsent.join(" and ")}`] : [];
  if (c.ticketDraft) warnings.push("You started a ticket for this chat, but haven’t created it.");
  return warnings;
}

/** Reports whether a chat's Close form has a warning, so that the chat must not be closed without it. */
export async function warnsOnClose(link: BoardConnection, chat: number): Promise<boolean> {
  const form = await link.form(chat, "close");
  return typeof form !== "string" && form.warnings !== undefined;
}

export class Pane {
  /** By chat, the seq up to which the user has read it, on this page or another. */
  readonly readMarkers = new Map<number, number>();
  private heldSteps: Step[] | undefined; // as drawn
  private chat: Chat | null = null;
  private readonly typedEmails = new TypedEmails($("typed-emails"), (address) => void this.submit("email", { text: [address] }));
  private covered = 0; // commands that are under way: a line that comes meanwhile may be behind their dialog, and counts as unread
  private closingOwn = false; // the Close dialog was opened for the user's own chat
  private typed = 0;
  private typingTimer = 0;
  private readonly files: BoardUploads | null;
  private readonly lines: Lines = new Lines((s) => void this.step(s), (l) => void this.run("redact", removalForm(l)), (): number => this.readUpTo);
  private readonly earlierHeld = new EarlierHeld({
    send: (n) => void this.step({ label: "", text: `!send held ${n}` }),
    edit: (text) => this.composer.insert("reply", text, 0),
    discard: (n, text: string) => {
      this.home();
      this.heldTexts.discard(this.number, text);
      if (this.chat) void this.link.ask({ type: "drop", chat: this.chat.number, held: n });
    },
  });
  private readonly actions = new Actions((command, values) => void (values ? this.submit(command, values) : this.run(command)));
  private readonly answers: Answers;
  private readonly patron: Patron;
  private readonly composer: Composer = new Composer({
    send: (field: FieldName): void => void (field === "note" ? this.saveNote() : this.send()),
    leftReply: (): void => {
      this.types(false);
      this.answers.hide();
    },
  });

  constructor(
    private readonly link: BoardConnection,
    private readonly back: () => void,
    private readonly claimed: (chat: number, still: () => boolean) => void, // still: whether the person waits for it
    private readonly showInTopBar: (text: string) => void,
    private readonly heldTexts: HeldWatch,
  ) {
    $("pane-back").addEventListener("click", () => this.back());
    $("pane-text").addEventListener("input", () => this.wrote());
    $("dock-form").addEventListener("input", (): void => this.syncTicketForm());
    $("pane-answered").addEventListener("click", () => void this.wrapUp("close"));
    $("pane-follow-up").addEventListener("click", () => void this.wrapUp("followup"));
    $("held-send").addEventListener("click", () => void this.run("send"));
    $("held-edit").addEventListener("click", () => this.edit("reply"));
    $("held-drop").addEventListener("click", () => this.drop());
    this.answers = new Answers($<HTMLTextAreaElement>("pane-text"), (text) => this.composer.insert("reply", text), (name) => void this.useSavedReply(name), () => void this.run("urgent"));
    this.patron = new Patron(link, (c: Chat, a: Answer): void => this.answered(c, a, (): boolean => false), (): void => this.home(), (c: Chat): void => this.followPanelEmail(c));
    onAttention((): void => this.tellGot());
    $("pane-log").addEventListener(viewChanged, (): void => this.tellGot());
    const changed = (c: Chat) => {
      if (c === this.chat) this.draw();
    };
    this.files = document.getElementById("pane-attach")
      ? new BoardUploads(() => this.chat, changed, (id) => this.lines.bar(id))
      : null;
  }

  get number(): number {
    return this.chat?.number ?? 0;
  }

  show(c: Chat): void {
    if (this.chat !== c) {
      this.types(false);
      this.chat = c;
      closeDockedForm();
      this.lines.clear();
      this.composer.show(c);
    }
    $("pane").hidden = false;
    this.empty(false);
    this.lines.end.resume();
    this.draw();
  }

  /** Shows whether the desk can confirm what is written. */
  hold(on: boolean): void {
    this.lines.held = on;
    this.draw();
  }

  close(): void {
    this.composer.show(null);
    closeDockedForm();
    this.chat = null;
    $("pane").hidden = true;
    this.patron.show(null);
    this.empty(true);
  }

  /** Keeps what is written and not sent with its chat. */
  keep(): void {
    this.composer.keep();
  }

  /** Shows what stands on the board where no chat is open. */
  private empty(yes: boolean): void {
    const none = document.getElementById("no-pane");
    if (none) none.hidden = !yes;
  }

  /** Whether the person is in the chat or in the form of its patron. */
  get hasFocus(): boolean {
    const at = document.activeElement;
    return $("pane").contains(at) || $("patron").contains(at);
  }

  focus(): void {
    if (this.chat?.head?.writable) this.composer.focus();
    else $("pane-title").focus();
  }

  /** Selects Reply in a chat, now or when it is next opened. It is for the user's own Claim, Accept, Join or Reopen. */
  selectReply(chat: number): void {
    if (chat === this.number) this.composer.select("reply");
    rememberField(chat, "claimed");
  }

  /** Puts the cursor into the selected field of the open chat, if there is one. */
  home(): void {
    if (this.chat) this.composer.focus();
  }

  /** Brings the pane in line with its chat. */
  draw(): void {
    const c = this.chat;
    const h = c?.head;
    if (!c) return;
    const name = h ? h.who || "Guest" : "";
    setText($("pane-number"), `${c.number} `);
    setText($("pane-name"), name);
    $("pane-title").title = name;
    this.answers.show(c);
    this.patron.show(c);
    drawTimer(c.head, c.lines, (command: string): void => void this.run(command));
    if (!h) return this.blank();
    if (this.closingOwn && !h.mine) withdrawDialog($<HTMLDialogElement>("dock-form"));
    this.facts(h);
    this.syncTicketForm();
    this.actions.show(h.commands);
    $("quick-wait").hidden = !offersWait(c, h);
    this.lines.draw(c, h);
    const event = c.told.at(-1);
    if (event && !event.announced) {
      event.announced = true;
      announce(event.text);
    }
    const away = c.tabHidden && h.writable ? "is in another tab or app" : "";
    const activity = c.typing ? "is typing…" : away;
    setText($("pane-typing"), activity && `${h.who || "The patron"} ${activity}`);
    this.drawHeld(c, h);
    this.typedEmails.show(h.typed_emails ?? []);
    this.earlierHeld.draw(h, (text: string): string | undefined => this.heldTexts.reasonFor(h, text));
    if (this.files) this.files.button.hidden = !h.writable;
    this.files?.show(c);
    this.composer.draw();
    this.tellGot();
  }

  private drawHeld(c: Chat, h: Head): void {
    if (h.held !== c.dropped) c.dropped = "";
    $("held").hidden = h.held === c.dropped;
    setText($("held-reason"), c.heldReason?.text ?? this.heldTexts.reasonFor(h, h.held) ?? unknownReason);
    setText($("held-text"), h.held);
    labelSendButton($("held-send"), h.who);

    if (this.heldSteps === c.heldReason?.steps) return; // redrawing would lose the focus
    this.heldSteps = c.heldReason?.steps;
    $("held-steps").replaceChildren(...stepButtons(this.heldSteps ?? [], (s: Step): void => void this.step(s)).children);
  }

  /** Removes what stands there of the chat before, while the desk hasn't said anything of this one. */
  private blank(): void {
    for (const id of ["pane-facts", "pane-tags", "pane-fields", "pane-started", "pane-page", "pane-typing"]) $(id).replaceChildren();
    $("held").hidden = true;
    $("quick-wait").hidden = true;
    this.typedEmails.show([]);
    this.earlierHeld.draw();
    this.composer.draw();
    this.actions.show([]);
  }

  typing(on: boolean): void {
    clearTimeout(this.typingTimer);
    if (this.chat) this.chat.typing = on;
    if (on) {
      const c = this.chat;
      this.typingTimer = window.setTimeout(() => {
        if (c) c.typing = false;
        this.draw();
      }, hintMs);
    }
    this.draw();
  }

  /** Runs a command, after its form if it has one: the desk's, unless another is given. held is a held message to use as its text. */
  async run(command: string, own?: Form, held: string = ""): Promise<void> {
    const c = this.chat;
    if (!c) return;
    if (command === "note") return held ? this.edit("note") : this.composer.enter("note");

    // What is typed while a dialog loads is meant for the dialog.
    const startsReply: boolean = enablesReply(command);
    if (startsReply) this.composer.enter("reply", "claimed");
    else if (withoutDialog.includes(command)) this.home();
    else $("pane-title").focus();
    const still = waiting();
    const send = async (values: Values) => {
      const a = await this.link.ask({ type: "run", chat: c.number, command, values });
      const rejected = Boolean(a.failed || a.refused);
      if (docked && rejected) return a;

      if (a.failed && !own && !held) c.filled.set(command, Object.assign(typed, values));
      else c.filled.delete(command);
      if (held && !rejected && c === this.chat && c.head?.held === held) this.drop();
      return a;
    };
    // Switching chats closes a docked form, so its input is kept with the chat.
    const docked = command === "ticket";
    const typed: Values = held ? { text: [held.replace(/\s+/g, " ")] } : (c.filled.get(command) ?? {});
    if (docked) c.filled.set(command, typed);

    const leaves = ["close", "transfer", "release"].includes(command);
    this.keep();
    const warnings: string[] = leaves ? unsentWarnings(c) : [];

    this.covered++;
    this.closingOwn = command === "close" && Boolean(c.head?.mine);
    const form = own ?? (await this.link.form(c.number, command));
    const hasDialog: boolean = typeof form !== "string" && Boolean(docked || own || warnings.length || form.fields.some((f) => f.type !== "fixed" && f.type !== "hidden"));
    if (!hasDialog && !startsReply && c === this.chat && document.activeElement === $("pane-title")) this.home();

    let answer: Answer | null = null;
    if (typeof form === "string") c.say(form, true);
    else if (docked) answer = c === this.chat ? await this.fillTicket(c, form, send, typed) : null;
    else if (own) answer = await fill(own, send, {}, c.number);
    else if (warnings.length) answer = await fill({ ...form, warnings: [...(form.warnings ?? []), ...warnings] }, send, typed, c.number);
    else answer = await (hasDialog ? fill(form, send, typed, c.number) : send({}));
    this.closingOwn = false;
    this.covered--;
    if (answer) this.answered(c, answer, still);
    else this.draw();
  }

  private fillTicket(c: Chat, form: Form, send: (values: Values) => Promise<Answer>, typed: Values): Promise<Answer | null> {
    const create = async (values: Values): Promise<Answer> => {
      // The field follows the chat, so the address that it last showed may be newer than the form.
      const shown: Values = c.head && !c.head.address_notice ? { "shown.address": [c.head.email] } : {};
      const a: Answer = await send({ ...values, ...shown });
      if (!a.failed && !a.refused) this.patron.dropUnsavedEmail(c);
      return a;
    };

    const answer = fill(form, create, typed, c.number, true);
    this.syncTicketForm();
    return answer;
  }

  /** Lets an edit in the Patron panel replace the address in the Create ticket form, even one that was typed there before. */
  private followPanelEmail(c: Chat): void {
    if (this.patron.unsavedEmail(c) !== undefined) delete c.filled.get("ticket")?.address;
    this.syncTicketForm();
  }

  private syncTicketForm(): void {
    if (!this.chat?.head) return;
    syncAddress(this.chat.head, this.patron.unsavedEmail(this.chat), this.chat.filled.get("ticket"));
    offerAddresses(this.chat.head.typed_emails ?? []);
  }

  /** Runs a command with the given values, without showing its form. */
  private async submit(command: string, values: Values): Promise<void> {
    const c = this.chat;
    if (!c) return;

    this.home();
    const still = waiting();
    this.answered(c, await this.link.ask({ type: "run", chat: c.number, command, values }), still);
  }

  /** Decides on a chat to wrap up. A form opens only if it has a warning, or a tag, a closing field or a ticket is needed. */
  private async wrapUp(command: "close" | "followup"): Promise<void> {
    const c = this.chat;
    const bar = $("pane-wrap-up");
    if (!c || bar.ariaBusy) return;
    this.keep();
    const unfinished = unsentWarnings(c).length || c.head?.offer_to || c.head?.held || c.head?.earlier_held;
    if (command === "close" && unfinished) return this.run(command);

    this.home();
    const still = waiting();
    bar.ariaBusy = "true";
    const warns: boolean = command === "close" && (await warnsOnClose(this.link, c.number));
    const answer: Answer | null = warns ? null : await this.link.ask({ type: "run", chat: c.number, command, values: {} });
    bar.ariaBusy = null;
    if (!answer) return c === this.chat ? this.run(command) : undefined;

    const incomplete = answer.refused === "needs-tag" || answer.refused === "invalid";
    if (incomplete && c === this.chat) return this.run(command);

    this.answered(c, answer, still);
    if (c === this.chat && answer.steps?.some((step) => step.form === "ticket")) await this.run("ticket");
  }

  /** Reports that a saved reply was inserted, which adds its tags. */
  private async useSavedReply(name: string): Promise<void> {
    const c = this.chat;
    if (!c) return;

    const a = await this.link.ask({ type: "used", chat: c.number, text: name });
    if (!a.text) return;
    c.say(a.text, Boolean(a.refused || a.failed));
    this.draw();
  }

  /** Does what a button below a notice offers. */
  private async step(s: Step): Promise<void> {
    const c = this.chat;
    if (!c) return;
    if (s.form) return this.run(s.form, undefined, takesHeldText.includes(s.form) ? c.head?.held : "");
    if (enablesReply(s.text.replace(/^!/, ""))) this.selectReply(c.number);
    this.home();
    c.dropStep(s);
    const still = waiting();
    this.answered(c, await this.link.say(newId(), c.number, s.text), still);
  }

  private answered(c: Chat, a: Answer, still: () => boolean, typedCommand: boolean = false): void {
    if (a.confirm && c === this.chat) {
      this.draw();
      return void this.run(a.confirm.command, a.confirm);
    }
    const ran = a.command === "claim" || a.command === "accept";
    const steps = a.steps ?? [];
    if (a.held) c.dropped = "";
    if (!a.refused && !a.failed && !steps.length && undoable.includes(a.command ?? "")) steps.push({ label: "Undo", text: "!undo" });
    if (a.seq && (a.command === "close" || a.command === "transfer" || a.command === "wait")) c.forgetResult(a.command);
    c.heldReason = a.held ? a : null;
    if (a.held || repeatsLog(c, a)) announce(a.text ?? "");
    else if (a.text && !(a.note && c.head)) c.say(a.text, Boolean(a.refused || a.failed), steps, a);
    if (ran && !a.refused) this.claimed(a.chat ?? c.number, still);
    const showsResult: boolean = c.told.at(-1)?.answer === a && !this.lines.end.unreadBelow;
    this.draw();
    if (c !== this.chat) return;

    if (a.refused && a.command === "close" && this.lines.end.unreadBelow) {
      this.lines.end.goTo(this.readUpTo + 1);
      if (a.text && scrolledUp($("pane-log"))) this.showInTopBar(a.text);
    } else if (a.refused || showsResult || typedCommand) {
      this.lines.follow(); // the reason or result is at the end
    }
  }

  private async send(): Promise<void> {
    const c = this.chat;
    const text = this.composer.text("reply");
    if (!c) return;
    $("pane-text").focus(); // on a phone the keyboard stays
    const isCommand: boolean = /^\s*[!！]/.test(text);
    const chosen = [...c.files];
    if (!text.trim()) return this.files?.send(c, chosen);
    if (this.files && c.head?.writable && /^\s*[!！]upload\s*$/i.test(text)) {
      this.composer.clear("reply");
      this.files.button.click();
      return;
    }
    this.composer.clear("reply");
    this.types(false);
    if (!isCommand) this.lines.follow(); // that marks messages as read, and !close must still find them unread
    const id: string = newId();
    const a: Answer = await this.deliver(c, { id, text, field: "reply" }, waiting(), isCommand);
    if (a.held) for (const f of chosen) f.heldWith = [...(f.heldWith ?? []), id];
    else if (a.posted && !a.note && !isCommand && chosen.length) this.files?.send(c, chosen);
  }

  /** Takes note of a line that is new to a chat. */
  lineAdded(c: Chat, l: Line): void {
    this.files?.sendReleased(c, l);
  }

  private async saveNote(): Promise<void> {
    const c = this.chat;
    const text: string = this.composer.text("note");
    $("pane-note").focus();
    if (!c || !text) return;

    this.composer.clear("note");
    this.lines.follow();
    await this.deliver(c, { id: newId(), text, field: "note" });
  }

  /** Sends a text and shows it meanwhile. With the same id it is taken once, however often it is sent. */
  async deliver(c: Chat, draft: Draft, still = () => false, typedCommand: boolean = false): Promise<Answer> {
    const { id, text, field = "reply" } = draft;
    c.drafts.push(draft);
    this.draw();
    const a = await this.link.say(id, c.number, consoleInput(draft));
    c.drafts = c.drafts.filter((d) => d.id !== id);
    this.heldTexts.takeAnswer(id, a);

    this.keep();
    const noteSaved: boolean = a.command === "note" && Boolean(a.seq) && !a.refused;
    const replyRefused: boolean = a.refused !== undefined && a.command === undefined && !a.posted && !a.held; // held text has its own bar
    if (field === "note" ? !noteSaved : replyRefused) this.composer.giveBack(c, field, text);
    if (noteSaved) this.composer.confirmNote(c);

    // The line is committed, so it is shown at once. Its event will come later.
    const isNote: boolean = field === "note" && noteSaved;
    if ((a.posted || isNote) && a.line && !c.lines.some((l) => l.n === a.line)) {
      c.take({ n: a.line, seq: a.seq ?? 0, at: deskNow(), from: "staff", by: "", mine: true, note: isNote, id, text, redacted: false, removable: true });
    }
    this.answered(c, a, still, typedCommand);
    return a;
  }

  /** Takes the held text into a field. */
  private edit(field: FieldName): void {
    this.composer.insert(field, this.chat?.head?.held ?? "", 0);
    this.drop();
  }

  /** Ends the held text, here at once and by way of the desk everywhere else. */
  private drop(): void {
    const c = this.chat;
    if (!c?.head) return;
    c.dropped = c.head.held;
    this.heldTexts.discard(c.number, c.dropped);
    void this.link.ask({ type: "drop", chat: c.number });
    this.home();
    this.draw();
  }

  private wrote(): void {
    const text = this.composer.text("reply").trimStart();
    const on = text !== "" && !/^[!！>]/.test(text);
    if (on ? Date.now() - this.typed < typingMs : this.typed === 0) return;
    this.types(on);
  }

  private types(on: boolean): void {
    if (!on && this.typed === 0) return;
    this.typed = on ? Date.now() : 0;
    if (this.chat?.head?.writable) this.link.tell({ type: "typing", chat: this.chat.number, on });
  }

  /** The open chat's read marker. Without one, the chat is unread from the last reply on. */
  private get readUpTo(): number {
    return this.readMarkers.get(this.number) ?? this.chat?.lines.findLast((l: Line): boolean => l.from === "staff" && !l.note)?.seq ?? 0;
  }

  markRead(chat: number, seq: number): void {
    if (seq > (this.readMarkers.get(chat) ?? 0)) this.readMarkers.set(chat, seq);
  }

  /** Marks the messages whose beginning is in sight as read, and returns the read marker, or 0 if the user is not looking. */
  look(): number {
    if (!this.chat?.head || !hasAttention() || $("dock-form").matches(":modal")) return 0;

    this.markRead(this.number, Math.max(this.readUpTo, this.lines.end.reached));
    return this.readUpTo;
  }

  /** Tells the desk how far the person was shown the chat: a newer line keeps it from being closed unread. */
  private tellGot(): void {
    const c = this.chat;
    const read: number = this.look();
    if (!c || !read || this.covered) return;

    const seq = c.lines.some((l: Line): boolean => isIncoming(l) && l.seq > read) ? read : (c.lines.at(-1)?.seq ?? 0);
    if (seq <= c.got) return;
    c.got = seq;
    this.link.tell({ type: "got", chat: c.number, seq });
  }

  private facts(h: Head): void {
    const parts: (Node | string)[] = [];
    const add = (...what: (Node | string)[]) => {
      if (parts.length) parts.push(" · ");
      parts.push(...what);
    };
    if (h.urgent) parts.push(make("strong", "state bad", "Urgent"), " " + h.urgent);
    if (h.not_kept) {
      const badge: HTMLElement = make("strong", "badge", "Not kept");
      badge.title = h.not_kept;
      add(badge);
    }
    $<HTMLAnchorElement>("pane-propose").href = `/faq-proposals/${h.chat}`;
    add(`#${h.chat}`);
    add(h.department);
    if (h.state !== "claimed") add(h.state);
    else if (!h.mine) add("assigned to " + h.owner);
    if (h.offer_to) add("offered to " + h.offer_to);
    const hintSaysGone = h.writable && h.left_text !== "";
    if (h.gone && !hintSaysGone && (h.state === "waiting" || h.state === "claimed")) add("patron offline");
    if (h.joined.length) add("also here: " + h.joined.join(", "));
    if (h.ticket) {
      const a = make("a", "", "ticket " + h.ticket);
      a.href = "/tickets/" + h.ticket;
      add(a);
    } else if (h.team_ticket) {
      add(`ticket ${h.team_ticket}`);
    } else if (h.pending) {
      add("ticket needs an email address");
    }
    $("pane-facts").replaceChildren(...parts);
    $("pane-tags").replaceChildren(...h.tags.map((t) => make("li", "tag", t)));
    $("pane-fields").replaceChildren(...(h.fields ?? []).flatMap((f) => [make("dt", "", f.label), make("dd", "", f.value)]));
    $("pane-fields").hidden = !h.fields;
    setText($("pane-started"), dayAndTime(h.opened, h.zone));

    const page = h.page_title || h.page || h.page_url;
    $("pane-page").replaceChildren(h.page_url ? external(h.page_url, page) : page || make("span", "muted", "Unknown"));
  }
}

function external(url: string, text: string): HTMLAnchorElement {
  const a = make("a", "", text);
  a.href = url;
  a.target = "_blank";
  a.rel = "noopener noreferrer";
  return a;
}
