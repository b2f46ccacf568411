// SPDX-License-Identifier: Apache-2.0

let skew: number = 0; // how far the desk's clock is ahead of this one

/** Takes the time that the desk has just reported. */
export function syncClock(now: number): void {
  skew = now - Date.now();
}

/** Returns the desk's time. The computer's clock may be wrong. */
export function deskNow(): number {
  return Date.now() + skew;
}

/** How long something has lasted, in the words of the server's lists: 5 min. */
export function span(ms: number): string {
  const s = Math.max(0, Math.floor(ms / 1000));
  if (s < 60) return s + " s";
  if (s < 3600) return Math.floor(s / 60) + " min";
  if (s < 48 * 3600) return Math.floor(s / 3600) + " h";
  return Math.floor(s / 86400) + " days";
}

const styles = {
  time: { hour: "2-digit", minute: "2-digit", hourCycle: "h23" },
  day: { day: "numeric", month: "short" },
  date: { dateStyle: "short" },
} satisfies Record<string, Intl.DateTimeFormatOptions>;

const formats = new Map<string, Intl.DateTimeFormat>();

/** Formats a time in a time zone. The default is the library's, as on pages that the server renders. */
function format(ms: number, style: keyof typeof styles, zone?: string): string {
  const timeZone = zone ?? document.getElementById("dock")?.dataset.zone ?? "";
  const key = `${style} ${timeZone}`;
  let formatter = formats.get(key);
  if (!formatter) {
    try {
      formatter = new Intl.DateTimeFormat("en-GB", { ...styles[style], timeZone });
    } catch {
      formatter = new Intl.DateTimeFormat("en-GB", styles[style]); // the browser doesn't know the zone
    }
    formats.set(key, formatter);
  }
  return formatter.format(ms);
}

/** The time of day: 17:30. */
export function clock(ms: number, zone?: string): string {
  return format(ms, "time", zone);
}

/** Returns the minutes until the library's clock next shows a time such as "17:30", or skips it for daylight saving. */
export function minutesUntil(time: string, now: number): number {
  const longestDay = 25 * 60;
  let before = clock(now);
  for (let minutes = 1; minutes < longestDay; minutes++) {
    const shown = clock(now + minutes * 60_000);
    if (shown === time || (before < time && time < shown)) return minutes;
    before = shown;
  }
  return longestDay;
}

/** Formats a time as "Today, 14:02" or "3 Mar, 14:02". */
export function dayAndTime(ms: number, zone?: string): string {
  const today = format(ms, "date", zone) === format(deskNow(), "date", zone);
  return `${today ? "Today" : format(ms, "day", zone)}, ${clock(ms, zone)}`;
}
