// SPDX-License-Identifier: Apache-2.0

// The patron beside the chat: name, address and library card; whom the patron directory has, and what they asked before.
// Where the board is wide it stands in the board's last column, else over the chat's lines. It shows nothing until the desk has said who
// the patron of this chat is, and what is typed there stays with its chat until it is saved.

import type { Chat } from "./chat";
import type { BoardConnection } from "./connection";
import { kept } from "./kept";
import { LibraryCard } from "./librarycard";
import type { Answer, Values } from "./wire";
import { $, button, isEscape, make, setText } from "../shared/dom";
import { UndoHistory } from "../textbox/undo";

interface Person {
  name: string;
  email: string;
  phone: string;
  card: string;
  group: string;
}

interface Known {
  name: string;
  email: string;
  verified: boolean;
  card: string;
  card_field: string;
  past: { ticket: number; chat: number; subject: string; state: string; when: string; typed: boolean }[];
  before: boolean;
  search?: string;
  people: Person[];
  directory: boolean; // there is one to look people up in
  total: number;
  trouble: string;
}

const fields = ["name", "email", "card"] as const;
type Field = (typeof fields)[number];
type Typed = Partial<Record<Field, string>>;

/** Returns what was typed into the form and not saved, by chat. */
export function unsaved(): Record<number, Typed | undefined> {
  return JSON.parse(kept.read("cards") || "{}") as Record<number, Typed>;
}

export class Patron {
  private typed: Record<number, Typed | undefined> | null = null; // unsaved, once it was read
  private chat: Chat | null = null;
  private known: Known | null = null;
  private seen = ""; // the contact that the form was filled with
  private readonly box = $("patron");
  private readonly button = $("patron-open");
  private readonly name = $<HTMLInputElement>("patron-name");
  private readonly email = $<HTMLInputElement>("patron-email");
  private readonly card = $<HTMLInputElement>("patron-card");
  private readonly addressNotice = make("p", "patron-address remark warn");
  private readonly histories = fields.map((f) => new UndoHistory(this[f]));
  private readonly home = new LibraryCard();
  private readonly wide = matchMedia("(width >= 75rem)");

  constructor(
    private readonly link: BoardConnection,
    private readonly report: (c: Chat, a: Answer) => void, // shows an answer among the chat's lines
    closed: () => void, // the user has closed the panel
    private readonly emailEdited: (c: Chat) => void, // see unsavedEmail
  ) {
    const close = (): void => {
      this.toggle(false);
      closed();
    };
    const place = () => this.place();
    this.wide.addEventListener("change", place);
    place();
    this.button.addEventListener("click", () => this.toggle(true));
    $("patron-close").addEventListener("click", close);
    $("patron-edit").addEventListener("click", () => {
      this.edit(true);
      (fields.map((f) => this[f]).find((input) => !input.value) ?? this.name).focus();
    });
    $("patron-cancel").addEventListener("click", () => this.cancel());
    $("patron-form").addEventListener("submit", (e) => (e.preventDefault(), void this.save()));
    for (const f of fields) this[f].addEventListener("input", () => this.type(f, this[f].value));
    $("patron-find").addEventListener("click", () => void this.find());
    $("patron-verify").addEventListener("click", () => void this.verify());
    this.box.addEventListener("keydown", (e) => {
      if (!isEscape(e) || this.beside) return;
      e.stopPropagation();
      close();
    });
  }

  /** Shows who the patron of a chat is; null when none is open. */
  show(c: Chat | null): void {
    const other = c !== this.chat;
    this.chat = c;
    setText(this.addressNotice, c?.head?.address_notice ?? "");
    if (other) {
      this.clear();
      return this.toggle(this.beside && c !== null);
    }
    if (!c?.head) return;
    if (!this.box.hidden) this.home.show(c.head.card);
    const now = `${c.number} ${c.head.who} ${c.head.email} ${c.head.address_notice} ${c.head.verified} ${c.head.ticket} ${c.head.state} ${this.changeable}`;
    if (now === this.seen || this.box.hidden) return;
    this.seen = now;
    void this.read("");
  }

  /** Returns the email address that was typed for a chat and not saved, which is "" if the field was emptied. */
  unsavedEmail(c: Chat): string | undefined {
    return this.typedIn(c).email?.trim();
  }

  /** Discards that address, because another form has decided on one. */
  dropUnsavedEmail(c: Chat): void {
    const { email, ...rest } = this.typedIn(c);
    if (email === undefined) return;

    this.keep(c, rest);
    if (c !== this.chat || Object.keys(rest).length > 0) return;
    this.edit(false);
    this.say(c, "");
    void this.read("");
  }

