// SPDX-License-Identifier: Apache-2.0

import { make } from "../shared/dom";

/** Chromium reports these zones under names that the IANA database has replaced. */
const renamedZones = new Map([
  ["Africa/Asmera", "Africa/Asmara"],
  ["America/Coral_Harbour", "America/Atikokan"],
  ["America/Godthab", "America/Nuuk"],
  ["Asia/Calcutta", "Asia/Kolkata"],
  ["Asia/Katmandu", "Asia/Kathmandu"],
  ["Asia/Rangoon", "Asia/Yangon"],
  ["Asia/Saigon", "Asia/Ho_Chi_Minh"],
  ["Atlantic/Faeroe", "Atlantic/Faroe"],
  ["Europe/Kiev", "Europe/Kyiv"],
  ["Pacific/Enderbury", "Pacific/Kanton"],
  ["Pacific/Ponape", "Pacific/Pohnpei"],
  ["Pacific/Truk", "Pacific/Chuuk"],
]);

function currentName(zone: string): string {
  return renamedZones.get(zone) ?? zone;
}

/** Replaces a text field with a list of time zones by region. An empty field gets the browser's zone. */
export function addZonePicker(input: HTMLInputElement): void {
  input.value ||= currentName(new Intl.DateTimeFormat().resolvedOptions().timeZone);
  if (typeof Intl.supportedValuesOf !== "function") return;

  const select = make("select");
  for (const name of ["id", "name", "aria-invalid", "aria-describedby"]) {
    const value = input.getAttribute(name);
    if (value) select.setAttribute(name, value);
  }

  // The stored zone may be an alias that the browser doesn't list.
  const zones = new Set([...Intl.supportedValuesOf("timeZone").map(currentName), "UTC", input.value]);
  let group = make("optgroup");
  for (const zone of [...zones].sort()) {
    const [region = "", ...place] = zone.replaceAll("_", " ").split("/");
    if (place.length === 0) {
      select.prepend(new Option(zone, zone));
      continue;
    }

    if (group.label !== region) {
      group = select.appendChild(make("optgroup"));
      group.label = region;
    }
    // The city comes first, so that typing its name selects it.
    group.append(new Option(`${place.reverse().join(", ")} (${region})`, zone));
  }

  select.value = input.value;
  input.replaceWith(select);
}
