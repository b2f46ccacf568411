// SPDX-License-Identifier: Apache-2.0

package demo

import (
	"reflect"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/cmd/internal/demo/sample"
)

// summerPart is the name of the summer period among the parts of the sample data.
const summerPart = "summer period"

// summerLeadDays is the minimum number of days from a start of the demo to the summer period, which
// closes the chat at night and at weekends.
const summerLeadDays = 28

// summerPeriod returns the sample period for July and August of a year.
func summerPeriod(year int) desk.Period {
	period := desk.Period{
		Number: 1,
		Name:   "Summer break",
		First:  desk.DayOf(time.Date(year, time.July, 1, 0, 0, 0, 0, time.UTC)),
		Last:   desk.DayOf(time.Date(year, time.August, 31, 0, 0, 0, 0, time.UTC)),
	}

	for day := time.Monday; day <= time.Thursday; day++ {
		period.Hours = append(period.Hours, desk.OpeningSpan{Weekday: uint8(day), From: 8 * 60, To: 18 * 60})
	}
	period.Hours = append(period.Hours, desk.OpeningSpan{Weekday: uint8(time.Friday), From: 8 * 60, To: 13 * 60})
	return period
}

// nextSummerPeriod returns the first sample period that is at least summerLeadDays away.
func nextSummerPeriod(today desk.Day) desk.Period {
	year := rota.DateOf(today).Year()
	if period := summerPeriod(year); period.First >= today+summerLeadDays {
		return period
	}
	return summerPeriod(year + 1)
}

// addSamplePeriod gives Reference summer hours, unless it already has a period.
func addSamplePeriod(s *seeder) error {
	return s.editDepartment(sample.Department, func(d *desk.Department) bool {
		if len(d.Periods) > 0 {
			return false
		}

		d.Periods = []desk.Period{nextSummerPeriod(rota.Today(*d, time.Now()))}
		return true
	})
}

// keepSamplePeriodAhead keeps a demo open when it is started again months later.
func keepSamplePeriodAhead(s *seeder) error {
	return s.editDepartment(sample.Department, func(d *desk.Department) bool {
		return snoozeSummer(d.Periods, rota.Today(*d, time.Now()))
	})
}

// snoozeSummer moves the sample period to the next summer if it is near or has begun, and reports
// whether it did. It leaves a period that the user has edited or added.
func snoozeSummer(periods []desk.Period, today desk.Day) bool {
	next := nextSummerPeriod(today)
	for i, period := range periods {
		unedited := reflect.DeepEqual(period, summerPeriod(rota.DateOf(period.First).Year()))
		if unedited && period.First < next.First {
			periods[i] = next
			return true
		}
	}
	return false
}
