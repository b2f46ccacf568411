// SPDX-License-Identifier: Apache-2.0

// The connection of a chat to the desk: a WebSocket, or long polls where sockets don't work. When a node doesn't answer it
// goes on with the next one, from the last event that it received. A message stays in the outbox until a node has confirmed
// that it is committed, and the next one is sent only then: messages keep their order, and a repeat has the same id.

import { apiPath, call, newId, type Outcome, retryable } from "../shared/api";
import { uploadFile } from "../shared/file";
import { LiveSocket } from "../shared/livesocket";
import { Outbox } from "../shared/outbox";
import { Pause } from "../shared/pause";
import type { UnsentMessage } from "./savedchat";
import type { ChatStatus, ClientFrame, Event, Events, LeaveRequest, SentFile, ServerFrame } from "./wire";

export interface Handlers {
  events(list: Event[], reset: boolean): void;
  connected(): void;
  disconnected(): void;
  acked(id: string, seq: number): void;
  refused(id: string, code: string): void;
  typing(on: boolean): void;
  lost(): void;
  /** The desk can't confirm messages now, or can again. */
  held(on: boolean): void;
  unsent(list: UnsentMessage[]): void;
}

const protocol = "refdesk.v1";
// After this long without a frame a ping is sent. While people write to each other, a node that has fallen silent is noticed within 9 s.
// Who waits, or only reads, needs to know it less soon, and a phone in a pocket may sleep.
const quietMs = 4500;
const calmMs = 12000;
const hiddenMs = 20000;
const livelyMs = 30000; // from the last that was said or typed until it is calm
const pongMs = 4500;
const ackMs = 8000;
const pollSeconds = 25;
const retrySocketMs = 60000;

type Result = "worked" | "dead";

export class Connection {
  private nodeIndex = 0;
  private ended = false;
  private pageHidden = false; // the browser has left the page, and may come back to it
  private socket: LiveSocket<ClientFrame, ServerFrame> | null = null; // that the desk has answered on
  private newest: LiveSocket<ClientFrame, ServerFrame> | null = null; // it may still be opening
  private polling: string | null = null; // base URL of the node that is polled, "" for the page's own; null while none is
  private pollsUp = false;
  private refusals = 0;
  private isHeld = false;
  private lively = 0; // when something was said or typed last
  private readonly pause = new Pause();
  private readonly outbox: Outbox<UnsentMessage>;
  private readonly abort = new AbortController();

  constructor(
    private readonly nodes: string[],
    private readonly chat: string,
    private readonly token: string,
    private epoch: number,
    private after: number,
    unsent: UnsentMessage[],
    private readonly on: Handlers,
  ) {
    this.outbox = new Outbox(unsent, (m) => m.id, (m) => this.deliverMessage(m), () => this.socket?.end());
    addEventListener("online", () => this.pause.wake());
    // Browsers keep a page that was left for the back button, its socket included: the desk would take the patron for present.
    addEventListener("pagehide", () => ((this.pageHidden = true), this.newest?.end()));
    document.addEventListener("visibilitychange", () => document.hidden || this.socket?.ping(), { signal: this.abort.signal });
    // The delay lets a tab that was just hidden report first, if the patron has the chat open in two.
    const report = () => setTimeout(() => this.reportVisibility(), 300);
    document.addEventListener("visibilitychange", () => (document.hidden ? this.reportVisibility() : report()), { signal: this.abort.signal });
    addEventListener("pageshow", () => ((this.pageHidden = false), this.pause.wake()));
  }

  /** Keeps a connection open until end is called. */
  async run(): Promise<void> {
    for (let misses = 0; !this.ended; ) {
      while (this.pageHidden && !this.ended) await this.pause.for(hiddenMs);
      const base = this.nodes[this.nodeIndex] ?? "";
      let result = await this.overSocket(base);
      if (result === "dead" && !this.ended && !this.pageHidden) result = await this.overPolls(base);
      if (this.ended) return;
      if (result === "worked") {
        misses = 0;
        if (this.pollsUp) {
          this.pollsUp = false;
          continue; // polling worked; try the socket of the same node again
        }
      }
      this.on.disconnected();
      this.nodeIndex = (this.nodeIndex + 1) % this.nodes.length;
      misses++;
      const rounds = Math.floor(misses / this.nodes.length);
      if (misses % this.nodes.length === 0) await this.pause.for(Math.min(300 * 2 ** rounds, 8000) * (0.75 + Math.random() / 2));
    }
  }

  end(): void {
    this.ended = true;
    this.abort.abort();
    this.socket?.end();
    this.pause.wake();
  }

  /** Queues a message until it is acknowledged or refused. */
  send(message: UnsentMessage): void {
    this.enliven();
    this.outbox.items.push(message);
    this.on.unsent(this.outbox.items);
    this.outbox.flush();
  }

