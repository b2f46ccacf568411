// SPDX-License-Identifier: Apache-2.0

// The chat itself: connects the messages, the field to write in, and what can be done when the chat is over.

import { banMarks } from "./banmarks";
import { newId, retryable } from "../shared/api";
import { $, holdsFocus, setText, showAddress } from "../shared/dom";
import { scrolledUp, viewChanged } from "../shared/logend";
import { focusInFrame } from "./framefocus";
import { Actions } from "./actions";
import { Announcer } from "./announcer";
import { Attention } from "./attention";
import { Composer } from "./composer";
import { Connection } from "./connection";
import { ContactForm } from "./contactform";
import { Departure } from "./departure";
import { download } from "./download";
import { Expiry } from "./expiry";
import { FAQSuggestions } from "./faqsuggestions";
import { clearIfOvertaken, markCleared, type Offer } from "./handover";
import { showDepartment } from "./heading";
import { helpline } from "./helpline";
import type { HostPage } from "./hostpage";
import { MessageList } from "./messagelist";
import { ChatModel, type Message, type Note } from "./model";
import { refreshNotices } from "./notices";
import { OwnAddress } from "./ownaddress";
import { RatingForm } from "./ratingform";
import type { ChatStorage, SavedChat } from "./savedchat";
import { canWait, newCourse, nextStep, noticeText, ownWords, phaseOf, promiseLeft, statusText, unattended, waitedInVain, wantsAddress } from "./sentences";
import { showOptOutHint } from "./startform";
import type { OtherTabs } from "./tabs";
import { clockInSentence, type Key, setup, t } from "./texts";
import { TranscriptForm } from "./transcriptform";
import { clearUndoHistory } from "./undohistory";
import { Uploads } from "./uploads";
import type { Event, FAQHit } from "./wire";

const statusMs = 15000;
const addressMs = 5000;
const formMs = 700; // for which the start form stays where only screen readers find it
const hintMs = 60_000; // fallback; the server ends the typing indicator after clocks.typing
const typingAnnounceMs = 30_000; // minimum interval between announcements of it

/** What the view needs from the page that it is on. */
export interface ChatPage {
  nodes: string[];
  storage: ChatStorage;
  host: HostPage;
  tabs: OtherTabs;
  /** Reports whether the chat is concealed until the desk has said that it was not cleared. */
  concealed(): boolean;
  /** Asks the desk what the patron has done on other sites. That closes the view if they are done with the chat. */
  askDesk(): Promise<Offer | null>;
  /** The patron wants to start a new chat. */
  onNewChat(): void;
  /** The chat has ended, and nobody has used it for long. */
  onExpired(): void;
  /** The patron goes back to the chat that they have ended. */
  onReturn(saved: SavedChat): void;
}

export class ChatView {
  private readonly model = new ChatModel();
  private readonly course = newCourse();
  private readonly abort = new AbortController();
  private readonly list: MessageList = new MessageList((id) => this.uploads?.cancel(id), (): number => this.attention.readUpTo);
  private readonly connection: Connection;
  private readonly composer: Composer;
  private readonly attention: Attention;
  private readonly announcer = new Announcer($("news"), () => this.attention.visible);
  private readonly uploads: Uploads | null;
  private readonly address: OwnAddress;
  private readonly contactForm: ContactForm;
  private readonly ratingForm: RatingForm;
  private rateable: boolean | undefined; // undefined until the desk is asked
  private readonly transcriptForm: TranscriptForm;
  private readonly suggestions: FAQSuggestions;
  private readonly actions: Actions;
  private readonly expiry: Expiry;
  private connected = true;
  private held = false; // the desk can't confirm messages now
  private skipped: number | undefined; // the first unread answer that the chat has scrolled past by itself
  private reported = { received: 0, seen: 0 }; // what the desk knows about the messages that were seen
  private acknowledging: boolean = false; // a delivery receipt waits for askDesk
  private typingTimer = 0;
  private typingAnnouncedAt = 0;
  private renderTimer = 0;
  private promiseChecked: boolean = false; // the desk was asked whether it owes an email to the patron's address
  private correcting = false; // the patron is changing the ticket's address
  private addressTimer = 0;
  private statusTimer = 0;
  private lastSeq = 0; // seq of the last event
  private question: Key | "" = ""; // the step that stays in sight, even if that skips unread answers
  private outcome: string = ""; // identifies what pointToOutcome last saw
  private contactIgnored: boolean = false; // the patron has written since staff last asked for an email address
  private departure: Departure | undefined; // once the patron has ended the chat
  private loss: string = ""; // says what could not be sent after that
  private returnFailed: boolean = false; // "Go back to this chat" did not reach the desk

