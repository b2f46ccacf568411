// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// ringTimes returns when chat 1 rang and when its alert was raised, relative to its opening.
func ringTimes(t *testing.T, clocks map[string]string) (at []time.Duration, alert time.Duration) {
	t.Helper()
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	for name, value := range clocks {
		must(t, s.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock." + name, Value: value}}))
	}

	_, err := do(t, s, desk.Request{
		Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
			ID:         "id",
			Department: "reference",
			Question:   "Hello?",
			Node:       "n0",
		},
	})

	must(t, err)
	must(t, s.Advance(time.Minute)) // reminders follow later
	for b, err := range s.Subscribe(t.Context(), desk.NodeActor("n0"), desk.TopicChat(1), desk.Cursor{}) {
		must(t, err)
		for _, e := range b.Events {
			switch e.Kind {
			case desk.ChatRang:
				at = append(at, e.At.Sub(desktest.Start))
			case desk.AlertRaised:
				alert = e.At.Sub(desktest.Start)
			}
		}

		return at, alert
	}

	return nil, 0
}

func TestEscalationSortsStepsByTimeout(t *testing.T) {
	const sec = time.Second
	for _, c := range []struct {
		rule   string
		clocks map[string]string
		at     []time.Duration
		alert  time.Duration
	}{
		{"as shipped", nil, []time.Duration{0, 20 * sec, 40 * sec, 60 * sec}, 60 * sec},
		{"a deadline before all", map[string]string{"claim_deadline": "10s"}, []time.Duration{0, 10 * sec, 20 * sec, 40 * sec}, 10 * sec},
		{"all at once", map[string]string{"claim_deadline": "5s", "ring_backup": "5s", "ring_repeat": "5s"}, []time.Duration{0, 5 * sec, 5 * sec, 5 * sec}, 5 * sec},
	} {
		t.Run(c.rule, func(t *testing.T) {
			if at, alert := ringTimes(t, c.clocks); !slices.Equal(at, c.at) || alert != c.alert {
				t.Errorf("rang at %v, alarm at %v, want %v and %v", at, alert, c.at, c.alert)
			}
		})
	}
}

func TestABackupMustExist(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	for _, c := range []struct {
		backups []string
		ok      bool
	}{{[]string{"lena", "#digital"}, true}, {[]string{"digital"}, false}, {[]string{"#lena"}, false}, {[]string{""}, false}} {
		err := s.Admin(&desk.SetDepartment{Department: desk.Department{
			ID:        "reference",
			Name:      "Reference",
			Fallbacks: c.backups,
		}})
		if (c.ok && err != nil) || (!c.ok && !errors.Is(err, &desk.Error{Code: desk.NotFound, Field: "backups"})) {
			t.Errorf("backups %q: got error %v, want accepted = %t", c.backups, err, c.ok)
		}
	}
}

// A node may confirm a ring for a session; a colleague may not.
func TestRingReceivedAuthorization(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	_, err := do(t, s, desk.Request{
		Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
			ID:         "id",
			Department: "reference",
			Question:   "Hello?",
			Node:       "n0",
		},
	})

	must(t, err)
	ring := &desk.RingReceived{Chat: 1, Session: desktest.SessionID("ana")}
	if _, err := do(t, s, desk.Request{Actor: desk.StaffActor("ben", "x"), Command: ring}); !errors.Is(err, &desk.Error{Code: desk.NotAllowed}) {
		t.Errorf("a colleague: %v", err)
	}

	for _, a := range []desk.Actor{desk.NodeActor("n1"), desk.StaffActor("ana", "x")} {
		if _, err := do(t, s, desk.Request{Actor: a, Command: ring}); err != nil {
			t.Errorf("ringing as %s returned %v, want nil", a.ID, err)
		}
	}
}