  /** Switches between the patron's details and the form that edits them. */
  private edit(on: boolean): void {
    const hadFocus = $("patron-form").contains(document.activeElement);
    $("patron-form").hidden = !on;
    $("patron-details").hidden = on;
    $("patron-edit").hidden = on || !this.known || !this.changeable;
    if (hadFocus && !on) $("patron-edit").focus();

    for (const f of fields) {
      const value = $(`patron-${f}-value`);
      value.textContent = this.known ? this.known[f] || "Not given" : "";
      value.classList.toggle("muted", !this.known?.[f]);
    }

    const cardIsNote: boolean = this.known?.card_field === "";
    $("patron-card-label").hidden = $("patron-card-value").hidden = cardIsNote;
    setText($("patron-card-hint"), cardIsNote ? "Added to the chat as an internal note." : "");
  }

  private cancel(): void {
    if (!this.chat || !this.known) return;

    this.edit(false);
    this.keep(this.chat, {});
    this.say(this.chat, "");
    this.fill(this.known, {});
  }

  private clear(): void {
    this.known = null;
    this.edit(false);
    for (const f of fields) this[f].readOnly = true;
    for (const history of this.histories) history.load("");
    for (const id of ["patron-state", "patron-said", "patron-people", "patron-past"]) $(id).replaceChildren();
    for (const id of ["patron-save", "patron-find", "patron-verify", "patron-past-head", "patron-search"]) $(id).hidden = true;
    this.home.show("");
  }

  /** Returns what was typed for a chat and not saved. */
  private typedIn(c: Chat): Typed {
    return (this.typed ??= unsaved())[c.number] ?? {};
  }

  private keep(c: Chat, typed: Typed): void {
    const emailEdited: boolean = typed.email !== this.typedIn(c).email;
    const some = fields.some((f) => typed[f] !== undefined);
    this.typed = { ...(this.typed ?? unsaved()), [c.number]: some ? typed : undefined };
    kept.write("cards", JSON.stringify(this.typed));
    if (c === this.chat) $("patron-save").hidden = !some || !this.changeable;
    if (emailEdited) this.emailEdited(c);
  }

  /** Puts a value into a field, where it isn't saved yet. */
  private type(f: Field, value: string): void {
    if (!this.chat || !this.known) return;
    if (this[f].value !== value) this[f].value = value;
    const { [f]: _, ...rest } = this.typedIn(this.chat);
    this.keep(this.chat, value === this.known[f] ? rest : { ...rest, [f]: value });
  }

  private get changeable(): boolean {
    return this.chat?.head?.commands.some((x) => x.name === "email") ?? false;
  }

  /** Says how something went, unless another chat is open by now. */
  private say(c: Chat, text: string): void {
    if (c === this.chat) setText($("patron-said"), text);
  }

  /** Whether it stands beside the chat and not over it. */
  private get beside(): boolean {
    return this.wide.matches && document.getElementById("board-side") !== null;
  }

  private place(): void {
    if (this.beside) document.getElementById("board-side")?.prepend(this.box);
    else $("pane").append(this.box);
    $(this.beside ? "patron-state" : "held").before(this.addressNotice); // these stay in view if the details are closed
    $(this.beside ? "patron-said" : "held").before($("typed-emails"));
    this.button.hidden = this.beside;
    this.toggle(this.beside && this.chat !== null);
  }

  private toggle(open: boolean): void {
    this.box.hidden = !open;
    if (!open || !this.chat) return;
    this.seen = "";
    this.show(this.chat);
    if (!this.beside) this.box.focus();
  }

  private async read(q: string): Promise<void> {
    const c = this.chat;
    if (!c) return;
    let known: Known | null = null;
    try {
      const got = await fetch(`/chats/${c.number}/patron?${new URLSearchParams({ q })}`, { headers: { Accept: "application/json" } });
      if (got.ok) known = (await got.json()) as Known;
    } catch {
      // The desk doesn't answer.
    }
    if (c !== this.chat) return;
    const have = known ?? this.known;
    setText($("patron-find"), !have ? "Try again" : have.directory ? "Look up" : "");
    if (!known) {
      this.seen = ""; // the next look at the chat tries again
      return this.say(c, "The server isn’t responding. Please try again.");
    }
    if (!this.known) this.say(c, Object.keys(this.typedIn(c)).length ? "Not saved yet." : "");
    // The code goes to the chat's own address, even while the ticket's is shown.
    $("patron-verify").textContent = `Verify ${(c.head?.address_notice && known.email) || "email"}`;
    if (c.head?.address_notice) known.email = c.head.email || known.email;
    this.known = known;
    if (!q) return this.fill(known, this.typedIn(c));
    const some = known.total > known.people.length ? `${known.total} people match; here are ${known.people.length}. Type more of the name to narrow it down.` : "";
    setText($("patron-said"), known.trouble || (q && !known.people.length ? `Nobody in the directory matches “${q}”.` : some));
    $("patron-people").replaceChildren(...known.people.map((p) => this.person(p)));
  }

