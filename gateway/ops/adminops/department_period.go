// SPDX-License-Identifier: Apache-2.0

package adminops

import (
	"cmp"
	"context"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/gateway/wording"
)

// TooManyPeriods is the validation message for more than desk.MaxPeriods.
const TooManyPeriods = "A department can have up to 20 periods. Remove one that has ended, or give it new dates."

// SetPeriod replaces the period of d that has p's number, or adds p if its number is 0. It keeps the periods
// in chronological order, and recomputes the calendar.
func (m Manager) SetPeriod(ctx context.Context, d desk.Department, p desk.Period) error {
	p.Name = wording.OneLine(p.Name)
	p.Hours = mergeHours(p.Hours)
	if p.Number == 0 {
		for _, other := range d.Periods {
			p.Number = max(p.Number, other.Number)
		}
		p.Number++
	}

	d.Periods = append(withoutPeriod(d.Periods, p.Number), p)
	slices.SortFunc(d.Periods, func(a, b desk.Period) int {
		return cmp.Or(cmp.Compare(a.First, b.First), cmp.Compare(a.Number, b.Number))
	})

	_, err := m.SetDepartment(ctx, d, nil)
	return err
}

// RemovePeriod removes a period of d, and recomputes the calendar.
func (m Manager) RemovePeriod(ctx context.Context, d desk.Department, number uint64) error {
	d.Periods = withoutPeriod(d.Periods, number)
	_, err := m.SetDepartment(ctx, d, nil)
	return err
}

func withoutPeriod(periods []desk.Period, number uint64) []desk.Period {
	return slices.DeleteFunc(slices.Clone(periods), func(p desk.Period) bool { return p.Number == number })
}