  constructor(
    private readonly saved: SavedChat,
    readonly chat: string,
    private readonly page: ChatPage,
  ) {
    const now = new Date().toISOString();
    const { signal } = this.abort;
    this.model.addDraft(saved.opening.id, saved.opening.question, now);
    for (const d of saved.unsent) this.model.addDraft(d.id, d.text, now);
    for (const f of saved.uploads ?? []) Object.assign(this.model.addDraft(f.id, f.name, now), { delivery: "refused", reason: t("file.left") });
    this.connection = new Connection(page.nodes, chat, saved.opening.token, saved.epoch ?? 0, 0, saved.unsent, {
      events: (list, reset) => this.receive(list, reset),
      connected: () => this.setConnected(true),
      disconnected: () => this.setConnected(false),
      acked: (id, seq) => this.acked(id, seq),
      refused: (id, code) => this.refused(id, code),
      typing: (on) => this.showTyping(on),
      lost: () => this.showLost(),
      held: (on) => this.hold(on),
      unsent: (list) => void (this.course.left || page.storage.update({ unsent: list })), // the storage may hold the next chat
    });
    this.composer = new Composer(signal, {
      send: (text) => this.send(text),
      typing: (on) => void (this.connected && !this.course.left && this.connection.sendHint({ type: "typing", on })),
      draft: (text) => page.storage.update({ draft: text }),
    });
    this.attention = new Attention(chat, page.storage, page.host, page.tabs, this.list.end, page.concealed, signal);
    this.expiry = new Expiry(page.storage, signal, {
      visible: (): boolean => this.attention.visible,
      readUpTo: (): number => this.attention.readUpTo,
      checking: page.concealed,
      announce: (text: string): void => this.announcer.say(text),
      focus: (): void => this.focus(),
      forget: (): void => page.onExpired(),
    });
    this.uploads = setup.files ? this.newUploads() : null;
    this.address = new OwnAddress(saved, page.storage, (old: string): void => {
      this.contactForm.forget(old);
      this.transcriptForm.forget(old);
    });
    this.contactForm = new ContactForm(
      signal,
      this.address.current,
      (email) => this.postAddress(email).then((): Promise<void> => this.readAddress()),
      (email) => this.giveAddress(email),
      () => this.render(),
    );
    showOptOutHint("contact-email", saved.opening.keep_transcript === false);
    $("after-change").addEventListener("click", (): void => this.correctAddress(), { signal });
    this.ratingForm = new RatingForm(signal, async (score, comment) => {
      const got = await this.connection.postAnywhere("rating", { score, comment, keep_comment: true });
      if (got.ok) {
        this.model.rated = score;
        if (!comment) this.announcer.say(t("rate.comment")); // the field for it appears after the stars
      }
      return got.ok;
    });
    this.transcriptForm = new TranscriptForm(signal, saved.linkSent === true, async (email, id) => {
      const got = await this.connection.postAnywhere("transcript", { email, id });
      if (got.ok && !signal.aborted) page.storage.update({ linkSent: true });
      return got;
    });
    this.suggestions = new FAQSuggestions($("meanwhile"), page.nodes, {
      title: t("find.wait"),
      helped: (hit, yes) => void this.faqHelped(hit, yes),
      reveal: (item: HTMLElement): void => this.list.end.show(item),
    });
    this.actions = new Actions({
      end: () => void this.endChat("again"),
      stay: () => this.choose({ confirmingEnd: false }),
      confirmPresence: () => void this.confirmPresence(),
      keepWaiting: () => this.choose({ keepsWaiting: true }),
      newChat: () => this.newChat(),
      comeBack: () => void this.comeBack(),
      save: () => download(this.model.messages),
      mail: () => void this.offerTranscript(),
      reveal: (item: HTMLElement): void => this.list.end.show(item),
    });
  }

  /**
   * Shows the chat in place of the start form. If the message field gets the focus, it has it before the form goes: if the focus fell to the
   * document in between, screen readers would take the next letters for commands.
   */
  open(focus: boolean): void {
    const { signal } = this.abort;
    $("talk").hidden = false;
    this.composer.fill(this.saved.draft ?? "");
    $("end").addEventListener("click", () => ((this.course.confirmingEnd = true), this.render("end-yes")), { signal });
    document.addEventListener("visibilitychange", () => this.visibilityChanged(), { signal });
    $("scroll").addEventListener(viewChanged, (): void => this.caughtUp(), { signal });
    const watch = setInterval((): void => void this.checkShownAddress(), addressMs);
    signal.addEventListener("abort", (): void => clearInterval(watch));
    this.render();
    if (focus) this.focus();
    this.hideStartForm(signal);
    this.visibilityChanged();
    void this.connection.run();
  }

