// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestFailedCcKeepsPatronAnswered(t *testing.T) {
	const patron, cc = "bea@patron.test", "dee@patron.test"
	bounce := func(address string) desk.Command {
		return &desk.IngestMail{
			Group: "reference", Mailbox: "INBOX", Department: "reference", DedupeKey: "dsn", BodyHash: "dsn",
			From: "daemon@patron.test", Kind: desk.MailBounce, Auth: desk.AuthPass,
			Reports:    []desk.MailReport{{Address: address, Status: "5.1.1", Hard: true}},
			Candidates: []desk.MailCandidate{{Kind: desk.ByReport, Mail: 1}},
		}
	}
	sent := func(refused ...string) desk.Command { return &desk.MailSent{ID: 1, Term: 7, Refused: refused} }
	claim := &desk.ClaimMail{ID: 1, Term: 7}
	deferCc := &desk.MailDeferred{ID: 1, Term: 7, To: []string{cc}}

	for name, tc := range map[string]struct {
		commands []desk.Command
		waits    bool
	}{
		"Cc refused":                 {[]desk.Command{sent(cc)}, false},
		"Cc bounced":                 {[]desk.Command{sent(), bounce("Dee@Patron.test")}, false},
		"Cc deferred, then failed":   {[]desk.Command{deferCc, claim, &desk.MailFailed{ID: 1, Term: 7, Why: "no"}}, false},
		"patron refused":             {[]desk.Command{sent(patron)}, true},
		"Cc refused, patron bounced": {[]desk.Command{sent(cc), bounce(patron)}, true},
		"unknown address bounced":    {[]desk.Command{sent(), bounce("bea@home.test")}, true},
		"bounce without address":     {[]desk.Command{deferCc, claim, sent(), bounce("")}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			s.Term = 7
			node := desk.NodeActor("n0")
			n := s.ingest(patron, "reference")
			entry := s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes", Cc: []string{cc}}).Entry
			s.do(node, &desk.ComposeMail{Ticket: n, Entry: entry, MessageID: "<1@x>", From: "help@x.test", Body: []byte("x")})
			must(t, s.Advance(time.Hour))
			s.do(node, claim)
			for _, c := range tc.commands {
				s.do(node, c)
			}

			s.view(ana, func(r desk.Reader) {
				ticket, err := r.Ticket(n)
				must(t, err)
				reply, err := r.Entry(n, entry)
				must(t, err)

				if got := len(r.ReplyWaits(ticket)) > 0; got != tc.waits {
					t.Errorf("patron waits: got %v, want %v", got, tc.waits)
				}
				if !tc.waits && (ticket.State != desk.TicketPending || reply.Mail != desk.OutSent) {
					t.Errorf("got ticket %s and reply %s, want pending and sent", ticket.State, reply.Mail)
				}
				if len(r.EntriesSince(ticket, reply.Seq)) == 0 || ticket.UnreadFor("ana") == 0 {
					t.Error("got no unread entry, want one about the failure")
				}
			})
		})
	}
}
