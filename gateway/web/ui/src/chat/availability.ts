// SPDX-License-Identifier: Apache-2.0

// The start form's status line. It leaves out what the library's own text below it says.

import { $, make } from "../shared/dom";
import { holidayName, shownMessage } from "./notices";
import { day, t } from "./texts";
import type { Department } from "./wire";

export type Availability = Pick<Department, "state" | "unattended" | "next_open" | "wait_seconds">;

const separator = " · ";

/** Shows the status line. state differs from the department's if nobody is on duty, or if a chat was refused. */
export function showAvailability(state: Department["state"], d: Availability): void {
  const holiday = state === "closed" ? holidayName() : undefined;
  const line = make("span");
  if (holiday) line.append(holiday, separator);
  line.append(sentence(state, d));

  const status = $("availability");
  status.className = `availability ${state}`;
  if (status.textContent !== line.textContent) status.replaceChildren(line); // or it would be announced again
}

function sentence(state: Department["state"], d: Availability): string {
  switch (state) {
    case "online":
      return openSentence(d);
    case "closed":
      return closedSentence(d);
    case "tickets":
      return t("availability.closed.ask");
    default:
      return t("availability.away");
  }
}

function openSentence(d: Availability): string {
  const minutes = Math.round((d.wait_seconds ?? 0) / 60);
  const estimate = minutes ? [t("wait.most", { minutes })] : [];
  if (shownMessage()) return [t("centre.open"), ...estimate].join(separator);
  return [t("availability.online"), ...estimate].join(" ");
}

function closedSentence(d: Availability): string {
  const nextOpen = d.next_open ?? "";
  let closed = t(d.unattended ? "availability.off" : "availability.closed");
  if (Date.parse(nextOpen) > Date.now()) closed = t("availability.next", { when: day(nextOpen) });

  // A patron who was refused by an open department sees its Greeting.
  const hasOfflineMessage = shownMessage() !== "" && (d.state === "closed" || d.unattended);
  return hasOfflineMessage ? closed : `${closed} ${t("availability.closed.ask")}`;
}
