// SPDX-License-Identifier: Apache-2.0

// The marks by which the desk knows a banned browser. No other browser stores any, and each is removed at the first visit after its ban.

const key = "refdesk:bans";
const most = 20; // as many as the desk accepts

/** Each mark with the end of its ban, in milliseconds since 1970. */
type Marks = Record<string, number>;

/** Adds marks to those that are stored, removes those that are over, and returns the rest. */
export function banMarks(more: Marks = {}): string[] {
  try {
    const all = { ...(JSON.parse(localStorage.getItem(key) ?? "{}") as Marks), ...more };
    const left = Object.entries(all).filter(([, until]) => until > Date.now()).slice(-most);
    if (left.length) localStorage.setItem(key, JSON.stringify(Object.fromEntries(left)));
    else localStorage.removeItem(key);
    return left.map(([mark]) => mark);
  } catch {
    return []; // storage is forbidden
  }
}
