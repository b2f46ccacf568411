// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestNewDeskSetsUnresponsiveStaffOffline(t *testing.T) {
	d := newAgingDesk(t, "clocks.ring_repeat=10ms")
	d.setUpLibrary()

	miss := func(wantOffline bool) {
		d.connect("ana")
		p := d.newPatron(openWork)
		p.openChat()
		testenv.Eventually(t, "the second ring", func() bool {
			return slices.ContainsFunc(recordsOf[desk.Chat](d), func(c *desk.Chat) bool { return c.Number == p.chat && c.Step > 0 })
		})
		p.leave()

		offline := slices.ContainsFunc(recordsOf[desk.Duty](d), func(x *desk.Duty) bool { return x.State == desk.DutyOff })
		if offline != wantOffline {
			t.Fatalf("offline after chat %d = %v, want %v", p.chat, offline, wantOffline)
		}
	}

	miss(false)
	d.advance(6 * time.Minute)
	miss(true)
}
