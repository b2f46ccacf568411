// SPDX-License-Identifier: Apache-2.0

// Suggestions: FAQs, colleagues' earlier answers and canned replies that fit what the patron has asked. The best FAQ or saved
// reply stands inside the field, all of them in a list that typing filters. Nothing is sent unseen.
// If the patron writes that they are in danger, the call for help stands in the field instead.

import { AnswerSearch, findAnswers, type Proposal, source } from "../shared/answers";
import { $, button, composing, isEscape, make } from "../shared/dom";
import { staffFAQItem } from "../shared/stafffaq";
import { earlierAnswerItem } from "../staff/earlieranswer";
import { icon } from "../staff/icon";
import type { Chat } from "./chat";

export class Answers {
  private chat: Chat | null = null;
  private asked = ""; // the line that the answer in the field belongs to
  private readonly panel = $("answers");
  private readonly list = $<HTMLUListElement>("answers-list");
  private readonly query = $<HTMLInputElement>("answers-q");
  private readonly search = new AnswerSearch(this.query, this.list, $("answers-note"), () => this.chat?.number ?? 0, (p) => this.item(p));
  private readonly hand = $<HTMLUListElement>("hand-list");
  private from: HTMLElement = $("answers-open"); // where the focus goes when the list is closed

  constructor(
    box: HTMLTextAreaElement,
    private readonly put: (text: string) => void,
    private readonly used: (reply: string) => void,
    private readonly callForHelp: () => void,
  ) {
    $("answers-open").addEventListener("click", () => (this.panel.hidden ? this.open($("answers-open")) : this.close()));
    $("answers-shut").addEventListener("click", () => this.close());
    box.addEventListener("keydown", (e) => {
      if (e.key !== "/" || box.value !== "" || e.ctrlKey || e.metaKey || e.altKey) return;
      e.preventDefault();
      this.open(box);
    });
    this.panel.addEventListener("keydown", (e) => this.key(e));
  }

  /** Shows the answers that fit a chat's last question, when there is a new one. */
  show(c: Chat): void {
    if (c !== this.chat) {
      this.chat = c;
      this.asked = "";
      this.hand.replaceChildren();
      this.unfold(false);
    }
    const open = c.head?.writable ?? false;
    $("answers-open").hidden = !open;
    if (!open) this.hand.replaceChildren();
    const line = c.lines.findLast((l) => l.from === "patron");
    const asked = `${c.number} ${line?.n ?? 0} ${Boolean(c.head?.urgent)} ${open}`;
    if (asked === this.asked) return;
    this.asked = asked;
    if (!open || !line) return;
    void findAnswers(c.number).then((all) => {
      const found = all?.answers.filter((p) => p.kind !== "answer" && !p.weak);
      if (found && asked === this.asked) this.hand.replaceChildren(...found.slice(0, found[0]?.kind === "help" ? 2 : 1).map((p) => this.chip(p)));
    });
  }

  /** Closes the list without moving the focus. */
  hide(): void {
    this.unfold(false);
  }

  private open(from: HTMLElement): void {
    this.from = from;
    this.unfold(true);
    this.query.value = "";
    this.search.clear();
    this.query.focus();
    void this.search.find();
  }

  private close(): void {
    this.unfold(false);
    this.from.focus();
  }

  private unfold(open: boolean): void {
    this.panel.hidden = !open;
    $("answers-open").setAttribute("aria-expanded", String(open));
  }

  private take(p: Proposal): void {
    this.close();
    this.put(p.text);
    if (p.kind === "reply") this.used(p.title);
  }

  private chip(p: Proposal): HTMLLIElement {
    if (p.kind === "staff-faq") return staffFAQItem(p, "button suggested");
    const li = make("li");
    if (p.kind === "help") {
      li.append(button("danger", p.title, this.callForHelp, `${p.title}. ${p.text}`));
      return li;
    }
    const b = button("button suggested", "", () => this.take(p));
    const label = make("span", "cut", p.kind === "faq" ? "Insert FAQ: " : "Insert reply: ");
    label.append(make("bdi", "", p.kind === "faq" ? p.title : p.text));
    b.append(icon(p.kind === "faq" ? "faq" : "bolt"), label);
    b.title = p.text;
    li.append(b);
    return li;
  }

  private item(p: Proposal): HTMLLIElement {
    if (p.kind === "staff-faq") return staffFAQItem(p, "choice");
    if (p.kind === "answer") return earlierAnswerItem(p, () => this.take(p));
    const li = make("li");
    const b = button("choice", "", () => this.take(p));
    const title = make("strong", "", p.title);
    const text = make("span", "", p.text);
    title.dir = text.dir = "auto";
    b.append(title, make("small", "", source(p)), text);
    li.append(b);
    if (p.url) {
      const a = make("a", "", "Open");
      a.href = p.url;
      a.target = "_blank";
      a.rel = "noopener";
      a.setAttribute("aria-label", `Open ${p.title} in a new tab`);
      li.append(a);
    }
    return li;
  }

  private key(e: KeyboardEvent): void {
    if (composing(e)) return;
    if (isEscape(e)) {
      e.stopPropagation();
      return this.close();
    }
    if (e.target === this.query && (e.key === "Enter" || e.key === "ArrowDown")) {
      e.preventDefault();
      return void this.search.first().then((choice: HTMLElement | null): void => (e.key === "Enter" ? choice?.click() : choice?.focus()));
    }
    const all = [...this.list.querySelectorAll<HTMLElement>(".choice")];
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
    if (!step) return;
    e.preventDefault();
    const to = all.findIndex((b) => b === document.activeElement) + step;
    (to < 0 ? this.query : all[Math.min(to, all.length - 1)])?.focus();
  }
}
