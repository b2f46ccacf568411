// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"slices"

	"refdesk/cluster/desk"
)

// LinkedTickets returns the separate tickets that are linked to t or to one merged into it, if the reader
// may see them.
func LinkedTickets(rd desk.Reader, t *desk.Ticket) (linked []*desk.Ticket) {
	numbers := slices.Clone(t.Links)
	for _, n := range t.Parts {
		if part, err := rd.UnmergedTicket(n); err == nil {
			numbers = append(numbers, part.Links...)
		}
	}

	seen := map[uint64]bool{t.Number: true}
	for _, n := range numbers {
		if other, err := rd.Ticket(n); err == nil && !seen[other.Number] && !other.Erased() {
			seen[other.Number] = true
			linked = append(linked, other)
		}
	}
	return linked
}
