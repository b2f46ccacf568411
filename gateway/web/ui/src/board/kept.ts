// SPDX-License-Identifier: Apache-2.0

// What a tab remembers of the desk while one goes from page to page, and what a person has chosen for this browser.

const tab = "refdesk:board:";
const browser = "refdesk:";

function read(from: () => Storage, name: string): string {
  try {
    return from().getItem(name) ?? "";
  } catch {
    return ""; // storage is forbidden: every page starts afresh
  }
}

function write(to: () => Storage, name: string, value: string): void {
  try {
    to().setItem(name, value);
  } catch {
    // As above.
  }
}

/** Returns a value that changes whenever a user signs out in this browser. */
const lastSignOut = (): string => read(() => localStorage, browser + "signed-out");
const signOutAtLoad = lastSignOut();

/** Reports whether a user has signed out, in any tab, since this page loaded. */
export const signedOutSinceLoad = (): boolean => lastSignOut() !== signOutAtLoad;

/** Returns the account that this page names, or "" if it names none. */
export const pageAccount = (): string => document.getElementById("nav")?.dataset["account"] ?? "";

function clearTab(...except: string[]): void {
  try {
    for (const name of Object.keys(sessionStorage)) if (name.startsWith(tab) && !except.includes(name.slice(tab.length))) sessionStorage.removeItem(name);
  } catch {
    // As above.
  }
  write(() => sessionStorage, tab + "signed-out", lastSignOut());
}

export const kept = {
  /** Forgets what somebody else has left in this tab. */
  begin(account: string): void {
    if (read(() => sessionStorage, tab + "account") === account) return;
    clearTab();
    write(() => sessionStorage, tab + "account", account);
  },
  /** Forgets what the tab stored before the last sign-out, except the user's availability. */
  dropIfSignedOut(): void {
    if (read(() => sessionStorage, tab + "signed-out") !== lastSignOut()) clearTab("account", "show");
  },
  read: (name: string): string => read(() => sessionStorage, tab + name),
  write(name: string, value: string): void {
    const ownsTab: boolean = kept.read("account") === pageAccount();
    if (ownsTab && !signedOutSinceLoad()) write(() => sessionStorage, tab + name, value);
  },
};

/** Choices for all tabs of this browser. */
export const chosen = {
  read: (name: string): string => read(() => localStorage, browser + name),
  write: (name: string, value: string): void => write(() => localStorage, browser + name, value),
};
