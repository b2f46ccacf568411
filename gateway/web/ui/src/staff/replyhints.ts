// SPDX-License-Identifier: Apache-2.0

// Asks the server about an unsent reply: whether its links have off-campus forms, and which of its files
// will be sent as links. The rules for both are only in Go.

import { $, setText } from "../shared/dom";
import { replaceRange } from "../textbox/textbox";

interface Hints {
  off_campus: string; // the converted text, or ""
  linked: string;
}

/** What the server needs to know besides the text. */
export interface ReplyContext {
  patron: { number: string } | { department: string };
  files: { name: string; size: number }[];
}

const delayMs = 300;
const noHints: Hints = { off_campus: "", linked: "" };

async function loadHints(body: string): Promise<Hints | null> {
  if (body === "") return noHints;
  try {
    const response = await fetch("/reply-hints", {
      method: "POST",
      body: new URLSearchParams(body),
      headers: { Accept: "application/json" },
    });
    return response.ok ? ((await response.json()) as Hints) : null;
  } catch {
    return null;
  }
}

export class ReplyHints {
  private asked = ""; // the request that was last sent or scheduled
  private timer = 0;

  constructor(
    private readonly field: HTMLTextAreaElement,
    private readonly context: () => ReplyContext,
  ) {
    $("off-campus")
      .querySelector("button")
      ?.addEventListener("click", (): void => void this.useOffCampusLinks());
  }

  /** Call it whenever the text or its context may have changed. */
  update(): void {
    const request = this.request();
    if (request === this.asked) return;

    this.asked = request;
    clearTimeout(this.timer);
    if (request === "") this.show(noHints);
    else this.timer = window.setTimeout((): void => void this.refresh(), delayMs);
  }

  /** Returns the form to post, or "" if there is nothing to ask about. */
  private request(): string {
    const { patron, files } = this.context();
    if (!/:\/\/|www\./i.test(this.field.value) && files.length === 0) return "";

    const form = new URLSearchParams({ ...patron, text: this.field.value });
    for (const f of files) {
      form.append("name", f.name);
      form.append("size", String(f.size));
    }
    return form.toString();
  }

  /** Shows and returns the hints. The result is null if the request failed, or the reply has changed since. */
  private async refresh(): Promise<Hints | null> {
    const request = this.request();
    const hints = await loadHints(request);
    if (request !== this.request()) return null;

    if (hints) this.show(hints);
    else this.asked = ""; // so that the next update asks again
    return hints;
  }

  private show(hints: Hints): void {
    const offered = hints.off_campus !== "";
    if (offered === $("off-campus").hidden)
      setText($("off-campus-note"), offered ? "An off-campus link is available." : "");
    $("off-campus").hidden = !offered;

    const linked = document.getElementById("linked-files");
    if (!linked || linked.textContent === hints.linked) return;

    setText(linked, hints.linked);
    if (hints.linked) linked.scrollIntoView({ block: "nearest" }); // a long reply pushes it out of sight
  }

  /** Asks again, because the button stays while the user types. */
  private async useOffCampusLinks(): Promise<void> {
    const hints = await this.refresh();
    if (!hints) return;

    this.field.focus();
    if (!hints.off_campus) return;

    replaceRange(this.field, hints.off_campus, 0, this.field.value.length);
    this.show({ ...hints, off_campus: "" });
    setText($("off-campus-note"), "Your text now has the off-campus link.");
  }
}
