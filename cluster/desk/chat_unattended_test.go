// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Only Ana is on duty when a patron begins to wait. The step that makes the chat unattended, or
// attended again, also notifies the patron.
func TestUnattendedChats(t *testing.T) {
	type step func(*testing.T, *desktest.Store)
	as := func(account string, c desk.Command) step {
		return func(t *testing.T, s *desktest.Store) {
			actor := desk.NodeActor("n0")
			if account != "" {
				actor = desk.StaffActor(account, desktest.SessionID(account))
			}
			_, err := do(t, s, desk.Request{Actor: actor, Command: c})
			must(t, err)
		}
	}

	pass := func(d time.Duration) step { return func(t *testing.T, s *desktest.Store) { must(t, s.Advance(d)) } }
	connect := func(account string) step {
		return func(t *testing.T, s *desktest.Store) { must(t, s.Connect(account)) }
	}

	ana := desktest.SessionID("ana")
	lose := as("", &desk.MarkSessionLost{ID: ana})
	back := as("ana", &desk.SetShow{ID: ana, Show: desk.ShowOnline})
	off := as("ana", &desk.SetDuty{})
	closeSoon := func(t *testing.T, s *desktest.Store) {
		must(t, s.Admin(&desk.SetCalendar{Calendar: desk.Calendar{Department: "reference", Open: []desk.Interval{{From: s.Now().Add(-time.Hour), To: s.Now().Add(10 * time.Second)}}}}))
	}

	signOut := []step{
		as("", &desk.OpenSession{
			ID:       ana + "-page",
			Account:  "ana",
			FrontEnd: desk.WebFrontEnd,
			Node:     "n0",
			Resource: "board",
		}),
		as("ana", &desk.SetShow{ID: ana + "-page", Show: desk.ShowOnline}), as("", &desk.CloseSession{ID: ana}),
		as("", &desk.OpenWebSession{Hash: desktest.FileHash("ana"), Account: "ana"}), as("ana", &desk.CloseWebSession{Hash: desktest.FileHash("ana"), Leaves: true}),
	}

	for _, c := range []struct {
		name  string
		steps []step
		told  string // after each step
	}{
		{"!off and !on", []step{off, as("ana", &desk.SetDuty{On: true})}, "unattended, attended"},
		{"Off on the board", []step{as("ana", &desk.SetShow{ID: ana, Show: desk.ShowNone})}, "unattended"},
		{"the client quits", []step{as("", &desk.CloseSession{ID: ana, SignedOff: true}), connect("ben")}, "unattended, attended"},
		{"signing out", signOut, "-, -, -, -, unattended"},
		{"closing time", []step{closeSoon, pass(10 * time.Second)}, "-, unattended"},
		{"a short loss", []step{lose, pass(50 * time.Second), back, pass(time.Hour)}, "-, -, -, -"},
		{"a long loss", []step{lose, pass(time.Minute), back}, "-, unattended, attended"},
		{"a short loss while a colleague goes", []step{connect("ben"), lose, as("ben", &desk.SetDuty{}), back}, "-, -, -, -"},
		{"a colleague stays", []step{connect("ben"), off}, "-, -"},
		{"away", []step{as("ana", &desk.SetShow{ID: ana, Show: desk.ShowDND})}, "-"},
		{"a promise", []step{as("ana", &desk.PromiseWait{Chat: 1, Minutes: 5}), off, as("", &desk.CloseSession{ID: ana, SignedOff: true})}, "-, -, unattended"},
		{"put back by the last one", []step{as("ana", &desk.ClaimChat{Chat: 1}), off, as("ana", &desk.ReleaseChat{Chat: 1})}, "-, -, unattended"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := desktest.NewCurrentStore()
			must(t, s.Library())
			must(t, s.Connect("ana"))

			_, err := do(t, s, desk.Request{Actor: desk.PatronActor("p1"), Command: &desk.OpenChat{
				ID:         "id",
				Department: "reference",
				Question:   "Hello?",
				Node:       "n0",
			}})

			must(t, err)
			var told []string
			var seen uint64
			for _, step := range c.steps {
				step(t, s)
				news := "-"
				for b, err := range s.Subscribe(t.Context(), desk.PatronActor("p1"), desk.TopicChat(1), desk.Cursor{}) {
					must(t, err)
					for _, e := range b.Events {
						if e.Seq > seen && (e.Kind == desk.ChatUnattended || e.Kind == desk.ChatAttended) {
							news = strings.TrimPrefix(news, "-") + string(e.Kind)
							seen = e.Seq
						}
					}
					break
				}

				told = append(told, news)
			}

			if got := strings.Join(told, ", "); got != c.told {
				t.Errorf("the patron is told %q, want %q", got, c.told)
			}
		})
	}
}
