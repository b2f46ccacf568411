// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"fmt"
	"time"

	"refdesk/cluster/desk"
)

const day = 24 * time.Hour

// Duration formats d compactly: "12 s", "3 min", "2 h 5 min", "3 days".
func Duration(d time.Duration) string {
	if m := int(d/time.Minute) % 60; d >= time.Hour && d < 2*day && m > 0 {
		return fmt.Sprintf("%s %d min", ShortDuration(d), m)
	}
	return ShortDuration(d)
}

// ShortDuration is like Duration, but shows only the largest unit: "2 h".
func ShortDuration(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%d s", max(d, 0)/time.Second)
	case d < time.Hour:
		return fmt.Sprintf("%d min", d/time.Minute)
	case d < 2*day:
		return fmt.Sprintf("%d h", d/time.Hour)
	}
	return fmt.Sprintf("%d days", d/day)
}

// DurationInWords formats d with its largest unit spelled out: "30 minutes", "2 hours", "7 days".
func DurationInWords(d time.Duration) string {
	switch {
	case d < time.Hour:
		return CountPlain(int(d/time.Minute), "minute")
	case d < 2*day:
		return CountPlain(int(d/time.Hour), "hour")
	}
	return CountPlain(int(d/day), "day")
}

// Ago formats at relative to now, with one unit: "3 min ago", "just now".
func Ago(now, at desk.Time) string {
	if d := now.Sub(at); d >= time.Second {
		return ShortDuration(d) + " ago"
	}
	return "just now"
}
