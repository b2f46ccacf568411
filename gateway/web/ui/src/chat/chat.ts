// SPDX-License-Identifier: Apache-2.0

// The chat page: starts a chat, or resumes the one of this tab or of another tab of the same site, or one that is handed
// over from another site.

import { newId } from "../shared/api";
import { banMarks } from "./banmarks";
import { type ChatPage, ChatView } from "./view";
import { $, holdsFocus, isEscape, setText } from "../shared/dom";
import { Curtain } from "./curtain";
import { ignoreLauncherDoubleClick } from "./doubleclick";
import { Handover, type Offer } from "./handover";
import { HostPage } from "./hostpage";
import { ChatStorage, type SavedChat, type UnsentFile } from "./savedchat";
import { carryForm, offerOwnLanguage, returnTo } from "./language";
import { openChat, StartForm } from "./startform";
import { OtherTabs, type TabMessage } from "./tabs";
import { setup, t } from "./texts";
import type { OpenRequest } from "./wire";

const askMs = 150; // for which the start form waits for the other tabs

const key = "refdesk:chat:" + setup.department;
const host = new HostPage();
const storage = new ChatStorage(key);
const tabs = new OtherTabs(key, (message) => hear(message));
const handover = new Handover(host, storage, followOtherSites);
const curtain = new Curtain(
  () => handover.offer(),
  (): boolean => storage.chat?.over === true,
  (): void => view?.revealed(),
);
let view: ChatView | null = null;
let starting = false;

/** Returns the base URLs to try: this page's own first, as "", then the other nodes. */
function nodes(more: string[]): string[] {
  const others = [...(setup.nodes ?? []), ...more].map((u) => u.replace(/\/+$/, "")).filter((u) => u !== location.origin);
  return ["", ...new Set(others)];
}

/** Starts a chat, and sends the files in it. lost names files that went with an earlier page. */
async function start(opening: OpenRequest, files: File[], lost: UnsentFile[] = []): Promise<string> {
  const saved: SavedChat = { opening, nodes: [], unsent: [], uploads: lost };
  storage.save({ ...saved, uploads: [...lost, ...files.map((f: File): UnsentFile => ({ id: newId(), name: f.name }))] });
  starting = true;
  const got = await openChat(nodes([]), opening);
  starting = false;
  if (typeof got === "string") {
    storage.clear();
    return got;
  }
  goOn({ ...saved, chat: got.chat, epoch: got.epoch, nodes: got.nodes }, files);
  return "";
}

/** Shows a chat that the patron has just started, or gone back to, here and in the other tabs. */
function goOn(saved: SavedChat, files: File[] = []): void {
  resume(saved, true, true);
  tabs.share(saved);
  if (files.length) view?.sendFiles(files); // a reload would lose them
  else reloadForNewNodes(saved, true);
}

/**
 * Reloads the page if the desk has gained nodes since it loaded, because its Content-Security-Policy
 * would block a failover to them. It does not if the chat would be lost for lack of storage.
 */
function reloadForNewNodes(saved: SavedChat, refocus: boolean): void {
  const grown = nodes(saved.nodes).length > nodes([]).length;
  if (!grown || !storage.works || storage.outdated) return;

  storage.update({ refocus });
  location.reload();
}

/** Applies what the patron has done on other sites. */
function followOtherSites(offer: Offer): void {
  if (offer.cleared || offer.left) forget();
  else view?.readElsewhere(offer.read);
}

/** Shows a chat. Unless the patron has just started it, the desk is first asked whether it was cleared. */
function resume(saved: SavedChat, focus: boolean, started = false): void {
  if (!saved.chat) return;
  storage.save(saved);
  void (started ? handover.offer() : curtain.check());
  host.send({ type: "started" });
  startForm.close(saved.over === true);
  const page: ChatPage = {
    nodes: nodes(saved.nodes),
    storage,
    host,
    tabs,
    concealed: () => curtain.closed,
    askDesk: () => handover.offer(),
    onNewChat: () => askAnew(true),
    onExpired: expire,
    onReturn: goOn,
  };
  view = new ChatView(saved, saved.chat, page);
  view.open(focus);
}

/** Shows a chat from another tab or site in place of what is here. The question that was being written goes into its message field, or stays in the form if the chat has ended. */
function adopt(saved: SavedChat): void {
  const focus = startForm.focused || holdsFocus($("talk"));
  const draft = (!saved.over && startForm.question) || (saved.draft ?? "");
  const dropped = saved.over ? "" : startForm.fileNames;
  view?.close();
  resume({ ...saved, draft }, focus);
  if (dropped) setText($("compose-error"), t("form.files.dropped", { name: dropped }));
  reloadForNewNodes(saved, focus);
}

/** Removes a chat that the patron is done with in another tab or on another site, or that has expired. */
function forget(): void {
  const focus = holdsFocus($("talk"));
  view?.close();
  askAnew(focus);
}

