// SPDX-License-Identifier: Apache-2.0

// The rating of a chat that is over: pressing a star sends the score, and a comment may follow.

import { $, button, setText } from "../shared/dom";
import { keepScrollPosition } from "../shared/logend";
import { t } from "./texts";

const scores = [1, 2, 3, 4, 5];

export class RatingForm {
  private score = 0;
  private commentable = false; // the score was given on this page, so a comment can be added

  constructor(
    signal: AbortSignal,
    private readonly submit: (score: number, comment: string) => Promise<boolean>,
  ) {
    const comment = $<HTMLTextAreaElement>("rate-comment");
    const fit = (): void => {
      comment.style.blockSize = "";
      if (comment.value) comment.style.blockSize = `${comment.scrollHeight + 2}px`;
    };
    comment.value = "";
    fit();
    comment.addEventListener("input", (): void => keepScrollPosition($("scroll"), fit), { signal });
    setText($("rate-note"), "");
    $("stars").replaceChildren(
      ...scores.map((n) => button("star", "☆", () => void this.sendScore(n), t("rate.of", { n }))),
    );
    $("rate").addEventListener("submit", (e) => (e.preventDefault(), void this.sendComment()), { signal });
  }

  show(on: boolean, score: number): void {
    $("rate").hidden = !on;
    this.score = score;
    for (const [i, b] of [...$("stars").children].entries()) {
      b.classList.toggle("on", i < score);
      b.textContent = i < score ? "★" : "☆"; // colour alone is lost in forced colours
      b.setAttribute("aria-pressed", String(i + 1 === score));
    }
    $("rate-hint").hidden = score > 0;
    $("rate-more").hidden = !this.commentable || !score;
    if (score && !this.commentable) setText($("rate-note"), t("rate.done"));
  }

  private async sendScore(score: number): Promise<void> {
    const before = this.commentable;
    this.commentable = true; // the page may show the score before the request returns
    const good = await this.submit(score, "");
    this.commentable = good || before;
    setText($("rate-note"), good ? "" : t("contact.failed"));
    if (good) this.show(true, score);
  }

  private async sendComment(): Promise<void> {
    const words = $<HTMLTextAreaElement>("rate-comment").value.trim();
    if (words && !(await this.submit(this.score, words.slice(0, 4000)))) {
      setText($("rate-note"), t("contact.failed"));
      return;
    }
    this.commentable = false;
    $("stars").querySelector<HTMLElement>('[aria-pressed="true"]')?.focus(); // before the field goes
    this.show(true, this.score);
    setText($("rate-note"), t("rate.done"));
  }
}
