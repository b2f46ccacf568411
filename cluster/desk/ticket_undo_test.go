// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"reflect"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const wrongAddress = "wrong@uni.test"

func (s *testStore) storedDraft(ticket uint64) (d *desk.Draft) {
	s.t.Helper()
	s.view(ana, func(r desk.Reader) { d = must1(r.Draft(ticket)) })
	return d
}

func (s *testStore) unsend(sent desk.Result) desk.Result {
	s.t.Helper()
	return s.do(ana, &desk.UndoReply{Ticket: sent.Ticket, Entry: sent.Entry})
}

func (s *testStore) assertRestored(want *desk.Ticket) {
	s.t.Helper()
	got := s.ticketNumber(want.Number)
	got.Entries = want.Entries
	got.Updated = want.Updated
	if !reflect.DeepEqual(got, want) {
		s.t.Errorf("ticket after Undo:\n got %+v\nwant %+v", got, want)
	}
}

func TestUndoRestoresTicketAndDraft(t *testing.T) {
	for name, prepare := range map[string]func(s *testStore, n uint64){
		"new": func(*testStore, uint64) {},
		"snoozed": func(s *testStore, n uint64) {
			s.do(ben, &desk.SnoozeTicket{Ticket: n, Until: s.Now().Add(time.Hour)})
		},
		"spam":        func(s *testStore, n uint64) { s.do(ben, &desk.MarkSpam{Ticket: n}) },
		"handed over": func(s *testStore, n uint64) { s.do(ana, &desk.AssignTicket{Ticket: n, To: "ben"}) },
		"answered":    func(s *testStore, n uint64) { s.do(ben, &desk.ReplyTicket{Ticket: n, Text: "Yes."}) },
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			n := s.receiveMail(miaAddress, desk.AuthPass, []string{"friend@patron.test"}).Ticket
			prepare(s, n)
			before := s.ticketNumber(n)

			to := []string{miaAddress, wrongAddress}
			options := desk.ReplyOptions{
				Files:  []string{s.upload(ana, "loans.pdf", 10)},
				Chosen: true,
				Cc:     to[1:],
				Quote:  desk.QuoteChoice{Omit: true},
				State:  desk.TicketClosed,
			}
			kept := s.do(ana, &desk.SaveDraft{Ticket: n, Text: "Attached.", To: to, Also: wrongAddress, Options: options})
			s.assertRefused(ana, &desk.SendDraft{Ticket: n}, desk.Conflict)
			s.do(ana, &desk.MarkTicketRead{Ticket: n, Named: to, Draft: kept.Seq})
			before.ReadMarks = s.ticketNumber(n).ReadMarks

			sent := s.do(ana, &desk.SendDraft{Ticket: n})
			if got := s.unsend(sent).Value; got != "" {
				t.Errorf("result = %q, want none", got)
			}
			s.assertRestored(before)
			if d := s.storedDraft(n); d.Text() != "Attached." || !slices.Equal(d.To, to) || !reflect.DeepEqual(d.Options, options) {
				t.Errorf("draft = %+v, want options %+v", d, options)
			}
			if got := s.attached(n, sent.Entry); len(got) != 0 {
				t.Errorf("the undone reply has files %q, want none", got)
			}
			s.assertRefused(ana, &desk.ResendEntry{Ticket: n, Entry: sent.Entry}, desk.Conflict)
		})
	}
}