  private fill(known: Known, typed: Typed): void {
    const mine = this.changeable;
    for (const f of fields) {
      const [input, value] = [this[f], typed[f] ?? known[f]];
      if (input.value !== value) input.value = value;
      input.readOnly = !mine && input !== this.card;
    }
    $("patron-save").hidden = !mine || Object.keys(typed).length === 0;
    this.edit(!$("patron-form").hidden || Object.keys(typed).length > 0);
    const state = !known.email || this.chat?.head?.address_notice ? "" : known.verified ? "Verified." : "Not verified.";
    setText($("patron-state"), state + (known.before && !known.search ? " This email address has earlier questions. Verify it to see them." : ""));
    $("patron-verify").hidden = known.verified || !this.chat?.head?.commands.some((x) => x.name === "verify");
    $("patron-past").replaceChildren(
      ...known.past.map((p) => {
        const li = make("li");
        const a = make("a", "", `${p.ticket || "Chat " + p.chat} ${p.subject}`);
        a.href = p.ticket ? "/tickets/" + p.ticket : "/chats/" + p.chat;
        a.dir = "auto";
        li.append(a, make("small", "", ` ${p.state}, ${p.when}${p.typed ? "; email not verified" : ""}`));
        if (p.ticket && p.chat) {
          const chat = make("a", "", "chat " + p.chat);
          chat.href = "/chats/" + p.chat;
          li.append(" ", chat);
        }
        return li;
      }),
    );
    $("patron-past-head").hidden = known.past.length === 0;
    const search = $<HTMLAnchorElement>("patron-search");
    search.hidden = !known.search;
    search.href = `/search?${new URLSearchParams({ q: known.search ?? "", sort: "date" })}`;
    search.textContent = `All conversations with this address${known.verified ? "" : " (not verified)"}`;
  }

  private person(p: Person): HTMLLIElement {
    const li = make("li");
    const said = make("span", "", [p.name, p.group, p.email, p.phone, p.card].filter(Boolean).join(" · "));
    said.dir = "auto";
    const fill = () => {
      this.edit(true);
      for (const f of fields) if (p[f]) this.type(f, p[f]);
      setText($("patron-said"), "Confirm the details with the patron, then save.");
      (this.email.value && !$("patron-save").hidden ? $("patron-save") : this.email).focus();
    };
    li.append(said, " ", button("quiet small", "Use", fill, "Use " + p.name));
    return li;
  }

  /** Sends a code to the patron's address. They write it in the chat. */
  private async verify(): Promise<void> {
    const c = this.chat;
    if (!c) return;
    const a = await this.link.ask({ type: "run", chat: c.number, command: "verify", values: {} });
    this.say(c, a.text ?? "");
  }

  private find(): Promise<void> {
    const q = this.card.value.trim() || this.email.value.trim() || this.name.value.trim();
    if (q || !this.known) return this.read(q);
    setText($("patron-said"), "Enter a name, email address or card number first.");
    this.edit(true);
    this.name.focus();
    return Promise.resolve();
  }

  /** Saves what was changed, each by the command that also typing has. */
  private async save(): Promise<void> {
    const c = this.chat;
    const known = this.known;
    if (!c || !known) return;
    const [name, email, card] = [this.name, this.email, this.card].map((i) => i.value.trim()) as [string, string, string];
    const saving = this.typedIn(c);
    const changes: [string, Values][] = [];
    if (name && name !== known.name) changes.push(["name", { text: [name] }]);
    if (email !== known.email) changes.push(["email", { text: [email || "none"] }]);
    if (card !== known.card) changes.push(known.card_field ? ["set", { name: [known.card_field], text: [card] }] : ["note", { text: ["Library card: " + card] }]);
    for (const [command, values] of changes) {
      const a = await this.link.ask({ type: "run", chat: c.number, command, values });
      if (a.refused) return this.say(c, a.text ?? "That could not be saved.");
      if (command === "email" && (!email || c.head?.ticket || c.head?.team_ticket || a.steps?.length)) {
        this.report(c, a); // it says what happens to earlier replies
        if (c === this.chat && !this.beside && a.steps?.length) this.toggle(false);
      }
    }
    Object.assign(known, { name: name || known.name, email, card: known.card_field ? card : "" });
    const noted: boolean = changes.some(([command]: [string, Values]): boolean => command === "note");
    if (noted && c === this.chat && this.card.value.trim() === card) this.card.value = "";
    const since = Object.entries(this.typedIn(c)).filter(([f, value]) => value !== saving[f as Field]);
    if (c === this.chat) this.edit(since.length > 0);
    this.keep(c, Object.fromEntries(since));
    this.say(c, noted ? "Saved. The library card is an internal note in the chat." : changes.length ? "Saved." : "Nothing has changed.");
    if (c === this.chat && c.head?.address_notice) void this.read(""); // the ticket may have kept its address
  }
}