  /** Sends a frame that may get lost: typing, seen. */
  async sendHint(frame: ClientFrame & { type: "typing" | "seen" }): Promise<void> {
    if (frame.type === "typing") this.enliven();
    if (this.socket) {
      this.socket.send(frame);
      return;
    }
    const { type, ...body } = frame;
    await this.post(type, body);
  }

  /** Whether messages wait to be confirmed. */
  get sending(): boolean {
    return this.outbox.items.length > 0;
  }

  /** Sends the waiting messages after the connection has ended, and reports whether none is left. */
  async flush(): Promise<boolean> {
    for (let m = this.outbox.items[0]; m; m = this.outbox.items[0]) {
      if (!this.settlePost(m, await this.postAnywhere("messages", m))) {
        this.hold(this.sending);
        return false;
      }
    }
    return true;
  }

  /** Gives up the waiting messages. */
  discard(): void {
    for (const m of [...this.outbox.items]) this.settle(m.id, () => this.on.refused(m.id, "unreachable"));
  }

  /** Tells the desk that the patron has left. End the connection first, since a socket that opens later would bring them back. */
  leave(body: LeaveRequest): Promise<Outcome<unknown>> {
    return this.postAnywhere("leave", body, true);
  }

  /** Votes on an FAQ, at the first node that answers. */
  async vote(slug: string, up: boolean): Promise<void> {
    const body = { id: newId(), up };
    for (const base of new Set([this.base, ...this.nodes])) {
      if (!retryable(await call(base, "POST", `/faqs/${encodeURIComponent(slug)}/vote`, { body }))) return;
    }
  }

  /**
   * Posts to the first node that answers, also when the chat has ended and the page no longer looks for a node that works. Only for what
   * may be repeated.
   */
  async postAnywhere(what: "rating" | "transcript" | "messages" | "leave" | "here", body: unknown, keepalive = false): Promise<Outcome<{ seq?: number }>> {
    const post = (base: string) => call<{ seq?: number }>(base, "POST", `/chats/${this.chat}/${what}`, { token: this.token, body, keepalive });
    const first = this.base;
    let got = await post(first);
    for (const base of this.nodes) {
      if (retryable(got) && base !== first) got = await post(base);
    }
    return got;
  }

  /** Returns the status of the chat, null if the node does not answer. */
  async status(): Promise<ChatStatus | null> {
    const got = await call<ChatStatus>(this.base, "GET", `/chats/${this.chat}`, { token: this.token });
    return got.ok ? got.body : null;
  }

  /** Uploads a file to the first node that accepts it. */
  sendFile(file: File, id: string, seen: number, progress: (part: number) => void, signal: AbortSignal): Promise<Outcome<SentFile>> {
    const urls = [...new Set([this.base, ...this.nodes])].map((base) => `${base}${apiPath}/chats/${this.chat}/files`);
    return uploadFile<SentFile>(urls, file, id, { Authorization: "Bearer " + this.token }, progress, signal, { seen: String(seen) });
  }

  /** The base URL of the current node, "" for the page's own. */
  get base(): string {
    return this.polling ?? this.nodes[this.nodeIndex] ?? "";
  }

  post(what: string, body: unknown) {
    return call<{ seq?: number }>(this.base, "POST", `/chats/${this.chat}/${what}`, { token: this.token, body });
  }

  /** Opens one WebSocket and resolves when it has ended. */
  private overSocket(base: string): Promise<Result> {
    return new Promise((resolve) => {
      let worked = false;
      const end = () => socket.end();
      const open = () =>
        new LiveSocket<ClientFrame, ServerFrame>({
          url: (base || location.origin).replace(/^http/, "ws") + `${apiPath}/chats/${this.chat}/socket`,
          protocol,
          readyMs: 0,
          pongMs,
          hello: () => ({ type: "auth", token: this.token, after: this.after, epoch: this.epoch }) satisfies ClientFrame,
          quietMs: () => (document.hidden ? hiddenMs : Date.now() - this.lively > livelyMs ? calmMs : quietMs),
          frame: (frame) => {
            if (this.ended) return end();
            if (frame.type === "error" && !frame.id && !worked) {
              if (["unauthorized", "forbidden", "not-found"].includes(frame.code)) this.countRefusal();
              return end();
            }
            if (frame.type !== "pong") this.lively = Date.now();
            if (frame.type !== "ready") return this.receive(frame);
            worked = true;
            this.refusals = 0;
            this.socket = socket;
            if (frame.epoch !== this.epoch) this.epoch = frame.epoch;
            this.on.connected();
            this.outbox.flush();
            if (!document.hidden) this.reportVisibility();
          },
          over: () => {
            this.socket = null;
            this.abort.signal.removeEventListener("abort", end);
            this.outbox.interrupt();
            resolve(worked ? "worked" : "dead");
          },
        });
      let socket: ReturnType<typeof open>;
      try {
        this.newest = socket = open();
      } catch {
        return resolve("dead");
      }
      this.abort.signal.addEventListener("abort", end, { once: true });
    });
  }

