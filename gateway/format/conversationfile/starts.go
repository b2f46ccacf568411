// SPDX-License-Identifier: Apache-2.0

package conversationfile

import (
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

// StartTime is a time at which an earlier import may have had a conversation start.
type StartTime struct {
	At        desk.Time
	OtherZone bool // the file's current time zone gives another time
	Rounded   bool // it equals the row's time only to the minute, since one of them has no seconds
}

// utcOffsets are the offsets that time zones have had since 2000, in hours.
var utcOffsets = []float64{
	-12, -11, -10, -9.5, -9, -8, -7, -6, -5, -4.5, -4, -3.5, -3, -2.5, -2, -1, 0, 1, 2, 3, 3.5, 4, 4.5, 5, 5.5, 5.75,
	6, 6.5, 7, 8, 8.5, 8.75, 9, 9.5, 9.75, 10, 10.5, 11, 11.5, 12, 12.75, 13, 13.75, 14,
}

// StartTimes returns those of the reading's times that are the start of conversation n in some time zone.
func (r Interpretation) StartTimes(n int) []StartTime {
	opened := r.groups[n].opened
	row := r.table.At(r.groups[n].rows[0])

	inUTC, _ := rota.ParseTimestamp(openedAt(row), r.opts.Dates, time.UTC) // findStarts has parsed it
	elsewhere, _ := rota.ParseTimestamp(openedAt(row), r.opts.Dates, time.FixedZone("", 1))
	if hasOwnOffset := inUTC.Equal(elsewhere); hasOwnOffset {
		return startsAt(opened, r.times, false)
	}

	starts := startsInAnyZone(opened.UTC(), r.times, r.zone)
	if !hasOnlyDate(row, opened) {
		return starts
	}

	// Midnight in Honolulu is midnight on Kiritimati too, but of another day.
	current := desk.TimeOf(inZone(opened, r.zone))
	return slices.DeleteFunc(starts, func(s StartTime) bool { return s.At.Sub(current).Abs() == 24*time.Hour })
}

// RowLinesAt is like Messages, without the later rows whose time is none of the sorted times in any zone. If
// times is empty, it omits none.
func (r Interpretation) RowLinesAt(n int, times []desk.Time) (lines []int) {
	rows := r.groups[n].rows
	first := openedAt(r.table.At(rows[0]))

	for _, row := range rows {
		text := openedAt(r.table.At(row))
		at, err := rota.ParseTimestamp(text, r.opts.Dates, time.UTC)
		if len(times) == 0 || text == first || err != nil || len(startsInAnyZone(at.UTC(), times, r.zone)) > 0 {
			lines = append(lines, row.Line())
		}
	}
	return lines
}

// startsInAnyZone returns those of the sorted times at which the clocks of some time zone showed clock.
func startsInAnyZone(clock time.Time, times []desk.Time, current *time.Location) (starts []StartTime) {
	local := inZone(clock, current)
	starts = startsAt(local, times, false)
	for _, hours := range utcOffsets {
		if at := clock.Add(-time.Duration(hours * float64(time.Hour))); !at.Equal(local) {
			starts = append(starts, startsAt(at, times, true)...)
		}
	}
	return starts
}

// startsAt returns those of the sorted times whose StartOffset from at is 0, each once.
func startsAt(at time.Time, times []desk.Time, otherZone bool) (starts []StartTime) {
	exact := desk.TimeOf(at)
	minute := desk.TimeOf(at.Truncate(time.Minute))

	for from := minute; ; {
		i, _ := slices.BinarySearch(times, from)
		if i == len(times) || times[i].Sub(minute) >= time.Minute {
			return starts
		}

		if StartOffset(exact, times[i]) == 0 {
			starts = append(starts, StartTime{At: times[i], OtherZone: otherZone, Rounded: times[i] != exact})
		}
		from = times[i] + 1
	}
}

// StartOffset returns the difference between two start times. If either has no seconds it ignores the other's,
// because a spreadsheet drops them when it saves a file.
func StartOffset(a, b desk.Time) time.Duration {
	minuteA := desk.TimeOf(a.Std().Truncate(time.Minute))
	minuteB := desk.TimeOf(b.Std().Truncate(time.Minute))
	if a == minuteA || b == minuteB {
		return minuteB.Sub(minuteA)
	}
	return b.Sub(a)
}

// inZone returns the time at which the clocks of a zone show the same as clock.
func inZone(clock time.Time, zone *time.Location) time.Time {
	return time.Date(clock.Year(), clock.Month(), clock.Day(), clock.Hour(), clock.Minute(), clock.Second(), clock.Nanosecond(), zone)
}
