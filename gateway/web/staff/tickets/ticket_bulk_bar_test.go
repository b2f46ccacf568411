// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestBulkMove(t *testing.T) {
	l := newTwoTicketLibrary(t)
	l.Do("ana", &desk.AssignTicket{Ticket: 1, To: "ana"})
	rosa := l.As("rosa")
	rosa.Get("/tickets").AssertContains(t, http.StatusOK, "Move to…", "Digital")
	rosa.PostAndFollow("/tickets/move", "ticket", "1").AssertContains(t, http.StatusOK, "choose a department")
	rosa.PostAndFollow("/tickets/move", "ticket", "1", "department", "reference").AssertContains(t, http.StatusOK, "already in that department")

	list := rosa.PostAndFollow("/tickets/move", "ticket", "1", "ticket", "2", "department", "digital")
	list.AssertContains(t, http.StatusOK, "2 tickets moved. Undo")
	assertTicket(t, l, 1, "#1 digital unassigned new")

	postUndo(rosa, list, "undo-key-1")
	assertTicket(t, l, 1, "#1 reference ana new")
	assertTicket(t, l, 2, "#2 reference unassigned new")
}

func TestBulkCloseConfirmsUnansweredTickets(t *testing.T) {
	l := newTwoTicketLibrary(t)
	l.Do("ana", &desk.ReplyTicket{Ticket: 1, Text: "Yes.", State: desk.TicketOpen})
	ana := l.As("ana")
	list := ana.Get("/tickets")
	if got := strings.Count(list.Body, `formaction="/tickets/close"`); got != 1 {
		t.Errorf("got %d Close buttons, want 1", got)
	}

	list = ana.PostAndFollow("/tickets/close", "seen", list.Value("seen"), "ticket", "1", "ticket", "2")
	list.AssertContains(t, http.StatusOK, "1 ticket closed; 1 skipped", "Close their tickets anyway? #2 A question Is room 3 free?")
	assertTicket(t, l, 2, "#2 reference unassigned new")

	ana.Post("/tickets/close", "seen", list.Value("seen"), "ticket", list.Value("ticket"), "no-answer", "1")
	assertTicket(t, l, 2, "#2 reference unassigned closed")
}

func TestMergeOffersPatronsOtherTickets(t *testing.T) {
	l := newTwoTicketLibrary(t)
	closed := l.IngestPatronMail("3", "Do you have an atlas?")
	l.Do("ana", &desk.ReplyTicket{Ticket: closed, Text: "Yes.", State: desk.TicketClosed})
	stranger := l.OpenTicket("Parking", "jo@example.org")
	unverified := l.OpenTicket("Fees", "mara@patron.example")

	ana := l.As("ana")
	for _, c := range []struct {
		from, into uint64
		want       bool
	}{{from: 1, into: 1, want: false}, {from: 1, into: 2, want: true}, {from: 1, into: closed, want: true}, {from: 1, into: stranger, want: false}, {from: unverified, into: 2, want: true}, {
		from: unverified,
		into: closed,
		want: false,
	}} {
		if got := strings.Contains(ana.Get(stafftest.TicketURL(c.from)).Body, `name="into" value="`+stafftest.Decimal(c.into)+`"`); got != c.want {
			t.Errorf("ticket %d offers %d: got %v, want %v", c.from, c.into, got, c.want)
		}
	}
}

func TestBrowserBulkKeepsSelection(t *testing.T) {
	t.Parallel()
	v := stafftest.NewLive(t)
	v.OpenTicket("Parking", "jo@example.org")
	s := stafftest.NewScreen(t, v)
	s.SignIn("ana")
	s.Open("/tickets")
	s.Click("[type=checkbox][name=ticket]")

	for action, field := range map[string]string{"assign": "to", "tag": "tag", "postpone": "until"} {
		s.Click("[formaction$=" + action + "]")
		s.WaitFor(`document.activeElement.name === "` + field + `" && $("[name=ticket]:checked")`)
	}

	s.Click("[formaction$=spam]")
	s.WaitFor(`$(".flash")?.textContent.includes("1 ticket")`)
}