  /** Hides the start form. Screen readers that hear of its end before the focus has moved don't notice that they are in a field. */
  private hideStartForm(signal: AbortSignal): void {
    const form = $("pre");
    const end = () => {
      clearTimeout(timer);
      form.hidden = true;
      form.classList.remove("unseen");
    };
    const timer = setTimeout(end, formMs);
    form.classList.add("unseen");
    signal.addEventListener("abort", end, { once: true });
  }

  /** Ends the view, and forgets the chat. */
  close(): void {
    this.connection.end();
    this.abort.abort();
    for (const timer of [this.renderTimer, this.typingTimer, this.statusTimer]) clearTimeout(timer);
    this.page.storage.clear();
    this.page.host.send({ type: "ended" });
    this.list.remove();
    this.announcer.stop();
    this.suggestions.clear();
    helpline.because("danger", false);
    showDepartment("");
    this.contactForm.show(false);
    this.ratingForm.show(false, 0);
    this.transcriptForm.clear();
    for (const form of $("talk").querySelectorAll("form")) form.reset();
    clearUndoHistory();
    for (const id of ["after-address", "contact-address"]) showAddress($(id), "");
    for (const id of ["banner", "status", "after-text", "compose-hint", "compose-error", "typing", "file-note"]) setText($(id), "");
    $("end").hidden = $("sound").hidden = true;
  }

  focus(): void {
    if (this.composer.enabled) this.composer.focus();
    else focusInFrame($("log"));
  }

  /** Whether the patron can write in the chat. */
  get goesOn(): boolean {
    return this.composer.enabled;
  }

  /** Whether the patron has ended the chat on this page. */
  get left(): boolean {
    return this.course.left;
  }

  /** Whether something is being sent that would be lost with the page: a file, or a message in a chat that is no longer stored. */
  get sending(): boolean {
    return (this.uploads?.busy ?? false) || (this.course.left && this.connection.sending);
  }

  /** Sends the files that the patron had attached to the question. */
  sendFiles(files: File[]): void {
    if (files.length) void this.uploads?.add(files);
  }

  /** Is called when the frame or the tab was shown or hidden. */
  visibilityChanged(): void {
    if (this.attention.visible) {
      this.announcer.flush();
      if (this.question) this.showStep();
      else this.list.end.resume();
      const lost = this.saved.uploads?.splice(0) ?? [];
      if (lost.length) {
        setText($("file-note"), lost.map((f) => f.name).join(", ") + ": " + t("file.left"));
        this.page.storage.update({ uploads: [] });
      }
    }
    this.caughtUp();
  }

  /** Is called when the chat is no longer concealed. */
  revealed(): void {
    this.expiry.check();
    if (this.abort.signal.aborted) return;

    this.render();
    this.visibilityChanged();
  }

  /** Keeps a question to the patron in sight. After "Are you still there?", it returns to the answers that were skipped. */
  private scrollForStep(step: Key | "", wasAtEnd: boolean): void {
    const previous = this.question;
    const answersFirst: boolean = canWait(step) || (step === "contact.wanted" && this.contactIgnored);
    this.question = answersFirst ? "" : step;

    if (answersFirst) {
      this.list.end.settle();
      if (previous === "still" && this.skipped) this.list.end.goTo(this.skipped);
    } else if (step !== previous || wasAtEnd) {
      this.showStep();
    }
  }

  /** Has the New message button lead to what has appeared below the messages, such as the ticket number or the rating. */
  private pointToOutcome(): void {
    const parts = [$("after-text"), $("after-address"), $("rate")].filter((e: HTMLElement): boolean => !e.hidden && e.textContent !== "");
    const outcome = parts.map((e: HTMLElement) => e.textContent).join();
    if (outcome !== this.outcome) this.list.end.pointTo(parts.pop());
    this.outcome = outcome;
  }

  /** Scrolls to the next step, at the end of the chat. Answers that it skips are not reported as seen. */
  private showStep(): void {
    this.skipped ??= this.model.messages.find((m: Message): boolean => m.from === "staff" && this.attention.isNews(m.seq))?.seq;
    this.list.end.follow();
  }

  private caughtUp(): void {
    this.attention.look();
    this.reportSeen();
  }

  /** Notes that in another tab the patron has seen the answers up to this seq. */
  readElsewhere(seq: number): void {
    this.expiry.answerWait.readElsewhere(seq);
    this.attention.read(seq);
  }

