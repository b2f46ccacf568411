// SPDX-License-Identifier: Apache-2.0

// An FAQ's answer, which is shown either in the formatted editor or in the Markdown box.

import { $, setText } from "../shared/dom";
import { type Rendered, RequestFailure, renderForEditor, toMarkdown } from "./faqconvert";
import type { Editor } from "./faqformatted/editor";
import { showSelection } from "./faqformatted/toolbar";

/** All that is needed to show an answer again without the server. */
export interface AnswerSnapshot {
  source: string; // Markdown
  sourceHTML: string; // the editor's HTML for source, or "" if the Markdown box is shown
  doc?: unknown; // the editor's document as JSON, unless the Markdown box is shown
}

const obstacles: Record<string, string> = {
  html: "This answer is shown as Markdown because it contains HTML, which the formatted editor would remove.",
  picture:
    "This answer is shown as Markdown because it has a picture from another site, which the formatted editor would turn into a link.",
  link: "This answer is shown as Markdown because the formatted editor would remove a link’s title, or a link that patrons can’t open, such as one to a shared drive.",
  formatting: "This answer is shown as Markdown because the formatted editor would change some of its formatting.",
};

const inexact = "Some of the formatting can’t be saved as you saw it. Check the preview before you save.";

/** It dispatches "change" when the answer may have changed. */
export class Answer extends EventTarget {
  private readonly note: HTMLElement = $("answer-note");
  private readonly button: HTMLElement = $("answer-markdown");
  private source: string = "";
  private sourceHTML: string = ""; // while the editor shows this, source is saved as it is
  private prefersMarkdown: boolean = false;

  constructor(
    private readonly box: HTMLTextAreaElement,
    private readonly editor: Editor,
  ) {
    super();

    const template = $<HTMLTemplateElement>("answer-formatted");
    this.open(box.defaultValue, { content: template.content, obstacle: template.dataset.obstacle ?? "" });

    const changed = (): boolean => this.dispatchEvent(new Event("change"));
    editor.addEventListener("edit", changed);
    box.addEventListener("input", changed);
    box.addEventListener("faq:replace", (): void => void this.onReplace());
    this.button.addEventListener("click", (): void => void this.toggle());
    box.labels[0]?.addEventListener("click", (): void => this.focus());
  }

  get isFormatted(): boolean {
    return !this.editor.root.hidden;
  }

  get isEmpty(): boolean {
    return this.isFormatted ? this.editor.isEmpty : this.box.value.trim() === "";
  }

  /** The answer's Markdown, or null if it has changes that have not been converted. */
  get markdown(): string | null {
    if (!this.isFormatted) return this.box.value;
    return this.editor.html === this.sourceHTML ? this.source : null;
  }

  snapshot(): AnswerSnapshot {
    if (!this.isFormatted) return { source: this.box.value, sourceHTML: "" };
    return { source: this.source, sourceHTML: this.sourceHTML, doc: this.editor.state.doc.toJSON() };
  }

  restore({ source, sourceHTML, doc }: AnswerSnapshot): void {
    this.source = source;
    this.sourceHTML = sourceHTML;
    this.box.value = source;
    if (doc) this.editor.restore(doc);
    else this.editor.load(null);
    this.showMode(Boolean(doc));
  }

  focus(): void {
    (this.isFormatted ? this.editor : this.box).focus();
  }

  /**
   * Puts the answer's Markdown into its form field. If that would not read as the editor does, it shows
   * the Markdown box and resolves to false. It rejects with a RequestFailure.
   */
  async convert(): Promise<boolean> {
    while (this.isFormatted) {
      await this.editor.clipboard.settled();
      const { markdown } = this;
      const { html } = this.editor;
      const { answer, exact } = markdown === null ? await toMarkdown(html) : { answer: markdown, exact: true };
      if (html !== this.editor.html) continue; // the user has typed on

      this.box.value = answer;
      if (exact) break;

      this.showMode(false, inexact);
      return false;
    }
    return true;
  }

  private open(source: string, { content, obstacle }: Rendered): void {
    this.box.value = source;
    this.source = source;
    this.editor.load(obstacle ? null : content);
    this.sourceHTML = obstacle ? "" : this.editor.html;
    this.showMode(!obstacle, obstacles[obstacle]);
  }

  private showMode(formatted: boolean, note: string = ""): void {
    this.editor.root.hidden = !formatted;
    $("answer-hint").hidden = !formatted;
    $("answer-source").hidden = formatted;
    this.box.required = !formatted; // a hidden required field would block the form without a message
    this.button.setAttribute("aria-pressed", String(!formatted));
    setText(this.note, note);
    showSelection(this.editor);

    // This updates the preview, and the form's unsaved state.
    if (formatted) this.dispatchEvent(new Event("change"));
    else this.box.dispatchEvent(new Event("input", { bubbles: true }));
  }

  private async showFormatted(): Promise<void> {
    const source = this.box.value;
    const rendered = await renderForEditor(source);
    if (this.isFormatted || source !== this.box.value) return;

    if (rendered) this.open(source, rendered);
    else setText(this.note, "The answer stays in Markdown for now, because the desk couldn’t format it.");
  }

  private async toggle(): Promise<void> {
    this.prefersMarkdown = this.isFormatted;
    try {
      if (!this.isFormatted) await this.showFormatted();
      else if (await this.convert()) this.showMode(false);
      this.focus();
    } catch (failure) {
      if (!(failure instanceof RequestFailure)) throw failure;
      setText(this.note, `Couldn’t switch to Markdown. ${failure.advice}`);
    }
  }

  /** Another script has put new Markdown into the box, which holds the answer until that is rendered. */
  private async onReplace(): Promise<void> {
    this.showMode(false);
    if (this.prefersMarkdown) return;

    await this.showFormatted();
    if (document.activeElement === this.box || document.activeElement === document.body) this.focus();
  }
}
