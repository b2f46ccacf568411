// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"strings"
	"time"

	ics "github.com/arran4/golang-ical"

	"refdesk/cluster/desk"
)

// The days before and after today that a calendar feed covers.
const (
	FeedDaysBefore = 14
	feedAfter      = 56
)

// CalendarFeed returns an iCalendar (RFC 5545) feed of an account's shifts in all departments visible to r,
// from two weeks ago to eight weeks ahead. host makes the event UIDs globally unique.
func CalendarFeed(r desk.Reader, account, name, host string, now time.Time) (string, error) {
	cal := ics.NewCalendar()
	cal.SetProductId("-//refdesk//rota//EN")
	cal.SetMethod(ics.MethodPublish)
	cal.SetXWRCalName(name)
	cal.SetRefreshInterval("PT1H")

	for _, v := range r.Departments(desk.TimeOf(now)) {
		d, err := r.Department(v.ID)
		if err != nil {
			return "", err
		}

		all, err := r.Rota(d.ID)
		if err != nil {
			return "", err
		}

		today := Today(*d, now)
		occurrences, err := WorkedOccurrences(r, *d, all.Shifts, today-FeedDaysBefore, today+feedAfter)
		if err != nil {
			continue // unknown time zone; the rota page reports it
		}

		for _, t := range occurrences {
			if t.Staff != account {
				continue
			}

			e := cal.AddEvent(fmt.Sprintf("%s-%d-%d-%s@%s", d.ID, t.Day, t.Shift.From, account, host))
			e.SetDtStampTime(now)
			e.SetStartAt(t.From)
			e.SetEndAt(t.To)
			e.SetSummary(d.Name)
			if t.Location != "" {
				e.SetLocation(t.Location)
			}
		}
	}

	var b strings.Builder
	err := cal.SerializeTo(&b, ics.WithNewLineWindows)
	return b.String(), err
}