  /** Notes that in another tab the patron has turned the sound off, or on. */
  silencedElsewhere(on: boolean): void {
    this.attention.setSilent(on);
  }

  private choose(what: Partial<typeof this.course>): void {
    Object.assign(this.course, what);
    this.render();
    this.focus();
  }

  private receive(list: Event[], reset: boolean): void {
    if (reset) {
      this.model.reset();
      this.attention.reset();
      this.lastSeq = 0;
    }
    const answers: number[] = [];
    for (const e of list) {
      this.lastSeq = Math.max(this.lastSeq, e.seq);
      const said = e.kind === "message" || e.kind === "file";
      if (said && e.from === "staff") {
        this.showTyping(false);
        if (!this.model.find("s" + e.seq)) answers.push(e.seq);
      }
      const sentElsewhere: boolean = e.kind === "message" && e.from === "patron" && !this.model.find(e.id ?? "");
      if (sentElsewhere && !this.saved.read && this.attention.isNews(e.seq)) {
        // A chat that comes from another site may have no read marker, but the patron has read what they replied to. If there is a
        // marker, it knows better: the message may have waited for a connection.
        this.attention.read(e.seq);
        this.list.end.follow();
      }
      const news = this.model.apply(e, (n) => this.noteText(n));
      if (news?.cardMasked && this.attention.isNews(e.seq)) this.announcer.say(t("card.masked"));
      // The status says who answers.
      if (news && news.from !== "patron" && e.kind !== "claimed" && this.attention.isNews(e.seq)) this.announcer.say(spoken(news));
      if (said && e.from === "patron") this.contactIgnored = true;
      if (e.kind === "contact_wanted") {
        this.contactIgnored = false;
        this.contactForm.reset();
        if (this.address.current) void this.readAddress(); // staff may have removed the one that the field has
      }
      if (e.kind === "closed") this.list.holdLastAnswer();
      if (e.kind === "reopened") this.list.end.release();
      if (e.kind === "closed" && e.ban_mark) banMarks({ [e.ban_mark]: Date.now() + this.model.msUntil(e.until ?? "", e.at) });
      if (e.kind === "ticket") this.reported.received = 0; // see receivedUpTo
      if (e.kind === "wait" && e.late) this.course.keepsWaiting = false;
    }
    this.render();
    this.attention.arrived(answers);
    this.reportSeen();
    if (document.hidden && list.some((e): boolean => e.kind === "claimed" || e.kind === "reopened")) void this.page.askDesk();
    if (list.some((e): boolean => e.kind === "ticket" || e.kind === "reopened")) void this.refreshAddress();
    if (list.some((e) => e.kind === "claimed" || (e.kind === "message" && (this.model.phase === "waiting" || (e.from === "staff" && this.model.promisedUntil !== ""))))) void this.refreshStatus();
  }

  private noteText(n: Note): string {
    return t(n.key, { by: n.by || t("staff"), department: n.by });
  }

  /** Tells the desk up to which message the page has received and shown the chat, if that has changed. */
  private reportSeen(): void {
    const last = this.model.messages.filter((l) => l.from === "staff").pop()?.seq ?? 0;
    if (this.skipped && this.attention.visible && !this.list.isScrolledPast(this.skipped)) this.skipped = undefined;
    if (!this.connected) return;

    // The question tells the desk that this page reports what it displays, even if the patron sees no answer.
    const question: number = this.model.messages[0]?.seq ?? 0;
    const seen = Math.max(question, this.attention.visible && !this.skipped ? Math.min(last, this.attention.readUpTo) : 0);
    if (seen > this.reported.seen) {
      this.reported.seen = seen;
      void this.connection.sendHint({ type: "seen", seq: seen, visible: true });
    }
    if (last > Math.max(this.reported.received, this.reported.seen)) void this.acknowledge(last);
  }

  /** Sends a delivery receipt, unless the patron is done with the chat on another site: an acknowledged answer is not emailed. */
  private async acknowledge(seq: number): Promise<void> {
    if (this.acknowledging) return;

    this.acknowledging = true;
    const offer: Offer | null = this.attention.visible ? null : await this.page.askDesk();
    this.acknowledging = false;
    if (this.abort.signal.aborted || !this.connected) return;

    this.reported.received = seq;
    void this.connection.sendHint({ type: "seen", seq: this.receivedUpTo(seq, offer), visible: false });
    this.reportSeen(); // of later answers
  }

