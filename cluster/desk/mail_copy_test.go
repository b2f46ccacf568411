// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// TestCopiesAreOneTicket ingests two emails and checks whether they count as one question.
func TestCopiesAreOneTicket(t *testing.T) {
	first := desk.IngestMail{
		Group:     "reference",
		MessageID: "<a@x>",
		From:      "bea@patron.test",
		FromName:  "Bea",
		Subject:   "Renewals",
		Text:      "How do I renew?",
		Kind:      desk.MailHuman,
		Auth:      desk.AuthPass,
	}

	again := first // through another program, or typed into a form twice
	again.MessageID = "<b@x>"
	with := func(x desk.IngestMail, change func(*desk.IngestMail)) desk.IngestMail {
		change(&x)
		return x
	}

	for name, tc := range map[string]struct {
		first, second desk.IngestMail
		one           bool
	}{
		"to two addresses":            {first, with(first, func(x *desk.IngestMail) { x.Group = "digital" }), true},
		"again, to another address":   {first, with(again, func(x *desk.IngestMail) { x.Group = "digital" }), false},
		"sent twice":                  {first, again, true},
		"directly, then over a list":  {first, with(first, func(x *desk.IngestMail) { x.Text += "\n____\nThe list"; x.Kind = desk.MailList; x.From = "all@x" }), true},
		"over a list, then directly":  {with(first, func(x *desk.IngestMail) { x.Text += "\n____\nThe list"; x.Kind = desk.MailList }), first, true},
		"forwarded badly, then again": {with(first, func(x *desk.IngestMail) { x.Auth = desk.AuthFail }), with(first, func(x *desk.IngestMail) { x.Group = "digital" }), true},

		"a program that knows one Message-ID": {first, with(first, func(x *desk.IngestMail) { x.Text = "My reader is broken." }), false},
		"another question, the same words":    {first, with(again, func(x *desk.IngestMail) { x.Subject = "Renewing “Emma”" }), false},
		"the same words, another file":        {first, with(again, func(x *desk.IngestMail) { x.Files = []desk.MailFile{{Name: "a.pdf", Size: 1}} }), false},
		"somebody else at the address":        {first, with(again, func(x *desk.IngestMail) { x.FromName = "Col" }), false},
		"somebody else":                       {first, with(again, func(x *desk.IngestMail) { x.From = "col@patron.test" }), false},
		"a form that writes for everybody": {
			with(first, func(x *desk.IngestMail) { x.PassedOn = true }), with(again, func(x *desk.IngestMail) { x.PassedOn = true }), false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestStore(t)
			var got [2]desk.Result
			for i, x := range []desk.IngestMail{tc.first, tc.second} {
				x.Department, x.BodyHash, x.DedupeKey = x.Group, strings.ReplaceAll(x.Text, "\n", " "), fmt.Sprint(i)
				got[i] = s.do(node, &x)
			}

			if one := got[0].Ticket == got[1].Ticket; one != tc.one {
				t.Errorf("they are in the tickets %d and %d", got[0].Ticket, got[1].Ticket)
			}

			s.view(node, func(r desk.Reader) {
				if k := must1(r.Ticket(got[1].Ticket)); len(k.Waiting) != 1 {
					t.Errorf("%d wait in ticket %d", len(k.Waiting), k.Number)
				}
			})
		})
	}
}

// TestRepeatedQuestion: repeating a closed question opens a new ticket, and the same short reply in two
// threads is not a duplicate.
func TestRepeatedQuestion(t *testing.T) {
	s := newTestStore(t)
	ask := func(group, text string, about ...desk.MailCandidate) uint64 {
		t.Helper()
		s.mail++
		return s.do(node, &desk.IngestMail{
			Group:      group,
			Department: group,
			DedupeKey:  fmt.Sprint(s.mail),
			MessageID:  fmt.Sprintf("<%d@x>", s.mail),
			From:       "bea@patron.test",
			Text:       text,
			BodyHash:   text,
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			Candidates: about,
		}).Ticket
	}

	one := ask("reference", "How do I renew?")
	two := ask("digital", "My reader is broken.")
	for _, n := range []uint64{one, two} {
		if got := ask("reference", "Yes, please.", desk.MailCandidate{Kind: desk.ByToken, Ticket: n}); got != n {
			t.Errorf("the answer in ticket %d is in %d", n, got)
		}
	}

	s.do(ana, &desk.SetTicketState{Ticket: one, State: desk.TicketClosed, NoAnswer: true})
	three := ask("digital", "How do I renew?")
	if three == one {
		t.Error("a question that was closed swallows the same one")
	}

	s.view(node, func(r desk.Reader) {
		if got := numbers(r.OtherOpenTickets(must1(r.Ticket(one)))); len(got) != 2 {
			t.Errorf("also open: %v, want %v", got, []uint64{three, two})
		}
	})
}

