// SPDX-License-Identifier: Apache-2.0

package session_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
)

func TestDisplayTime(t *testing.T) {
	l := stafftest.NewLibrary(t) // Monday, 7 September 2026, 10:00 UTC
	now := l.Store.Now()
	for want, at := range map[string]desk.Time{
		"today 09:30": now.Add(-30 * time.Minute), "yesterday 23:59": now.Add(-10*time.Hour - time.Minute), "tomorrow 10:00": now.Add(24 * time.Hour),
		"2 Sep 10:00": now.Add(-5 * 24 * time.Hour), "7 Sep 2025": now.Add(-365 * 24 * time.Hour), "": 0,
	} {
		if got := l.Service.MomentIn(time.UTC, at); got.Text != want || (got.ISO == "") != (want == "") {
			t.Errorf("%q, want %q", got.Text, want)
		}
	}
}
