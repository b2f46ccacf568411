// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const day = 24 * time.Hour

// expectOn checks which tickets are on a list; "" = those that wait for the library.
func (s *testStore) expectOn(list desk.TicketState, want ...uint64) {
	s.t.Helper()
	s.view(ana, func(r desk.Reader) {
		if got := numbers(r.Tickets(desk.TicketFilter{State: list, Waiting: list == ""})); !slices.Equal(got, want) {
			s.t.Errorf("on the list %q are %v, want %v", list, got, want)
		}
	})
}

// TestSnoozeTicket: a snoozed ticket is on its own list until the snooze ends or its patron writes.
func TestSnoozeTicket(t *testing.T) {
	s := newTestStore(t)
	n := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	for _, until := range []desk.Time{s.Now(), s.Now().Add(400 * day)} {
		s.assertRefused(ana, &desk.SnoozeTicket{Ticket: n, Until: until}, desk.Invalid)
	}
	putOff := func() {
		t.Helper()
		s.do(ana, &desk.SnoozeTicket{Ticket: n, Until: s.Now().Add(3 * day)})
		s.expectOn("")
		s.expectOn(desk.ListSnoozed, n)
	}
	ticket := func() (k *desk.Ticket) {
		s.view(ana, func(r desk.Reader) { k = must1(r.Ticket(n)) })
		return k
	}
	putOff()
	must(t, s.Advance(2*day))
	s.expectOn("")
	must(t, s.Advance(day))
	s.expectOn("", n)
	s.expectOn(desk.ListSnoozed)
	if k := ticket(); !k.Back || k.Assignee != "ana" || k.UnreadFor("ana") == 0 {
		t.Errorf("it came back to %q, marked: %v, with %d unread", k.Assignee, k.Back, k.UnreadFor("ana"))
	}

	putOff()
	s.receiveMail("bea@patron.test", desk.AuthPass, nil, desk.MailCandidate{Kind: desk.ByToken, Ticket: n})
	s.expectOn("", n)
	entries := ticket().Entries
	must(t, s.Advance(4*day))
	if ticket().Entries != entries {
		t.Error("it came back once more on its old day")
	}

	// A pending ticket reopens too, because staff wanted to follow it up.
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Which one?"})
	putOff()
	must(t, s.Advance(3*day))
	s.expectOn("", n)
	s.do(ana, &desk.ReplyTicket{Ticket: n, Text: "Did you find it?"})
	if ticket().Back {
		t.Error("it is still marked as back after the answer")
	}
	putOff()
	s.do(ana, &desk.SnoozeTicket{Ticket: n})
	s.expectOn(desk.ListSnoozed)
}

// TestSnoozedThenMerged: a patron who is waiting in a snoozed ticket is listed after a merge, and also
// after the unmerge if the snooze has run out.
func TestSnoozedThenMerged(t *testing.T) {
	s := newTestStore(t)
	a := s.receiveMail("bea@patron.test", desk.AuthPass, nil).Ticket
	b := s.receiveMail("col@patron.test", desk.AuthPass, nil).Ticket
	s.do(ana, &desk.SnoozeTicket{Ticket: a, Until: s.Now().Add(day)})
	s.do(ana, &desk.SnoozeTicket{Ticket: b, Until: s.Now().Add(3 * day)})
	s.do(ana, &desk.MergeTickets{Ticket: a, Into: b})
	s.expectOn("", b)
	must(t, s.Advance(2*day))
	s.do(ana, &desk.UnmergeTicket{Ticket: a})
	s.expectOn("", a)
	s.expectOn(desk.ListSnoozed, b)
}
