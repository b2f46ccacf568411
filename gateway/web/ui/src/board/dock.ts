// SPDX-License-Identifier: Apache-2.0

// The dock of every staff page: who rings, whether one is on duty, and the open chat with a field to write in. The board lists the chats
// around it (board.ts); on other pages they stand in the dock (chips.ts).

import { newId } from "../shared/api";
import { Alerts, type Ringing } from "./alerts";
import { announce } from "./announcer";
import { hasAttention, onAttention } from "./attention";
import { scrolledUp, viewChanged } from "../shared/logend";
import { keepAwake } from "./awake";
import { BackGesture } from "./back";
import { Chat, type ChosenFile, consoleInput, type FieldName, notePrefix } from "./chat";
import { enablesReply } from "./composer";
import { BoardConnection } from "./connection";
import { Duty } from "./duty";
import { redirectAccessKey, rememberExpanded, restoreAccessKey, startsExpanded } from "./expanded";
import { focusDock, keepFocus, resumeTyping, waiting } from "./focus";
import { Following } from "./following";
import { fill, formHasText } from "./form";
import { HeldWatch, reportNotSent, type SavedHeld } from "./heldwatch";
import { isIncoming } from "./lines";
import { kept } from "./kept";
import { mayAsk } from "./notification";
import { noticeOf, Notices, type SavedNotices } from "./notices";
import { Pane, warnsOnClose } from "./pane";
import { unsaved } from "./patron";
import { Tabs } from "./tabs";
import { deskNow, syncClock } from "./time";
import { drawTurns } from "./turn";
import { ticketText } from "./ticketform";
import { isInNote, listUnsent, trackNotes, warnBeforeClosing } from "./unsent";
import { unsentFiles } from "./uploads";
import type { Answer, Board, Down, Head, Line, NoticeFrame, Row, Show, Step, Up, Values } from "./wire";
import { Writers } from "./writers";
import { $, isEscape, make, setText } from "../shared/dom";
import { keepRinging } from "../shared/push";
import { reportUnsent } from "../staff/signout";
import { showTeamCount } from "../staff/teamstate";

/** Where a page shows the chats. */
export interface Overview {
  /** Shows a new state of the lists. */
  taken(b: Board): void;
  /** Removes what is only true while the page is connected. */
  disconnected?(): void;
  /** Marks the open chat, 0 = none, and what is unread. */
  marked(chat: number): void;
  /** Takes the focus after a chat has been left. */
  focus(chat: number): void;
}

/** What a page hands to the next one of its tab. It has the only copy of unsent text, so a missing optional field must not stop it from loading. */
interface State {
  epoch: number;
  after: number;
  unread: [chat: number, lines: number][];
  read?: [chat: number, seq: number][];
  newest?: [chat: number, seq: number][];
  texts: [chat: number, text: string][];
  lostFiles?: [chat: number, names: string[]][];
  tickets?: [chat: number, typed: Values][];
  unsent: [chat: number, id: string, input: string, field?: FieldName | undefined][]; // input is what the console receives
  bell?: SavedNotices;
  held?: SavedHeld;
}

/** What a chat's row adds to its ring. The dock may have room for the beginning of the text only. */
function ringOf(r: Row | undefined): Partial<Ringing> {
  return r ? { text: `${r.chat} ${r.who || "Guest"}${r.danger ? " may be in danger" : ""}: ${r.text} (${r.department})`, danger: r.danger } : {};
}

export class Dock {
  readonly unread = new Map<number, number>();
  private readonly newest = new Map<number, number>(); // seq of the last unread line, by chat
  private readonly chats = new Map<number, Chat>();
  private readonly link: BoardConnection;
  private readonly following = new Following((f: Up): void => this.link.tell(f), (n: number): void => this.unfollowed(n));
  private readonly pane: Pane;
  readonly alerts: Alerts;
  readonly notices: Notices;
  private readonly duty = new Duty((on, seconds) => this.setDuty(on, seconds), (show) => this.setShow(show), deskNow);
  private readonly tabs: Tabs;
  private readonly heldTexts: HeldWatch;
  private readonly opened = new Set<number>(); // the chats that this page has shown
  private readonly writers = new Writers();
  private board: Board | null = null;
  private expected = 0; // the chat whose field gets the cursor as soon as the desk has sent it
  private held = false; // the desk can't confirm anything now
  private out = false; // nobody is signed in any more
  private readonly texts = new Map<number, string>(); // what another page of the tab had in its field, by chat
  private readonly notes = new Map<number, string>(); // likewise for Note
  private readonly tickets = new Map<number, Values>(); // likewise for the Create ticket form
  private readonly lostFiles = new Map<number, string[]>(); // and for Chat.lostFiles
  private readonly offers = new Set<string>(); // that have been shown

  private readonly gesture = new BackGesture(() => this.onBoard && this.pane.number && this.back());
  private page: Overview | null = null;