  /**
   * Limits a receipt to the question while the first answer has reached only hidden pages, so that the desk emails it if the patron never
   * returns. Without any receipt, the desk would assume delivery. Later messages are often a goodbye, and a ticket has its own emails.
   */
  private receivedUpTo(seq: number, offer: Offer | null): number {
    const firstAnswer: number = this.model.messages.find((m: Message): boolean => m.from === "staff")?.seq ?? 0;
    const delivered: boolean = firstAnswer <= Math.max(this.attention.readUpTo, offer?.received ?? 0);
    const leftToEmail: boolean = document.hidden && !delivered && !this.model.ticket;
    return (leftToEmail && this.model.messages[0]?.seq) || seq;
  }

  private acked(id: string, seq: number): void {
    const line = this.model.find(id);
    if (!line || line.delivery !== "sending") return;
    line.delivery = "sent";
    if (seq && !line.seq) line.seq = seq;
    this.render();
  }

  private refused(id: string, code: string): void {
    const line = this.model.find(id);
    if (!line || this.abort.signal.aborted) return;
    line.delivery = "refused";
    line.reason = t(code === "chat-closed" ? "not.sent.closed" : "not.sent");
    setText($("file-note"), line.reason);
    this.reportLoss(t("ended.unsent"));
    this.render();
  }

  private setConnected(up: boolean): void {
    this.connected = up;
    this.showBanner();
    if (!up) {
      this.showTyping(false);
      return this.render();
    }
    this.list.node = this.connection.base;
    this.reported.seen = 0; // the last report may have been lost with the connection
    this.render();
    this.reportSeen();
    void this.refreshStatus();
  }

  private hold(on: boolean): void {
    this.held = this.list.held = on;
    this.showBanner();
    this.render();
  }

  private showBanner(): void {
    if (this.abort.signal.aborted) return;

    const offline = this.connected ? "" : t("offline") + " " + t("offline.back");
    const departing = this.returnFailed ? t("contact.failed") : this.departure?.retrying ? t("availability.unreachable") : "";
    const trouble = this.held ? t("held") : this.course.left ? departing : offline;
    setText($("banner"), `${this.loss} ${trouble}`.trim());
  }

  /** Says in the banner that something was not sent, if the chat has no message box any more. */
  private reportLoss(text: string): void {
    if (!this.course.left) return;

    this.loss = text;
    this.showBanner();
  }

  /** Reads the ticket's address, repeatedly while the chat can continue: a correction has no event. */
  private async refreshAddress(): Promise<void> {
    const m = this.model;
    if (!m.ticket || this.course.left || this.course.lost || this.abort.signal.aborted) return;

    await this.readAddress();
    if (this.abort.signal.aborted) return;

    clearTimeout(this.addressTimer);
    const continues = m.phase === "closed" ? m.msUntil(m.writableUntil) > 0 : m.phase !== "ticketed" && m.phase !== "missed";
    if (continues) this.addressTimer = window.setTimeout((): void => void this.refreshAddress(), addressMs);
  }

  private async readAddress(): Promise<void> {
    const s = await this.connection.status();
    if (!s || this.abort.signal.aborted) return;

    this.model.ticketEmail = s.ticket_email ?? "";
    this.model.checkEmail = s.check_email ?? false;
    this.model.pendingEmail = s.pending_email ?? "";
    this.model.noEmail = s.no_email ?? false;
    this.address.applyStatus(s);
    this.render();
  }

  /** Asks whether staff have replaced the address that the page shows, which has no event. */
  private async checkShownAddress(): Promise<void> {
    if (this.address.shown && this.attention.visible && !this.course.lost && this.departure?.confirmed !== false) await this.readAddress();
  }

  /** Opens the form for the transcript link, with the patron's address unless staff have replaced it. */
  private async offerTranscript(): Promise<void> {
    if (this.address.current) await this.readAddress();
    if (!this.abort.signal.aborted && document.getElementById("mail")) this.transcriptForm.open(this.address.current);
  }

  /** Sends the patron's address, and reports whether the desk has taken it. */
  private async postAddress(email: string): Promise<boolean> {
    const { ok } = await this.connection.post("contact", { email });
    if (ok && !this.abort.signal.aborted) this.address.set(email);
    return ok;
  }

  private correctAddress(): void {
    this.correcting = true;
    this.contactForm.edit(this.model.ticketEmail);
  }

  /** Reads the status of the chat: after connecting, and again and again while it waits. */
  private async refreshStatus(): Promise<void> {
    clearTimeout(this.statusTimer);
    const s = await this.connection.status();
    if (this.abort.signal.aborted) return;
    if (s) {
      if (s.seq >= this.lastSeq) this.model.applyStatus(s);
      else this.model.setClock(s.now); // events have overtaken the rest
      this.address.applyStatus(s);
      this.render();
    }
    if (phaseOf(this.model, this.course) === "waiting") void refreshNotices(this.connection.base);
    if (phaseOf(this.model, this.course) === "waiting" || !this.stateKnown) {
      clearTimeout(this.statusTimer); // another reading may have set it meanwhile
      this.statusTimer = window.setTimeout(() => void this.refreshStatus(), statusMs);
    }
  }

