// SPDX-License-Identifier: Apache-2.0

// The WebSocket of staff pages. After an interruption it reconnects and resumes from its last event. Requests are kept until they are
// answered, and a repeat has the same id, so that nothing is done twice. While any page is connected its person is there for the desk.

import { newId } from "../shared/api";
import { LiveSocket } from "../shared/livesocket";
import { Outbox } from "../shared/outbox";
import { Pause } from "../shared/pause";
import { leaveForOtherAccount } from "../staff/signout";
import { announceTicket, ticketsSeen } from "../ticket/live";
import { pageAccount } from "./kept";
import { changed, type Answer, type Board, type Down, type Form, type Sent, type Show, type Up, type Wish } from "./wire";

const protocol = "refdesk.board.v1";
// After this long without a frame a ping is sent: a node that has fallen silent is noticed within 8 s.
const quietMs = 4000;
const pongMs = 4000;
// So often the page says something while frames come. The desk takes a page that is silent for two minutes for one that is asleep.
const answerMs = 30_000;
const readyMs = 8000; // for the desk to answer the hello; without a majority it says so after 5 s
const settleMs = 9000;
const heldMs = 20000;
const signInAgain = 4401;
const aliveMs = 10 * 60 * 1000;
const movedMs = 2000;

/** A request without its id. */
export type Asking = Wish extends infer W ? (W extends Wish ? Omit<W, "id"> : never) : never;

export interface Handlers {
  frame(f: Down): void;
  up(): void;
  down(): void;
  signedOut(): void;
  /** The desk can't confirm anything now, or can again. */
  held(on: boolean): void;
}

interface Waiting {
  wish: Wish;
  settle: (a: Answer) => void;
}

export class BoardConnection {
  readonly page: string;
  epoch = 0;
  after = 0;
  /** The notifications that the server should render again, with the user's current permissions. */
  recall: () => number[] = () => [];
  private bellRows: number = 0;
  /** How the person is. All their pages have the same: the server's word counts, this is what the page remembers. */
  show: Show = "off";
  private board: Board | null = null;
  private socket: LiveSocket<Up, Sent> | null = null; // that the desk has answered on
  private readonly outbox = new Outbox<Waiting>([], (w) => w.wish.id, (w) => (this.socket ? (this.socket.send(w.wish), settleMs) : null), () => this.socket?.end());
  private readonly forms = new Map<string, (f: Form | string) => void>();
  private showTimer = 0;
  private moved = 0;
  private isHeld = false;
  private httpOnly: number = 0; // consecutive HTTP checks that succeeded since the last frame
  private holdTimer = 0;
  private readonly pause = new Pause();

  constructor(page: string, private readonly on: Handlers) {
    this.page = page;
    addEventListener("online", () => this.pause.wake());
    document.addEventListener("visibilitychange", () => {
      this.pause.wake();
      this.socket?.ping(); // the node may have given the page up while it was asleep
    });
    setInterval(() => void this.alive(), aliveMs);
    setInterval(() => this.tellMoved(), movedMs);
  }

  get connected(): boolean {
    return this.socket !== null;
  }

  /** Why there is no connection, or "" if there is one. A single successful HTTP check may only mean that the desk has just restarted. */
  get problem(): string {
    if (this.connected) return "";
    if (this.httpOnly > 1) return "Chats can’t connect: a proxy may be blocking WebSockets. Tell your admin. Retrying…";
    return "Connection lost. Reconnecting… Your messages are kept.";
  }

  /** Runs as long as the page. */
  async run(): Promise<void> {
    for (let misses = 0; ; ) {
      const worked = await this.connect();
      misses = worked ? 0 : misses + 1;
      this.on.down();
      if (misses % 4 === 1) {
        this.httpOnly = (await this.alive()) ? this.httpOnly + 1 : 0;
        this.on.down(); // the problem may have changed
      }
      await this.pause.for(Math.min(250 * 2 ** misses, 8000) * (0.75 + Math.random() / 2));
    }
  }

  /** Asks for a bell with this many read rows of each kind, also after reconnecting. */
  growBell(rows: number): void {
    this.bellRows = rows;
    this.tell({ type: "older", rows });
  }

  /** Says something that is not waited for. */
  tell(f: Up): void {
    this.socket?.send(f);
  }

  setShow(show: Show): void {
    this.show = show;
    this.tell({ type: "show", show });
  }

  /** Asks for something and resolves with the answer, however long that takes. */
  ask(what: Asking): Promise<Answer> {
    return new Promise((settle) => this.outbox.add({ wish: { ...what, id: newId() } as Wish, settle }));
  }

  /** As ask, with an id of the caller's. */
  say(id: string, chat: number, text: string): Promise<Answer> {
    return new Promise((settle) => this.outbox.add({ wish: { type: "say", id, chat, text }, settle }));
  }

