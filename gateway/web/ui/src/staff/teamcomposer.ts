// SPDX-License-Identifier: Apache-2.0

// Sends Team chat messages in order without leaving the page, and keeps unsent text in the tab.

import { sendKey } from "../board/enter";
import { kept } from "../board/kept";
import { warnBeforeClosing } from "../board/unsent";
import { newId } from "../shared/api";
import { $, make } from "../shared/dom";
import { setUpPasting } from "../textbox/textbox";
import { teamChanged, teamDrafts } from "./teamstate";

const timeoutMs = 20_000;
const retryMs = 2000;

interface Outgoing {
  key: string; // idempotency key
  text: string;
  item: HTMLElement; // shown until the server-rendered message replaces it
  state: HTMLElement;
}

/** The server's receipt, or the problem for which it refused the message. */
interface Result {
  seq?: number;
  warning?: string;
  detail?: string;
}

/** Resolves to null if the outcome is unknown, so that the request must be repeated. */
async function post(url: string, { key, text }: Outgoing): Promise<Result | null> {
  try {
    const body = new URLSearchParams({ key, text, receipt: "json" });
    const response = await fetch(url, { method: "POST", body, signal: AbortSignal.timeout(timeoutMs) });
    if (response.status >= 500) return null;
    if (response.ok) return (await response.json()) as Result;
    return (await response.json().catch((): Result => ({}))) as Result;
  } catch {
    return null;
  }
}

export class TeamComposer {
  private readonly box = $<HTMLTextAreaElement>("team-text");
  private readonly queue: Outgoing[] = [];
  private readonly url: string;

  constructor(
    private readonly form: HTMLFormElement,
    private readonly scrollToEnd: () => void,
  ) {
    this.url = form.getAttribute("action") ?? "";
    this.box.value ||= teamDrafts()[this.url] ?? "";

    setUpPasting(this.box);
    this.box.addEventListener("input", (): void => this.keep());
    this.box.addEventListener("keydown", (e: KeyboardEvent): void => {
      if (!sendKey(e)) return;
      e.preventDefault();
      this.submit();
    });
    form.addEventListener("submit", (e: SubmitEvent): void => {
      e.preventDefault();
      this.submit();
    });

    warnBeforeClosing((): boolean => this.box.value.trim() !== "");
    addEventListener("beforeunload", (e: BeforeUnloadEvent): void => {
      if (this.queue.length > 0) e.preventDefault(); // following a link would stop the sending too
    });
  }

  private unsentText(): string {
    return [...this.queue.map((m) => m.text), this.box.value].filter((text) => text.trim()).join("\n");
  }

  private keep(): void {
    kept.write("team", JSON.stringify({ ...teamDrafts(), [this.url]: this.unsentText() || undefined }));
  }

  private submit(): void {
    const text = this.box.value.trim();
    if (!text) return;

    this.box.value = "";
    this.box.focus();
    for (const error of document.querySelectorAll(".team-conversation .error")) error.remove();

    const item = make("li", "mine draft");
    const state = make("span", "meta", "Sending…");
    item.append(Object.assign(make("span", "text", text), { dir: "auto" }), state);
    $("team-outgoing").append(item);
    this.scrollToEnd();

    this.queue.push({ key: newId(), text, item, state });
    this.keep();
    if (this.queue.length === 1) void this.flush();
  }

  private async flush(): Promise<void> {
    for (let message = this.queue[0]; message; message = this.queue[0]) {
      const result = await this.deliver(message);
      if (result.seq) this.confirm(message, result);
      else this.restore(result.detail ?? "Please try again.");
      this.keep();
    }
  }

  /** Posts a message until the server accepts or refuses it. */
  private async deliver(message: Outgoing): Promise<Result> {
    let notice: HTMLElement | undefined;
    let result = await post(this.url, message);
    while (!result) {
      if (!notice?.isConnected) notice = this.showError("Not sent yet. Retrying while this page stays open.");
      await new Promise((resolve) => setTimeout(resolve, retryMs));
      result = await post(this.url, message);
    }

    notice?.remove();
    return result;
  }

  private confirm({ item, state }: Outgoing, { seq, warning }: Result): void {
    this.queue.shift();
    state.textContent = "Sent";
    item.id = `sent-message-${seq}`;
    if (document.getElementById(`message-${seq}`)) item.remove();

    if (warning) this.showError(`Sent. ${warning}`);
    document.dispatchEvent(new Event(teamChanged));
  }

  /** Returns a refused message to the box, along with those that wait behind it. */
  private restore(reason: string): void {
    this.box.value = this.unsentText();
    for (const { item } of this.queue.splice(0)) item.remove();
    this.showError(`Not sent. ${reason}`);
  }

  private showError(text: string): HTMLElement {
    const error = make("p", "error", text);
    error.role = "alert";
    this.form.before(error);
    return error;
  }
}
