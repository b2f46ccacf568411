// SPDX-License-Identifier: Apache-2.0

package form

import (
	"regexp"
	"time"

	"refdesk/cluster/desk/rota"
)

var nightTime = regexp.MustCompile(`^[1-6]:\d\d$`)

// PadNightTime turns a form's "5:00" into "05:00", which cannot be taken for the afternoon.
func PadNightTime(clock string) string { return nightTime.ReplaceAllString(clock, "0$0") }

// Weekdays returns the days of the week, Monday first.
func Weekdays() []time.Weekday {
	return []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday, time.Saturday, time.Sunday}
}

// MinutesPerDay is midnight at the end of a day, as a time of day.
const MinutesPerDay = 24 * 60

// FormatTimeRange formats two times of day, given in minutes, as a range.
func FormatTimeRange(from, to uint16) string {
	return rota.FormatTimeOfDay(from) + "–" + rota.FormatTimeOfDay(to)
}
