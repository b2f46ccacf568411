// SPDX-License-Identifier: Apache-2.0

// The inline chat: the chat page in a frame in place of this script, for example in a LibGuides
// box. It never takes the focus. If the frame cannot load, a link to the chat replaces it.

import type { button } from "../../../../../cluster/desk/locale/en.json";
import type { HostMessage } from "../chat/hostpage";
import { make } from "../shared/dom";
import { type Embed, embedOnce } from "./container";
import { watchCover } from "./cover";
import { choose, type Languages } from "./language";
import { arrival, handOver } from "./links";
import { remember, wasInvited } from "./memory";
import { makeTitleBadge } from "./news";
import { option, rawOption, warnMisspelt } from "./options";
import { whyRefused } from "./refusal";
import { attachSettings } from "./settings";
import { warnOnce } from "./warn";

declare const __PANEL_TEXTS__: Languages<typeof button>;
const languages = __PANEL_TEXTS__;

const defaultHeight = 560; // px
const fallbackMs = 4000;

const floatingButton = () => document.querySelector('[id^="refdesk:"]');

class InlineChat {
  readonly element: HTMLElement & Embed = make("div");
  private readonly frame = make("iframe");
  private readonly fallback = make("a");
  private readonly badge = makeTitleBadge();
  private readonly isUncovered = watchCover(this.frame, () => this.sendState());
  private readonly origin: string;
  private readonly department: string;
  private ready = false;
  private visible = false;
  private running = false;
  private sites: string[] = [];
  private code = ""; // handover code for the next link to another site

  constructor(private readonly script: HTMLScriptElement) {
    this.origin = new URL(option(script, "url") || script.src).origin;
    this.department = option(script, "department");
    this.build();

    addEventListener("message", (m: MessageEvent<(HostMessage & { refdesk?: number }) | null>) => {
      const fromChat = m.source === this.frame.contentWindow && m.origin === this.origin;
      if (fromChat && m.data?.refdesk === 1) this.receive(m.data);
    });
    new IntersectionObserver((entries) => {
      this.visible = entries.pop()?.isIntersecting ?? false;
      this.sendState();
    }).observe(this.frame);

    addEventListener("blur", () => this.sendState()); // the patron may have entered the frame
    addEventListener("pagehide", () => this.running && this.element.isConnected && this.remember());
    handOver(
      () => this.sites,
      () =>
        this.code && this.element.isConnected
          ? { department: this.department, open: false, code: this.code }
          : undefined,
      () => this.send("spent"),
      this.origin,
    );
    setTimeout(() => this.ready || this.showFallback(), fallbackMs);
  }

  private build(): void {
    const { tag, wish } = choose(languages, option(this.script, "locale"));
    const staff = option(this.script, "staff");
    const query = new URLSearchParams({ lang: wish, ...(staff && { staff }) });
    const url = `${this.origin}/chat/${encodeURIComponent(this.department)}?${query}`;
    const height = parseInt(option(this.script, "height"), 10) || defaultHeight;

    // A Content-Security-Policy does not restrict styles that are set through the CSSOM.
    this.frame.style.cssText = `display:block;box-sizing:border-box;width:100%;height:${height}px;max-height:100vh;border:1px solid #8b948f66;border-radius:12px`;
    this.frame.title = languages[tag]?.frame ?? "";
    this.frame.src = `${url}&embed=inline`;
    Object.assign(this.fallback, { href: url, target: "_blank", rel: "noopener", textContent: languages[tag]?.window });
    this.element.style.cssText = "width:100%;min-width:0"; // also as a flex or grid item
    this.element.lang = tag;
    this.element.append(this.frame);
  }

  private showFallback(): void {
    if (!this.element.isConnected) return;

    warnOnce(
      `the inline chat hasn't loaded. The likely cause: ${whyRefused()} ` +
        `Also check that the page's Content-Security-Policy has "frame-src ${this.origin}".`,
    );
    this.frame.style.display = "none";
    this.element.append(this.fallback);
  }

  private send(type: string, more = {}): void {
    this.frame.contentWindow?.postMessage({ refdesk: 1, type, ...more }, this.origin);
  }

  /** Tells the chat whether it is in view, and which page the patron is on. */
  private sendState(): void {
    if (!this.ready) return;

    const [ofScript, ofPage] = rawOption(this.element.refdesk?.script ?? this.script, "fields");
    this.send(this.isUncovered() && this.visible ? "shown" : "hidden", {
      url: location.href,
      title: this.badge.title(),
      fields: [ofScript, JSON.stringify(ofPage)],
      stored: wasInvited(),
      focus: false,
    });
  }

  /** Lets the floating button on the site's other pages continue the chat. */
  private remember(): void {
    const { department } = this;
    remember(`refdesk:${department}`, { department, open: false }, this.running, this.sites);
  }

  private onReady(sites: string[]): void {
    this.ready = true;
    this.sites = sites;
    this.fallback.remove();
    this.frame.style.display = "block";
    this.sendState();

    // A code works only once, so leave it to the floating button if there is one.
    const handover = floatingButton() ? undefined : arrival(location.href);
    if (handover?.department === this.department && document.referrer) {
      this.send("arrive", { code: handover.code, from: new URL(document.referrer).origin });
    }
  }

  private showUnread(unread: number, notice: string): void {
    // A floating panel that is loaded as well sets the title itself.
    if (floatingButton()?.shadowRoot?.querySelector("iframe")) this.badge.show(0, "");
    else this.badge.show(unread, notice);
  }

  private receive(message: HostMessage): void {
    switch (message.type) {
      case "listening":
        this.send("hello");
        break;
      case "ready":
        this.onReady(message.sites ?? []);
        break;
      case "started":
      case "ended":
        this.running = message.type === "started";
        if (!this.running) this.code = "";
        this.remember();
        break;
      case "code":
        this.code = message.code;
        break;
      case "unread":
        this.showUnread(message.n, message.notice ?? "");
    }
  }
}

function start(script: HTMLScriptElement): void {
  warnMisspelt(script);
  const options = [
    option(script, "department"),
    option(script, "staff"),
    choose(languages, option(script, "locale")).tag,
  ];
  embedOnce(script, "refdesk-inline", options, (): Embed => new InlineChat(script).element);
}

const script = document.currentScript;
if (script instanceof HTMLScriptElement) {
  attachSettings(script);
  if (document.body) start(script);
  else addEventListener("DOMContentLoaded", () => start(script));
}
