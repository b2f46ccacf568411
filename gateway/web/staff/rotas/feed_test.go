// SPDX-License-Identifier: Apache-2.0

package rotas_test

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// The calendar feed contains only the user's shifts. Its link stops working when it is replaced or
// revoked, or the account is disabled.
func TestCalendarFeed(t *testing.T) {
	l := stafftest.NewLibrary(t)
	l.DoAsAdmin(&desk.SetRota{Department: "reference", Shifts: []desk.Shift{
		{
			Staff:    "ana",
			Location: "Booking desk, level 1",
			Days:     2,
			Every:    1,
			From:     540,
			To:       780,
		}, {Staff: "ben", Days: 4, Every: 1, From: 540, To: 780},
	}})

	ana := l.As("ana")
	ana.Get("/rota?view=feed").AssertContains(t, http.StatusOK, "Calendar subscription", "Create calendar link")
	address := regexp.MustCompile(`https://staff\.desk\.example(/calendar/ana/[a-z0-9]+/shifts\.ics)`)
	made := func() string {
		t.Helper()
		p := ana.Post("/calendar", "do", "make")
		p.AssertContains(t, http.StatusOK, "It is shown only once")
		found := address.FindStringSubmatch(p.Body)
		if found == nil {
			t.Fatalf("the page shows no feed URL: %s", p.Text())
		}
		return found[1]
	}

	first := made()
	program := l.Visit()
	p := program.Get(first)
	if got := strings.Count(p.Body, "BEGIN:VEVENT"); p.Status != http.StatusOK || got != 11 || !strings.Contains(p.Body, "DTSTART:20260907T090000Z") ||
		!strings.Contains(p.Body, `LOCATION:Booking desk\, level 1`) || strings.Contains(p.Body, "ben") {
		t.Errorf("the feed does not list exactly Ana's shifts (status %d, %d shifts):\n%s", p.Status, got, p.Body)
	}

	second := made()
	program.Get(first).AssertContains(t, http.StatusNotFound, "no longer works")
	program.Get(strings.Replace(second, "/ana/", "/ben/", 1)).AssertContains(t, http.StatusNotFound, "no longer works")
	program.Get(strings.Replace(second, "/ana/", "/nobody/", 1)).AssertContains(t, http.StatusNotFound, "no longer works")
	if p := program.Get(second); p.Status != http.StatusOK {
		t.Errorf("new feed URL: status = %d, want 200", p.Status)
	}

	ana.Get("/rota?view=feed").AssertContains(t, http.StatusOK, "Your calendar link is active")
	ana.PostAndFollow("/calendar", "do", "end").AssertContains(t, http.StatusOK, "no longer works")
	program.Get(second).AssertContains(t, http.StatusNotFound, "no longer works")
	third := made()
	l.DoAsAdmin(&desk.DisableStaff{Account: "ana"})
	program.Get(third).AssertContains(t, http.StatusNotFound, "no longer works")
}
