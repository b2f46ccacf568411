// SPDX-License-Identifier: Apache-2.0

package tickets_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// newEveningLibrary returns a library on Monday, 7 September at 19:00 in Los Angeles, where its
// default department is. It is already Tuesday in UTC, and in Tokyo, where Digital Learning is.
func newEveningLibrary(t *testing.T) *stafftest.Library {
	t.Helper()
	l := stafftest.NewLibrary(t)
	for _, d := range []desk.Department{
		{ID: "reference", Name: "Reference", Default: true, TimeZone: "America/Los_Angeles"},
		{ID: "digital", Name: "Digital Learning", TimeZone: "Asia/Tokyo"},
	} {
		l.DoAsAdmin(&desk.SetDepartment{Department: d})
	}

	if err := l.Store.Advance(16 * time.Hour); err != nil {
		t.Fatal(err)
	}
	return l
}

func TestTicketsUseTheirDepartmentsZone(t *testing.T) {
	l := newEveningLibrary(t)
	west := l.OpenTicket("Where is room 3?", "mia@example.org")
	east := l.OpenTicket("My login fails", "tom@example.org")
	l.Do("rosa", &desk.AssignTicket{Ticket: east, Department: "digital"})

	rosa := l.As("rosa")
	rosa.Get(stafftest.TicketURL(west)).AssertContains(t, http.StatusOK, "today 19:00", "Tomorrow 8 Sep")
	rosa.Get(stafftest.TicketURL(east)).AssertContains(t, http.StatusOK, "today 11:00", "Tomorrow 9 Sep")

	assertSnoozed := func(n uint64, want string) {
		t.Helper()
		l.Read(func(rd desk.Reader) error {
			ticket, err := rd.Ticket(n)
			if err != nil {
				return err
			}
			if got := ticket.SnoozedUntil.Std().UTC().Format(time.DateTime); got != want {
				t.Errorf("ticket %d is snoozed until %s UTC, want %s", n, got, want)
			}
			return nil
		})
	}

	rosa.PostAndFollow("/tickets/postpone", "key", "later-0001", "until", "2026-09-10",
		"ticket", stafftest.Decimal(west), "ticket", stafftest.Decimal(east))
	assertSnoozed(west, "2026-09-10 14:00:00")
	assertSnoozed(east, "2026-09-09 22:00:00")

	rosa.PostAndFollow(stafftest.TicketURL(east)+"/postpone", "key", "later-0002", "until", "2026-09-11")
	assertSnoozed(east, "2026-09-10 22:00:00")
}

func TestOtherPagesUseDefaultZone(t *testing.T) {
	l := newEveningLibrary(t)
	rosa := l.As("rosa")
	rosa.Get("/devices").AssertContains(t, http.StatusOK, "today 19:00")
	rosa.Get("/audit?what=all&since=2026-09-07&to=2026-09-07").AssertContains(t, http.StatusOK, "today 19:00")

	// In UTC, that day has already begun.
	l.As("ana").PostAndFollow("/away", "key", "away-00001", "date", "2026-09-08").
		AssertContains(t, http.StatusOK, "You are back on Tuesday, 8 September")
}

func TestNewDepartmentInheritsZone(t *testing.T) {
	rosa := newEveningLibrary(t).As("rosa")
	for name, p := range map[string]stafftest.Page{
		"form":       rosa.Get("/departments"),
		"department": rosa.PostAndFollow("/departments", "key", "maps-00001", "name", "Maps"),
	} {
		if want := `name="zone" value="America/Los_Angeles"`; !strings.Contains(p.Body, want) {
			t.Errorf("%s: got zone %q, want %s", name, p.Value("zone"), want)
		}
	}
}
