// SPDX-License-Identifier: Apache-2.0

// The frames of the board's socket (refdesk.board.v1). A Go test writes samples.ts from what the server sends, and
// tsc checks it against these types. Times are milliseconds since 1970.

import type { FileInfo } from "../shared/file";

export type Show = "online" | "away" | "off";

export interface Row {
  chat: number;
  who: string;
  department: string;
  state: string;
  owner: string;
  since: number;
  text: string;
  page: string;
  rings: number;
  lines: number;
  gone: boolean;
  by: string;
  why: string;
  waits: number; // since when the patron has waited for an answer; 0 = it is their turn
  promised: number; // by when staff have promised to be with the patron; 0 = they haven't
  from?: string; // who had a waiting chat before
  owner_gone?: boolean;
  late: boolean; // it is offered because such a promise wasn't kept
  danger: boolean; // its patron has written that they are in danger, or it is urgent
  urgent: boolean; // somebody has called for help in it
}

export interface Colleague {
  account: string;
  name: string;
  duty: string;
  chats: number;
}

export interface Department {
  id: string;
  name: string;
  state: string;
  waiting: number;
  on: number;
}

/** What the board shows beside its lists. */
export interface Facts {
  now: number;
  /** closed is a clause such as "your department is closed until 09:00", set outside the hours of all of the user's departments. */
  me: { account: string; name: string; role: string; duty: string; until: number; shifts: string; closed?: string };
  missed: number;
  urgent: number;
  /** Tickets in which something unread awaits who looks. */
  tickets: number;
  /** How long the lists are of which the board may show a part. */
  total: { waiting: number; others: number; to_tag: number; colleagues: number };
}

export interface BoardLists {
  waiting: Row[];
  mine: Row[];
  offered: Row[];
  others: Row[];
  to_tag: Row[];
  colleagues: Colleague[];
  departments: Department[];
}

export type Board = Facts & BoardLists;

/** Changes a list: what gone and put name is taken out, then each row of put goes to its place, in their order. */
export interface Patch<T> {
  gone?: (string | number)[];
  put?: { at: number; row: T }[];
}

/** What makes the newest board of the one before: all facts, and the lists that have changed. */
export type BoardChanges = Facts & { [L in keyof BoardLists]?: Patch<BoardLists[L][number]> };

/** The board that changes make of the one before. */
export function changed(board: Board, changes: BoardChanges): Board {
  const { waiting, mine, offered, others, to_tag, colleagues, departments, ...facts } = changes;
  const chat = (r: Row) => r.chat;
  return {
    ...facts,
    waiting: patched(board.waiting, waiting, chat),
    mine: patched(board.mine, mine, chat),
    offered: patched(board.offered, offered, chat),
    others: patched(board.others, others, chat),
    to_tag: patched(board.to_tag, to_tag, chat),
    colleagues: patched(board.colleagues, colleagues, (c) => c.account),
    departments: patched(board.departments, departments, (d) => d.id),
  };
}

function patched<T>(list: T[], patch: Patch<T> | undefined, key: (row: T) => string | number): T[] {
  if (!patch) return list;
  const put = patch.put ?? [];
  const out = new Set([...(patch.gone ?? []), ...put.map((p) => key(p.row))]);
  const next = list.filter((row) => !out.has(key(row)));
  for (const p of put) next.splice(p.at, 0, p.row);
  return next;
}

export interface Command {
  name: string;
  label: string;
}

export interface Head {
  chat: number;
  who: string;
  email: string;
  verified: boolean;
  address_notice?: string; // set if replies do not go to the address that was given in the chat
  department: string;
  state: string;
  owner: string;
  mine: boolean;
  writable: boolean;
  reads_only?: boolean; // the user does not take part, so new messages do not alert them
  joined: string[];
  tags: string[];
  fields?: { label: string; value: string }[];
  page: string;
  page_url: string;
  page_title: string;
  zone?: string; // the department's time zone, unless it is the default one
  opened: number;
  claimed: number;
  waits: number;
  promised: number;
  ended: number;
  gone: boolean;
  left_text: string; // says that the patron has left or is offline, and what happens to an answer; "" = they are there
  mail_at: number; // when what was written last leaves by e-mail; 0 = nothing waits
  received: number;
  shown: number;
  offer_to: string;
  ticket: number;
  team_ticket?: number; // instead of ticket, if the user cannot open it
  pending: boolean;
  typed_emails?: string[]; // addresses in the patron's messages
  idle?: boolean; // the chat closes unless the patron responds
  urgent: string;
  not_kept?: string;
  held: string;
  earlier_held?: { n: number; text: string }[];
  lines: number;
  card: string; // path of the card of the patron's library; "" = there is none
  commands: Command[];
}

/** One of the user's held messages, in any chat. */
export interface HeldText {
  chat: number;
  id: string; // of the line that sending it creates; may be empty
  text: string;
  at: number;
  expires: number;
}