function expire(): void {
  startForm.showCleared(true);
  forget();
}

/** Hides what restore will forget, so that Back does not show it even briefly. Doing more now would cost the page its place in the cache. */
function suspend(): void {
  setText($("asked-address"), "");
  if (view?.left) $("talk").hidden = true;
}

/** Catches up with what the tab's other pages did while this one was in the back/forward cache, and forgets what a reload would. */
function restore(): void {
  startForm.dismissReceipt();
  if (storage.resume()) {
    if (view && (view.left || storage.awayTooLong)) {
      startForm.empty();
      expire();
    }
    if (view) void curtain.check();
    else tabs.tell({ type: "ask" });
    return;
  }

  const saved = view ? null : storage.load();
  if (saved?.chat) {
    adopt(saved); // a reload would lose what is in the form
  } else if (view || saved) {
    $("talk").hidden = true; // the patron may have cleared this chat
    location.reload();
  }
}

/**
 * Takes the chat of a hand-over code. One that goes on here stays, whatever a link says. No button puts a code into a link within its own
 * site, but many pages repeat in their links whatever parameters a stranger's link has given them.
 */
async function arrive(code: unknown, from: unknown): Promise<void> {
  const saved = from === host.origin ? null : await handover.take(code, from);
  const same = !!saved && saved.chat === view?.chat;
  const offer: Offer | null = saved && !same ? await handover.offer() : null;
  const ok = !!saved && !same && (!storage.chat || !!offer?.over) && !starting; // any offer may have removed a cleared chat by now
  if (ok) adopt(saved);
  if (same) view?.readElsewhere(saved.read ?? 0);
  host.send({ type: "arrived", ok: ok || same });
  tellHost();
  if (ok && storage.works) returnTo(startForm, saved.opening.locale);
}

function tellHost(): void {
  host.send({ type: storage.chat ? "started" : "ended" });
}

function askAnew(focus: boolean): void {
  view = null;
  startForm.open(focus);
}

function hear(message: TabMessage): void {
  if (message.type === "ask") {
    if (view?.goesOn && storage.chat) tabs.share(storage.chat);
    return;
  }
  if (message.type === "chat") {
    // A chat that goes on here stays: it is the same one, or both tabs have just started one.
    if (!starting && !view?.goesOn) adopt(message.saved);
    return;
  }
  if (message.chat !== view?.chat) return;
  if (message.type === "read") view.readElsewhere(message.seq);
  else if (message.type === "silent") view.silencedElsewhere(message.on);
  else if (message.type === "forget") forget();
}

const startForm = new StartForm(nodes([]), host, storage.works, start);

const closing = $<HTMLButtonElement>("close");
closing.addEventListener("click", () => host.send({ type: "close" }));
host.onHello = () => {
  closing.hidden = setup.inline;
  setTimeout(tellHost, storage.chat ? 0 : askMs);
  void handover.offer();
};
host.onArrival = (code, from) => void arrive(code, from);
host.onSpent = () => void handover.offer();
host.onVisibility = (shown, focus) => {
  view?.visibilityChanged();
  if (shown) startForm.shown();
  if (shown && focus && !startForm.focused) (view ?? startForm).focus(); // on a slow device, the patron may be typing their name by now
};
ignoreLauncherDoubleClick();
document.addEventListener("keydown", (e) => {
  if (isEscape(e) && host.framed) host.send({ type: "close" });
});
// Before a chat nothing is stored, a file can't be, and some browsers store nothing: the browser asks whether to leave.
addEventListener("beforeunload", (e) => {
  if (storage.suspended) return;
  if (startForm.question || startForm.fileNames || view?.sending || (!storage.works && storage.chat && !storage.chat.over)) e.preventDefault();
});
addEventListener("pagehide", suspend);
addEventListener("pageshow", (e) => {
  if (e.persisted) restore();
});

if (setup.substitute) {
  const named = location.pathname.slice("/chat/".length);
  console.warn(`refdesk: there is no department "${named}", so patrons reach "${setup.department}". Please correct data-department, or the link.`);
}
offerOwnLanguage();
carryForm(startForm);
banMarks(); // removes those that are over
const previous = storage.load();
if (previous?.chat && returnTo(startForm, previous.opening.locale)) {
  // The page in that language takes this one's place.
} else if (previous?.chat) {
  resume({ ...previous, refocus: false, handedOver: false }, previous.refocus === true);
} else if (previous) {
  // The page was reloaded before the desk had answered. Repeating the same request finds the same chat.
  startForm.open();
  void start(previous.opening, [], previous.uploads).then((trouble) => trouble && startForm.showFailure(previous.opening.question, trouble));
} else {
  startForm.showCleared(storage.expired);
  tabs.tell({ type: "ask" });
  setTimeout(() => view ?? startForm.open(), askMs);
}
$("plain").remove(); // the chat works in this browser
