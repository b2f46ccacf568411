// SPDX-License-Identifier: Apache-2.0

// The panel that the button opens: a frame with the chat page, or a link where that doesn't appear.

import type { button as texts } from "../../../../../cluster/desk/locale/en.json";
import type { HostMessage } from "../chat/hostpage";
import { watchCover } from "./cover";
import { makeDialog } from "./dialog";
import type { Languages } from "./language";
import { arrival, type Handover, handOver } from "./links";
import { announced, recall, remember, wasInvited } from "./memory";
import { makeNotice, makeStatusRegion, makeTitleBadge } from "./news";
import { whyRefused } from "./refusal";
import type { Button } from "./widget";

declare const __PANEL_TEXTS__: Languages<typeof texts>;
const languages = __PANEL_TEXTS__;

const answerMs = 4000;
const loadMs = 30_000; // for the chat page, on a slow line
const backoff = 1.15; // gentle, so that many tries fall within the minute for which a hand-over code works
const retryMs = 1000;
const blankMs = 3000; // for which an open panel may show nothing
const rememberMs = 20_000;

let arrived: Handover | undefined; // all buttons of a page see the same

/** Gives a button its panel, and opens it if the patron has pressed the button, or has left it open on the page before. */
export function attach(me: Button, pressed: boolean): void {
  const { root, button, label, count, origin, memory } = me;
  let say = languages[me.lang]!;
  const dialog = makeDialog(me);
  const box = dialog.element;
  const region = makeStatusRegion(me);
  const showNotice = makeNotice(me);
  const badge = makeTitleBadge();
  const frame = document.createElement("iframe");
  frame.title = say.frame;
  const note = document.createElement("p");
  const link = document.createElement("a");

  // A chat of another department comes to that one's button, or else to the page's first.
  const prefix = "refdesk:";
  const own = memory.slice(prefix.length);
  const comesHere = (d: string) => (document.getElementById(prefix + d) ?? document.querySelector(`[id^="${prefix}"]`)) === me.host;
  arrived ??= arrival(me.address ?? "");
  let arriving = arrived && comesHere(arrived.department) ? arrived : undefined;
  const recalled = recall(memory, own);
  const findChat = () => recall(memory, own)?.department ?? [arriving?.department, announced()].find((d) => d !== undefined && comesHere(d));
  let department = findChat() ?? own;

  let ready = false; // the chat page has answered
  let open = false;
  let running = recalled ? true : undefined; // whether there is a chat; undefined until the chat page has said it
  let unread = 0;
  let notice = ""; // a change of the chat's state that the patron hasn't seen
  let reloads = 0; // of the frame
  let overdue = 0; // the timer of the next one
  let blind = false; // the site's Content-Security-Policy forbids to ask the desk
  let told = "";
  let sites: string[] = [];
  let code = ""; // for the next link to one of them
  let blank = 0;
  let silence = 0; // timer that brings the button back if an error page has replaced the chat

  const page = () => `${origin}/chat${department && "/" + encodeURIComponent(department)}?lang=${me.wish}${me.staff || ""}`;
  const name = () => {
    const closed = running ? say.back + (me.suffix ?? "") : me.name;
    label.textContent = open ? say.close + (me.suffix ?? "") : closed;
    count.textContent = String(unread);
    count.hidden = open || unread === 0;
    const messages = (unread === 1 ? say.one : say.many).replace("{n}", String(unread));
    const unseen = [unread && messages, notice].filter(Boolean);
    const missed = !unseen.length ? "" : [closed, ...unseen].join(", ");
    button.setAttribute("aria-label", (!open && missed) || label.textContent);
    button.setAttribute("aria-expanded", String(open));
    if (region.textContent !== missed) region.textContent = missed;
    showNotice(open ? "" : notice);
    badge.show(unread, notice);
  };
  /** Sends a message to the chat page, with what the patron looks at. "page" only says that. */
  const tell = (type: "shown" | "hidden" | "page" | "arrive" | "spent", more = {}) => {
    if (!ready) return; // the frame has another origin until then, and the browser would complain
    const [ofScript, ofPage] = me.setting("fields");
    const looksAt = { url: location.href, title: badge.title(), fields: [ofScript, JSON.stringify(ofPage)], invited: me.invited, stored: wasInvited() };
    const before = told;
    told = JSON.stringify(looksAt);
    if (type === "page" && told === before) return;
    frame.contentWindow?.postMessage({ refdesk: 1, type, ...looksAt, ...more, focus: root.activeElement === frame }, origin);
  };
  const tellVisibility = (): void => tell(isUncovered() ? "shown" : "hidden");
  const isUncovered = watchCover(frame, tellVisibility);
  const keep = () => running && remember(memory, { department, open }, true, sites);

  /** The frame may hold a page of the browser's own, which says that nothing answers or that it is blocked. So the greeting says nothing. */
  const greet = () => frame.contentWindow?.postMessage({ refdesk: 1, type: "hello" }, "*");
  const reloadAfter = (ms: number) => {
    clearTimeout(overdue);
    overdue = window.setTimeout(reload, ms * backoff ** reloads);
  };
  const load = () => {
    frame.src = page() + "&embed=1";
    reloadAfter(loadMs);
  };
  /**
   * Gives up a page that hasn't answered. Taking the frame out ends it at once. Otherwise it would live until the next one has come, and
   * could still take the patron's question, or a hand-over code, with it.
   */
  const reload = () => {
    if (ready || !frame.isConnected) return;
    const focused = root.activeElement === frame;
    reloads++;
    frame.remove();
    load();
    box.prepend(frame);
    if (focused) frame.focus();
  };
  /** Loads another department's chat page, such as the button's own when a chat from elsewhere is over. */
  const turnTo = (other: string) => {
    if (department === other) return;
    department = other;
    ready = false;
    load();
  };
  /**
   * Asks the desk whether this site may frame the chat: for one that isn't listed the browser would show a broken frame. While nothing
   * answers, the node may be down; the same address leads to another one then, from which the frame is loaded again.
   */
  const watch = async () => {
    for (let pause = retryMs; !blind; pause = Math.min(pause * 2, 30000)) {
      try {
        const late = new AbortController();
        setTimeout(() => late.abort(), answerMs);
        const answer = await fetch(`${origin}/api/v1/departments`, { signal: late.signal });
        if (answer.status === 403) return refused(whyRefused());
        if (answer.status < 500) {
          if (pause > retryMs) reload();
          return;
        }
      } catch {
        // It is asked again.
      }
      await new Promise((again) => setTimeout(again, pause));
    }
  };
  /** Shows a link to the chat's own window instead of the frame, or the frame again. The focus goes along. */
  const offerWindow = (on: boolean) => {
    if (on === note.isConnected) return;
    const focused = box.contains(root.activeElement);
    link.href = page();
    link.target = "_blank";
    link.rel = "noopener";
    link.textContent = say.window;
    note.replaceChildren(say.missing, " ", link);
    if (on) box.append(note);
    else note.remove();
    frame.hidden = on;
    box.classList.toggle("link", on);
    if (focused) (on ? link : frame).focus();
  };
  const refused = (why: string) => {
    if (!frame.isConnected) return;
    console.error("refdesk: the chat can't open inside this page, because " + why);
    offerWindow(true);
    frame.remove();
  };
  const arrange = () => {
    dialog.show(open, ready);
    tellVisibility();
  };
  const show = (on: boolean, focus: boolean) => {
    open = on;
    if (on && running === false) turnTo(own);
    me.settle(on);
    dialog.show(on, ready);
    keep();
    if (focus) (!on ? button : note.isConnected ? link : frame).focus();
    tellVisibility();
    name();
    clearTimeout(blank);
    if (!on) return;
    blank = window.setTimeout(() => {
      if (ready || note.isConnected) return;
      console.warn("refdesk: the chat is slow to load, or an ad blocker or the page's Cross-Origin-Embedder-Policy stops it.");
      offerWindow(true);
    }, blankMs);
  };
  const hear = (said: HostMessage) => {
    clearTimeout(silence);
    me.layer.classList.remove("silent");
    switch (said.type) {
      case "listening":
        return greet();
      case "ready":
        ready = true;
        sites = said.sites ?? [];
        // A late chat doesn't cover a field that the patron has turned to meanwhile.
        if (open && note.isConnected && dialog.isTight() && document.activeElement?.matches(":read-write")) show(false, false);
        offerWindow(false);
        arrange();
        if (arriving) tell("arrive", { code: arriving.code, from: /^\w+:\/\/[^/]+/.exec(document.referrer)?.[0] });
        return;
      case "close":
        return show(false, true);
      case "open":
        return me.onOpen?.();
      case "started":
        running = true;
        me.invited = false;
        tell("page");
        keep();
        break;
      case "ended":
        if (arriving) return;
        remember(memory, { department, open }, false, sites);
        if (running === undefined) turnTo(own);
        running = false;
        code = "";
        break;
      case "arrived":
        if (said.ok && arriving?.open && !open && !dialog.isTight()) show(true, false);
        arriving = undefined;
        return;
      case "code":
        code = said.code;
        return;
      case "unread":
        unread = Math.max(0, Number(said.n) | 0);
        notice = said.notice ?? "";
    }
    name();
  };

  frame.addEventListener("load", () => {
    greet(); // only a chat page answers, which ends the silence
    reloadAfter(answerMs);
    clearTimeout(silence);
    silence = window.setTimeout((): void => me.layer.classList.add("silent"), answerMs);
  });
  button.addEventListener("click", (e: MouseEvent): void => show(!open || e.detail > 1, true)); // a double click opens it
  box.addEventListener("cancel", () => show(false, true));
  document.addEventListener("keydown", (e) => {
    if (e.key === "Escape" && open && document.activeElement === me.host) show(false, true);
  });
  document.addEventListener("securitypolicyviolation", (e) => {
    if (e.disposition === "report" || !e.blockedURI.startsWith(origin)) return;
    if (e.effectiveDirective === "connect-src") blind = true;
    if (e.effectiveDirective === "frame-src") refused(`the page's Content-Security-Policy lacks "frame-src ${origin}".`);
  });
  addEventListener("message", (m: MessageEvent<(HostMessage & { refdesk?: number }) | null>) => {
    if (m.source === frame.contentWindow && m.origin === origin && m.data?.refdesk === 1) hear(m.data);
  });
  let width = innerWidth;
  addEventListener("resize", () => {
    // A keyboard on the screen can change the window's height.
    if (width !== (width = innerWidth)) arrange();
  });
  me.onChange = () => {
    say = languages[me.lang]!;
    name(); // the page may have given itself another title
    tell("page");
  };
  addEventListener("pagehide", keep);
  addEventListener("pageshow", () => turnTo(findChat() ?? department)); // the frame itself finds only a chat of its department
  setInterval(keep, rememberMs);
  handOver(
    () => sites,
    () => (code ? { department, open, code } : undefined),
    () => tell("spent"),
    origin,
  );

  load(); // first, since a frame without an address reports that it has loaded
  box.append(frame);
  void watch();
  // On a new page an open chat stands beside it again. It doesn't cover what somebody has just asked for.
  const returned = performance.getEntriesByType("navigation").some((n) => (n as PerformanceNavigationTiming).type === "reload");
  if (pressed) show(true, !document.activeElement || document.activeElement === document.body || document.activeElement === me.host);
  else show(!!recalled?.open && (returned || !dialog.isTight()), false);
}
