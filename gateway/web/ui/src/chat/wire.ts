// SPDX-License-Identifier: Apache-2.0

// The types of API v1 as docs/reference/api.md describes them. A Go test writes samples.ts from what the server sends, and tsc
// checks it against these types.

export type DepartmentState = "online" | "away" | "closed" | "tickets";

export interface Department {
  id: string;
  name: string;
  state: DepartmentState;
  unattended?: boolean;
  next_open?: string;
  waiting: number;
  wait_seconds?: number;
  fields?: Field[];
  notice?: string;
  outage?: string;
  message?: string;
  holiday?: string;
  helpline?: string;
}

/** A field that a department asks for before a chat. */
export interface Field {
  name: string;
  label: string;
  choices?: string[];
  required?: boolean;
  multiline?: boolean;
}

export interface OpenRequest {
  id: string;
  token: string;
  department: string;
  staff?: string;
  question: string;
  name?: string;
  email?: string;
  locale?: string;
  page_url?: string;
  page_title?: string;
  fields?: Record<string, string>;
  page_fields?: Record<string, string>;
  keep_transcript?: boolean;
  invited?: boolean;
  ban_marks?: string[];
}

export interface QuestionRequest {
  id: string;
  department: string;
  staff?: string;
  question: string;
  email: string;
  name?: string;
  fields?: Record<string, string>;
  page_fields?: Record<string, string>;
  locale?: string;
}

export interface LeaveRequest {
  helped?: boolean;
  seen: number;
  sent_since?: number;
}

export interface QuestionReceipt {
  ticket: string;
}

export interface FAQHit {
  slug: string;
  question: string;
  snippet: string;
  preview?: string;
  dir?: "ltr" | "rtl";
  score: number;
  lang?: string;
  language?: string; // name of the language, if it is another than the reader's
}

export interface FAQs {
  answers: FAQHit[];
  good: boolean;
  suggested?: FAQHit[];
  danger?: boolean;
  helpline?: string;
}

export interface Opened {
  chat: string;
  seq: number;
  epoch: number;
  nodes: string[];
}

/** The answer of GET /chats/{chat}. */
export interface ChatStatus {
  chat: string;
  department: string;
  state: "waiting" | "claimed" | "missed" | "closed";
  by?: string;
  place?: number;
  wait_seconds?: number;
  danger?: boolean;
  ticket?: number;
  ticket_email?: string;
  check_email?: boolean;
  pending_email?: string;
  email_replaced?: boolean;
  no_email?: boolean;
  contact_until?: string;
  promised_until?: string;
  promise_replied?: boolean;
  opened: string;
  now: string;
  writable_until?: string;
  no_rating?: boolean;
  seq: number;
  epoch: number;
}

interface Base {
  seq: number;
  at: string;
}

/** An event of a chat, as its patron sees it. Ignore kinds that are unknown. */
export type Event = Base &
  (
    | { kind: "waiting"; place?: number; by?: string }
    | { kind: "wait"; text: string; minutes?: number; late?: boolean; unattended?: boolean }
    | { kind: "claimed"; by: string }
    | { kind: "joined"; by: string }
    | { kind: "left"; by: string }
    | { kind: "message"; from: "patron" | "staff" | "system"; by?: string; id?: string; text: string; card_masked?: boolean }
    | { kind: "file"; from: "patron" | "staff"; by?: string; id?: string; file: string; name: string; type: string; size: number }
    | { kind: "edited"; of: number; text: string }
    | { kind: "retracted"; of: number }
    | { kind: "transferred"; by?: string; department?: string }
    | { kind: "reconnecting" }
    | { kind: "still"; until: string }
    | { kind: "here" }
    | { kind: "wait_over" }
    | { kind: "contact_wanted" }
    | { kind: "contact_lapsed" }
    | { kind: "ticket"; number: number }
    | { kind: "missed" }
    | { kind: "closed"; by?: string; writable_until?: string; ban_mark?: string; until?: string }
    | { kind: "reopened"; by?: string }
    | { kind: "rated"; score: number }
  );

/** The answer of POST /chats/{chat}/files. */
export interface SentFile {
  seq: number;
  file: string;
}

export interface Events {
  epoch: number;
  events: Event[];
  reset?: boolean;
}

/** An error answer (RFC 9457) or error frame. */
export interface Problem {
  code: string;
  status?: number;
  title?: string;
  detail?: string;
  field?: string;
  file_name?: string;
  next_open?: string;
  form?: string;
}

export type ClientFrame =
  | { type: "auth"; token: string; after: number; epoch: number }
  | { type: "message"; id: string; text: string; seen?: number }
  | { type: "typing"; on: boolean }
  | { type: "visibility"; visible: boolean }
  | { type: "seen"; seq: number; visible: boolean }
  | { type: "leave" }
  | { type: "here" }
  | { type: "ping" };

export type ServerFrame =
  | { type: "ready"; epoch: number; seq: number }
  | { type: "ack"; id: string; seq: number }
  | { type: "event"; seq: number; event: Event }
  | { type: "typing"; on: boolean }
  | { type: "error"; code: string; message: string; id?: string; retry_after?: number }
  | { type: "pong" }
  | { type: "reset" };
