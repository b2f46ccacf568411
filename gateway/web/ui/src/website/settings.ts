// SPDX-License-Identifier: Apache-2.0

// The settings of the Widget page, which the desk puts into a script that is requested with
// ?for=DEPARTMENT (script_settings.go).

import type { Languages } from "./language";
import type { Option, Script } from "./options";

export interface Settings extends Partial<Record<Option, string | number>> {
  department: string;
  /** What replaces the button's default text while chat is closed. It is absent at other times. */
  closedTexts?: Languages<string>;
}

declare const __SAVED_SETTINGS__: Settings | null;

/** The element holds the settings, because a button can adopt a later script that has other ones. */
type Configured = (HTMLScriptElement & { refdeskSettings?: Settings | null }) | null;

/** Gives the running script's element the settings that the script was served with. */
export function attachSettings(script: Configured): void {
  if (script) script.refdeskSettings = __SAVED_SETTINGS__;
}

/** Returns the department in the script's ?for=, or null if it has no such parameter. */
export function requestedDepartment(script: Script): string | null {
  return new URLSearchParams(script?.src.split("?")[1]).get("for");
}

/** Returns a script's settings, unless the page has named another department than theirs. */
export function settingsFor(script: Configured, named: string): Settings | undefined {
  const settings = script?.refdeskSettings;
  if (!settings) return undefined;

  const own = ["", settings.department, requestedDepartment(script)?.trim().toLowerCase()];
  return own.includes(named.toLowerCase()) ? settings : undefined;
}
