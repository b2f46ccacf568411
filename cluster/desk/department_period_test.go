// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestPeriodsAreValidated(t *testing.T) {
	s := newTestStore(t)
	set := func(periods ...desk.Period) desk.Command {
		return s.departmentChange("reference", func(d *desk.Department) { d.Periods = periods })
	}

	var periods []desk.Period
	for n := range uint64(desk.MaxPeriods + 1) {
		periods = append(periods, desk.Period{Number: n + 1, Name: strings.Repeat("夏", desk.MaxPeriodName), First: 100, Last: 100})
	}
	s.do(lena, set(periods[:desk.MaxPeriods]...))
	s.assertRefused(lena, set(periods...), desk.Invalid)
	s.assertRefused(lena, set(periods[0], periods[0]), desk.Invalid)
	s.assertRefused(ana, set(), desk.NotAllowed)

	for _, spoil := range []func(*desk.Period){
		func(p *desk.Period) { p.Number = 0 },
		func(p *desk.Period) { p.Name = "" },
		func(p *desk.Period) { p.Name = strings.Repeat("x", desk.MaxPeriodName+1) },
		func(p *desk.Period) { p.First = 0 },
		func(p *desk.Period) { p.Last = p.First - 1 },
		func(p *desk.Period) { p.Hours = []desk.OpeningSpan{{Weekday: 1, From: 600, To: 540}} },
	} {
		p := periods[0]
		spoil(&p)
		s.assertRefused(lena, set(p), desk.Invalid)
	}
}