  constructor(private readonly onBoard: boolean) {
    const account = $("dock").dataset["account"] ?? "";
    const id = kept.read("page") || newId();
    kept.write("page", id);
    this.link = new BoardConnection(id, { frame: (f) => this.take(f), up: () => this.online(true), down: () => this.online(false), signedOut: () => this.signedOut(), held: (on) => this.hold(on) });
    this.alerts = new Alerts((r) => void this.act(r.chat, r.urgent ? "respond" : r.offer ? "accept" : "claim"), (r) => this.notNow(r), () => this.hint(), (chat) => this.called(chat), (): void => this.nothingRings());
    this.notices = new Notices((n) => this.write(n.from ?? "", n.name ?? "", n.chat, n.text), (s) => this.step(s), (seq, to = "") => void this.link.ask({ type: "mark", seq, to }), (): void => this.countUnread(), (rows: number): void => this.link.growBell(rows));
    this.heldTexts = new HeldWatch(this.notices, {
      inReach: (chat: number): boolean => chat === this.pane.number || this.row(chat) !== undefined,
      wasOpened: (chat: number): boolean => this.opened.has(chat),
      expired: (chat: number): void => this.reportExpired(chat),
    });
    this.pane = new Pane(
      this.link,
      () => this.back(),
      (chat, still) => this.arrive(chat, still),
      (text: string): void => this.notices.add(text, { routine: true, silent: true }),
      this.heldTexts,
    );
    this.link.recall = (): number[] => this.notices.startRecall();
    this.tabs = new Tabs(account, (chat) => this.read(chat));
    void keepRinging(account).then((ended) => ended && this.notices.add(ended));
    this.listen();
  }

  /** Runs as long as the page. */
  start(page: Overview): void {
    this.page = page;
    this.restore();
    document.body.classList.toggle("beside", !this.onBoard && Number(kept.read("chat")) > 0 && startsExpanded()); // before the page is painted
    const before = kept.read("show");
    this.showing(before === "online" || before === "away" ? before : "off", false);
    void this.link.run();
  }

  /** Opens a chat, or puts it aside if it is open. */
  toggle(n: number): void {
    if (n === this.pane.number) this.back();
    else this.open(n);
  }

  setShow(show: Show): void {
    void this.alerts.unlock();
    this.showing(show, true);
  }

  private setDuty(on: boolean, seconds: number): void {
    if (on && this.link.show === "off") this.setShow("online");
    void this.link.ask({ type: "duty", on, seconds }).then((a) => {
      if (a.text) this.notices.add(a.text);
      if (a.refused || !this.board) return;
      this.board.me.until = seconds ? deskNow() + seconds * 1000 : 0; // this node may learn it a moment later
      this.duty.take(this.board, this.link.show);
    });
  }

  /** Opens a chat in the pane, with the cursor in its field: somebody has asked for it. */
  open(n: number, onReply: boolean = false): void {
    this.unfold(n);
    if (onReply) this.pane.selectReply(n);
    rememberExpanded();
    this.expected = this.chats.get(n)?.head ? 0 : n;
    this.pane.focus();
    this.announceUnanswered(n, this.chat(n).lines);
  }

  /** Puts the cursor back into the open chat's selected field. */
  returnToChat(): void {
    this.pane.home();
  }

  /** Answers Claim's shortcut after the last ring has ended. The greeting that follows is not for the open chat. */
  private nothingRings(): void {
    focusDock();
    this.notices.add("No chat is ringing.", { routine: true, topic: "no-ring" });
  }

  /** Does what a button below a notification offers. */
  private step(s: Step): Promise<void> {
    if (!s.form) return this.say(s.text);

    const chat: number = Number(s.text.match(/^!note (\d+)/)?.[1]);
    if (!this.row(chat)) return this.run(s.form);

    this.open(chat);
    return this.pane.run("note");
  }

  /** Announces the last few patron messages that have no reply yet. */
  private announceUnanswered(chat: number, lines: Line[]): void {
    const lastReply = lines.findLastIndex((l) => l.from === "staff" && !l.note);
    const unanswered = lines.slice(lastReply + 1).filter((l) => l.from === "patron");
    for (const l of unanswered.slice(-3)) this.announceLine(chat, l);
  }

  private announceLine(chat: number, l: Line): void {
    const open = chat === this.pane.number;
    if (l.from === "system") return announce(open ? l.text : "");

    const sender = (l.note ? "Internal note from " : "") + this.sender(chat, l);
    announce(`${sender}${open ? "" : ` in chat ${chat}`}: ${l.file?.name ?? l.text}`);
  }

  private sender(chat: number, l: Line): string {
    if (l.from !== "patron") return l.by;
    return this.row(chat)?.who || this.chats.get(chat)?.head?.who || "Guest";
  }

  /** Opens a chat that was asked for a moment ago. Whoever writes something else by now goes on with that. */
  private arrive(n: number, still: () => boolean, onReply: boolean = true): void {
    if (still()) {
      this.open(n, onReply && n !== this.pane.number); // in the open chat, the press itself selected Reply
      if (this.chat(n).head) this.pane.home(); // it may not be marked as writable yet
    } else if (n !== this.pane.number) {
      if (onReply) this.pane.selectReply(n);
      this.notices.add(`Chat ${n} is yours. Open it from your chats when you are ready.`, { routine: true });
    }
  }

