// SPDX-License-Identifier: Apache-2.0

// Signing out warns about unsent text in any tab, and then removes it from all of them. A session that
// merely expires leaves it for the same account. Another account's sign-in removes it without asking.

import { chosen, kept, pageAccount, signedOutSinceLoad } from "../board/kept";
import { newId } from "../shared/api";
import { teamDrafts } from "./teamstate";

const collectEvent = "refdesk:unsent";
const otherAccountEvent = "refdesk:other-account";
const signOutWithinMs = 60_000;

/** What a tab tells the others. It contains no text. */
interface TabStatus {
  tab: string;
  unsent: boolean;
  asks: boolean; // the others answer with their status
}

interface UnsentQuery {
  places: string[];
  submitted: EventTarget | null; // the form that signs out, which may save some of the text
}

/** Registers a function that names where this tab has unsent text, such as "chat 12". */
export function reportUnsent(places: (submitted: EventTarget | null) => string[]): void {
  document.addEventListener(collectEvent, (e: Event): void => {
    const query = (e as CustomEvent<UnsentQuery>).detail;
    query.places.push(...places(query.submitted));
  });
}

function unsentPlaces(submitted: EventTarget | null = null): string[] {
  const places = Object.keys(teamDrafts()).length > 0 ? ["Team chat"] : [];
  document.dispatchEvent(new CustomEvent<UnsentQuery>(collectEvent, { detail: { places, submitted } }));
  return [...new Set(places)];
}

/** Also asks the page's forms, which object to unloading while they have unsaved input. */
function hasUnsent(): boolean {
  return unsentPlaces().length > 0 || !dispatchEvent(new Event("beforeunload", { cancelable: true }));
}

/** Returns the set of other tabs with unsent text, and keeps it up to date. */
function watchOtherTabs(): Set<string> {
  const tab = newId();
  const others = new Set<string>();
  const channel = new BroadcastChannel(collectEvent);
  const tell = (unsent: boolean, asks = false): void => channel.postMessage({ tab, unsent, asks } satisfies TabStatus);

  channel.addEventListener("message", ({ data }: MessageEvent<TabStatus>): void => {
    if (data.unsent) others.add(data.tab);
    else others.delete(data.tab);
    if (data.asks) tell(hasUnsent());
  });

  const ask = (): void => tell(unsentPlaces().length > 0, true);
  addEventListener("pageshow", ask);
  addEventListener("focus", ask);
  addEventListener("blur", (): void => tell(hasUnsent()));
  addEventListener("pagehide", (): void => tell(false));
  for (const form of document.querySelectorAll('form[action^="/sign-out"]')) {
    form.addEventListener("pointerenter", ask);
    form.addEventListener("focusin", ask);
  }
  return others;
}

function confirmSignOut(e: SubmitEvent, otherTabs: Set<string>): void {
  const signsOut = e.target instanceof Element && e.target.matches('[action="/sign-out"], [action="/sign-out/chats"]');
  if (!signsOut || e.submitter?.getAttribute("name") === "stay") return;

  const places = [...unsentPlaces(e.target), ...(otherTabs.size ? ["another tab"] : [])];
  const confirmed = kept.read("discarding").split("\n"); // Sign out may lead to End shift
  const settled = places.every((place: string): boolean => confirmed.includes(place));
  if (
    !settled &&
    !confirm(`You have unsent text in ${new Intl.ListFormat("en-GB").format(places)}. Sign out and discard it?`)
  ) {
    e.preventDefault();
    e.stopImmediatePropagation();
    return;
  }

  kept.write("discarding", places.join("\n"));
  kept.write("signing-out", String(Date.now()));
}

/** Makes the page leave because the desk has found another account's cookie in this browser. */
export function leaveForOtherAccount(): void {
  document.dispatchEvent(new Event(otherAccountEvent)); // the caller is in another bundle
}

/** Drops the tab's unsent text, and leaves its page, once its user has signed out or another has signed in. */
function watchAccount(account: string): void {
  let leaving = false;
  const leave = (): void => {
    if (!account || leaving) return;
    leaving = true;
    document.body.style.display = "none";
    location.replace("/sign-in"); // a reload could repeat a form
  };
  const abandon = (): void => {
    kept.begin("");
    leave();
  };

  const check = (): void => {
    const owner = account || kept.read("account"); // the sign-in page keeps the text of an expired session
    const latest = chosen.read("account");
    if (owner && latest && owner !== latest) {
      abandon();
    } else if (signedOutSinceLoad()) {
      kept.dropIfSignedOut();
      leave();
    }
  };
  addEventListener("storage", check);
  addEventListener("pageshow", check);
  document.addEventListener(otherAccountEvent, abandon);
  addEventListener("beforeunload", (e: Event): void => {
    if (leaving) e.stopImmediatePropagation();
  });
}

/** Must run before other scripts read the tab's storage or listen for beforeunload. */
export function watchSignOut(): void {
  const account = pageAccount();

  // Nothing is removed until a page without an account shows that signing out has succeeded.
  const requested = Date.now() - Number(kept.read("signing-out")) < signOutWithinMs;
  if (requested && !account) chosen.write("signed-out", newId());
  kept.dropIfSignedOut();

  watchAccount(account);
  if (!account) return;

  chosen.write("account", account);
  kept.begin(account);
  kept.write("signing-out", "");
  if (location.pathname !== "/sign-out/chats") kept.write("discarding", "");

  const otherTabs = watchOtherTabs();
  addEventListener("submit", (e: SubmitEvent): void => confirmSignOut(e, otherTabs), { capture: true });
}
