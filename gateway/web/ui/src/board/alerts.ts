// SPDX-License-Identifier: Apache-2.0

// Alerts for new chats and new lines: a sound, the page's title, and a notification if that was allowed. What rings has buttons in the
// dock, unless its row of the board is in sight. A call for help has a line of its own above the dock.

import { setTitlePrefix } from "../shared/title";
import { announce } from "./announcer";
import { hasAttention } from "./attention";
import { notification } from "./notification";
import { settings, Sound } from "./sound";
import { soundsHere } from "./tabs";
import { $, button, make, setText } from "../shared/dom";
import { KeyedList } from "../shared/keyedlist";

const againMs = 10000;

export interface Ringing {
  chat: number;
  text: string;
  offer?: boolean; // a colleague offers it
  danger?: boolean; // its patron may be in danger
  urgent?: boolean; // a colleague calls for help in it
}

export class Alerts {
  private readonly rings = new Map<number, Ringing>();
  private readonly tones = new Sound(() => this.audioChanged());
  private timer = 0;
  private notes: Notification[] = [];
  private unread = 0;
  private inRow = false;
  private tried = false; // the browser has had time to start the audio
  private ringOwed = false; // a chat rang while the audio was not running
  private readonly calls = this.list("call");
  private readonly bar = this.list("ring");
  private readonly idleShortcut: HTMLElement = button("unseen", "", (): void => this.nothingRings());

  constructor(
    private readonly take: (r: Ringing) => void,
    private readonly notNow: (r: Ringing) => void,
    private readonly heard: () => void, // whether the sound can be heard has changed
    private readonly called: (chat: number) => void, // its notification was clicked
    private readonly nothingRings: () => void, // Claim's shortcut was pressed without a ring
  ) {
    Object.assign(this.idleShortcut, { tabIndex: -1, ariaHidden: "true" });
    $("dock").append(this.idleShortcut);
    this.draw();

    // Any gesture unlocks the sound, also after a reload. A touch counts only when it ends.
    for (const kind of ["pointerdown", "pointerup", "keydown"]) addEventListener(kind, () => void this.unlock(), { passive: true });
    // iOS interrupts audio during a call and while the page is in the background.
    document.addEventListener("visibilitychange", () => {
      if (!document.hidden && this.tones.started) void this.unlock();
    });
  }

  /** Tries to start the audio, which the browser may refuse outside a gesture. Resolves with whether it can be heard. */
  async unlock(): Promise<boolean> {
    const unlocked = this.tones.unlock();
    this.heard();
    await unlocked;
    this.tried = true;
    this.audioChanged();
    return this.audible;
  }

  private audioChanged(): void {
    if (this.audible && this.ringOwed && this.rings.size) this.sound("again", 1000);
    this.heard();
  }

  /** Whether the user wants to hear rings, but the browser refuses to play them. */
  get blocked(): boolean {
    return this.tried && !this.audible && settings.ring !== "off";
  }

  /** Whether the sound can be heard. */
  get audible(): boolean {
    return this.tones.audible;
  }

  ring(r: Ringing): void {
    const was = this.rings.get(r.chat);
    const known = was !== undefined && !was.urgent === !r.urgent;
    this.rings.set(r.chat, r);
    this.show(); // first: whatever the browser does about the rest, the page has it
    if (!known || !r.offer) this.sound("ring" + r.chat, 1000);
    if (known) return;

    if (r.urgent) announce(r.text, "assertive");
    else announce(r.offer ? r.text : `Chat waiting: ${r.text}`);
    this.notify(`Chat ${r.chat} is ${r.urgent ? "urgent" : "waiting"}`, r.text, r.chat);
  }

  stop(chat: number): void {
    if (this.rings.delete(chat)) this.show();
  }

  /** Changes what is said of a chat that rings. */
  update(chat: number, to: Partial<Ringing>): void {
    const r = this.rings.get(chat);
    if (!r || r.urgent || r.text === to.text) return;
    Object.assign(r, to);
    this.draw();
  }

  /** Notes whether the board's lists have what rings in sight. */
  listed(inSight: boolean): void {
    this.inRow = inSight;
    this.draw();
  }

  /** Keeps only the rings of these chats, and the calls for help. */
  keep(chats: Set<number>): void {
    let changed = false;
    for (const [chat, r] of this.rings) {
      if (!chats.has(chat) && !r.urgent) changed = this.rings.delete(chat) || changed;
    }
    if (changed) this.show();
    else this.draw(); // the row with the shortcut may have gone
  }