  /** Somebody has clicked the notification of a chat. One's own opens; for any other the cursor leaves the field of the open chat. */
  private called(n: number): void {
    if (this.board?.mine.some((r) => r.chat === n)) this.open(n);
    else if (this.pane.hasFocus) $("dock").focus();
  }

  /** Follows a chat that starts collapsed, so that it still collects reminders, and its access key expands it. */
  private followCollapsed(n: number): void {
    this.following.add(this.chat(n).number);
    redirectAccessKey(() => this.open(n, true));
  }

  /** Shows a chat in the pane. */
  private unfold(n: number): void {
    const c = this.chat(n);
    restoreAccessKey();
    this.pane.show(c);
    this.opened.add(n);
    this.heldTexts.review();
    this.mark();
    document.body.classList.add("in-chat");
    if (this.onBoard) this.gesture.enter();
    document.body.classList.toggle("beside", !this.onBoard);
    document.body.classList.toggle("twice", location.pathname === "/chats/" + n);
    this.unfollowHidden();
    this.following.add(n);
    kept.write("chat", String(n));
    this.readOpenChat();
  }

  /** Takes a waiting chat, or accepts one. */
  async act(n: number, command: string): Promise<void> {
    focusDock(); // the button is about to go, and what is typed now isn't for the chat that is still open
    const onReply: boolean = command !== "respond";
    if (onReply) this.pane.selectReply(n);
    const still = waiting();
    this.alerts.stop(n);
    const a = await this.link.ask({ type: "run", chat: n, command, values: {} });
    if (a.refused) this.notices.add(a.text ?? "That did not work.", { routine: a.refused === "conflict" }); // a colleague was faster
    else this.arrive(n, still, onReply);
  }

  /** Runs a command for the desk as a whole, after its form. */
  async run(command: string): Promise<void> {
    const a = await this.fillIn(0, command);
    if (!a) return;
    if (a.text) this.notices.add(a.text, { steps: a.steps ?? [] });
    this.notices.open();
  }

  /** Runs a command for a chat (0 = the desk) without showing its form. */
  submit(chat: number, command: string, values: Values): Promise<Answer> {
    return this.link.ask({ type: "run", chat, command, values });
  }

  /** Shows a command's form and runs it. Resolves to null if it is cancelled or unavailable. */
  async fillIn(chat: number, command: string, values: Values = {}): Promise<Answer | null> {
    const form = await this.link.form(chat, command);
    if (typeof form !== "string") return fill(form, (filled) => this.submit(chat, command, filled), values);
    this.notices.add(form);
    return null;
  }

  /** Reports whether a chat's Close form warns of something unfinished. */
  warnsOnClose(chat: number): Promise<boolean> {
    return warnsOnClose(this.link, chat);
  }

  /** Plays the ring once, or explains why it cannot be heard. */
  async testRing(): Promise<void> {
    await this.soundOn();
    this.alerts.sample();
  }

  /** Does what is typed for the desk as a whole. */
  async say(text: string): Promise<void> {
    const still = waiting();
    const a = await this.link.say(newId(), 0, text);
    if (a.text) {
      this.notices.add(a.text, { steps: a.steps ?? [] });
      this.notices.open();
    }
    if (a.refused || !a.chat || !enablesReply(a.command ?? "")) return;

    if (still() || a.chat !== this.pane.number) this.pane.selectReply(a.chat);
    if (a.command === "claim") this.arrive(a.chat, still);
  }

  /** Writes to a colleague; about a chat, as a note that its staff see there. Resolves with whether it was sent. */
  async write(to: string, name: string, chat = 0, replyTo = ""): Promise<boolean> {
    const field = { var: "text", label: "Message", type: "text-multi", values: [], options: [], required: true };
    const quote = replyTo ? [{ ...field, var: "quote", type: "fixed", values: [replyTo] }] : [];
    const where = chat ? `${name} sees this as an internal note in chat ${chat}. The patron doesn’t see it.` : "Only your colleague sees this message.";
    let sent = false;
    await fill({ command: "tell", title: "Message " + name, instructions: where, fields: [...quote, field] }, async (values) => {
      const text = values["text"]?.[0]?.trim();
      if (!text) return {};
      let a = chat ? await this.link.say(newId(), chat, notePrefix + text) : null;
      if (!a || a.refused) a = await this.link.ask({ type: "tell", to, text });
      sent = !a.refused;
      this.notices.add(a.refused ? `Not sent to ${name}: “${text}” ${a.text ?? ""}` : `You to ${name}: ${text}`, { name, routine: sent, unsent: !sent });
      return a;
    });
    return sent;
  }