  /** Asks for a command's form; a string says why there is none. */
  form(chat: number, command: string): Promise<Form | string> {
    if (!this.connected) return Promise.resolve("Can’t reach the server. Please try again.");
    const id = newId();
    return new Promise((resolve) => {
      this.forms.set(id, resolve);
      this.tell({ type: "form", id, chat, command });
    });
  }

  /** Opens one socket and resolves when it has ended, with whether the desk has answered on it. */
  private connect(): Promise<boolean> {
    return new Promise((resolve) => {
      let worked = false;
      let said = this.show;
      const socket: LiveSocket<Up, Sent> = new LiveSocket({
        url: location.origin.replace(/^http/, "ws") + "/board/socket",
        protocol,
        readyMs,
        pongMs,
        hello: () => {
          said = this.show;
          return { type: "hello", page: this.page, account: pageAccount(), epoch: this.epoch, after: this.after, show: said, recall: this.recall(), rows: this.bellRows, tickets: ticketsSeen(this.board !== null) } satisfies Up;
        },
        quietMs: () => (Date.now() - socket.pinged >= answerMs ? 0 : quietMs),
        frame: (sent) => {
          this.httpOnly = 0;
          const frame = this.whole(sent);
          if (frame?.type === "ready") {
            worked = true;
            this.socket = socket;
            if (!this.outbox.items.length) this.hold(false);
            this.epoch = frame.epoch;
            if (frame.reset) this.after = frame.seq ?? 0;
            if (this.show !== said) this.tell({ type: "show", show: this.show }); // changed while the hello was being sent
            else this.show = frame.show as Show;
            this.on.frame(frame);
            this.on.up();
            this.outbox.flush();
          } else if (frame?.type === "error" && !worked) {
            if (frame.code === "other-account") leaveForOtherAccount();
            this.hold(frame.code === "unavailable");
            socket.end();
          } else if (frame) {
            this.take(frame);
          }
        },
        over: (code) => {
          this.socket = null;
          this.outbox.interrupt();
          for (const resolveForm of this.forms.values()) resolveForm("Can’t reach the server. Please try again.");
          this.forms.clear();
          if (code === signInAgain) void this.alive();
          resolve(worked);
        },
      });
    });
  }

  /** Makes a whole board of the changes of one. */
  private whole(frame: Sent): Down | null {
    if (frame.type === "board") this.board = frame.board;
    if (frame.type !== "changes") return frame;
    if (!this.board) return null;
    this.board = changed(this.board, frame.changes);
    return { type: "board", board: this.board };
  }

  private take(frame: Down): void {
    switch (frame.type) {
      case "show":
        this.show = frame.show as Show;
        break;
      case "ticket":
        return announceTicket(frame.ticket ?? 0);
      case "pong":
        return;
      case "form":
        this.forms.get(frame.id ?? "")?.(frame.form);
        this.forms.delete(frame.id ?? "");
        return;
      case "answer":
        this.settle(frame.id, frame.answer);
        return;
      case "error":
        this.failed(frame);
        return;
      case "line":
      case "told":
      case "ring":
      case "answered":
      case "message":
        this.after = Math.max(this.after, frame.seq);
    }
    this.on.frame(frame);
  }

  private failed(frame: Down & { type: "error" }): void {
    const id = frame.id ?? "";
    const form = this.forms.get(id);
    if (form) {
      this.forms.delete(id);
      form(frame.text);
    } else if (frame.code === "throttled" || frame.code === "unavailable") {
      if (frame.code === "unavailable") this.hold(true);
      if (!id && frame.code === "unavailable") this.wishShow((frame.retry_after ?? 1) * 1000);
      this.outbox.retry(id, (frame.retry_after ?? 1) * 1000);
    } else if (id) {
      this.settle(id, { refused: frame.code, text: frame.text });
    }
  }

  /** Says again how the person is: nothing else that has no id needs a majority. */
  private wishShow(ms: number): void {
    clearTimeout(this.showTimer);
    this.showTimer = window.setTimeout(() => this.tell({ type: "show", show: this.show }), ms);
  }

  /** Notes whether the desk can confirm things. What is tried again says so anew each time. */
  private hold(on: boolean): void {
    clearTimeout(this.holdTimer);
    if (on) this.holdTimer = window.setTimeout(() => this.hold(false), heldMs);
    if (this.isHeld === on) return;
    this.isHeld = on;
    this.on.held(on);
  }

  private settle(id: string, a: Answer): void {
    this.hold(false);
    this.outbox.settle(id, (w) => w?.settle(a));
  }

  private tellMoved(): void {
    if (this.after <= this.moved || !this.connected) return;
    this.moved = this.after;
    this.tell({ type: "moved", seq: this.moved });
  }

  /** Asks whether somebody is signed in; if not, that comes first. Resolves with whether the request succeeded. */
  private async alive(): Promise<boolean> {
    try {
      const got = await fetch("/board/alive", { cache: "no-store", headers: { Accept: "application/json" } });
      if (got.status === 401 || got.status === 403) this.on.signedOut();
      return got.ok;
    } catch {
      return false; // The desk doesn't answer; the next attempt to connect will show that.
    }
  }
}
