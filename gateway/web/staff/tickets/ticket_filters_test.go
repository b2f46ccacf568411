// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestTicketLists(t *testing.T) {
	l := stafftest.NewLibrary(t)
	one := l.OpenTicket("First question", "a@example.org")
	two := l.OpenTicket("Second question", "b@example.org")
	l.Do("ana", &desk.AssignTicket{Ticket: one, To: "ana"})
	l.Do("ana", &desk.SetTicketState{Ticket: two, State: desk.TicketClosed, NoAnswer: true})
	ana := l.As("ana")

	for query, want := range map[string][2]bool{
		"": {true, false}, "?state=closed": {false, true}, "?state=all": {true, true}, "?whose=mine": {true, false}, "?whose=nobody": {false, false},
		"?department=digital": {false, false}, "?state=nonsense": {false, false}, "?before=nonsense": {true, false}, "?before=-1--1": {true, false},
	} {
		p := ana.Get("/tickets" + query)
		p.AssertContains(t, http.StatusOK, "Tickets")
		got := [2]bool{strings.Contains(p.Text(), "First question"), strings.Contains(p.Text(), "Second question")}
		if got != want {
			t.Errorf("list %q = %v, want %v", query, got, want)
		}
	}

	for i := range 50 + 5 {
		l.OpenTicket(fmt.Sprintf("Many %d", i), "c@example.org")
	}

	seen := 0
	for at := "/tickets"; at != ""; at = ana.Get(at).Next() {
		seen += strings.Count(ana.Get(at).Body, "<th scope=\"row\"")
	}

	if seen != 50+5+1 {
		t.Errorf("got %d rows on all pages, want 56", seen)
	}
}
