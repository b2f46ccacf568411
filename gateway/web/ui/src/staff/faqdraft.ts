// SPDX-License-Identifier: Apache-2.0

// Tracks the FAQ form's unsaved changes, and keeps them in the tab until they are saved or discarded.

import { kept } from "../board/kept";
import { $, setText } from "../shared/dom";
import type { Answer, AnswerSnapshot } from "./faqanswer";
import { draftName } from "./faqdraftname";

type Field = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;
type Values = Record<string, string>;

interface Snapshot {
  values: Values;
  answer: AnswerSnapshot;
  was: string; // the FAQ's visibility, in case it is deleted
}

/** "updated" makes a colleague's later edit conflict. The tick about personal details is never kept. */
const keptFields = ["question", "also", "topics", "slug", "language", "library", "owner", "review", "updated"];

const sameText = (a: string | null, b: string): boolean =>
  a?.replaceAll("\r\n", "\n").trim() === b.replaceAll("\r\n", "\n").trim();

export class Draft {
  private readonly name: string;
  private readonly loaded: Snapshot;
  private readonly wasRefused: boolean; // the server sent the form back, so it is unsaved from the start
  private isSaved: boolean = false;
  private isLeaving: boolean = false;

  constructor(
    private readonly form: HTMLFormElement,
    private readonly answer: Answer,
  ) {
    form.autocomplete = "off"; // or the browser restores some of the fields by itself
    this.wasRefused = form.querySelector("#wrong") !== null;
    this.loaded = this.snapshot();
    this.name = draftName(form);

    if (!this.wasRefused) this.restore();
    this.update();

    form.addEventListener("input", (e: Event): void => {
      if (e.target instanceof Element && e.target.matches("[name]")) this.update();
    });
    answer.addEventListener("change", (): void => this.update());
    $("draft-discard").addEventListener("click", (): void => this.discard());
    addEventListener("beforeunload", (e: Event): void => {
      if (!this.isLeaving && this.isDirty) e.preventDefault();
      this.isLeaving = false;
    });
  }

  /** Lets the page be left once without a warning. The draft is dropped only if it was saved. */
  leave(saved: boolean): void {
    this.isLeaving = true;
    this.isSaved = saved;
    this.update();
  }

  private get isDirty(): boolean {
    if (this.isSaved) return false;

    const values = this.values();
    const differs = (name: string): boolean => name !== "updated" && values[name] !== this.loaded.values[name];
    return this.wasRefused || keptFields.some(differs) || !sameText(this.answer.markdown, this.loaded.answer.source);
  }

  private field(name: string): Field | null {
    return this.form.querySelector(`[name="${name}"]`);
  }

  private values(): Values {
    return Object.fromEntries(keptFields.map((name: string): string[] => [name, this.field(name)?.value ?? ""]));
  }

  private snapshot(): Snapshot {
    return { values: this.values(), answer: this.answer.snapshot(), was: this.field("was")?.value ?? "" };
  }

  private show({ values, answer }: Snapshot): void {
    for (const name of keptFields) {
      const field = this.field(name);
      const value = values[name] ?? "";
      const isGone = field instanceof HTMLSelectElement && ![...field.options].some((option) => option.value === value);
      if (!field || isGone || field.value === value) continue;

      field.value = value;
      field.dispatchEvent(new Event("input")); // Language sets the answer's direction
    }
    this.answer.restore(answer);
  }

  private restore(): void {
    const stored = kept.read(this.name);
    if (!stored) return;

    this.show(JSON.parse(stored) as Snapshot);
    if (this.isDirty) $("draft-restored").hidden = false;
    else this.show(this.loaded);
  }

  private discard(): void {
    this.show(this.loaded);
    this.update();
    $("draft-restored").hidden = true;
    $("question").focus();
  }

  private update(): void {
    const { isDirty } = this;
    kept.write(this.name, isDirty ? JSON.stringify(this.snapshot()) : "");
    setText($("unsaved-note"), isDirty ? "Unsaved changes" : "");

    // Other scripts read this before they replace the question and answer.
    const { savedQuestion = this.loaded.values.question ?? "", savedAnswer = this.loaded.answer.source } =
      this.form.dataset;
    const isAsSaved =
      sameText(this.field("question")?.value ?? "", savedQuestion) && sameText(this.answer.markdown, savedAnswer);
    this.form.toggleAttribute("data-unsaved", !isAsSaved && !this.isSaved);
  }
}