  private chat(n: number): Chat {
    let c = this.chats.get(n);
    if (c) return c;
    this.chats.set(n, (c = new Chat(n)));
    c.texts.reply = this.texts.get(n) ?? "";
    this.texts.delete(n);
    c.texts.note = this.notes.get(n) ?? "";
    this.notes.delete(n);
    c.filled.set("ticket", this.tickets.get(n) ?? {});
    this.tickets.delete(n);
    c.lostFiles = this.lostFiles.get(n) ?? [];
    this.lostFiles.delete(n);
    return c;
  }

  /** Leaves the chat. If nobody has asked for that, the room that a page made for it stays, so that the page doesn't move by itself, and
   * the focus goes to where no key does anything. */
  back(asked = true): void {
    const n = this.pane.number;
    const within = this.pane.hasFocus;
    if (asked) document.body.classList.remove("beside");
    this.pane.close();
    document.body.classList.remove("in-chat", "twice");
    if (this.onBoard) this.gesture.leave();
    kept.write("chat", "");
    this.mark();
    this.unfollowHidden();
    this.shutOld();
    if (!asked) {
      if (within) $("dock").focus();
    } else this.page?.focus(n);
  }

  /** A chat that the user only reads is followed only while it is shown, since reading is audited. */
  private unfollowHidden(): void {
    for (const [n, c] of this.chats) if (n !== this.pane.number && c.head?.reads_only) this.following.remove(n);
  }

  /** Keeps an outdated chat from being shown. It is loaded again when it is opened. */
  private unfollowed(n: number): void {
    const c = this.chats.get(n);
    if (!c) return;
    c.head = null;
    c.typing = false;
    c.tabHidden = false;
  }

  /** Chats that are no longer on any list need not be followed. */
  private shutOld(): void {
    for (const n of this.tickets.keys()) {
      if (this.board && !this.row(n)) this.chat(n); // its form cannot be reopened, so the text becomes a notice below
    }
    for (const n of this.notes.keys()) {
      if (this.board && !this.row(n) && n !== Number(kept.read("chat"))) this.chat(n); // likewise, unless its chat was left open
    }

    for (const [n, c] of this.chats) {
      if (n !== this.pane.number && this.board && !this.row(n)) {
        this.following.remove(n);
        this.chats.delete(n);
        this.reportUnsentTexts(c);
      }
    }
    this.heldTexts.review();
  }

  /** Explains in a chat's log why a held message has gone, which would otherwise look as if it had been sent. */
  private reportExpired(n: number): void {
    const c = this.chats.get(n);
    c?.forgetResult("expired");
    c?.say("A held message expired and was not sent. Its text is under Notifications.", true, [], { command: "expired" });
    if (n === this.pane.number) this.pane.draw();
  }

  /** Quotes what was typed in a chat that the page is about to forget. */
  private reportUnsentTexts(c: Chat | undefined): void {
    if (!c) return;

    const unsent = [c.texts.reply.trim(), c.ticketDraft, ...c.files.map((f: ChosenFile): string => f.file.name)].filter(Boolean).join(" · ");
    if (unsent) reportNotSent(this.notices, c.number, unsent);
    const note: string = c.texts.note.trim();
    if (note) this.notices.add(`Note not saved in chat ${c.number}: “${note}”`, { unsent: true });
  }

  private row(n: number): Row | undefined {
    const b = this.board;
    return b ? [b.offered, b.waiting, b.mine, b.to_tag, b.others].flat().find((r) => r.chat === n) : undefined;
  }

  /** Leaves a chat that rings to others. */
  notNow(r: Omit<Ringing, "text">): void {
    const rowHasFocus: boolean = Boolean(document.activeElement?.closest("#list-waiting"));
    if (this.onBoard && !rowHasFocus) resumeTyping();
    this.alerts.stop(r.chat);
    if (r.urgent) return; // the desk calls again, unless somebody else answers
    const wish = r.offer ? ({ type: "run", chat: r.chat, command: "decline", values: {} } as const) : ({ type: "decline", chat: r.chat } as const);
    void this.link.ask(wish).then((a) => a.refused && a.text && this.notices.add(a.text));
  }

  /** Notes that the lines of a chat have been read. */
  private read(n: number): void {
    this.newest.delete(n);
    if (!this.unread.delete(n)) return;
    this.mark();
  }

  /** Reports whether the user can see the end of a chat, where its notices are. */
  private inView(chat: number): boolean {
    return chat === this.pane.number && hasAttention() && !scrolledUp($("pane-log")) && !$("dock-form").matches(":modal");
  }

  /** Lowers the open chat's unread count to the messages that have not come into sight. */
  private readOpenChat(): void {
    const n = this.pane.number;
    const read: number = this.pane.look();
    if (!read || !this.unread.has(n)) return;

    const left: number = this.chat(n).lines.filter((l: Line): boolean => isIncoming(l) && l.seq > read).length;
    if (left === 0) {
      this.read(n);
      this.tabs.read(n);
    } else if (left < (this.unread.get(n) ?? 0)) {
      this.unread.set(n, left);
      this.mark();
    }
  }

  private mark(): void {
    this.countUnread();
    this.page?.marked(this.pane.number);
  }

