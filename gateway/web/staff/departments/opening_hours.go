// SPDX-License-Identifier: Apache-2.0

package departments

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/web/staff/form"
)

// openingDay is a row of the opening hours form. It offers two spans, enough for most libraries.
type openingDay struct {
	Number int // 0 = Sunday
	Name   string
	Spans  []timeSpan
}

// Closed reports whether the day has no hours.
func (d openingDay) Closed() bool {
	return !slices.ContainsFunc(d.Spans, func(h timeSpan) bool { return h != timeSpan{} })
}

// timeSpan is a start and end time as typed, such as "9:00" and "17:30".
type timeSpan struct{ From, To string }

const spansPerDay = 2

// openingDays groups opening hours by weekday for the form.
func openingDays(open []desk.OpeningSpan) []openingDay {
	var out []openingDay
	for _, wd := range form.Weekdays() {
		var spans []timeSpan
		for _, o := range open {
			if int(o.Weekday) == int(wd) {
				spans = append(spans, timeSpan{form.PadNightTime(rota.FormatTimeOfDay(o.From)), form.PadNightTime(rota.FormatTimeOfDay(o.To))})
			}
		}
		out = append(out, newOpeningDay(wd, spans))
	}

	return out
}

// newOpeningDay returns a row padded with empty spans up to spansPerDay.
func newOpeningDay(wd time.Weekday, spans []timeSpan) openingDay {
	for len(spans) < spansPerDay {
		spans = append(spans, timeSpan{})
	}
	return openingDay{Number: int(wd), Name: wd.String(), Spans: spans}
}

// maxSpans limits the spans of a day in a form.
const maxSpans = 12

// typedWeek holds the weekly hours of a submitted form.
type typedWeek struct {
	hours    []desk.OpeningSpan
	days     []openingDay // the input, for redisplay
	warnings []string
}

// parseOpeningHours reads a department's regular hours into data.
func parseOpeningHours(r *http.Request, data *departmentData) error {
	week, formErr := parseWeek(r, data.Hours)
	data.Hours = week.hours
	data.Days = week.days
	data.warnings = append(data.warnings, week.warnings...)
	return formErr
}

// parseWeek reads the Weekly hours controls. Spans that are among stored get no refusal or warning.
func parseWeek(r *http.Request, stored []desk.OpeningSpan) (week typedWeek, formErr error) {
	for _, wd := range form.Weekdays() {
		from := r.PostForm[fmt.Sprintf("from%d", wd)]
		to := r.PostForm[fmt.Sprintf("to%d", wd)]
		if len(from) > maxSpans && strings.Join(from[maxSpans:], "") != "" {
			formErr = form.Invalid(fmt.Sprintf("%s: enter at most %d ranges of hours.", wd, maxSpans), "hours").Err()
		}

		var spans []timeSpan
		for i := range min(len(from), len(to), maxSpans) {
			h := timeSpan{form.Line(from[i]), form.Line(to[i])}
			spans = append(spans, h)
			if h == (timeSpan{}) || strings.EqualFold(h.From+h.To, "closed") {
				continue
			}

			times, err := rota.ParseOpeningTimes(h.From, h.To)
			opening := desk.OpeningSpan{Weekday: uint8(wd), From: times.From, To: times.To}
			isStored := slices.Contains(stored, opening)
			if problem := spanProblem(times, err); problem != "" && !isStored {
				formErr = form.Invalid(wd.String()+": "+problem, "hours").Err()
				continue
			}

			week.hours = append(week.hours, opening)
			if !isStored && !slices.Contains(week.warnings, times.Warning) {
				week.warnings = append(week.warnings, times.Warning)
			}
		}

		week.days = append(week.days, newOpeningDay(wd, spans))
	}

	return week, formErr
}

// spanProblem explains why the form refuses a result of rota.ParseOpeningTimes, or returns "".
func spanProblem(times rota.TimeRange, err error) string {
	const format = "enter hours such as 9:00 to 17:30 or 9am to 5:30pm, with 24:00 for midnight. Put hours after midnight on the next day."

	night, isNight := errors.AsType[*rota.NightHoursError](err)
	crossesMidnight := times.To > form.MinutesPerDay
	switch {
	case isNight && crossesMidnight:
		return format + " For " + night.Typed + " in the daytime, write " + night.Daytime + "."
	case isNight:
		return night.Error() + "."
	case err != nil, crossesMidnight:
		return format
	}
	return ""
}

// HasHours reports whether the department's form has hours on any day.
func (d departmentData) HasHours() bool {
	return slices.ContainsFunc(d.Days, func(x openingDay) bool { return !x.Closed() })
}
