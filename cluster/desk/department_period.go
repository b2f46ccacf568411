// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"unicode/utf8"
)

// Period replaces a department's weekly hours between two dates, such as for the summer. It does not
// repeat. Package rota applies it.
type Period struct {
	Number      uint64        // identifies it within its department; not 0
	Name        string        // shown only to staff
	First, Last Day           // inclusive
	Hours       []OpeningSpan // a weekday without any is closed
}

// Limits on a department's periods.
const (
	MaxPeriods    = 20
	MaxPeriodName = 100 // characters

	maxPeriodSpans = 7 * 12
)

// The values of [Error.Field] for a department's periods.
const (
	FieldPeriods     = "periods"
	FieldPeriodName  = "period_name"
	FieldPeriodDates = "period_dates"
)

// PeriodOn returns the period that applies on a day, or nil. Among overlapping periods the shortest
// applies, and among equally long ones the last in d.Periods.
func (d *Department) PeriodOn(day Day) (found *Period) {
	for i := range d.Periods {
		p := &d.Periods[i]
		covers := p.First <= day && day <= p.Last
		if covers && (found == nil || p.Last-p.First <= found.Last-found.First) {
			found = p
		}
	}
	return found
}

func (d *Department) checkPeriods() error {
	if len(d.Periods) > MaxPeriods {
		return refuseField(Invalid, FieldPeriods)
	}

	for i, p := range d.Periods {
		sameNumber := func(other Period) bool { return other.Number == p.Number }
		switch {
		case p.Number == 0 || slices.ContainsFunc(d.Periods[:i], sameNumber):
			return refuseField(Invalid, "period_number")
		case !isPlainText(p.Name, utf8.UTFMax*MaxPeriodName) || utf8.RuneCountInString(p.Name) > MaxPeriodName:
			return refuseField(Invalid, FieldPeriodName)
		case p.First == 0 || p.Last < p.First:
			return refuseField(Invalid, FieldPeriodDates)
		case !validWeek(p.Hours) || len(p.Hours) > maxPeriodSpans:
			return refuseField(Invalid, FieldHours)
		}
	}
	return nil
}
