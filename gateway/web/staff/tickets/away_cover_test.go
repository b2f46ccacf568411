// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestAssigningToOutOfOfficeColleagueSaysWhoHasTheTickets(t *testing.T) {
	for deputy, where := range map[string]string{"": "unassigned.", "ben": "with the deputy, Ben Okoro."} {
		l := stafftest.NewLibrary(t)
		lena := l.As("lena")
		lena.PostAndFollow("/away?for=ana", "date", "2026-09-21", "deputy", deputy)
		first := stafftest.Decimal(l.IngestPatronMail("1", "Can you order it?"))
		second := stafftest.Decimal(l.IngestPatronMail("2", "Where are the maps?"))
		third := l.IngestPatronMail("3", "Is the scanner working?")

		const absent = " Ana Lima is out of office until Monday 21 September. "
		lena.PostAndFollow("/tickets/assign", "ticket", first, "ticket", second, "to", "ana").
			AssertContains(t, http.StatusOK, "2 tickets assigned to Ana Lima."+absent+"2 tickets need a reply, so they are now "+where)
		lena.PostAndFollow(stafftest.TicketURL(third)+"/assign", "to", "ana").
			AssertContains(t, http.StatusOK, "Ticket assigned to Ana Lima."+absent+"The ticket needs a reply, so it is now "+where)
		lena.PostAndFollow("/tickets/new", "department", "reference", "email", "mia@patron.test", "text", "Atlases?", "to", "ana").
			AssertContains(t, http.StatusOK, absent)
	}
}

func TestChangingTheDeputySaysWhoStillHasTheTickets(t *testing.T) {
	l := stafftest.NewLibrary(t)
	n := l.IngestPatronMail("1", "Can you order it?")
	l.Do("ana", &desk.AssignTicket{Ticket: n, To: "ana"})
	lena := l.As("lena")
	lena.PostAndFollow("/away?for=ana", "date", "2026-09-21", "deputy", "ben")

	lena.PostAndFollow("/away?for=ana", "date", "2026-09-21", "deputy", "lena").AssertContains(t, http.StatusOK, "Ben Okoro still has 1 ticket.")
	if got := l.ReadTicket(n).Assignee; got != "ben" {
		t.Errorf("assignee = %q, want ben", got)
	}
}

func TestPickersSayWhoIsAway(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.Do("lena", &desk.AssignTicket{Ticket: l.IngestPatronMail("1", "Can you order it?"), To: "lena"})
	lena := l.As("lena")
	lena.PostAndFollow("/away?for=ana", "date", "2026-09-21")

	for _, path := range []string{"/away", "/away?for=ben", "/tickets", "/tickets/new", "/sign-out/chats"} {
		if body := lena.Get(path).Body; !strings.Contains(body, "Ana Lima (away until 21 Sep)") || strings.Contains(body, "Okoro (away") {
			t.Errorf("%s: want only Ana marked as away", path)
		}
	}
}

func TestOutOfOfficeShowsOnChatsPageAndRota(t *testing.T) {
	l := stafftest.NewLibrary(t)
	everyDay := desk.Shift{Staff: "ana", Days: 127, Every: 1, From: 9 * 60, To: 17 * 60}
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{everyDay}})
	l.AdvanceClock(24 * time.Hour) // to Tuesday
	calendar, err := rota.Expand(desk.Department{ID: "reference"}, nil, []desk.Shift{everyDay}, l.Store.Now().Std())
	if err != nil {
		t.Fatal(err)
	}
	l.DoAsAdmin(&desk.SetCalendar{Calendar: calendar})

	lena := l.As("lena")
	assertMarked := func(path string, want int) {
		t.Helper()
		if got := strings.Count(lena.Get(path).Body, ">Out of office<"); got != want {
			t.Errorf("%s: got %d shifts marked Out of office, want %d", path, got, want)
		}
	}
	assertMarked("/board/shift", 0)

	l.Do("lena", &desk.SetOutOfOffice{Account: "ana", OutOfOffice: desk.OutOfOffice{Until: desktest.Start.Add((4*24 - 10) * time.Hour)}})
	assertMarked("/board/shift", 1)
	assertMarked("/rota/reference", 3) // Tuesday to Thursday
	l.As("ana").Get("/board/shift").AssertContains(t, http.StatusOK, "You are out of office until Friday, 11 September.")
}
