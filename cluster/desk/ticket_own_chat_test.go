// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

// TestChatTicketIsAssignedToChatOwner: unless it goes to another department, or a colleague creates it.
func TestChatTicketIsAssignedToChatOwner(t *testing.T) {
	s := newTestStore(t)
	must(t, s.Connect("ana"))
	for i, tc := range []struct {
		by         desk.Actor
		department string
		want       string
	}{{ana, "", "ana"}, {ana, "digital", ""}, {lena, "", ""}} {
		token := string(rune('a' + i))
		chat := s.do(desk.PatronActor(token), &desk.OpenChat{
			ID: token, Department: "reference", Question: "How?", Email: token + "@patron.test", Node: "n0",
		}).Chat

		s.do(ana, &desk.ClaimChat{Chat: chat})
		n := s.do(tc.by, &desk.OpenTicket{Chat: chat, Department: tc.department}).Ticket
		s.view(node, func(r desk.Reader) {
			if k, err := r.Ticket(n); err != nil || k.Assignee != tc.want {
				t.Errorf("case %d: it is with %q, %v", i, k.Assignee, err)
			}
		})
	}
}