  private countUnread(): void {
    let sum = 0;
    for (const n of this.unread.values()) sum += n;
    const others: number = sum - (this.unread.get(this.pane.number) ?? 0);
    $("pane-others").hidden = others === 0;
    $("pane-others").firstElementChild!.textContent = String(others);
    this.alerts.seen(sum + this.notices.unreadMessages);
  }

  private take(f: Down): void {
    switch (f.type) {
      case "ready":
        this.showing(this.link.show, false);
        this.heldTexts.reconnected();
        if (f.reset) this.pane.readMarkers.clear();
        if (f.reset) for (const c of this.chats.values()) c.reset();
        for (const c of this.chats.values()) {
          c.typing = false;
          c.tabHidden = false; // the server repeats it if it still applies
        }
        return this.following.reconnected();
      case "show":
        return this.showing(this.link.show, false);
      case "board":
        return this.taken(f.board);
      case "chat":
        return this.update(f.head, f.lines ?? [], f.reset ?? false);
      case "head":
        return this.update(f.head, [], false);
      case "gone":
        this.following.remove(f.chat);
        this.pane.keep();
        this.reportUnsentTexts(this.chats.get(f.chat));
        this.chats.delete(f.chat);
        if (this.pane.number === f.chat) this.back(false);
        return this.notices.add(`${f.chat}: ${f.text}`, { routine: true });
      case "line":
        this.heldTexts.takeLine(f.chat, f.line);
        return this.line(f.chat, f.line);
      case "held":
        this.heldTexts.takeList(f);
        return this.pane.draw();
      case "dropped":
        return this.heldTexts.takeDropped(f.chat, f.seq);
      case "seen": {
        const h = this.chats.get(f.chat)?.head;
        if (h && f.shown) h.shown = Math.max(h.shown, f.seq ?? 0);
        if (f.chat === this.pane.number) this.pane.draw();
        return;
      }
      case "read":
        this.pane.markRead(f.chat, f.seq);
        if (f.chat === this.pane.number && !hasAttention()) this.pane.draw();
        if ((this.newest.get(f.chat) ?? 0) <= f.seq) this.read(f.chat);
        return;
      case "ring":
        return this.alerts.ring({ chat: f.chat, text: f.text, urgent: f.urgent ?? false, ...(f.urgent ? {} : ringOf(this.row(f.chat))) });
      case "answered":
        if (this.alerts.has(f.chat) && f.by) this.reportClaim(f.chat, f.by, $("ring"));
        return this.alerts.stop(f.chat);
      case "message":
        return this.message(f);
      case "bell":
        this.notices.fill(f.notices ?? [], f.older ?? false);
        return this.notices.outdate((n: number): Row | undefined => this.row(n), this.board?.offered ?? []);
      case "team":
        return showTeamCount(f.count ?? 0);
      case "told":
        return this.told(f);
      case "typing":
      case "hidden":
        this.activity(f.chat, f.type, f.on ?? false);
        return;
      case "writing":
        return this.writers.take(f);
      case "withdrawn":
        return this.notices.add(f.text, { while: [f.chat, "withdrawn"], routine: true });
      case "error":
        this.notices.add(f.text);
    }
  }

  /** Takes a chat's state, and the lines that the page lacked. With reset, they are all of its lines. */
  private update(head: Head, lines: Line[], reset: boolean): void {
    const n: number = head.chat;
    if (!this.following.receive(n)) return;

    const c = this.chat(n);
    const before: Head | null = c.head;
    const fresh: Line[] = c.takeAll(lines, reset);
    for (const l of fresh) this.pane.lineAdded(c, l);
    const written: Line[] = before ? fresh.filter((l: Line): boolean => l.n > before.lines) : [];
    if (written.some((l: Line): boolean => l.from === "patron")) c.typing = false;

    // A chat that is merely restored after a page load stays silent.
    if (before && !reset) for (const l of fresh.filter((l: Line): boolean => !l.mine)) this.announceLine(n, l);
    else if (before || n === this.expected) this.announceUnanswered(n, fresh);

    c.setHead(head);
    if (n === this.pane.number) {
      this.pane.draw();
      if (n === this.expected && document.activeElement === $("pane-title")) this.pane.focus();
      this.expected = 0;
      this.readOpenChat();
    }
    if (!head.reads_only) for (const l of written) this.alertIfUnseen(n, l);
    this.unfollowHidden();
  }

  /** Records that a patron is typing or has switched to another tab, or no longer. */
  private activity(chat: number, kind: "typing" | "hidden", on: boolean): void {
    const c = this.chats.get(chat);
    if (!c) return;

    if (kind === "hidden") c.tabHidden = on;
    else c.typing = on;
    if (chat === this.pane.number) this.pane.typing(c.typing);
  }

  private line(chat: number, l: Line): void {
    const c = this.chats.get(chat);
    const fresh = c ? c.take(l) : true;
    if (c && l.from === "patron") c.typing = false;
    if (c) this.pane.lineAdded(c, l);
    if (fresh && !l.mine) this.announceLine(chat, l);
    if (chat === this.pane.number) this.pane.draw();
    if (fresh) this.alertIfUnseen(chat, l);
  }

