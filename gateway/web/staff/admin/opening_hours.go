// SPDX-License-Identifier: Apache-2.0

package admin

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
)

// day is a row in the table of opening hours. Two spans a day are enough for most libraries.
type day struct {
	Number int // 0 = Sunday
	Name   string
	Spans  []hours
}

// Closed reports whether the day has no hours.
func (d day) Closed() bool {
	return !slices.ContainsFunc(d.Spans, func(h hours) bool { return h != hours{} })
}

// hours is one span as it is typed: "9:00", "17:30".
type hours struct{ From, To string }

const spansPerDay = 2

// weekdays returns the days in the order of the table, Monday first.
func weekdays() []time.Weekday {
	return []time.Weekday{time.Monday, time.Tuesday, time.Wednesday, time.Thursday, time.Friday, time.Saturday, time.Sunday}
}

// days arranges opening hours as a week.
func days(open []desk.Opening) []day {
	var out []day
	for _, wd := range weekdays() {
		var spans []hours
		for _, o := range open {
			if int(o.Weekday) == int(wd) {
				spans = append(spans, hours{rota.Clock(o.From), rota.Clock(o.To)})
			}
		}
		out = append(out, newDay(wd, spans))
	}
	return out
}

// newDay returns a day with empty spans for further input.
func newDay(wd time.Weekday, spans []hours) day {
	for len(spans) < spansPerDay {
		spans = append(spans, hours{})
	}
	return day{Number: int(wd), Name: wd.String(), Spans: spans}
}

// maxSpans limits the spans of a day in a form.
const maxSpans = 12

// readHours parses the table of a week.
func readHours(r *http.Request) (rows []day, open []desk.Opening, formErr error) {
	for _, wd := range weekdays() {
		from, to := r.PostForm[fmt.Sprintf("from%d", wd)], r.PostForm[fmt.Sprintf("to%d", wd)]
		var spans []hours
		for i := range min(len(from), len(to), maxSpans) {
			h := hours{form.Line(from[i]), form.Line(to[i])}
			spans = append(spans, h)
			if h == (hours{}) {
				continue
			}
			a, b, err := rota.ParseTimes(h.From, h.To)
			if err != nil || b > 24*60 { // the next day has a row of its own
				formErr = form.Wrong(wd.String()+": hours are typed like 9:00 to 17:30, and 24:00 is midnight. Later hours go into the next day, from 0:00.", "hours").Err()
				continue
			}
			open = append(open, desk.Opening{Weekday: uint8(wd), From: a, To: b})
		}
		rows = append(rows, newDay(wd, spans))
	}
	return rows, open, formErr
}

// HasHours reports whether the department's form has hours on any day.
func (d departmentData) HasHours() bool {
	return slices.ContainsFunc(d.Days, func(x day) bool { return !x.Closed() })
}
