// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

// TestResendEntry: a resent email goes to its original recipients, even after a merge. An address that
// has since been corrected replaces the old one.
func TestResendEntry(t *testing.T) {
	bea := "bea@patron.test"
	col := "col@patron.test"
	dee := "dee@patron.test"
	for name, tc := range map[string]struct {
		into   string         // whose ticket it is merged into; "" = it isn't
		change []desk.Command // to the ticket that goes on
		want   []string
	}{
		"nothing was changed":              {"", nil, []string{bea, dee}},
		"the address was corrected":        {"", []desk.Command{&desk.SetTicketRequester{Email: "bea@home.test"}}, []string{"bea@home.test", dee}},
		"somebody was added since":         {"", []desk.Command{&desk.SetTicketRequester{AddCc: []string{col}}}, []string{bea, dee}},
		"merged into somebody else's":      {col, nil, []string{bea, dee}},
		"merged, and theirs was corrected": {col, []desk.Command{&desk.SetTicketRequester{Email: "col@home.test"}}, []string{bea, dee}},
		"merged into one of her own":       {bea, nil, []string{bea, dee}},
		"corrected after that merge":       {bea, []desk.Command{&desk.SetTicketRequester{Email: "bea@home.test"}}, []string{"bea@home.test", dee}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			s.Term = 7
			n := s.ingest(bea, "reference")
			e := s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes", Cc: []string{dee}}).Entry
			node := desk.NodeActor("n0")

			mail := s.do(node, &desk.ComposeMail{
				Ticket:    n,
				Entry:     e,
				MessageID: "<1@x>",
				From:      "help@x.test",
				Body:      []byte("x"),
			}).Mail

			must(t, s.Advance(time.Hour))
			s.do(node, &desk.ClaimMail{ID: mail, Term: 7})
			s.do(node, &desk.MailFailed{ID: mail, Term: 7, Why: "no"})
			on := n
			if tc.into != "" {
				on = s.ingest(tc.into, "reference")
				s.do(ana, &desk.MergeTickets{Ticket: n, Into: on})
			}

			for _, c := range tc.change {
				x := *c.(*desk.SetTicketRequester)
				x.Ticket = on
				s.do(ana, &x)
			}

			s.do(ana, &desk.ResendEntry{Ticket: n, Entry: e})
			s.view(ana, func(r desk.Reader) {
				all, err := r.Entries(n, e-1, 1)
				must(t, err)
				if !slices.Equal(all[0].Recipients, tc.want) || all[0].Mail != desk.OutToCompose {
					t.Errorf("%s to %q, want %q", all[0].Mail, all[0].Recipients, tc.want)
				}
			})
		})
	}
}
