// SPDX-License-Identifier: Apache-2.0

// The state of a chat, built from its events. Nothing here touches the document.

import type { FileInfo } from "../shared/file";
import type { ChatStatus, Event } from "./wire";

export type Phase = "waiting" | "talking" | "reconnecting" | "closed" | "missed" | "ticketed"; // ticketed: missed, and answered by mail
export type Delivery = "none" | "sending" | "sent" | "refused";

export interface Message {
  id: string; // the client's id of an own message, else "s" + seq
  seq: number; // 0 until it is acknowledged
  from: "patron" | "staff" | "system" | "note";
  by: string;
  text: string;
  at: string;
  delivery: Delivery;
  reason: string;
  change: "" | "edited" | "removed";
  file?: FileInfo | undefined; // text is its name
  cardMasked?: boolean; // the desk removed a payment card number
}

export interface Note {
  key: "joined" | "left" | "passed" | "passed.department" | "left.waiting";
  by: string;
}

export class ChatModel {
  phase: Phase = "waiting";
  by = "";
  department = ""; // name of the department that the chat was last transferred to
  place = 0;
  waitMinutes = 0; // the longest that patrons wait, 0 = not known
  waitText = "";
  promisedMinutes = 0; // the length of the latest promise; 0 = not known
  promisedUntil = ""; // by then staff have promised to be with the patron
  late = false; // the patron has waited longer than promised
  unattended = false; // nobody is on duty
  endedBy = ""; // the staff member who closed it, if one did
  endedSilent = false; // it was closed because nobody wrote
  danger = false; // the patron has written, while waiting, that they are in danger
  answered = false; // by a member of staff
  rated = 0;
  endedAt = ""; // when it was missed or closed, "" while it runs
  writableUntil = ""; // until then a message reopens the closed chat
  stillThereUntil = "";
  clockSkew: number | undefined; // how far the desk's clock is ahead of this one, in milliseconds, once the status has said it
  ticket = 0;
  ticketEmail = ""; // where the reply goes, perhaps abbreviated
  checkEmail = false; // staff seem to have mistyped it
  pendingEmail = ""; // the patron gave it, and staff have not approved it
  noEmail: boolean = false; // no email is owed, although the patron gave an address
  contactWanted = false;
  messages: Message[] = [];

  /** Forgets everything except own messages that are not acknowledged. */
  reset(): void {
    const waiting = this.messages.filter((l) => l.delivery === "sending");
    const skew = this.clockSkew;
    Object.assign(this, new ChatModel());
    this.clockSkew = skew;
    this.messages = waiting;
  }

  /** Applies the status, which has some things that events don't. */
  applyStatus(s: ChatStatus): void {
    if (s.state === "claimed") this.phase = this.phase === "reconnecting" ? "reconnecting" : "talking";
    else if (s.state !== "closed" || this.phase !== "ticketed") this.phase = s.state;
    this.waitMinutes = Math.round((s.wait_seconds ?? 0) / 60);
    this.danger ||= s.danger ?? false;
    this.ticket = s.ticket ?? this.ticket;
    this.noEmail = s.no_email ?? false;
    this.contactWanted = !!s.contact_until;
    this.promisedUntil = s.promise_replied ? "" : (s.promised_until ?? "");
    this.place = s.place ?? 0;
    this.writableUntil = s.writable_until ?? "";
    this.setClock(s.now);
    if (s.by) this.by = s.by;
  }

  /** Notes what time it is by the desk's clock. */
  setClock(now: string): void {
    this.clockSkew = Date.parse(now) - Date.now();
  }

  /** Returns the milliseconds until a time by the desk's clock, 0 if there is none. While that clock is unknown, it counts from a time that it has shown lately. */
  msUntil(moment: string, lately?: string): number {
    const now = lately && this.clockSkew === undefined ? Date.parse(lately) : Date.now() + (this.clockSkew ?? 0);
    return moment ? Date.parse(moment) - now : 0;
  }

  /** Adds an own message that is being sent. */
  addDraft(id: string, text: string, at: string): Message {
    const message: Message = { id, seq: 0, from: "patron", by: "", text, at, delivery: "sending", reason: "", change: "" };
    this.messages.push(message);
    return message;
  }

  /** Adds an own file that is being uploaded. */
  addFileDraft(id: string, file: FileInfo, at: string): void {
    this.addDraft(id, file.name, at).file = file;
  }

  /** Removes an own message that is not sent yet, and reports whether there was one. */
  removeDraft(id: string): boolean {
    const i = this.messages.findIndex((l) => l.id === id && l.delivery === "sending");
    if (i >= 0) this.messages.splice(i, 1);
    return i >= 0;
  }

  find(id: string): Message | undefined {
    return this.messages.find((l) => l.id === id);
  }

