// SPDX-License-Identifier: Apache-2.0

// The widget: a button at the edge of a library's page. What it opens is in panel.ts, which is loaded when somebody wants to chat, or has
// a chat. This script stores nothing. Where the button or its panel can't work there is a plain link, so this script uses
// nothing that a browser of 2018 doesn't know until it has tried.
//
// The button stands beside the page's <body>, not in it: sites that exchange their body, or parts of it, instead of loading a page leave
// the button and an open chat alone.

import { choose, type Languages } from "./language";
import { dress, launcher, type Launcher, ownColor } from "./launcher";
import { mark } from "./memory";
import { type Option, option, rawOption, savedSettings, type Script, warnMisspelt } from "./options";
import { findPlace } from "./place";
import { attachSettings } from "./settings";

declare const __BUTTON_NAMES__: Languages<string>;
const names = __BUTTON_NAMES__;

const settleMs = 250;
const retryMs = 1000;
const loadMs = 20_000;
const closedMs = 15 * 60_000; // for which the button trusts that chat is still closed, as it was when the page loaded

/**
 * A button on a library's page. Browsers keep this script for five minutes, so after an upgrade panel.js can meet the button of the
 * release before: what it needs here may be added, but not changed.
 */
export interface Button extends Launcher {
  origin: string; // of the desk
  page: string; // address of the chat in a window of its own
  staff?: string; // the end of its query, if the patron asks for a member of staff
  address?: string; // of the library's page, before its own scripts may change it
  lang: string; // of its texts
  wish: string; // the language that the page has asked for
  name: string; // what the button says while there is no chat
  suffix?: string; // of whatever it says: which of several buttons it is
  memory: string; // the key in sessionStorage that remembers a chat
  invited?: boolean; // the patron accepted the invitation, and has yet to start the chat
  /** Returns a setting of the script, and that of the page. */
  setting: (name: Option) => [string | undefined, unknown];
  /** Puts the button where it covers nothing. While the chat is open it lies above the page. */
  settle: (open: boolean) => void;
  /** Is called when something on the page may have changed. */
  onChange: () => void;
  /** Says that chat is open. */
  onOpen?: () => void;
}

/** The element that holds a button. */
interface Host extends HTMLElement {
  /** Follows the settings of another script for the same button. */
  adopt?: (script: Script) => void;
}

const buttons = () => document.querySelectorAll('[id^="refdesk:"]').length;