func TestUndoKeepsLaterChanges(t *testing.T) {
	const friend = "friend@patron.test"
	for name, tc := range map[string]struct {
		change   func(s *testStore, n uint64)
		list     desk.TicketState
		assignee string
		cc       []string
	}{
		"patron writes": {func(s *testStore, n uint64) {
			s.receiveMail(miaAddress, desk.AuthPass, []string{friend}, tokenOfTicket(n))
		}, desk.TicketNew, "", []string{friend}},
		"assigned": {func(s *testStore, n uint64) {
			s.do(ben, &desk.AssignTicket{Ticket: n, To: "ben"})
		}, desk.TicketNew, "ben", nil},
		"snoozed": {func(s *testStore, n uint64) {
			s.do(ben, &desk.SnoozeTicket{Ticket: n, Until: s.Now().Add(time.Hour)})
		}, desk.ListSnoozed, "ana", nil},
		"answered": {func(s *testStore, n uint64) {
			s.do(ben, &desk.ReplyTicket{Ticket: n, Text: "No."})
		}, desk.TicketPending, "ana", nil},
		"Cc edited": {func(s *testStore, n uint64) {
			s.do(ben, &desk.SetTicketRequester{Ticket: n, Email: miaAddress, AddCc: []string{friend}})
		}, desk.TicketNew, "", []string{friend}},
		"merged": {func(s *testStore, n uint64) {
			s.do(ben, &desk.MergeTickets{Ticket: s.ingest(friend, "reference"), Into: n})
		}, desk.TicketOpen, "ana", nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newStoreAtLevel(t, desk.Level)
			n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
			sent := s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Yes.", Cc: []string{wrongAddress}})
			tc.change(s, n)

			result := s.unsend(sent).Value
			got := s.ticketNumber(n)
			if result != desk.UndonePartly || got.List() != tc.list || got.Assignee != tc.assignee || !slices.Equal(got.Cc, tc.cc) {
				t.Errorf("got %q, %s, %q, Cc %q, want partly, %s, %q, Cc %q", result, got.List(), got.Assignee, got.Cc, tc.list, tc.assignee, tc.cc)
			}
		})
	}
}

func TestUndoTwoRepliesInEitherOrder(t *testing.T) {
	for first := range 2 {
		s := newStoreAtLevel(t, desk.Level)
		n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
		before := s.ticketNumber(n)
		sent := []desk.Result{
			s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "One", Cc: []string{wrongAddress}}),
			s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Two", Cc: []string{serviceDesk}, State: desk.TicketClosed}),
		}

		s.unsend(sent[first])
		s.unsend(sent[1-first])
		s.assertRestored(before)
		if d := s.storedDraft(n); len(d.Lines) != 2 || len(d.To) != 0 {
			t.Errorf("draft = %+v, want both texts and no recipients", d)
		}
	}
}

func TestUndoRemovesANewForward(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	before := s.ticketNumber(n)
	sent := s.forwardAll(n)

	s.unsend(sent)
	s.assertRestored(before)
	s.assertRefused(ana, &desk.ReplyTicket{Ticket: sent.Ticket, Text: "Hello"}, desk.Ended)
	if f := s.storedDraft(n).Forward; f.To != serviceDesk || f.Text != "Can you check?" || f.Subject == "" || len(f.Include) != 2 {
		t.Errorf("form = %+v, want it as it was sent", f)
	}
}

func TestUndoRemovesTheCcOfANewTicket(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.do(ana, &desk.OpenTicket{Department: "reference", Email: miaAddress, Text: "May I?", Answer: "Yes.", Cc: []string{wrongAddress}}).Ticket

	s.unsend(desk.Result{Ticket: n, Entry: s.ticketNumber(n).Entries})
	if s.ticketNumber(n).HasParticipant(wrongAddress) || s.storedDraft(n).Also != wrongAddress {
		t.Errorf("Cc = %q, want the address only in the draft", s.ticketNumber(n).Cc)
	}
}

func TestDraftFilesLastAsLongAsTheDraft(t *testing.T) {
	s := newStoreAtLevel(t, desk.Level)
	n := s.receiveMail(miaAddress, desk.AuthPass, nil).Ticket
	file := s.upload(ana, "article.pdf", 10)
	assertGone := func(want bool) {
		t.Helper()
		s.expireAfterDays(3)
		s.view(ana, func(r desk.Reader) {
			if got := must1(r.File(file)).Gone(); got != want {
				t.Errorf("file deleted = %v, want %v", got, want)
			}
		})
	}

	s.do(ana, &desk.AddToDraft{Ticket: n, Files: []string{file}})
	assertGone(false)
	s.do(ana, &desk.DiscardDraft{Ticket: n})
	assertGone(true)
}
