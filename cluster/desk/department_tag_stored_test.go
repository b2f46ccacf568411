// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"

	"refdesk/cluster/desk"
)

func TestMovedTicketStoresDistinctCurrentTags(t *testing.T) {
	want := []string{"fines", "Endnote"}
	s := newStoreAtLevel(t, desk.Level)
	s.do(lena, &desk.SetDepartment{Department: desk.Department{ID: "reference", Name: "Reference", Default: true}})
	ticket := s.do(node, &desk.AskQuestion{ID: "1", Department: "reference", Email: "bea@x.test", Question: "Fees?"}).Ticket

	s.do(lena, &desk.TagTicket{Ticket: ticket, Tags: []string{"overdue", "Endnote", "endnote"}})
	s.do(lena, &desk.RenameTag{Department: "reference", Was: "overdue", Now: "fines"})
	s.do(lena, &desk.AssignTicket{Ticket: ticket, Department: "digital"})

	s.view(node, func(r desk.Reader) {
		if got := must1(r.Ticket(ticket)).Tags; !slices.Equal(got, want) {
			t.Errorf("got tags %q, want %q", got, want)
		}
	})
}
