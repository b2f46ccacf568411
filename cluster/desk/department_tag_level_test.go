// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

// Nodes of the previous release apply the same commands, so its results must not change.
func TestStoredTagsByLevel(t *testing.T) {
	for level, want := range map[uint64][]string{16: {"overdue", "Endnote", "endnote"}, 17: {"fines", "Endnote"}} {
		s := newStoreAtLevel(t, level)
		s.do(lena, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}})
		ticket := s.do(node, &desk.AskQuestion{ID: "1", Department: "reference", Email: "bea@x.test", Question: "Fees?"}).Ticket

		s.do(lena, &desk.TagTicket{Ticket: ticket, Tags: []string{"overdue", "Endnote", "endnote"}})
		s.do(lena, &desk.RenameTag{Department: "reference", Was: "overdue", Now: "fines"})
		s.do(lena, &desk.AssignTicket{Ticket: ticket, Department: "digital"})

		s.view(node, func(r desk.Reader) {
			if got := must1(r.Ticket(ticket)).Tags; !slices.Equal(got, want) {
				t.Errorf("level %d: got tags %q, want %q", level, got, want)
			}
		})
	}
}
