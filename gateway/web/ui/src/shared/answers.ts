// SPDX-License-Identifier: Apache-2.0

import { setText } from "./dom";

/** Something that may answer a question. */
export interface Proposal {
  kind: "faq" | "staff-faq" | "answer" | "reply" | "help"; // help: no answer, but advice for staff, since the patron may be in danger
  title: string;
  text: string;
  from: string;
  at: string;
  url: string;
  holding?: boolean; // a saved reply that only asks the patron to wait
  tags?: string[]; // those that a saved reply adds
  status?: string; // the Send button that a saved reply selects
  weak?: boolean; // listed, but never suggested in the reply box
}

/** The result of a search for answers. */
export interface Proposals {
  answers: Proposal[];
  progress?: string; // a sentence, while the search index is filling
}

const kinds: Record<Proposal["kind"], string> = { faq: "FAQ", "staff-faq": "Staff only", answer: "Earlier answer", reply: "Saved reply", help: "" };
const pauseMs = 250;

/** What an answer is, and from where. */
export function source(p: Proposal): string {
  return [kinds[p.kind], p.from].filter(Boolean).join(" · ");
}

/** Asks the desk what answers a chat or ticket, with q only what fits these words. With replies, all saved replies come, too. The result is
 * null if the desk doesn't answer. */
export async function findAnswers(about: number, q = "", replies = false): Promise<Proposals | null> {
  try {
    const got = await fetch(`/answers?${new URLSearchParams({ chat: String(about), q, replies: replies ? "1" : "" })}`, { headers: { Accept: "application/json" } });
    return got.ok ? ((await got.json()) as Proposals) : null;
  } catch {
    return null;
  }
}

/** AnswerSearch fills a list with answers, and searches while somebody types. Only what was found for the newest words is shown. */
export class AnswerSearch {
  /** Selects the answers to list while the query is empty. */
  suggests: (p: Proposal) => boolean = () => true;
  /** Fetches the answers for a query. */
  load: (q: string) => Promise<Proposals | null> = (q) => findAnswers(this.about(), q, true);
  private turn = 0;
  private pause = 0;
  private listed: string | null = null; // the query whose results are in the list

  constructor(
    private readonly query: HTMLInputElement,
    private readonly list: HTMLElement,
    private readonly note: HTMLElement, // says how it went
    private readonly about: () => number,
    private readonly item: (p: Proposal) => HTMLElement,
  ) {
    query.addEventListener("input", () => {
      clearTimeout(this.pause);
      this.pause = window.setTimeout(() => void this.find(), pauseMs);
    });
  }

  /** Empties the list and drops pending results, which have the current patron's details filled in. */
  clear(): void {
    clearTimeout(this.pause);
    this.turn++;
    this.listed = null;
    this.list.replaceChildren();
    setText(this.note, "");
  }

  /** Returns the first choice for what is typed, after searching if necessary. It is null if the user has moved on meanwhile. */
  async first(): Promise<HTMLElement | null> {
    const q = this.query.value.trim();
    if (q !== this.listed) await this.find();

    const waiting = document.activeElement === this.query && this.query.offsetParent !== null && q === this.query.value.trim();
    return waiting && q === this.listed ? this.list.querySelector<HTMLElement>(".choice") : null;
  }

  async find(): Promise<void> {
    clearTimeout(this.pause);
    const turn = ++this.turn;
    const q = this.query.value.trim();
    const found = await this.load(q);
    if (turn !== this.turn) return;
    const help = found?.answers.find((p) => p.kind === "help");
    const items = (found?.answers ?? []).filter((p) => p !== help && (q !== "" || this.suggests(p))).map(this.item);
    this.list.replaceChildren(...items);
    this.listed = found ? q : null;
    const none = q ? "Nothing matches. Try other words." : "Nothing matches the question. Type to search.";
    const count = items.length === 1 ? "1 answer" : `${items.length} answers`;
    const summary: string = [items.length ? count : none, found?.progress].filter(Boolean).join(items.length ? ". " : " ");
    setText(this.note, !found ? "The answers can’t be looked up at the moment." : (help?.text ?? summary));
  }
}
