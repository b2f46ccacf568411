// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"

	"refdesk/cluster/desk"
)

func TestUndoContactPatronEmail(t *testing.T) {
	patron := desk.PatronActor("token")
	nothing := func(*testStore) {}
	claim := func(s *testStore) { s.do(ana, &desk.ClaimChat{Chat: 1}) }
	answerUnseen := func(s *testStore) {
		claim(s)
		s.do(ana, &desk.PostChatMessage{Chat: 1, ID: "a", Kind: desk.TextMessage, Text: "Are you there?"})
	}
	closeChat := func(s *testStore) { s.do(ana, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}, Force: true}) }
	giveAddress := func(s *testStore) { s.do(patron, &desk.SetContact{Chat: 1, Email: "mia@patron.test"}) }

	for name, tc := range map[string]struct {
		before, between func(*testStore)
		want            desk.ChatState
	}{
		"missed":                   {nothing, nothing, desk.Missed},
		"claimed":                  {claim, nothing, desk.Claimed},
		"closed before":            {func(s *testStore) { answerUnseen(s); closeChat(s) }, nothing, desk.Missed},
		"closed in between":        {answerUnseen, closeChat, desk.Missed},
		"address given in between": {nothing, giveAddress, desk.Ticketed},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			must(t, s.Connect("ana"))
			s.do(patron, &desk.OpenChat{ID: "1", Department: "reference", Name: "Mia", Question: "My fines?", Node: "n0"})
			s.do(patron, &desk.LeaveChat{Chat: 1})
			s.do(patron, &desk.DetachPatron{Chat: 1, Node: "n0"})
			tc.before(s)

			reach := &desk.ContactPatron{Chat: 1, Name: "Mia", Email: "namesake@patron.test"}
			sent := s.do(ana, reach)
			tc.between(s)
			s.do(ana, &desk.UndoReply{Ticket: sent.Ticket, Entry: sent.Entry})

			s.view(ana, func(r desk.Reader) {
				chat, err := r.Chat(1)
				must(t, err)
				ticket, err := r.Ticket(sent.Ticket)
				must(t, err)
				if chat.List() != tc.want || ticket.State != desk.TicketClosed {
					t.Errorf("got chat %s and ticket %s, want %s and closed", chat.List(), ticket.State, tc.want)
				}
				if d, _ := r.Draft(sent.Ticket); d != nil {
					t.Errorf("got draft %+v, want none", d)
				}
			})

			if tc.want == desk.Ticketed {
				s.assertRefused(ana, reach, desk.NotAllowed)
				return
			}
			for range 3 { // cancelled emails do not count towards the daily limit
				sent = s.do(ana, reach)
				s.do(ana, &desk.UndoReply{Ticket: sent.Ticket, Entry: sent.Entry})
			}
		})
	}
}