  /** Whether the chat's state is the current one. Until the desk's status has arrived, a new page is still replaying its events. */
  private get stateKnown(): boolean {
    return this.model.clockSkew !== undefined || this.course.left || this.course.lost;
  }

  private showLost(): void {
    this.course.lost = true;
    this.page.storage.clear();
    this.page.host.send({ type: "ended" });
    this.render();
  }

  private showTyping(on: boolean): void {
    clearTimeout(this.typingTimer);
    setText($("typing"), on ? t("typing", { by: this.model.by || t("staff") }) : "");
    if (!on) return;

    this.typingTimer = window.setTimeout(() => this.showTyping(false), hintMs);
    if (this.attention.visible && Date.now() - this.typingAnnouncedAt > typingAnnounceMs) {
      this.typingAnnouncedAt = Date.now();
      this.announcer.say($("typing").textContent);
    }
  }

  /** The seq up to which the patron proves to have seen the chat by acting now. What they send may arrive much later. */
  private get seenUpTo(): number {
    return Math.max(this.lastSeq, this.attention.readUpTo);
  }

  private send(text: string): void {
    const id = newId();
    this.model.addDraft(id, text, new Date().toISOString());
    this.render();
    this.list.end.follow();
    this.connection.send({ id, text, seen: this.seenUpTo });
    this.skipped = undefined; // the conversation has moved on
    this.reportSeen();
  }

  /** Connects the uploads to the model, the list and the connection. */
  private newUploads(): Uploads {
    return new Uploads(
      {
        draft: (id, f) => {
          this.model.addFileDraft(id, { url: "", name: f.name, type: f.type, size: f.size }, new Date().toISOString());
          this.render();
          this.list.end.follow();
        },
        progress: (id, part) => this.list.progress(id, part),
        seen: (): number => this.seenUpTo,
        send: (f, id, seen, progress, signal) => this.connection.sendFile(f, id, seen, progress, signal),
        sent: (id, answer) => {
          const line = this.model.find(id);
          if (line?.file && !line.file.url) line.file = { ...line.file, url: answer.file };
          this.acked(id, answer.seq);
        },
        drop: (id) => {
          const was = this.model.removeDraft(id);
          this.render();
          return was;
        },
        failed: (reasons: string): void => this.reportLoss(reasons),
        unsent: (files) => this.page.storage.update({ uploads: files }),
      },
      this.abort.signal,
    );
  }

  /** Ends the chat, which the other tabs forget. It reports whether the desk has learnt that at the first attempt. */
  private endChat(focus = ""): Promise<boolean> {
    const seen = this.seenUpTo;
    this.connection.end();
    this.departure = new Departure(this.connection.sending || this.sending, {
      flush: async (): Promise<boolean> => {
        const flushed = await this.connection.flush();
        if (flushed) await this.uploads?.settled;
        return flushed;
      },
      discard: (): void => this.connection.discard(),
      leave: (late: boolean): Promise<boolean> => this.postLeave(seen, late),
      changed: (): void => this.showBanner(),
    });

    this.page.tabs.tell({ type: "forget", chat: this.chat });
    this.endHere(focus);
    void this.departure.run();
    return this.departure.attempt();
  }

  /** Tells the desk that the patron has left, and reports whether it has answered. It refuses a late request if they have written elsewhere. */
  private async postLeave(seen: number, late: boolean): Promise<boolean> {
    const sent = this.model.messages.filter((m: Message): boolean => m.from === "patron" && m.seq > seen && m.id !== this.saved.opening.id);
    const got = await this.connection.leave({ helped: this.course.answeredByFAQ, seen, ...(late && { sent_since: sent.length }) });
    if (got.ok && late) await clearIfOvertaken(this.chat, this.saved.opening.token); // before any request counts as presence
    return !retryable(got) && got.status !== 429;
  }

  /** Shows that the patron has ended the chat. */
  private endHere(focus: string): void {
    this.course.leftUnanswered ||= this.model.phase === "waiting";
    this.course.left = this.course.canReturn = true;
    this.expiry.answerWait.cancel();
    this.page.storage.clear();
    this.page.host.send({ type: "ended" });
    this.showBanner();
    this.render(focus);
  }

