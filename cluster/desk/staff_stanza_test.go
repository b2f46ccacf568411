// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"errors"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/desktest"
)

// Direct messages are kept for a month, and a session's presence as long as it is connected.
func TestStaffMessagesExpire(t *testing.T) {
	s := desktest.NewCurrentStore()
	must(t, s.Library())
	must(t, s.Connect("ana"))
	ana := desktest.SessionID("ana")
	must(t, s.Admin(&desk.SetPresence{ID: ana, Show: desk.ShowOnline, XML: "<status>Upstairs</status>"}))

	_, err := do(t, s, desk.Request{Actor: desk.StaffActor("ben", "x"), Command: &desk.SendStanza{
		To:       "ana",
		Resource: "desk",
		Body:     "Tea?",
		XML:      "<message/>",
	}})

	must(t, err)
	check := func(kept bool, presence string) {
		t.Helper()
		must(t, s.View(t.Context(), desk.StaffActor("ana", ana), func(r desk.Reader) error {
			x, err := r.Stanza(1)
			if (kept && (err != nil || x.Session != ana)) || (!kept && !errors.Is(err, &desk.Error{Code: desk.NotFound})) {
				t.Errorf("the message: %+v, %v", x, err)
			}

			p := r.Presence(ana)
			if p != presence {
				t.Errorf("the presence: %q", p)
			}
			return nil
		}))
	}

	expire := func() {
		t.Helper()
		_, err := do(t, s, desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.Expire{}})
		must(t, err)
	}

	must(t, s.Advance(29*24*time.Hour))
	expire()
	check(true, "<status>Upstairs</status>")
	must(t, s.Advance(24*time.Hour))
	expire()
	must(t, s.Admin(&desk.CloseSession{ID: ana}))
	check(false, "")
}