  /** Somebody begins to write after a calm time: now it matters whether the node is there. */
  private enliven(): void {
    const calm = Date.now() - this.lively > livelyMs;
    this.lively = Date.now();
    if (calm) this.socket?.ping();
  }

  private reportVisibility(): void {
    this.socket?.send({ type: "visibility", visible: !document.hidden });
  }

  private receive(frame: ServerFrame): void {
    switch (frame.type) {
      case "event":
        this.deliver([frame.event], false);
        return;
      case "reset":
        this.after = 0;
        this.on.events([], true);
        return;
      case "typing":
        this.on.typing(frame.on);
        return;
      case "ack":
        this.settle(frame.id, () => this.on.acked(frame.id, frame.seq));
        return;
      case "error": {
        const id = frame.id;
        if (!id) return;
        if (frame.code === "throttled" || frame.code === "unavailable") {
          if (frame.code === "unavailable") this.hold(true);
          this.outbox.retry(id, (frame.retry_after ?? 1) * 1000);
        } else {
          this.settle(id, () => this.on.refused(id, frame.code));
        }
      }
    }
  }

  /** Polls one node until it fails or it is time to try its socket again. */
  private async overPolls(base: string): Promise<Result> {
    const until = Date.now() + retrySocketMs;
    this.pollsUp = false;
    try {
      while (!this.ended) {
        const wait = this.pollsUp ? pollSeconds : 0;
        const epoch = this.epoch ? `&epoch=${this.epoch}` : "";
        const got = await call<Events>(base, "GET", `/chats/${this.chat}/events?after=${this.after}${epoch}&wait=${wait}`, {
          token: this.token,
          ms: wait * 1000 + 5000,
          signal: this.abort.signal,
        });
        if (this.ended) return "dead";
        if (!got.ok) {
          const worked = this.pollsUp;
          this.pollsUp = false;
          if (!retryable(got) && got.status !== 429) this.countRefusal();
          return worked ? "worked" : "dead";
        }
        if (got.body.reset) this.after = 0;
        this.epoch = got.body.epoch;
        this.deliver(got.body.events, got.body.reset ?? false);
        if (!this.pollsUp) {
          this.pollsUp = true;
          this.refusals = 0;
          this.polling = base;
          this.on.connected();
          this.outbox.flush();
        }
        if (Date.now() > until) return "worked";
      }
      return "dead";
    } finally {
      this.polling = null;
    }
  }

  private deliver(list: Event[], reset: boolean): void {
    const fresh = list.filter((e) => e.seq > this.after || reset);
    for (const e of fresh) this.after = Math.max(this.after, e.seq);
    for (const e of fresh) {
      // A message that comes back as an event is committed, even if its acknowledgement got lost.
      if (e.kind === "message" && e.id && this.outbox.items.some((d) => d.id === e.id)) this.settle(e.id, () => undefined);
    }
    if (fresh.length || reset) this.on.events(fresh, reset);
  }

  /** Sends a message of the outbox, over whatever is open. */
  private deliverMessage(m: UnsentMessage): number | null {
    if (this.ended) return null;
    if (this.socket) {
      this.socket.send({ type: "message", ...m });
      return ackMs;
    }
    if (this.polling === null) return null;
    void this.postMessage(m);
    return 0;
  }

  private async postMessage(m: UnsentMessage): Promise<void> {
    const got = await this.post("messages", m);
    if (!this.settlePost(m, got) && !got.ok) {
      if (got.problem.code === "unavailable") this.hold(true);
      this.outbox.retry(m.id, got.retry * 1000);
    }
  }

  /** Takes a posted message out of the outbox, unless it has to be sent again, and reports whether it did. */
  private settlePost(m: UnsentMessage, got: Outcome<{ seq?: number }>): boolean {
    if (retryable(got) || got.status === 429) return false;

    this.settle(m.id, () => (got.ok ? this.on.acked(m.id, got.body.seq ?? 0) : this.on.refused(m.id, got.problem.code)));
    return true;
  }

  private hold(on: boolean): void {
    if (this.isHeld === on) return;
    this.isHeld = on;
    this.on.held(on);
  }

  private settle(id: string, tell: () => void): void {
    this.hold(false);
    this.outbox.settle(id, (m) => {
      if (m) this.on.unsent(this.outbox.items);
      tell();
    });
  }

  /**
   * Counts a node that refuses the chat. A node that lags may not know it yet, so it is lost only when every node has refused it.
   */
  private countRefusal(): void {
    if (++this.refusals <= this.nodes.length) return;
    this.end();
    this.on.lost();
  }
}
