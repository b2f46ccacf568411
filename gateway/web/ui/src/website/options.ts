// SPDX-License-Identifier: Apache-2.0

// The options of the embed codes: data- attributes of the script, or properties of the page's
// global `refdesk` object, or else the saved settings. An invalid value is logged and ignored.

import { requestedDepartment, type Settings, settingsFor } from "./settings";
import { warnInvalid, warnOnce } from "./warn";

const names = [
  "department",
  "staff",
  "name",
  "text",
  "color",
  "side",
  "locale",
  "offset",
  "fields",
  "url",
  "invite",
  "inviteText",
  "height",
] as const;

export type Option = (typeof names)[number];
export type Script = HTMLScriptElement | null;

type Rule = [valid: (value: string) => boolean, expected: string];

const matches = (pattern: RegExp) => (value: string) => pattern.test(value);
const between = (min: number, max: number, pattern: RegExp) => (value: string) =>
  pattern.test(value) && parseInt(value, 10) >= min && parseInt(value, 10) <= max;

const rules: Partial<Record<Option, Rule>> = {
  color: [matches(/^#[\da-f]{6}$/i), "a colour such as #7a1f3d"],
  side: [matches(/^(left|right)$/i), "left or right"],
  offset: [matches(/^\d[\d.]* ?(px)?$/), "a number of pixels"],
  url: [matches(/^https?:\/\/[^\s/]+(\/|$)/i), "the desk's URL"],
  invite: [between(0, 3600, /^\d+s?$/), "0 to 3600 seconds"],
  height: [between(320, 2000, /^\d+(px)?$/), "320 to 2000 pixels"],
};

/** Returns an option's unvalidated values: the script's and the page's. */
export function rawOption(script: Script, name: Option): [string | undefined, unknown] {
  const page = (window as { refdesk?: Partial<Record<Option, unknown>> }).refdesk;
  return [script?.dataset[name], page?.[name]];
}

/** Returns the value that the script's tag or the page gives an option, or "" if it is missing or invalid. */
export function pageOption(script: Script, name: Option): string {
  const [ofScript, ofPage] = rawOption(script, name);
  const value = String(ofScript ?? ofPage ?? "").trim();
  const rule = rules[name];
  if (!value || !rule || rule[0](value)) return value;

  warnInvalid(name, value, rule[1]);
  return "";
}

/** Returns the saved settings that apply to a script, if any. */
export function savedSettings(script: Script): Settings | undefined {
  return settingsFor(script, pageOption(script, "department"));
}

/** Returns an option's value, or "" if it has none. */
export function option(script: Script, name: Option): string {
  // The URL names the department even if the desk could not read its settings.
  const saved = name === "department" ? requestedDepartment(script) : savedSettings(script)?.[name];
  return pageOption(script, name) || String(saved ?? "").trim();
}

/** Logs attributes that look like misspelt options. Others may belong to the site's own tools. */
export function warnMisspelt(script: Script): void {
  const attribute = (key: string) => `data-${key.replace(/[A-Z]/g, "-$&").toLowerCase()}`;
  for (const key of Object.keys(script?.dataset ?? {})) {
    const prefix = key.slice(0, 3).replace("lan", "loc");
    const similar = names.filter((name) => name.slice(0, 3) === prefix);
    if (!similar.length || similar.includes(key as Option)) continue;

    warnOnce(`${attribute(key)} is ignored. Did you mean ${similar.map(attribute).join(" or ")}?`);
  }
}