  private alertIfUnseen(chat: number, l: Line): void {
    if (!isIncoming(l)) return;
    if (chat === this.pane.number && l.seq <= this.pane.look()) return this.tabs.saw(l.seq);

    this.unread.set(chat, (this.unread.get(chat) ?? 0) + 1);
    this.newest.set(chat, l.seq);
    this.mark();
    this.tabs.unlessSeen(l.seq, (): void => this.alerts.line(chat, this.sender(chat, l), l.file?.name ?? l.text));
  }

  /** Lists a colleague's message, and alerts the user unless they are reading that conversation in Team chat. */
  private message(f: Down & { type: "message" }): void {
    this.notify(f);

    const conversation = new URL(document.getElementById("team-log")?.dataset["url"] ?? "/", location.href);
    const reading = hasAttention() && conversation.searchParams.get("with") === f.from && !scrolledUp($("team-log"));
    if (reading) this.tabs.saw(f.seq);
    else this.tabs.unlessSeen(f.seq, (): void => this.alerts.line(0, f.by ?? "a colleague", f.text ?? ""));
  }

  /** Says something about a chat: in it, if it is open on this page. An alert is heard, and stands in the dock if another chat is open. */
  private told(f: Down & { type: "told" }): void {
    const { chat = 0, text, alert, danger = false, while: state } = f;
    if (state === "offline") {
      this.notices.add(text);
      return this.notices.open();
    }

    const c = state === "offered" ? undefined : this.chats.get(chat); // an offer must not outlive its answer in the log
    const pressing = alert || danger;
    if (pressing) this.alerts.due(chat, text);
    const outOfSight: boolean = chat !== this.pane.number || scrolledUp($("pane-log"));
    if (!c || (pressing && outOfSight) || (f.waits && !this.inView(chat))) this.notify(f);
    else if (f.topic === "failed-transfer") this.notices.add(text, { ...noticeOf(f), silent: true }); // it must outlast the open chat
    else if (f.waits) void this.link.ask({ type: "mark", seq: f.seq, chat });
    if (!c) return;

    c.report(f);
    if (f.in_pane) announce(chat === this.pane.number ? text : "");
    if (c.number === this.pane.number) this.pane.draw();
  }

  private notify(f: NoticeFrame): void {
    const n = noticeOf(f);
    this.notices.add(n.text, { ...n, promised: this.row(f.chat ?? 0)?.promised || undefined });
  }

  /** Announces a colleague's claim, and also shows it if the user was about to use the chat's controls. */
  private reportClaim(chat: number, by: string, controls: Element | null, announced: boolean = false): void {
    const text: string = `${by} claimed chat ${chat}.`;
    if (controls?.matches(":focus-within, :active")) this.notices.add(text, { routine: true, silent: announced });
    else if (this.alerts.has(chat)) announce(text);
  }

  /** Reports the waiting chats that are a colleague's on the next board. */
  private reportClaimedRows(next: Board): void {
    for (const { chat, rings } of this.board?.waiting ?? []) {
      const owner = next.others.find((r: Row): boolean => r.chat === chat)?.owner;
      const ringEnded: boolean = rings > 0 && !this.alerts.has(chat);
      if (owner) this.reportClaim(chat, owner, document.querySelector(`#list-waiting [data-chat="${chat}"]`), ringEnded);
    }
  }

