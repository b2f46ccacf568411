// SPDX-License-Identifier: Apache-2.0

// The texts of the page in its language, which the server has put into it. The keys are those of the English table.

import type { pages } from "../../../../../cluster/desk/locale/en.json";

export type Key = keyof typeof pages;

export interface Setup {
  department: string;
  staff: string; // the account that the patron asks for, if any
  name: string;
  state: "online" | "away" | "closed" | "tickets";
  unattended: boolean;
  nextOpen: string;
  substitute: boolean; // the address names no department, so this is the default one
  nodes: string[] | null;
  sites: string[] | null; // that may frame the page
  websites: string[] | null; // those of them that are the library's own
  locale: string;
  titles: boolean; // the desk keeps the titles of the pages that patrons come from
  parameters: string[] | null; // that stay in the addresses of those pages
  files: boolean; // files can be sent
  kept: boolean; // the department keeps transcripts
  mail: boolean; // the desk can send email
  inline: boolean; // the frame is part of a page, and cannot be minimised
  wait: number; // the longest that patrons wait, in seconds; 0 = not known
}

function data<T>(id: string): T {
  return JSON.parse(document.getElementById(id)?.textContent ?? "{}") as T;
}

export const setup = data<Setup>("setup");
const table = data<Record<string, string>>("texts");
const rightToLeft = table["dir"] === "rtl";
/** The tag of the texts, which has no region. */
export const tag = table["lang"] ?? "en";
const plural = new Intl.PluralRules(tag);

/**
 * The language with the region whose way to write numbers and times it is. Most English browsers say en-US, wherever they are: what a browser
 * says counts if its clock is in that region too. Digits are those of the texts that the desk itself fills in.
 */
const written = ((): Intl.Locale => {
  const asked = new Intl.Locale(setup.locale) as Intl.Locale & { timeZones?: string[]; getTimeZones?: () => string[] | undefined };
  const zones = asked.getTimeZones?.() ?? asked.timeZones;
  const here = !zones || zones.includes(new Intl.DateTimeFormat().resolvedOptions().timeZone);
  const region = (here && asked.region) || table["times.region"];
  return new Intl.Locale(asked, { numberingSystem: "latn", ...(region ? { region } : {}) });
})();

/**
 * Returns the text of a key with its {placeholders} filled in. If the text has plural forms, the first number decides which one it is.
 */
export function t(key: Key, values: Record<string, string | number> = {}): string {
  const n = Object.values(values).find((v) => typeof v === "number");
  const text = (n === undefined ? undefined : table[`${key}:${plural.select(n)}`]) ?? table[key] ?? key;
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => {
    const value = values[name];
    return value === undefined ? whole : typeof value === "number" ? String(value) : isolate(value);
  });
}

/** Puts Unicode's marks around a value whose letters are written in the other direction than the text, as the desk does in locale.Isolate. */
function isolate(value: string): string {
  const other = rightToLeft ? /\p{Script=Latin}|\p{Script=Cyrillic}|\p{Script=Greek}|\p{Script=Han}|[+()-]/u : /\p{Script=Arabic}|\p{Script=Hebrew}/u;
  return other.test(value) ? `\u2068${value}\u2069` : value;
}

/** Formats a number in the page's language: 4,001. */
export function count(n: number): string {
  return new Intl.NumberFormat(written).format(n);
}

/** Formats the time of day as the region writes it. */
export function clock(at: string): string {
  return new Intl.DateTimeFormat(written, { hour: "numeric", minute: "2-digit" }).format(new Date(at));
}

/** Formats the date as the region writes it. */
export function date(at: string): string {
  return new Intl.DateTimeFormat(written, { day: "numeric", month: "long", year: "numeric" }).format(new Date(at));
}

/** Formats the time of day as it stands in a sentence: 9 h in French. */
export function clockInSentence(at: string): string {
  const time = new Date(at);
  const pattern = (time.getMinutes() === 0 && table["times.hour"]) || table["times.sentence"];
  if (!pattern) return clock(at);
  return pattern.replace(/'([^']*)'|H|mm/g, (field, words?: string) => words ?? String(field === "H" ? time.getHours() : time.getMinutes()).padStart(field.length, "0"));
}

const weekdays = ["on.sunday", "on.monday", "on.tuesday", "on.wednesday", "on.thursday", "on.friday", "on.saturday"] as const;
const dayMs = 24 * 60 * 60 * 1000;

/** Formats a time in the coming days, with its day as it stands in a sentence: "Monday at 9:00". */
export function day(at: string): string {
  const time = new Date(at);
  const midnight = new Date().setHours(0, 0, 0, 0);
  const days = Math.round((new Date(at).setHours(0, 0, 0, 0) - midnight) / dayMs);
  const dayOfMonth = () => new Intl.DateTimeFormat(written, { day: "numeric", month: "long" }).format(time);
  const on = days === 0 ? t("on.today") : days < 7 ? t(weekdays[time.getDay()]!) : t("on.date", { date: dayOfMonth() });
  const half = new Intl.DateTimeFormat(written, { hour: "numeric" }).resolvedOptions().hour12;
  // In some languages the words around it depend on the hour: a la 1:00, a las 9:00.
  const hour = half ? time.getHours() % 12 || 12 : time.getHours();
  return t("when", { hour, day: on, time: clockInSentence(at) });
}
