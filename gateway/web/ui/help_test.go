// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"testing"
	"time"
)

func TestDueNamesADayUnlessSoon(t *testing.T) {
	frame := newPages(t).Frame(Brand{}, "en", nil)
	wednesday := time.Date(2027, 1, 13, 9, 0, 0, 0, time.FixedZone("", 13*3600))

	for after, want := range map[time.Duration]string{
		127 * time.Minute:  "11:15",
		7 * time.Hour:      "the end of today",
		15 * time.Hour:     "the end of today",
		16 * time.Hour:     "tomorrow",
		6 * 24 * time.Hour: "Tuesday",
		7 * 24 * time.Hour: "20 January 2027",
	} {
		if got := frame.Due(wednesday.Add(after), wednesday.UTC()); got != want {
			t.Errorf("due after %v = %q, want %q", after, got, want)
		}
	}
}
