// SPDX-License-Identifier: Apache-2.0

package component

import (
	"testing"
	"time"
)

func TestPausesBetweenAttempts(t *testing.T) {
	away, refuses := &Refusal{}, &Refusal{Condition: "not-authorized"}
	for name, c := range map[string]struct {
		worked bool
		err    error
		want   time.Duration
	}{
		"the server is restarting":                 {true, away, shortPause},
		"it hasn't loaded the component yet":       {true, refuses, shortPause},
		"it is away when this node takes the lead": {false, away, shortPause},
		"the secret has never been right":          {false, refuses, longPause},
	} {
		var wait time.Duration
		for range 20 {
			wait = nextPause(wait, c.worked, c.err)
		}
		if wait != c.want {
			t.Errorf("%s: pauses grow to %s, want %s", name, wait, c.want)
		}
	}
}
