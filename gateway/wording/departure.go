// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
)

// DepartureImpact describes what the departure of an account or a department affects. It reads correctly
// both before and after the change, and is "" if nothing is affected.
func DepartureImpact(x desk.DepartureImpact) string {
	var sentences []string
	add := func(format string, names []string) {
		if len(names) > 0 {
			sentences = append(sentences, fmt.Sprintf(format, List(names)))
		}
	}

	if x.Tickets > 0 {
		sentences = append(sentences, "This moves "+Count(x.Tickets, "ticket")+" to Unassigned.")
	}
	add("This leaves no one to answer tickets in %s.", x.Unstaffed)
	add("This leaves %s without an active department.", x.Stranded)
	add("The affected shifts in %s are kept, but give no cover.", x.Rotas)
	add("The affected form routes of %s are kept, but skipped.", x.Routes)
	add("The affected email rules of %s are kept, but need updating.", x.Rules)
	add("Chats in %s lose a fallback.", x.Fallbacks)
	return strings.Join(sentences, " ")
}

// UnstaffedQueue warns that no one attends to a department's questions.
func UnstaffedQueue(x desk.UnstaffedQueue) string {
	if x.Waiting == 0 {
		return x.Name + " takes questions, but has no staff who can answer tickets. Add an operator to it, or archive it."
	}
	return fmt.Sprintf("%s has %s, but no staff who can answer tickets. Add an operator to it, or transfer its questions.",
		x.Name, Count(x.Waiting, "waiting question"))
}