  /**
   * Updates the page from the model, and moves the focus to the element with an id. If what had the focus is gone the focus moves on at
   * once, since it must never fall to the document. An answer that comes after the reader has gone on to another chat changes nothing.
   */
  private render(focus = ""): void {
    if (this.abort.signal.aborted) return;
    const had = document.hasFocus() ? document.activeElement : null;
    this.update();
    if (focus) $(focus).focus();
    else if (had && had !== document.body && !had.getClientRects().length) this.focus();
  }

  private update(): void {
    const { model: m, course: c } = this;
    c.given = m.noEmail ? "" : this.contactForm.given;
    c.notKept = !setup.kept || this.saved.opening.keep_transcript === false;
    const phase = phaseOf(m, c);
    const over = phase !== "waiting" && phase !== "talking" && phase !== "reconnecting";
    if (over) {
      c.confirmingEnd = false;
      this.showTyping(false);
    }
    showDepartment(m.department);
    const claimed: boolean = phase === "talking" || phase === "reconnecting" || phase === "closed";
    if (claimed && this.suggestions.reading) this.keepOpenFAQs(phase);
    $("app").dataset["phase"] = phase;
    $("app").classList.toggle("idle", !this.connected || unattended(m));
    setText($("status"), this.connected || over ? statusText(m, c) : t("offline.status"));
    const wasAtEnd: boolean = !scrolledUp($("scroll"));
    this.list.show(m.messages);

    const until = phase === "closed" ? m.msUntil(m.writableUntil) : 0;
    const promised = promiseLeft(m, c) ?? 0;
    clearTimeout(this.renderTimer); // what the page says about a time changes as it passes
    const next = until > 0 ? until : promised > 0 ? promised % 60_000 : 0;
    if (next > 0) this.renderTimer = window.setTimeout(() => this.render(), Math.min(next + 200, 2 ** 31 - 1));

    this.composer.enable(phase === "closed" ? until > 0 : phase !== "left" && phase !== "lost" && phase !== "ticketed");
    if (over !== this.page.storage.chat?.over) this.page.storage.update({ over });
    if (this.stateKnown && over) this.expiry.start(m);
    else if (this.stateKnown) this.expiry.cancel();
    $("end").hidden = over || c.confirmingEnd;
    $("sound").hidden = over;
    // Whoever gave an address with their question isn't asked for one again when the chat is missed, even after a holding reply.
    const unanswered = (c.left ? c.leftUnanswered : phase === "missed") && !m.contactWanted;
    const said = unanswered && !c.given && !m.noEmail ? { ...c, given: this.saved.opening.email ?? "" } : c;
    if (said.given && !this.promiseChecked) {
      this.promiseChecked = true;
      void this.readAddress();
    }
    const step = nextStep(m, said, until > 0);
    const wanted = (this.correcting && step === "ticket") || wantsAddress(m, said, this.contactForm.checking);
    const showsAddress = step === "ticket" || step === "contact.at" || step === "mailed" || step === "contact.not.kept";
    const pending = showsAddress && !wanted ? m.pendingEmail : "";
    const inVain: boolean = waitedInVain(m, c);
    const hint: boolean = step === "closed.writable"; // it stands beside the field that it means
    const lateHeading = document.getElementById("late"); // above the library's own text, which says what to do
    lateHeading?.toggleAttribute("hidden", step !== "late");
    const saidElsewhere: boolean = hint || (step === "late" && lateHeading !== null);
    const withoutAddress: boolean = (step === "contact.at" || step === "mailed") && !this.address.current;
    const sentence = pending ? "contact.pending" : withoutAddress ? "contact.known" : step;
    setText($("compose-hint"), hint ? t("closed.writable") : "");
    setText($("after-text"), sentence && !saidElsewhere ? t(sentence, { number: m.ticket, until: m.stillThereUntil && clockInSentence(m.stillThereUntil) }) : "");
    setText($("contact-check-text"), t(m.pendingEmail ? "contact.pending" : "contact.check"));
    const ticketEmail = step === "ticket" && !wanted ? m.ticketEmail : "";
    showAddress($("after-address"), pending || ticketEmail || (showsAddress && said.given ? this.address.current : ""));
    $("after-change").hidden = !ticketEmail || !m.checkEmail;
    this.contactForm.show(wanted);
    if (!over || c.lost || wanted) this.transcriptForm.clear(); // one field for an address at a time
    helpline.because("unanswered", !m.answered && (wanted || said.given !== ""));
    for (const id of ["unanswered", "partner-unanswered"]) document.getElementById(id)?.toggleAttribute("hidden", !inVain || c.confirmingEnd);
    $("talk").classList.toggle("in-vain", inVain);
    if (!over) this.rateable = undefined;
    this.ratingForm.show((phase === "closed" || phase === "left") && m.answered && this.asksForRating(), m.rated);
    this.actions.show({
      over,
      nextStep: step,
      newChatFirst: !wanted && until <= 0,
      mail: setup.mail && !c.lost && !wanted && this.saved.opening.keep_transcript !== false,
      back: c.canReturn && !c.given,
    });
    const showsUnanswered = $("after").querySelector("#unanswered:not([hidden]), #partner-unanswered:not([hidden])");
    $("after").classList.toggle("empty", !step && !wanted && !over && !showsUnanswered);
    this.scrollForStep(step, wasAtEnd);
    this.pointToOutcome();
    this.attention.setNotice(noticeText(m, c, step), this.lastSeq);
    helpline.because("danger", m.danger);
    const suggests: boolean = this.suggestions.reading || (step !== "late" && !unattended(m));
    if (phase === "waiting" && suggests) void this.suggestions.search(ownWords(this.saved.opening.question)[0]);
    else this.suggestions.clear();
  }