function start(script: Script): void {
  const setting = (name: Option) => rawOption(script, name);
  const text = (name: Option) => option(script, name);
  warnMisspelt(script);

  const department = text("department");
  const memory = "refdesk:" + department;
  const there = document.getElementById(memory) as Host | null;
  if (there) return there.adopt?.(script);
  const origin = new URL(text("url") || script!.src).origin;
  const page = `${origin}/chat${department && "/" + encodeURIComponent(department)}`;
  const staff = text("staff") && "&staff=" + encodeURIComponent(text("staff"));
  const address = location.href;

  /** Reports whether this button has a chat, or with any, whether a cookie or the page's address tells of one. */
  const hasChat = (any?: boolean) => {
    try {
      return (any && (address + document.cookie).includes(mark)) || sessionStorage.getItem(memory) !== null;
    } catch {
      return false; // storage is forbidden
    }
  };
  const closedFor: number = closedMs - performance.now();
  let closedUntil: number = Date.now() + closedFor; // timers stand still during sleep
  /** Returns the language, and what the button says. */
  const words = (others: number) => {
    const { tag, wish } = choose(names, text("locale"));
    const closedText = Date.now() < closedUntil && !hasChat(true) && savedSettings(script)?.closedTexts?.[tag];
    const ownText: string = text("text");
    const which = text("name") || (others && !ownText ? department : "");
    const suffix = which && ": " + which;
    return { lang: tag, wish, suffix, name: (ownText || closedText || names[tag]!) + suffix };
  };
  let gone = false;
  /** Puts a link to the chat's own page in the button's place. */
  const giveUp = (why: unknown) => {
    console.warn("refdesk: the button is a link here.", why);
    gone = true;
    closedUntil = 0; // the link's text never changes
    document.getElementById(memory)?.remove();
    const others = buttons();
    const { lang, wish, name } = words(others);
    const link = document.createElement("a");
    Object.assign(link, { id: memory, lang, textContent: name, href: `${page}?lang=${wish}${staff}`, target: "_blank", rel: "noopener" });
    link.style.cssText = `position:fixed;right:0;bottom:${28 + 56 * others}px;z-index:999;padding:.7em 1.1em;background:${ownColor};color:#fff;font:600 medium/1.4 system-ui,sans-serif`;
    return document.body.appendChild(link);
  };

  const build = () => {
    if (!window.HTMLDialogElement || !CSS.supports("border-end-end-radius:0")) throw Error("The browser is too old.");
    const made = launcher({});
    const { layer, button, label } = made;
    const host: Host = made.host;
    host.id = memory;
    button.setAttribute("aria-expanded", "false");
    document.documentElement.append(host);

    let isOpen = false;
    const settle = (open: boolean) => {
      isOpen = open;
      if (!host.isConnected) document.documentElement.append(host);
      const wish = parseInt(text("offset"));
      const { up, over } = findPlace(host, button, Math.min(wish >= 0 ? wish : 28, innerHeight - 64));
      const put = (z: number) => layer.style.setProperty("--z", String(z));
      layer.style.setProperty("--up", up + "px");
      put(over ? Math.min(999, over - 1) : open ? 2147483647 : 999); // cookie banners use values up to this maximum
      // Something that scrolls with the page may lie higher.
      const { x, y, width, height } = button.getBoundingClientRect();
      if (!over && document.elementFromPoint(x + width / 2, y + height / 2) !== host) put(2147483000);
    };
    const me: Button = { ...made, ...words(0), origin, page, staff, address, memory, setting, settle, onChange: () => undefined };

    const stood = !!script?.isConnected;
    /** Follows the settings and the page, which may both have changed. */
    const refresh = () => {
      if (gone) return watcher.disconnect();
      const others = buttons() - Number(host.isConnected);
      if (stood && !script!.isConnected && !isOpen && !hasChat() && others) {
        // The site has exchanged its page for one with the button of another department.
        gone = true;
        return host.remove();
      }
      Object.assign(me, words(others));
      host.lang = me.lang;
      if (!button.hasAttribute("aria-label")) label.textContent = me.name; // or else the panel names it
      dress(made, { color: text("color"), side: text("side").toLowerCase() });
      me.onChange();
      settle(isOpen);
    };
    me.onOpen = () => {
      if (!closedUntil) return;
      closedUntil = 0;
      refresh();
    };
    host.adopt = (other) => {
      script = other;
      refresh();
    };

    let timer = 0;
    const later = () => {
      timer ||= window.setTimeout(() => {
        timer = 0;
        refresh();
      }, settleMs);
    };
    const watcher = new MutationObserver(later);
    refresh();
    watcher.observe(document, { subtree: true, childList: true, attributeFilter: ["class", "style", "hidden", "open", "lang"] });
    for (const type of ["load", "scroll", "transitionend", "animationend", "visibilitychange"]) document.addEventListener(type, later, true);
    setTimeout(later, closedFor);
    addEventListener("resize", later);

    let barred = false; // the site's Content-Security-Policy allows this script alone
    document.addEventListener("securitypolicyviolation", (e) => (barred ||= e.disposition !== "report" && e.blockedURI.startsWith(origin + "/panel")));
    let waking = false;
    let pressed = false;
    let tries = 0;
    /** Loads the panel, which takes over the button, and opens it if the patron has pressed the button. */
    const wake = async (e?: Event) => {
      if (e && tries) giveUp("panel.js doesn't load.").click();
      pressed ||= !!e;
      if (waking) return;
      waking = true;
      button.setAttribute("aria-busy", "true");
      try {
        let panel: typeof import("./panel") | undefined;
        while (!panel) {
          try {
            const late = new Promise((_, fail) => setTimeout(fail, loadMs * (tries + 1)));
            panel = (await Promise.race([import(`${origin}/panel.js${tries ? "?" + tries : ""}`), late])) as typeof import("./panel");
          } catch (failure) {
            // Nothing answers, or not yet. Browsers remember a failure by the address.
            await new Promise((again) => setTimeout(again, Math.min(retryMs * 2 ** tries++, 30000)));
            if (barred || failure instanceof SyntaxError) throw failure;
          }
          if (gone) return;
        }
        button.removeAttribute("aria-busy");
        button.removeEventListener("click", wake);
        panel.attach(me, pressed);
      } catch (failure) {
        const link = giveUp(failure);
        if (pressed) {
          link.focus();
          link.click();
        }
      }
    };
    button.addEventListener("click", wake);
    const look = () => hasChat(true) && wake();
    void look();
    addEventListener("pageshow", look); // a chat may have started while this page was in the back/forward cache

    const seconds = parseInt(text("invite"));
    if (seconds) {
      const options = { seconds, department, text: text("inviteText"), hasChat: () => hasChat(true), opened: () => waking };
      import(`${origin}/invite.js`).then(
        (invite: typeof import("./invite")) => invite.schedule(me, options),
        (failure) => console.warn("refdesk: the invitation didn't load.", failure),
      );
    }
  };
  try {
    build();
  } catch (failure) {
    giveUp(failure);
  }
}

const script = (document.currentScript ?? document.querySelector('script[src*="/widget.js"]')) as Script;
attachSettings(script);
if (document.body) start(script);
else addEventListener("DOMContentLoaded", () => start(script));