export interface Line {
  n: number;
  seq: number;
  at: number;
  from: string;
  by: string;
  mine: boolean;
  note: boolean;
  id: string;
  text: string;
  redacted: boolean;
  removable?: boolean;
  card_masked?: boolean;
  file?: FileInfo;
}

export interface Field {
  var: string;
  label: string;
  type: string;
  values: string[];
  options: { label: string; value: string; on: boolean }[];
  required: boolean;
}

export interface Form {
  command: string;
  title: string;
  instructions?: string;
  warnings?: string[];
  keep_open?: boolean; // cancelling is the default
  fields: Field[];
}

/** A button below something that the desk says. It says its text in the person's place, or opens the form of a command. */
export interface Step {
  label: string;
  text: string;
  form?: string;
}

export interface Answer {
  command?: string;
  posted?: boolean;
  note?: boolean;
  held?: boolean;
  refused?: string;
  text?: string;
  chat?: number;
  seq?: number;
  line?: number;
  steps?: Step[];
  failed?: string; // why a form has to stay open
  field?: string; // the field of it that has to change
  confirm?: Form; // the form that completes the command
  withheld?: boolean; // the text says that a message was not emailed, because the patron may be in danger
}

export type Values = Record<string, string[]>;

/** What waits for an answer, and is sent again with the same id until there is one. */
export type Wish =
  | { type: "say"; id: string; chat: number; text: string }
  | { type: "run"; id: string; chat: number; command: string; values: Values }
  | { type: "duty"; id: string; on: boolean; seconds: number }
  | { type: "decline"; id: string; chat: number }
  | { type: "drop"; id: string; chat: number; held?: number }
  | { type: "mark"; id: string; seq: number; chat?: number; to?: string } // notifications were read
  | { type: "used"; id: string; chat: number; text: string } // a saved reply was inserted
  | { type: "tell"; id: string; to: string; text: string };

export type Up =
  | Wish
  | { type: "hello"; page: string; account: string; epoch: number; after: number; show: Show; recall: number[]; rows: number; tickets?: number }
  | { type: "show"; show: Show }
  | { type: "open"; chat: number }
  | { type: "shut"; chat: number }
  | { type: "form"; id: string; chat: number; command: string }
  | { type: "typing"; chat: number; on: boolean }
  | { type: "got"; chat: number; seq: number }
  | { type: "moved"; seq: number }
  | { type: "older"; rows: number } // how many read rows of each kind the bell should list
  | { type: "ping" };

/** What the server sends. */
export type Sent = Down | { type: "changes"; changes: BoardChanges };

/** What a page gets of it: each change of the board as a whole board. */
export type Down =
  | { type: "ready"; epoch: number; seq?: number; reset?: boolean; show: string }
  | { type: "show"; show: string }
  | { type: "board"; board: Board }
  | { type: "chat"; chat: number; seq: number; head: Head; lines?: Line[]; reset?: boolean } // reset: the lines replace all earlier ones
  | { type: "head"; chat: number; head: Head }
  | { type: "gone"; chat: number; text: string }
  | { type: "withdrawn"; chat: number; text: string } // a transfer that was offered to the user
  | { type: "line"; seq: number; chat: number; line: Line }
  | { type: "seen"; chat: number; seq?: number; shown?: boolean }
  | { type: "read"; chat: number; seq: number } // on another page of the person's
  | { type: "held"; seq?: number; at: number; held?: HeldText[] } // at: the desk's time
  | { type: "dropped"; seq: number; chat: number } // a held message was edited or discarded
  | { type: "ring"; seq: number; chat: number; text: string; urgent?: boolean }
  | { type: "answered"; seq: number; chat: number; by?: string }
  | { type: "message"; seq: number; at?: number; waits?: boolean; unread?: boolean; bell_only?: boolean; by?: string; from?: string; text?: string; chat?: number; link?: string; label?: string } // chat: what a colleague's question is about
  | { type: "told"; seq: number; at?: number; waits?: boolean; unread?: boolean; bell_only?: boolean; in_pane?: boolean; routine?: boolean; withheld?: boolean; topic?: string; chat?: number; text: string; link?: string; label?: string; button?: Command; alert?: boolean; danger?: boolean; while?: string } // alert: has to be noticed at once; while: see Notice
  | { type: "typing"; chat: number; on?: boolean }
  | { type: "bell"; notices?: NoticeFrame[]; older?: boolean }
  | { type: "team"; count?: number }
  | { type: "hidden"; chat: number; on?: boolean }
  | { type: "form"; id?: string; chat?: number; form: Form }
  | { type: "writing"; ticket: number; by: string; seconds?: number } // a colleague, in a ticket
  | { type: "ticket"; ticket?: number } // it has changed; without a number, any may have
  | { type: "answer"; id: string; chat?: number; answer: Answer }
  | { type: "error"; id?: string; code: string; text: string; retry_after?: number }
  | { type: "pong" };

/** A colleague who is writing in a ticket; without seconds they have stopped. */
export type Writing = Down & { type: "writing" };

/** A notification, or a colleague's message. */
export type NoticeFrame = Extract<Down, { type: "told" | "message" }>;
