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
