// SPDX-License-Identifier: Apache-2.0

// Package nodetest provides fixtures for the tests of package node and its subpackages.
package nodetest

import (
	"testing"
	"time"

	"github.com/google/renameio/v2"

	"refdesk/cluster/membership"
)

// WriteFile atomically replaces a file with the concatenated parts.
func WriteFile(t *testing.T, file string, parts ...[]byte) {
	t.Helper()
	var all []byte
	for _, p := range parts {
		all = append(all, p...)
	}
	if err := renameio.WriteFile(file, all, 0o600); err != nil {
		t.Fatal(err)
	}
}

// Voters returns members named a, b, c and so on, each up or down as given. Those that are down
// were last seen ten minutes ago, or never if they come last of several.
func Voters(ups ...bool) (out []membership.Member) {
	for i, up := range ups {
		m := membership.Member{ID: string(rune('a' + i)), Voter: true, Up: up, DiskFree: 9e9}
		if !up {
			m.Silent = 10 * time.Minute
		}
		if !up && i > 0 && i == len(ups)-1 {
			m.Silent = -1
		}
		out = append(out, m)
	}
	return out
}

// Noon returns a fixed time, at noon in the local time zone.
func Noon() time.Time { return time.Date(2026, 3, 2, 12, 0, 0, 0, time.Local) }

// MustSucceed stops the test if err is not nil.
func MustSucceed(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
