// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// A patron's open tickets can be closed together and restored. A ticket with the same address but
// another name shows that name.
func TestCloseAllTicketsOfPatron(t *testing.T) {
	l := newLibrary(t)
	a := l.openTicket("Where is room 3?", "mia@example.org")
	b := l.openTicket("And room 4?", "mia@example.org")
	ana := l.as("ana")
	p := ana.get(ticketURL(a))
	p.assertContains(t, http.StatusOK, "Also open from mia@example.org", "And room 4?", "Close this and selected without reply")
	list := ana.postAndFollow("/tickets/close", "key", "never-mind-01", "seen", p.value("seen"), "no-answer", "1", "ticket", decimal(a), "ticket", decimal(b))
	list.assertContains(t, http.StatusOK, "2 tickets closed.")
	if got := l.states(a, b); !slices.Equal(got, []desk.TicketState{desk.TicketClosed, desk.TicketClosed}) {
		t.Errorf("states = %v, want both closed", got)
	}
	ana.postAndFollow("/tickets/restore", "key", "never-mind-02", "undo", list.value("undo")).assertContains(t, http.StatusOK, "2 tickets restored.")
	ana.get(ticketURL(a)).assertContains(t, http.StatusOK, "“No reply needed” was undone.")

	l.do("ana", &desk.SetTicketRequester{Ticket: a, Name: "Mia"})
	l.do("ana", &desk.SetTicketRequester{Ticket: b, Name: "Tom"})
	ana.get(ticketURL(a)).assertContains(t, http.StatusOK, "from Tom")
}

// Another ticket from the same patron is preselected for closing only after it has been read.
func TestCloseAllSkipsUnreadTickets(t *testing.T) {
	l := newLibrary(t)
	a := l.ingestPatronMail("1", "May I renew?")
	b := l.ingestPatronMail("2", "Is room 3 free?")
	ana := l.as("ana")
	ticked := func() bool {
		return strings.Contains(ana.get(ticketURL(a)).body, `name="ticket" value="`+decimal(b)+`" checked`)
	}

	ana.get(ticketURL(a)).assertContains(t, http.StatusOK, "not read yet")
	if ticked() {
		t.Error("a ticket that nobody has read is ticked")
	}

	ana.get(ticketURL(b))
	if !ticked() {
		t.Error("a ticket that was read isn't ticked")
	}
}

// shows reports whether a list of tickets has one with a subject.
func (v *visitor) shows(list, subject string) bool {
	return strings.Contains(v.get("/tickets?state="+list).text(), subject)
}

// Tickets can be snoozed and unsnoozed singly or in bulk. The test clock starts on Monday, 7
// September.
func TestSnooze(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "Has my book arrived?")
	m := l.openTicket("Poster", "b@example.org")
	ana := l.as("ana")
	at := ticketURL(n)
	ana.get(at).assertContains(t, http.StatusOK, "Tomorrow 8 Sep Thursday 10 Sep Monday 14 Sep In two weeks 21 Sep")
	ana.postAndFollow(at+"/postpone", "key", "later-0001", "until", "yesterday").assertContains(t, http.StatusOK, "choose a day")
	ana.postAndFollow(at+"/postpone", "key", "later-0002", "until", "2026-09-10").
		assertContains(t, http.StatusOK, "Snoozed until Thursday, 10 September", "Snoozed until 10 Sep 07:00", "Snoozed by Ana Lima.")
	if ana.shows("", "A question") || !ana.shows("postponed", "A question") {
		t.Error("it is on the wrong list")
	}
	ana.postAndFollow(at+"/postpone", "key", "later-0003", "date", "2026-09-12").assertContains(t, http.StatusOK, "Snoozed until Monday, 14 September") // closed on Saturdays
	ana.postAndFollow(at+"/postpone", "key", "later-0004", "back-now", "1").assertContains(t, http.StatusOK, "Ticket unsnoozed.")

	ana.postAndFollow(at+"/postpone", "key", "later-0007", "until", "2026-09-10")
	ana.postAndFollow("/tickets/postpone", "key", "later-0008", "back-now", "1", "ticket", decimal(n)).assertContains(t, http.StatusOK, "1 ticket unsnoozed.", "A question")
	list := ana.postAndFollow("/tickets/postpone", "key", "later-0005", "until", "2026-09-08", "ticket", decimal(n), "ticket", decimal(m))
	list.assertContains(t, http.StatusOK, "2 tickets snoozed. Undo", "Snoozed 2")
	ana.postAndFollow("/tickets/restore", "key", "later-0006", "undo", list.value("undo")).assertContains(t, http.StatusOK, "2 tickets restored.", "A question", "Poster")
}

// Tickets can be marked as spam and restored, singly or in bulk.
func TestSpamButtons(t *testing.T) {
	l := newLibrary(t)
	n := l.ingestPatronMail("1", "Buy now!")
	m := l.openTicket("Poster", "b@example.org")
	ana := l.as("ana")
	at := ticketURL(n)
	ana.postAndFollow(at+"/spam", "key", "spam-00001").assertContains(t, http.StatusOK, "Marked as spam. New email to this department from", "is filed here too.", "Not spam")
	if ana.shows("", "A question") || !ana.shows("spam", "A question") {
		t.Error("spam is on the wrong list")
	}
	if next := l.ingestPatronMail("2", "Buy more!"); next != n {
		t.Errorf("the next one is ticket %d", next)
	}

	ana.get("/tickets").assertContains(t, http.StatusOK, "Spam 1 1 new")
	ana.postAndFollow("/tickets/spam", "key", "spam-00002", "not", "1", "back", "/tickets?state=spam", "ticket", decimal(n)).
		assertContains(t, http.StatusOK, "1 ticket marked as not spam.", "All open 2")
	list := ana.postAndFollow("/tickets/spam", "key", "spam-00003", "ticket", decimal(n), "ticket", decimal(m))
	list.assertContains(t, http.StatusOK, "2 tickets marked as spam.", "No open tickets")
	ana.postAndFollow("/tickets/restore", "key", "spam-00004", "undo", list.value("undo")).assertContains(t, http.StatusOK, "2 tickets restored.", "A question", "Poster")
}