  /** Moves the FAQs that the patron has open from the suggestions into the list of messages. */
  private keepOpenFAQs(phase: string): void {
    this.list.addAside(this.suggestions.opened, (): void => {
      this.suggestions.clear();
      $("app").dataset["phase"] = phase; // which removes the notices
    });
  }

  /** Reports whether the page asks how the chat was. The desk says so once the chat is over; after some chats stars would be out of place. */
  private asksForRating(): boolean {
    if (this.rateable !== undefined) return this.rateable;
    this.rateable = false;
    void (async () => {
      await this.departure?.confirmation; // the desk takes no rating of a chat that goes on
      this.rateable = !(await this.connection.status())?.no_rating;
      this.render();

      // The rating appears above the focused button. Focus its group, where Enter selects no star.
      if (!$("rate").hidden && holdsFocus($("again"))) $("rate-stars").focus();
    })();
    return false;
  }

  private async confirmPresence(): Promise<void> {
    const got = await this.connection.post("here", {});
    if (!got.ok) return; // the button stays, to be pressed again
    this.model.stillThereUntil = "";
    this.render();
    this.focus();
  }

  /** Sends the address that the reader has confirmed. If the chat is still waiting it ends, and the answer comes by mail. */
  private async giveAddress(email: string): Promise<boolean> {
    const body = { email };
    const instead = !this.correcting && !this.course.left && this.model.phase === "waiting" && !this.model.contactWanted;
    if (!(await this.postAddress(email))) return false;
    this.model.contactWanted = false;
    this.model.ticketEmail = "";
    this.correcting = false;
    if (instead) {
      this.course.leftUnanswered = true;
      await this.endChat();
      // An address that is given when the chat no longer waits opens the ticket, so it is sent again.
      await this.connection.post("contact", body);
    }
    if (this.course.left) this.model.ticket = (await this.connection.status())?.ticket ?? 0;
    await this.readAddress();
    return true;
  }

  /** Sends the vote on an FAQ. "Yes, I have my answer" ends the chat as well. */
  private async faqHelped(hit: FAQHit, yes: boolean): Promise<void> {
    void this.connection.vote(hit.slug, yes);
    if (!yes) return this.focus();
    if (this.model.phase !== "waiting" || this.course.left) return;
    this.course.answeredByFAQ = true;
    await this.endChat("again");
  }

  /**
   * Goes on with the chat that the patron has ended. Where that is too late the button goes. The departure is confirmed first, so that
   * no retry of it can follow.
   */
  private async comeBack(): Promise<void> {
    const got = (await this.departure?.attempt()) ? await this.connection.postAnywhere("here", {}) : undefined;
    if (this.abort.signal.aborted) return;

    this.returnFailed = !got || retryable(got);
    this.showBanner();
    if (this.returnFailed) return;

    this.course.canReturn = false;
    if (!got?.ok) return this.render("again");
    this.close();
    this.page.onReturn({ ...this.saved, unsent: [], uploads: [], draft: "", ending: undefined });
  }

  private newChat(): void {
    void markCleared(this.chat, this.saved.opening.token);
    this.page.tabs.tell({ type: "forget", chat: this.chat });
    this.close();
    this.page.onNewChat();
  }
}

/** Returns what a screen reader says of a message. */
function spoken(m: Message): string {
  const text = m.change === "removed" ? t("removed") : m.file ? t("file.named", { name: m.text }) : m.text;
  return m.from === "note" ? text : `${m.by || t("staff")}: ${text}`;
}
