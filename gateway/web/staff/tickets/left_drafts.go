// SPDX-License-Identifier: Apache-2.0

package tickets

import (
	"refdesk/cluster/desk"
	"refdesk/gateway/stafftext"
)

// leftDrafts names the colleagues, other than the assignee, who have a draft in a ticket that needs work.
func leftDrafts(rd desk.Reader, t *desk.Ticket) (names []string) {
	if t.State == desk.TicketPending || t.State == desk.TicketClosed {
		return nil
	}

	for _, account := range rd.DraftAuthors(t.Number) {
		if account != t.Assignee {
			names = append(names, stafftext.PublicNames(rd)(account))
		}
	}
	return names
}
