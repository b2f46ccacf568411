// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// deliver sends the mail of an answer, and returns its number.
func (s *testStore) deliver(answer desk.Result) uint64 {
	s.t.Helper()
	s.mail++
	id := s.do(node, &desk.ComposeMail{
		Ticket:    answer.Ticket,
		Entry:     answer.Entry,
		MessageID: fmt.Sprintf("<%d@desk.test>", s.mail),
		From:      "help@desk.test",
		Body:      []byte("x"),
	}).Mail

	must(s.t, s.Advance(5*time.Minute))
	s.do(node, &desk.ClaimMail{ID: id, Term: s.Term})
	s.do(node, &desk.MailSent{ID: id, Term: s.Term})
	return id
}

// TestBounceToTheReplyAddress: a bounce that identifies only the ticket, and none of its emails, resumes
// the patron's original wait.
func TestBounceToTheReplyAddress(t *testing.T) {
	bea := "bea@patron.test"
	col := "col@patron.test"
	for name, tc := range map[string]struct {
		by      desk.MailCandidate
		reports []desk.MailReport
		want    []string
	}{
		"it names the address":       {desk.MailCandidate{Kind: desk.ByToken}, []desk.MailReport{{Address: bea, Hard: true}}, []string{"+" + bea + "?", "+" + col}},
		"it names nobody":            {desk.MailCandidate{Kind: desk.ByToken}, nil, []string{"+" + bea + "?", "+" + col}},
		"it names where she went":    {desk.MailCandidate{Kind: desk.ByToken}, []desk.MailReport{{Address: "bea@home.test"}}, []string{"+" + bea + "?", "+" + col}},
		"it quotes the reference":    {desk.MailCandidate{Kind: desk.ByRef}, nil, []string{"+" + bea + "?", "+" + col}},
		"anybody can write a number": {desk.MailCandidate{Kind: desk.BySubject}, nil, []string{"+" + bea, "+" + col}},
		"it is about staff's mail":   {desk.MailCandidate{Kind: desk.ByToken, Staff: true}, nil, []string{"+" + bea, "+" + col}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			asked := s.Now()
			n := s.receiveMail(bea, desk.AuthPass, []string{col}).Ticket
			s.deliver(s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes.", State: desk.TicketClosed}))
			tc.by.Ticket = n

			s.do(node, &desk.IngestMail{
				Group:      "help",
				Department: "reference",
				DedupeKey:  "bounce",
				From:       "mailer-daemon@patron.test",
				Kind:       desk.MailBounce,
				Auth:       desk.AuthNone,
				Candidates: []desk.MailCandidate{tc.by},
				Reports:    tc.reports,
			})

			s.expectPeople(n, tc.want...)
			s.view(ana, func(r desk.Reader) {
				k := must1(r.Ticket(n))
				if waits := tc.want[0] == "+"+bea+"?"; waits != (k.State == desk.TicketOpen && k.WaitingSince == asked) {
					t.Errorf("the ticket is %s, and has waited since %d", k.State, k.WaitingSince)
				}

				hard := len(tc.reports) > 0 && tc.reports[0].Hard
				if got := slices.Contains(k.Failed, bea); got != hard {
					t.Errorf("address marked as undeliverable: got %v, want %v", got, hard)
				}
			})
		})
	}
}
