// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// A patron's open tickets can be closed together and restored. A ticket with the same address but
// another name shows that name.
func TestCloseAllTicketsOfPatron(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.OpenTicket("Where is room 3?", "mia@example.org")
	b := l.OpenTicket("And room 4?", "mia@example.org")
	ana := l.As("ana")
	p := ana.Get(stafftest.TicketURL(a))
	p.AssertContains(t, http.StatusOK, "Also open from this address", "And room 4?", "Close this and selected without reply")
	list := ana.PostAndFollow("/tickets/close", "key", "never-mind-01", "seen", p.Value("seen"), "no-answer", "1", "ticket", stafftest.Decimal(a), "ticket", stafftest.Decimal(b))
	list.AssertContains(t, http.StatusOK, "2 tickets closed.")
	if got := l.TicketStates(a, b); !slices.Equal(got, []desk.TicketState{desk.TicketClosed, desk.TicketClosed}) {
		t.Errorf("states = %v, want both closed", got)
	}
	ana.PostAndFollow("/tickets/restore", "key", "never-mind-02", "undo", list.Value("undo")).AssertContains(t, http.StatusOK, "2 tickets restored.")
	ana.Get(stafftest.TicketURL(a)).AssertContains(t, http.StatusOK, "“No reply needed” was undone.")

	l.Do("ana", &desk.SetTicketRequester{Ticket: a, Name: "Mia"})
	l.Do("ana", &desk.SetTicketRequester{Ticket: b, Name: "Tom"})
	ana.Get(stafftest.TicketURL(a)).AssertContains(t, http.StatusOK, "from Tom")
}

// Another ticket from the same patron is preselected for closing only after it has been read.
func TestCloseAllSkipsUnreadTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	a := l.IngestPatronMail("1", "May I renew?")
	b := l.IngestPatronMail("2", "Is room 3 free?")
	ana := l.As("ana")
	ticked := func() bool {
		return strings.Contains(ana.Get(stafftest.TicketURL(a)).Body, `name="ticket" value="`+stafftest.Decimal(b)+`" checked`)
	}

	ana.Get(stafftest.TicketURL(a)).AssertContains(t, http.StatusOK, "not read yet")
	if ticked() {
		t.Error("an unread ticket is preselected")
	}

	ana.Get(stafftest.TicketURL(b))
	if !ticked() {
		t.Error("a read ticket is not preselected")
	}
}

// listsTicket reports whether a list of tickets has one with a subject.
func listsTicket(v *stafftest.Visitor, list, subject string) bool {
	return strings.Contains(v.Get("/tickets?state="+list).Text(), subject)
}

// Tickets can be snoozed and unsnoozed singly or in bulk. The test clock starts on Monday, 7
// September.
func TestSnooze(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Has my book arrived?")
	m := l.OpenTicket("Poster", "b@example.org")
	ana := l.As("ana")
	at := stafftest.TicketURL(n)
	ana.Get(at).AssertContains(t, http.StatusOK, "Tomorrow 8 Sep Thursday 10 Sep Monday 14 Sep In two weeks 21 Sep")
	ana.PostAndFollow(at+"/postpone", "key", "later-0001", "until", "yesterday").AssertContains(t, http.StatusOK, "choose a day")
	ana.PostAndFollow(at+"/postpone", "key", "later-0002", "until", "2026-09-10").
		AssertContains(t, http.StatusOK, "Snoozed until Thursday, 10 September", "Snoozed until 10 Sep 07:00", "Snoozed by Ana Lima.")
	if listsTicket(ana, "", "A question") || !listsTicket(ana, "postponed", "A question") {
		t.Error("the snoozed ticket is on the wrong list")
	}
	ana.PostAndFollow(at+"/postpone", "key", "later-0003", "date", "2026-09-12").AssertContains(t, http.StatusOK, "Snoozed until Monday, 14 September") // closed on Saturdays
	ana.PostAndFollow(at+"/postpone", "key", "later-0004", "back-now", "1").AssertContains(t, http.StatusOK, "Ticket unsnoozed.")

	ana.PostAndFollow(at+"/postpone", "key", "later-0007", "until", "2026-09-10")
	ana.PostAndFollow("/tickets/postpone", "key", "later-0008", "back-now", "1", "ticket", stafftest.Decimal(n)).AssertContains(t, http.StatusOK, "1 ticket unsnoozed.", "A question")
	list := ana.PostAndFollow("/tickets/postpone", "key", "later-0005", "until", "2026-09-08", "ticket", stafftest.Decimal(n), "ticket", stafftest.Decimal(m))
	list.AssertContains(t, http.StatusOK, "2 tickets snoozed. Undo", "Snoozed 2")
	ana.PostAndFollow("/tickets/restore", "key", "later-0006", "undo", list.Value("undo")).AssertContains(t, http.StatusOK, "2 tickets restored.", "A question", "Poster")
}

// Tickets can be marked as spam and restored, singly or in bulk.
func TestSpamButtons(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Buy now!")
	m := l.OpenTicket("Poster", "b@example.org")
	ana := l.As("ana")
	at := stafftest.TicketURL(n)
	ana.PostAndFollow(at+"/spam", "key", "spam-00001").AssertContains(t, http.StatusOK, "Marked as spam. New email to this department from", "is filed here too.", "Not spam")
	if listsTicket(ana, "", "A question") || !listsTicket(ana, "spam", "A question") {
		t.Error("spam is on the wrong list")
	}
	if next := l.IngestPatronMail("2", "Buy more!"); next != n {
		t.Errorf("the sender's next email went to ticket %d, want the spam ticket", next)
	}

	ana.Get("/tickets").AssertContains(t, http.StatusOK, "Spam 1 1 new")
	ana.PostAndFollow("/tickets/spam", "key", "spam-00002", "not", "1", "back", "/tickets?state=spam", "ticket", stafftest.Decimal(n)).
		AssertContains(t, http.StatusOK, "1 ticket marked as not spam.", "All open 2")
	list := ana.PostAndFollow("/tickets/spam", "key", "spam-00003", "ticket", stafftest.Decimal(n), "ticket", stafftest.Decimal(m))
	list.AssertContains(t, http.StatusOK, "2 tickets marked as spam.", "No open tickets")
	ana.PostAndFollow("/tickets/restore", "key", "spam-00004", "undo", list.Value("undo")).AssertContains(t, http.StatusOK, "2 tickets restored.", "A question", "Poster")
}
