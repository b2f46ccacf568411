// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestClockLosesTimeWithoutRunningBackwards(t *testing.T) {
	var c clock
	c.set(desk.TimeOf(time.Now()))
	c.adjust(-time.Minute)

	for elapsed, want := range map[time.Duration]time.Duration{
		0:               0,
		time.Minute:     45 * time.Second,
		4 * time.Minute: 3 * time.Minute,
		time.Hour:       59 * time.Minute,
	} {
		if got := c.at(c.since.Add(elapsed)).Sub(c.base); got != want {
			t.Errorf("after %s, the clock has advanced by %s, want %s", elapsed, got, want)
		}
	}
}