  /** Applies an event. note writes the sentences that stand between the messages. */
  apply(e: Event, note: (n: Note) => string): Message | undefined {
    if (["waiting", "claimed", "transferred", "missed", "closed"].includes(e.kind)) this.unattended = false;
    if (["waiting", "claimed", "transferred", "reopened"].includes(e.kind)) this.endedAt = "";
    if (e.kind === "missed" || e.kind === "closed") this.endedAt ||= e.at;
    switch (e.kind) {
      case "waiting":
        this.phase = "waiting";
        this.place = e.place ?? 0;
        this.by = "";
        this.waitText = "";
        this.late = false;
        if (!e.by) return;
        return this.addNote(e, note({ key: "left.waiting", by: e.by }));
      case "wait":
        this.unattended = e.unattended ?? (this.unattended && !e.minutes);
        if (e.unattended) return;
        this.waitText = e.text;
        this.late = e.late ?? false;
        this.promisedMinutes = e.minutes ?? 0;
        this.promisedUntil = e.minutes ? new Date(Date.parse(e.at) + e.minutes * 60_000).toISOString() : "";
        return;
      case "wait_over":
        this.waitText = this.promisedUntil = "";
        return;
      case "claimed": {
        const back = this.phase === "reconnecting" && this.by === e.by;
        this.phase = "talking";
        this.by = e.by;
        this.late = false;
        this.stillThereUntil = "";
        this.waitText = this.promisedUntil = ""; // the status says what is left of a promise that passes on with the chat
        if (back) return;
        return this.addNote(e, note({ key: "joined", by: e.by }));
      }
      case "joined":
      case "left":
        return this.addNote(e, note({ key: e.kind, by: e.by }));
      case "transferred":
        this.department = e.department ?? this.department;
        this.phase = "waiting";
        return this.addNote(e, note(e.department ? { key: "passed.department", by: e.department } : { key: "passed", by: e.by ?? "" }));
      case "message": {
        const message = this.addMessage(e, e.text);
        if (e.card_masked) message.cardMasked = true;
        return message;
      }
      case "file":
        return this.addMessage(e, e.name, { url: e.file, name: e.name, type: e.type, size: e.size });
      case "edited":
      case "retracted": {
        const message = this.messages.find((l) => l.seq === e.of);
        if (message) {
          message.change = e.kind === "edited" ? "edited" : "removed";
          message.text = e.kind === "edited" ? e.text : "";
          // The old name is in the file's URL, too, which works without it.
          message.file = message.file && message.text ? { ...message.file, name: message.text, url: message.file.url.replace(/(\/f\/[^/]+).*/, "$1") } : undefined;
        }
        return message;
      }
      case "reconnecting":
        this.phase = "reconnecting";
        return;
      case "still":
        this.stillThereUntil = e.until;
        return;
      case "here":
        this.stillThereUntil = "";
        return;
      case "contact_wanted":
        this.contactWanted = true;
        return;
      case "contact_lapsed":
        this.contactWanted = false;
        return;
      case "ticket":
        this.ticket = e.number;
        this.contactWanted = false;
        if (this.phase === "missed") this.phase = "ticketed";
        return;
      case "rated":
        this.rated = e.score;
        return;
      case "missed":
        this.phase = "missed";
        return;
      case "closed":
        this.phase = "closed";
        this.writableUntil = e.writable_until ?? "";
        this.stillThereUntil = "";
        this.endedSilent = !e.by && this.writableUntil !== ""; // an erased chat has neither
        this.endedBy = e.by ?? "";
        if (e.by) this.by = e.by;
        return;
      case "reopened":
        if (e.by) this.by = e.by;
        this.phase = this.by ? "talking" : "waiting";
        this.writableUntil = "";
        this.endedSilent = false;
        return;
    }
  }

  private addNote(e: Event, text: string): Message {
    const message: Message = { id: "s" + e.seq, seq: e.seq, from: "note", by: "", text, at: e.at, delivery: "none", reason: "", change: "" };
    this.insert(message);
    return message;
  }

  private addMessage(e: Event & { kind: "message" | "file" }, text: string, file?: FileInfo): Message {
    this.stillThereUntil = "";
    if (e.from === "staff") {
      this.answered = true;
      if (e.kind === "message") this.waitText = "";
    }
    if (e.from === "staff" && this.phase === "reconnecting") this.phase = "talking";
    if (e.from === "patron" && this.phase === "missed") {
      this.phase = "waiting"; // a message puts it back into the queue
      this.endedAt = "";
    }
    const own = e.from === "patron" && e.id ? this.find(e.id) : undefined;
    if (own) {
      own.seq = e.seq;
      own.at = e.at;
      own.text = text; // as the desk has stored it
      own.file = file;
      own.delivery = "sent";
      this.messages.splice(this.messages.indexOf(own), 1);
      this.insert(own);
      return own;
    }
    const message: Message = {
      id: (e.from === "patron" && e.id) || "s" + e.seq,
      seq: e.seq,
      from: e.from,
      by: e.by ?? "",
      text,
      at: e.at,
      delivery: e.from === "patron" ? "sent" : "none",
      reason: "",
      change: "",
      file,
    };
    this.insert(message);
    return message;
  }

  /** Inserts a message by its seq. Those without one are being sent and stay at the end. */
  private insert(message: Message): void {
    let i = this.messages.length;
    while (i > 0) {
      const before = this.messages[i - 1]!;
      if (before.seq !== 0 && before.seq <= message.seq) break;
      i--;
    }
    this.messages.splice(i, 0, message);
  }
}
