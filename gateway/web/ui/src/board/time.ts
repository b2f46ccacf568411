// SPDX-License-Identifier: Apache-2.0

/** How long something has lasted, in the words of the server's lists: 5 min. */
export function span(ms: number): string {
  const s = Math.max(0, Math.floor(ms / 1000));
  if (s < 60) return s + " s";
  if (s < 3600) return Math.floor(s / 60) + " min";
  if (s < 48 * 3600) return Math.floor(s / 3600) + " h";
  return Math.floor(s / 86400) + " days";
}

/** The time of day: 17:30. */
export function clock(ms: number): string {
  return new Date(ms).toLocaleTimeString([], { hour: "2-digit", minute: "2-digit", hourCycle: "h23" });
}

/** Formats a time as "Today, 14:02" or "3 Mar, 14:02". */
export function dayAndTime(ms: number): string {
  const date = new Date(ms);
  const today = date.toDateString() === new Date().toDateString();
  const day = today ? "Today" : date.toLocaleDateString("en-GB", { day: "numeric", month: "short" });
  return `${day}, ${clock(ms)}`;
}
