// SPDX-License-Identifier: Apache-2.0

package component

import (
	"testing"
	"time"
)

func TestReconnectBackoff(t *testing.T) {
	away := &Refusal{}
	refuses := &Refusal{Condition: "not-authorized"}
	for name, c := range map[string]struct {
		everConnected bool
		err           error
		want          time.Duration
	}{
		"the server is restarting":                 {true, away, maxBackoff},
		"it hasn't loaded the component yet":       {true, refuses, maxBackoff},
		"it is away when this node takes the lead": {false, away, maxBackoff},
		"the secret has never been right":          {false, refuses, maxRejectedBackoff},
	} {
		var wait time.Duration
		for range 20 {
			wait = nextBackoff(wait, c.everConnected, c.err)
		}
		if wait != c.want {
			t.Errorf("%s: pauses grow to %s, want %s", name, wait, c.want)
		}
	}
}
