// SPDX-License-Identifier: Apache-2.0

// What other scripts share with the Team chat page.

import { kept } from "../board/kept";
import { $, setText } from "../shared/dom";

const maxCounted = 100;

/** The event on the document that reports a new message or read marker. */
export const teamChanged = "refdesk:team";

/** Updates the navigation's unread count, and notifies the Team chat page. */
export function showTeamCount(count: number): void {
  setText($("team-unread"), count >= maxCounted ? `${maxCounted}+` : String(count || ""));
  document.dispatchEvent(new Event(teamChanged));
}

/** Returns the tab's unsent messages, by the URL of their conversation. */
export function teamDrafts(): Record<string, string | undefined> {
  return JSON.parse(kept.read("team") || "{}") as Record<string, string | undefined>;
}
