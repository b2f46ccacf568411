// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestDaysOff(t *testing.T) {
	d := desk.Department{ID: "reference", TimeZone: "Europe/Dublin", Hours: WorkingHours(desk.Department{})}
	shifts := []desk.Shift{
		{Staff: "ana", Days: 1<<time.Friday | 1<<time.Tuesday, Every: 1, From: 9 * 60, To: 11 * 60},
		{Staff: "ben", Days: 1 << time.Monday, Every: 1, From: 9 * 60, To: 17 * 60},
	}
	zone, _ := time.LoadLocation(d.TimeZone)
	friday := time.Date(2026, 10, 23, 14, 0, 0, 0, zone) // Ana's shift is over, and the clocks change on Sunday
	calendar, err := Expand(d, nil, shifts, friday)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, day := range calendar.Days {
		got = append(got, fmt.Sprint(day.From.Std().In(zone).Format("Mon 15:04 – "), day.To.Std().In(zone).Format("Mon 15:04 "), day.Off))
	}
	if want := []string{"Fri 14:00 – Fri 17:00 [ben]", "Fri 17:00 – Mon 17:00 [ana]", "Mon 17:00 – Tue 17:00 [ben]"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}

	for i := range shifts {
		shifts[i].First = desk.DayOf(friday) + 30
	}
	calendar, err = Expand(d, nil, shifts, friday)
	if err != nil || slices.ContainsFunc(calendar.Days, func(day desk.RotaDay) bool { return len(day.Off) > 0 }) {
		t.Errorf("before the rota begins, the days are %v, %v", calendar.Days, err)
	}
}

func TestDaysOffAfterTheLastShift(t *testing.T) {
	now := time.Date(2026, 10, 23, 14, 0, 0, 0, time.UTC)
	today := desk.DayOf(now)
	daysAgo := func(days ...int) (shifts []desk.Shift) {
		for _, n := range days {
			day := desk.DayOf(now.AddDate(0, 0, -n))
			shifts = append(shifts, desk.Shift{Staff: "ben", Every: 1, First: day, Last: day, From: 540, To: 600})
		}
		return shifts
	}
	endedSeries := desk.Shift{Staff: "ben", Days: 2, Every: 1, First: today - 300, Last: today - 200, From: 540, To: 600}
	daily := desk.Shift{Staff: "ana", Days: 127, Every: 1, From: 540, To: 1020}

	for name, c := range map[string]struct {
		shifts []desk.Shift
		off    bool
	}{
		"one date last year":         {daysAgo(300), false},
		"three dates":                {daysAgo(300, 100, 29), false},
		"five shifts on three dates": {daysAgo(300, 300, 100, 50, 50), false},
		"four dates":                 {daysAgo(300, 200, 100, 50), true},
		"exactly four weeks ago":     {daysAgo(300, 28), true},
		"another date ahead":         {daysAgo(300, -7), true},
		"a series that ended":        {append(daysAgo(100), endedSeries), true},
	} {
		d := desk.Department{ID: "reference", TimeZone: "UTC", Hours: AlwaysOpen()}
		calendar, err := Expand(d, nil, append(c.shifts, daily), now)
		if err != nil {
			t.Fatal(err)
		}
		if got := slices.Contains(calendar.Days[0].Off, "ben"); got != c.off {
			t.Errorf("%s: got off = %v, want %v", name, got, c.off)
		}
	}
}
