// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// staffOnShift returns the staff on shift in the reference department.
func staffOnShift(t *testing.T, s *desktest.Store) string {
	t.Helper()
	var out []string
	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) (err error) {
		out, _, err = r.AvailableStaff("reference", s.Now())
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	return strings.Join(out, " ")
}

// TestDisconnectEndsRotaGrace disconnects a staff member during their grace period: briefly, then for
// longer.
func TestDisconnectEndsRotaGrace(t *testing.T) {
	s := desktest.NewCurrentStore()
	admin := func(commands ...desk.Command) {
		t.Helper()
		for _, c := range commands {
			if err := s.Admin(c); err != nil {
				t.Fatalf("command %s failed: %v", desk.CommandName(c), err)
			}
		}
	}

	if err := s.Library(); err != nil {
		t.Fatal(err)
	}

	for _, who := range []string{"ana", "ben"} {
		if err := s.Connect(who); err != nil {
			t.Fatal(err)
		}
	}

	calendar := desk.Calendar{
		Department: "reference",
		Open:       []desk.Interval{{From: desktest.Start.Add(-time.Hour), To: desktest.Start.Add(8 * time.Hour)}},
		Shifts:     []desk.ShiftInterval{{Staff: "ana", Interval: desk.Interval{From: desktest.Start, To: desktest.Start.Add(time.Hour)}}},
	}

	err := s.View(t.Context(), desk.NodeActor("n0"), func(r desk.Reader) error {
		tried, err := r.PreviewCalendar(calendar, s.Now())
		if got := strings.Join(tried.On, " "); got != "ana ben" || len(tried.Calendar.Shifts) != 3 {
			t.Errorf("tried: on are %q, %+v", got, tried.Calendar.Shifts)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	admin(&desk.SetCalendar{Calendar: calendar})
	id := desktest.SessionID("ben")
	for i, step := range []struct {
		away time.Duration
		want string
	}{{30 * time.Second, "ana ben"}, {2 * time.Minute, "ana"}} {
		admin(&desk.CloseSession{ID: id})
		if err := s.Advance(step.away); err != nil {
			t.Fatal(err)
		}

		id += string(rune('a' + i))
		admin(&desk.OpenSession{
			ID:       id,
			Account:  "ben",
			FrontEnd: "xmpp",
			Node:     "n0",
			Resource: "desk",
		}, &desk.SetShow{ID: id, Show: desk.ShowOnline})

		if got := staffOnShift(t, s); got != step.want {
			t.Errorf("after %s on are %q, want %q", step.away, got, step.want)
		}
	}
}