  private taken(b: Board): void {
    const counts = { "waiting-chats": b.total.waiting, "unread-tickets": b.tickets, "missed-chats": b.missed };
    for (const [id, n] of Object.entries(counts)) {
      const count = document.getElementById(id); // trainees have none
      if (count) setText(count, n ? String(n) : "");
    }
    const first = this.board === null;
    this.reportClaimedRows(b);
    this.board = b;
    syncClock(b.now);
    drawTurns();
    this.duty.take(b, this.link.show);
    this.page?.taken(b);
    this.notices.outdate((n) => this.row(n), b.offered);
    this.alerts.keep(new Set([...b.waiting.filter((r) => r.rings > 0), ...b.offered].map((r) => r.chat)));
    for (const r of b.waiting) {
      if (first && this.link.show === "online" && r.rings > 0) this.alerts.ring({ chat: r.chat, text: "", ...ringOf(r) });
      else this.alerts.update(r.chat, ringOf(r));
    }
    for (const r of b.offered) {
      const key = r.chat + " " + r.since;
      if (!this.offers.has(key)) this.alerts.ring({ chat: r.chat, text: (r.late ? `Can you take over from ${r.by}? ` : `${r.by} offers you `) + ringOf(r).text, danger: r.danger, offer: true });
      this.offers.add(key);
    }
    for (const n of [...this.unread.keys()]) if (!this.row(n)) this.read(n);
    this.shutOld();
    listUnsent([...this.unsentTexts().filter(([n]) => this.row(n)), ...this.privateTexts()], this.unsentFileNames().filter(([n]) => this.row(n)));
    const linked = first && this.onBoard ? Number(location.hash.match(/^#chat-(\d+)$/)?.[1]) : 0;
    if (linked) {
      history.replaceState(history.state, "", location.pathname);
      this.open(linked);
    } else if (first) {
      const own = b.mine.find((r) => location.pathname === "/chats/" + r.chat)?.chat; // its page doesn't show what is new
      const n = own ?? Number(kept.read("chat"));
      const covered = !own && !this.onBoard && !startsExpanded();
      if (n > 0 && (this.row(n) || this.notes.has(n)) && !covered) this.unfold(n); // it was open on the page before; the cursor stays where it is
      else document.body.classList.remove("beside");
      if (covered && this.row(n)) this.followCollapsed(n);
    }
  }

  private online(up: boolean): void {
    this.out &&= !up;
    if (!up) {
      this.duty.clear();
      this.page?.disconnected?.();
    }
    this.sayLink();
  }

  private hold(on: boolean): void {
    this.held = on;
    this.pane.hold(on);
    this.sayLink();
  }

  /** Says what is wrong with the way to the desk. */
  private sayLink(): void {
    if (this.out) return;
    const said = this.held ? "The server is temporarily unavailable. Your messages will be sent when it is back." : this.link.problem;
    if (said === $("dock-link").textContent) return;

    $("dock-link").textContent = said;
    announce(said || "Reconnected.");
  }

  /** On the board there is nothing to lose; on other pages somebody may be writing. */
  private signedOut(): void {
    if (this.onBoard) return location.assign("/sign-in?next=%2Fboard");
    if (!this.out) announce("You are signed out.");
    this.out = true;
    const a = make("a", "", "Sign in again");
    a.href = "/sign-in";
    a.target = "_blank";
    $("dock-link").replaceChildren("You are signed out. ", a, " in a new tab to keep what you have typed here.");
  }

  private showing(show: Show, tell: boolean): void {
    if (tell) this.link.setShow(show);
    else this.link.show = show;
    kept.write("show", show);
    keepAwake(show !== "off");
    if (show !== "off") void this.alerts.unlock();
    this.duty.showing(show);
    this.hint();
  }

  private hint(): void {
    $("sound").hidden = this.link.show === "off" || !this.alerts.blocked;
    if (!$("sound").hidden) $("dock").toggleAttribute("data-was-muted", true);
    $("notify").hidden = this.link.show === "off" || !mayAsk();
    const start = document.getElementById("start-here");
    if (start) start.hidden = this.link.show !== "off";
  }

  private async soundOn(): Promise<void> {
    if (await this.alerts.unlock()) return;
    this.notices.add("This browser is blocking the sound. Try a test ring to see how to fix that.", { link: { path: "/devices#alerts", label: "Test ring" } });
  }

  private listen(): void {
    keepFocus((e) => this.onBoard || $("pane").contains(e), $<HTMLDialogElement>("dock-form"), (): number => this.pane.number, () => this.pane.home());
    if (this.onBoard) for (const id of ["duty-on", "notify"]) $(id).addEventListener("click", resumeTyping);
    $("sound").addEventListener("click", () => void this.soundOn());
    document.querySelector("[data-goes-off]")?.addEventListener("click", () => this.setShow("off"));
    $("notify").addEventListener("click", () => void Notification.requestPermission().then(() => this.hint()));
    document.addEventListener("keydown", (e) => {
      if (!isEscape(e) || this.pane.number === 0 || document.querySelector("dialog[open], [popover]:popover-open")) return;
      if (this.onBoard || this.pane.hasFocus || $("dock").contains(document.activeElement)) this.back();
    });
    setInterval(() => drawTurns(), 1000);
    $("dock").addEventListener("click", (e) => {
      // A notice about one's own chat leads to it here, and not to another page.
      const a = e.target instanceof Element ? e.target.closest<HTMLAnchorElement>("#latest a, #told a") : null;
      const n = Number(a?.pathname.match(/^\/chats\/(\d+)$/)?.[1]);
      if (!n || e.ctrlKey || e.metaKey || e.shiftKey || !this.board?.mine.some((r) => r.chat === n)) return;
      e.preventDefault();
      if ($("notices").matches(":popover-open")) $("notices").hidePopover();
      this.open(n);
    });
    onAttention((): void => this.readOpenChat());
    $("pane-log").addEventListener(viewChanged, (): void => this.readOpenChat());
    $("dock-form").addEventListener("close", (): void => this.readOpenChat());
    // What was typed goes along to the next page; files and modal forms can't.
    addEventListener("beforeunload", (e) => (formHasText() || [...this.chats.values()].some((c) => unsentFiles(c).length)) && e.preventDefault());
    warnBeforeClosing(() => this.privateTexts().some((text) => !isInNote(text, null)) || this.unsentTexts().some(([n, text]) => text.trim() && this.board?.mine.some((r) => r.chat === n)));
    reportUnsent((submitted: EventTarget | null): string[] => this.unsentPlaces(submitted));
    trackNotes((): State["texts"] => this.typedTexts());
    addEventListener("pagehide", () => {
      this.save();
      keepAwake(false); // reconnecting acquires the lock again
      for (const id of ["pane-text", "pane-note"]) $(id).blur(); // the back button may bring the page as it was left
    });
  }

  /** Returns the text in each chat's reply box. */
  private unsentTexts(): State["texts"] {
    this.pane.keep();
    const written = [...this.chats.values()].filter((c) => c.texts.reply);
    return [...this.texts, ...written.map((c): [number, string] => [c.number, c.texts.reply])];
  }

  /** Returns the text in each chat's Note field. */
  private unfinishedNotes(): State["texts"] {
    this.pane.keep();
    const open = [...this.chats.values()].map((c: Chat): [number, string] => [c.number, c.texts.note]);
    return [...this.notes, ...open].filter(([, text]): boolean => text.trim() !== "");
  }

  /** Returns the unfinished notes and tickets, each with its label. */
  private privateTexts(): State["texts"] {
    return [...this.unfinishedNotes().map(([n, text]): [number, string] => [n, `Note: ${text}`]), ...this.ticketTexts()];
  }

  /** Returns the input of each chat's unfinished Create ticket form. */
  private ticketForms(): [number, Values][] {
    const open = [...this.chats.values()].map((c: Chat): [number, Values] => [c.number, c.filled.get("ticket") ?? {}]);
    return [...this.tickets, ...open].filter(([, typed]): boolean => Object.keys(typed).length > 0);
  }

  private ticketTexts(): State["texts"] {
    const written = this.ticketForms().filter(([, typed]): boolean => ticketText(typed) !== "");
    return written.map(([n, typed]): [number, string] => [n, `Create ticket: ${ticketText(typed)}`]);
  }

  private typedTexts(): State["texts"] {
    return [...this.unsentTexts(), ...this.privateTexts()].filter(([, text]) => text.trim());
  }

  /** Returns the files that were chosen in each chat, on this page or an earlier one, and not sent. */
  private unsentFileNames(): [number, string[]][] {
    const open = [...this.chats.values()].map((c: Chat): [number, string[]] => [c.number, [...new Set([...c.lostFiles, ...unsentFiles(c)])]]);
    return [...this.lostFiles, ...open].filter(([, names]): boolean => names.length > 0);
  }

  /** Names the places with text that signing out would discard. */
  private unsentPlaces(submitted: EventTarget | null): string[] {
    const typed = this.typedTexts().filter((text) => !isInNote(text, submitted)).map(([n]) => n);
    const unconfirmed = [...this.chats.values()].filter((c) => c.drafts.length).map((c) => c.number);
    const details = Object.keys(unsaved()).filter((n) => this.row(Number(n)));
    const chats = [...typed, ...unconfirmed, ...details].map((n) => `chat ${n}`).sort();
    return this.notices.list.some((n) => n.unsent) ? [...chats, "Notifications"] : chats;
  }

  private save(): void {
    const all = [...this.chats.values()];
    const state: State = {
      epoch: this.link.epoch,
      after: this.link.after,
      unread: [...this.unread],
      newest: [...this.newest],
      read: [...this.pane.readMarkers].filter(([n]: [number, number]): boolean => !this.board || !!this.row(n)),
      texts: this.unsentTexts(),
      tickets: this.ticketForms(),
      lostFiles: this.unsentFileNames(),
      unsent: all.flatMap((c) => c.drafts.filter((d) => !d.file).map((d): State["unsent"][number] => [c.number, d.id, consoleInput(d), d.field])),
      bell: this.notices.save(),
      held: this.heldTexts.save(),
    };
    kept.write("state", JSON.stringify(state));
    kept.write("notes", JSON.stringify(this.unfinishedNotes()));
  }

  private restore(): void {
    for (const [chat, text] of JSON.parse(kept.read("notes") || "[]") as State["texts"]) this.notes.set(chat, text);

    const saved = kept.read("state");
    if (!saved) return;
    const state = JSON.parse(saved) as State;
    this.link.epoch = state.epoch;
    this.link.after = state.after;
    for (const [chat, n] of state.unread) this.unread.set(chat, n);
    for (const [chat, seq] of state.newest ?? []) this.newest.set(chat, seq);
    for (const [chat, seq] of state.read ?? []) this.pane.markRead(chat, seq);
    for (const [chat, text] of state.texts) this.texts.set(chat, text);
    for (const [chat, typed] of state.tickets ?? []) this.tickets.set(chat, typed);
    for (const [chat, names] of state.lostFiles ?? []) this.lostFiles.set(chat, names);
    if (state.bell) this.notices.restore(state.bell);
    if (state.held) this.heldTexts.restore(state.held);
    // What was on its way is sent again with its id: the desk takes it once.
    for (const [chat, id, input, field = "reply"] of state.unsent) {
      const text: string = field === "note" ? input.slice(notePrefix.length) : input;
      void this.pane.deliver(this.chat(chat), { id, text, field });
    }
    this.mark();
  }
}