// A more trustworthy copy admits a held email. If the ticket is at its participant limit, the copy is
// still stored, and the email stays held.
func TestCopyOfHeldMailInAFullTicket(t *testing.T) {
	s := newTestStore(t)
	mail := desk.IngestMail{
		Group:      "reference",
		Department: "reference",
		Subject:    "Renewals",
		Kind:       desk.MailHuman,
		Auth:       desk.AuthPass,
	}
	first := mail
	first.From = "bea@patron.test"
	first.MessageID = "<a@x>"
	first.DedupeKey = "1"
	first.Text = "How do we renew?"
	for i := range desk.MaxCc {
		first.Cc = append(first.Cc, fmt.Sprintf("pupil%d@patron.test", i))
	}
	ticket := s.do(node, &first).Ticket

	doubted := mail
	doubted.From = "col@patron.test"
	doubted.MessageID = "<b@x>"
	doubted.DedupeKey = "2"
	doubted.Text = "And mine?"
	doubted.Candidates = []desk.MailCandidate{{Ticket: ticket, Kind: desk.ByToken}}
	doubted.Auth = desk.AuthFail
	entry := s.do(node, &doubted).Entry
	proven := doubted
	proven.DedupeKey = "3"
	proven.Auth = desk.AuthPass
	if result := s.do(node, &proven); result.Value != "variant" {
		t.Errorf("the copy is taken as %q", result.Value)
	}
	s.view(node, func(r desk.Reader) {
		if e := must1(r.Entry(ticket, entry)); e.Held != desk.HeldUnverified {
			t.Errorf("the mail is held as %q", e.Held)
		}
	})
}

func TestSameMessageIDWithAnotherSubjectIsNoCopy(t *testing.T) {
	s := newTestStore(t)
	var last desk.Result
	for _, subject := range []string{"Scan 1", "Scan 2"} {
		last = s.do(node, &desk.IngestMail{
			Group: "reference", Department: "reference", Addressees: []string{"digital"}, DedupeKey: subject, MessageID: "<a@x>",
			From: "bea@patron.test", Subject: subject, Text: "Attached", Kind: desk.MailHuman, Auth: desk.AuthPass, Silent: true,
		})
	}

	s.view(node, func(r desk.Reader) {
		if entries := must1(r.Ticket(last.Ticket)).Entries; last.Ticket != 2 || entries != 2 {
			t.Errorf("got ticket %d with %d entries, want ticket 2 with 2", last.Ticket, entries)
		}
	})
}

// BenchmarkMailToOtherDepartment ingests a question and its tagged copy, with a short and a long subject.
func BenchmarkMailToOtherDepartment(b *testing.B) {
	for _, tags := range []int{1, 150} {
		b.Run(fmt.Sprint(tags, " tags"), func(b *testing.B) {
			s := desktest.NewCurrentStore()
			if err := s.Library(); err != nil {
				b.Fatal(err)
			}

			n := 0
			subject := strings.Repeat("Re: ", tags) + "Maps"
			for b.Loop() {
				n++
				for _, department := range []string{"reference", "digital"} {
					_, err := s.Do(b.Context(), desk.Request{Actor: node, Command: &desk.IngestMail{
						Group: department, Department: department, DedupeKey: fmt.Sprint(n), MessageID: fmt.Sprintf("<%d@x>", n),
						From: fmt.Sprintf("p%d@patron.test", n), Subject: "[" + department + "] " + subject, Text: "Hi",
						Kind: desk.MailHuman, Auth: desk.AuthPass, Silent: true,
					}})
					if err != nil {
						b.Fatal(err)
					}
				}
			}
		})
	}
}
