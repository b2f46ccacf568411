// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// AwaitedTeams names the recipients of the unanswered forwards that keep a ticket open, or returns "".
func AwaitedTeams(r desk.Reader, t *desk.Ticket) string {
	var names []string
	for _, forward := range r.AwaitedForwards(t) {
		if name := OneLine(cmp.Or(forward.Name, forward.Email, "an outside team")); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// AwaitedTime returns the longest of a ticket's waits for AwaitedTeams, such as "3 days", or "".
func AwaitedTime(r desk.Reader, t *desk.Ticket, now desk.Time) string {
	forwards := r.AwaitedForwards(t)
	if len(forwards) == 0 {
		return ""
	}

	since := now
	for _, forward := range forwards {
		since = min(since, forward.AwaitedSince())
	}
	return ShortDuration(now.Sub(since))
}

// StatusAfterReply returns a sentence about where a reply has left a ticket, or "" for a forward.
func StatusAfterReply(r desk.Reader, t *desk.Ticket) string {
	switch teams := AwaitedTeams(r, t); {
	case t.Parent != 0:
		return ""
	case t.List() == desk.ListSnoozed:
		return "The ticket stays snoozed."
	case t.State == desk.TicketClosed:
		return "The ticket is closed."
	case t.State == desk.TicketPending:
		return "The ticket counts as answered."
	case teams != "":
		return "The ticket stays open, waiting for " + teams + "."
	}
	return "The ticket stays open."
}
