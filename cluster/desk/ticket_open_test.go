// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestOpenTicketWithReply creates tickets with a first reply. The patron gets only that reply, and the
// ticket is assigned to its creator unless they leave it to the department.
func TestOpenTicketWithReply(t *testing.T) {
	for _, c := range []struct {
		rule   string
		open   desk.OpenTicket
		email  string // that the chat has
		whose  string
		mails  []desk.MailPurpose
		answer error
	}{
		{"by hand", desk.OpenTicket{
			Department: "reference",
			Text:       "Scans?",
			Email:      "mia@example.org",
			Answer:     "On the first floor.",
			For:        desk.ForCreator,
		}, "", "ana", []desk.MailPurpose{desk.MailAnswer}, nil},
		{"by hand, for others", desk.OpenTicket{
			Department: "reference",
			Text:       "Scans?",
			Email:      "mia@example.org",
			For:        desk.ForDepartment,
		}, "", "", []desk.MailPurpose{desk.MailAck}, nil},
		{"by hand, without an address", desk.OpenTicket{
			Department: "reference",
			Text:       "Scans?",
			Answer:     "On the first floor.",
		}, "", "", nil, &desk.Error{Code: desk.NeedsEmail}},
		{"of a chat", desk.OpenTicket{
			Chat:   1,
			Answer: "On the first floor.",
			For:    desk.ForCreator,
		}, "mia@example.org", "ana", []desk.MailPurpose{desk.MailAnswer}, nil},
		{"of a chat, for others", desk.OpenTicket{Chat: 1, For: desk.ForDepartment}, "mia@example.org", "", []desk.MailPurpose{desk.MailAck}, nil},
		{"of a chat, without an address", desk.OpenTicket{Chat: 1, Answer: "On the first floor."}, "", "", nil, &desk.Error{Code: desk.NeedsEmail}},
	} {
		t.Run(c.rule, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			must(t, s.Library())
			must(t, s.Connect("ana"))
			ana := desk.StaffActor("ana", "x")

			_, err := do(t, s, desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
				ID:         "1",
				Department: "reference",
				Question:   "Scans?",
				Email:      c.email,
				Node:       "n0",
			}})

			must(t, err)
			_, err = do(t, s, desk.Request{Actor: ana, Command: &desk.ClaimChat{Chat: 1}})
			must(t, err)
			result, err := do(t, s, desk.Request{Actor: ana, Command: &c.open})
			if !errors.Is(err, c.answer) {
				t.Fatalf("%v, want %v", err, c.answer)
			}

			var all []*desk.Ticket
			must(t, s.View(t.Context(), ana, func(r desk.Reader) (err error) {
				all = r.Tickets(desk.TicketFilter{})
				if c.answer != nil {
					return nil
				}

				ticket, err := r.Ticket(result.Ticket)
				if err == nil && ticket.Assignee != c.whose {
					t.Errorf("it is %q's, want %q", ticket.Assignee, c.whose)
				}

				entries, errEntries := r.Entries(result.Ticket, 0, 0)
				var mails []desk.MailPurpose
				for _, e := range entries {
					if e.Purpose != "" {
						mails = append(mails, e.Purpose)
					}
				}

				if !slices.Equal(mails, c.mails) {
					t.Errorf("the patron gets %v, want %v", mails, c.mails)
				}
				return errors.Join(err, errEntries)
			}))

			if c.answer != nil && len(all) > 0 {
				t.Error(fmt.Sprint("a ticket was made all the same: ", all[0].Subject))
			}
		})
	}
}
