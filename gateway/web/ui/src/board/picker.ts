// SPDX-License-Identifier: Apache-2.0

// The choice of several things from a long list, such as tags: typing filters the list, and Enter takes the one that is marked. What is
// typed never ticks anything by itself, whatever has the focus.

import { composing, make, setText } from "../shared/dom";
import { announce } from "./announcer";
import type { Field } from "./wire";

interface Choice {
  label: HTMLLabelElement;
  input: HTMLInputElement;
  words: string[];
}

/** A text as it is compared: without accents, in lower case. */
function folded(text: string): string {
  return text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase().trim();
}

export class Picker {
  readonly element = make("fieldset", "field");
  private readonly filter = make("input");
  private readonly note = make("p", "unseen");
  private readonly choices: Choice[];
  private announceTimer = 0;
  private marked = 0; // among those that fit
  private clicked: boolean = false; // a choice was changed since the last typing

  constructor(private readonly field: Field, id: string) {
    const legend = make("legend", "", field.label);
    legend.id = id + "-label";
    this.filter.type = "search";
    this.filter.placeholder = "Type to search";
    this.filter.autocomplete = "off";
    this.filter.dir = "auto";
    this.filter.maxLength = 100;
    this.filter.setAttribute("aria-labelledby", legend.id);
    this.filter.ariaRequired = String(field.required);
    this.filter.ariaInvalid = "false"; // or screen readers say "invalid entry" before anything is submitted
    this.choices = field.options.map((o) => {
      const label = make("label", "pick");
      const input = make("input");
      input.type = "checkbox";
      input.value = o.value;
      input.checked = field.values.includes(o.value);
      label.append(input, " ", o.label);
      return { label, input, words: folded(o.label).split(/[\s,/-]+/) };
    });
    const list = make("div", "picks scrolls");
    list.append(...this.choices.map((c) => c.label));
    this.element.append(legend, ...(this.choices.length > 1 ? [this.filter, this.note] : []), list);
    this.filter.addEventListener("input", () => ((this.marked = 0), (this.clicked = false), this.draw()));
    this.element.addEventListener("change", (e: Event): void => {
      if (e.target === this.filter) return;
      this.clicked = true;
      this.draw();
    });
    this.element.addEventListener("keydown", (e) => this.key(e));
    this.draw();
  }

  get chosen(): string[] {
    return this.choices.filter((c) => c.input.checked).map((c) => c.input.value);
  }

  /** What fits the text that was typed: all of its words begin words of the choice, in any order. */
  private get fitting(): Choice[] {
    const typed = folded(this.filter.value).split(/\s+/).filter(Boolean);
    return this.choices.filter((c) => typed.every((t) => c.words.some((w) => w.startsWith(t))));
  }

  private draw(): void {
    const typed = this.filter.value.trim() !== "";
    const fits = this.fitting;
    const marked = typed ? fits[this.marked] : undefined;
    for (const c of this.choices) {
      c.label.hidden = !fits.includes(c) && !c.input.checked;
      c.label.classList.toggle("marked", c === marked);
    }
    marked?.label.scrollIntoView({ block: "nearest" });
    const name = marked?.label.textContent?.trim() ?? "";
    setText(this.note, !typed ? "" : marked ? `${fits.length === 1 ? "1 match" : fits.length + " matches"}. Enter ${marked.input.checked ? "removes" : "selects"} ${name}.` : "Nothing matches. Try other letters, or clear the field.");
    // Wait for a pause in typing, because each key press interrupts the screen reader.
    clearTimeout(this.announceTimer);
    this.announceTimer = window.setTimeout(() => this.note.isConnected && announce(this.note.textContent ?? ""), 400);
    this.note.className = typed && !marked ? "hint" : "unseen";
    const unfinished: boolean = typed && !this.clicked && !marked?.input.checked;
    const wrong = unfinished ? "Select a match, or clear the search." : this.field.required && this.chosen.length === 0 ? "Choose at least one." : "";
    (this.choices.length > 1 ? this.filter : this.choices[0]?.input)?.setCustomValidity(wrong);
  }

  private key(e: KeyboardEvent): void {
    if (composing(e) || e.ctrlKey || e.metaKey || e.altKey) return;
    const inFilter = e.target === this.filter;
    if (!inFilter) {
      // Somebody types a name while a box has the focus.
      if (this.choices.length > 1 && e.key.length === 1 && e.key !== " ") this.filter.focus();
      return;
    }
    const fits = this.fitting;
    const step = { ArrowDown: 1, ArrowUp: -1 }[e.key];
    if (step && this.filter.value.trim()) {
      e.preventDefault();
      this.marked = Math.max(0, Math.min(fits.length - 1, this.marked + step));
      this.draw();
    } else if (e.key === "Enter" && this.filter.value.trim()) {
      e.preventDefault(); // an empty field lets Enter send the form
      const taken = fits[this.marked];
      if (!taken) return;
      taken.input.checked = !taken.input.checked;
      announce(`${taken.label.textContent?.trim()} ${taken.input.checked ? "selected" : "removed"}.`);
      this.filter.value = "";
      this.marked = 0;
      this.draw();
    }
  }
}