  /** Plays the ring without a chat. */
  sample(): void {
    this.sound("sample", 0);
  }

  has(chat: number): boolean {
    return this.rings.has(chat);
  }

  /** Tells of a new line in a chat that is not looked at, or with chat 0 of a colleague's message. */
  line(chat: number, who: string, text: string): void {
    if (this.audible && soundsHere("line", 1000)) this.tones.line();
    this.notify(`New message from ${who}`, text, chat);
  }

  /** Tells of something in one's own chat that has to be done at once. */
  due(chat: number, text: string): void {
    this.sound("due" + chat, 1000);
    this.notify(chat ? `Chat ${chat} needs you` : "A patron needs you", text, chat);
  }

  seen(unread: number): void {
    this.unread = unread;
    this.head();
  }

  /** Plays the ring, in one tab of all. */
  private sound(what: string, ms: number): void {
    this.ringOwed = !this.audible;
    if (this.audible && soundsHere(what, ms)) this.tones.ring();
  }

  private notify(title: string, body: string, chat: number): void {
    if (hasAttention() || !settings.notes || !("Notification" in window) || Notification.permission !== "granted") return;
    const n = notification(title, body, "refdesk-" + (chat || title));
    if (!n) return;
    n.onclick = () => {
      window.focus();
      n.close();
      if (chat) this.called(chat);
    };
    this.notes.push(n);
  }

  /** What the title names: a call for help goes before chats that wait. */
  private next(): Ringing | undefined {
    const all = [...this.rings.values()];
    return all.find((r) => r.urgent) ?? all[0];
  }

  private head(): void {
    const first = this.next();
    const n = this.rings.size + this.unread;
    setTitlePrefix((n ? "(" + n + ") " : "") + (first ? `${first.chat} is ${first.urgent ? "urgent" : "waiting"} · ` : ""));
    if (n === 0) for (const note of this.notes.splice(0)) note.close();
  }

  private show(): void {
    this.draw();
    this.head();
    clearInterval(this.timer);
    if (this.rings.size) this.timer = window.setInterval(() => this.sound("again", againMs - 1000), againMs);
  }

  private draw(): void {
    const all = [...this.rings.values()];
    this.calls.show(all.filter((r) => r.urgent));
    this.bar.show(all.filter((r) => !r.urgent).sort((x, y) => Number(y.danger ?? false) - Number(x.danger ?? false)).slice(0, 1));

    // Access keys ignore case and selectors don't, so [accesskey=t] only ever finds a ring's button.
    const claim: Element | null = document.querySelector(".ringing .main, .rings .take");
    for (const holder of document.querySelectorAll("[accesskey=t i]")) holder.removeAttribute("accesskey");
    if (claim) claim.setAttribute("accesskey", "t");
    else this.idleShortcut.accessKey = "T";
  }

  private list(id: string): KeyedList<Ringing> {
    const item = () => {
      const box = make("div", "ringing");
      box.append(make("p"));
      return box;
    };
    return new KeyedList<Ringing>($(id), (r) => `${r.chat} ${r.offer}`, item, (box, r) => this.dress(box, r));
  }

  private dress(item: HTMLElement, r: Ringing): void {
    const said = item.querySelector("p")!;
    said.dir = "auto";
    item.classList.toggle("danger", r.danger ?? false);
    setText(said, (said.title = r.text));
    if (this.inRow && !r.urgent) return item.querySelector(".row")?.remove();
    const row = item.querySelector(".row") ?? item.appendChild(this.buttons(r));
    const more = r.urgent ? 0 : [...this.rings.values()].filter((x) => !x.urgent).length - 1;
    setText(row.querySelector("small")!, more ? `${more} more` : "");
  }

  private buttons(r: Ringing): HTMLElement {
    const row = make("div", "row");
    const take = r.urgent ? "Respond" : r.offer ? "Accept" : "Claim";
    row.append(
      make("small"),
      button("main", take, () => this.take(r), `${take} ${r.chat}`),
      button("quiet", r.offer ? "Decline" : "Not now", () => this.notNow(r), notNowLabel(r)),
    );
    return row;
  }
}

/** What a screen reader says for the button that ends a ring. */
export function notNowLabel(r: Pick<Ringing, "chat" | "offer">): string {
  return r.offer ? `Decline ${r.chat}` : `Not now: leave ${r.chat} to others`;
}
