// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestDutyOutsideOpeningHours(t *testing.T) {
	w := newScriptRunner(t)
	ask := func(command, want string) {
		t.Helper()
		a, err := w.c.Handle(t.Context(), Input{Actor: staff("sally"), Body: command})
		if err != nil || !strings.HasPrefix(a.Text, want) {
			t.Errorf("%s: got %q, %v, want %q", command, a.Text, err, want)
		}
	}
	opensIn := func(department string, wait time.Duration) {
		from := w.s.Now().Add(wait)
		w.s.admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: department, Open: []desk.Interval{{From: from, To: from.Add(time.Hour)}}}})
	}
	join := func(departments ...string) {
		var sally *desk.Staff
		w.s.read(staff("sally"), func(r desk.Reader) (err error) {
			sally, err = r.StaffMember("sally")
			return err
		})
		sally.Departments = departments
		w.s.admin(&desk.SetStaff{Staff: *sally})
	}

	join("reference")
	w.s.admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference"}})
	ask("status", "Your department is closed: no chats ring for you.")

	opensIn("reference", 24*time.Hour)
	ask("status", "Your department is closed until Tue 10:00: no chats ring for you.")

	w.s.admin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", TimeZone: "UTC"}})
	join("maps", "reference")
	opensIn("maps", 3*time.Hour)
	ask("on 2h", "") // the event reports the change
	ask("status", "You are online for 2 h, but your departments are closed until 13:00. Going online doesn't change the opening hours.")

	opensIn("maps", 0)
	ask("status", "You are online for 2 h: chats ring for you.")

	// Her own department is closed, but an open one's chats can ring for her.
	const (
		closed = "You are online for 2 h, but your department is closed until Tue 10:00."
		rings  = "You are online for 2 h: chats ring for you."
	)
	join("reference")
	setMaps := func(answeredBy, fallback []string) {
		w.s.admin(&desk.SetDepartment{Department: desk.Department{ID: "maps", Name: "Maps", TimeZone: "UTC", AnsweredBy: answeredBy, Fallbacks: fallback}})
		opensIn("maps", 0)
	}
	for _, fallback := range []string{"sally", "#reference"} {
		setMaps(nil, nil)
		ask("status", closed)
		setMaps(nil, []string{fallback})
		ask("status", rings)
	}

	setMaps([]string{"reference"}, nil)
	ask("status", rings)

	// An open library covers hers.
	setMaps(nil, nil)
	w.s.admin(&desk.SetLibrary{Library: desk.Library{ID: "north", Name: "North", Departments: []string{"reference"}}})
	w.s.admin(&desk.SetLibrary{Library: desk.Library{ID: "south", Name: "South", Departments: []string{"maps"}}})
	ask("status", closed)
	w.s.admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.GroupSetting, Value: "maps reference"}})
	ask("status", rings)
}
