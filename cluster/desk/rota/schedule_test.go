// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func dayIn2027(month time.Month, day int) desk.Day {
	return desk.DayOf(time.Date(2027, month, day, 0, 0, 0, 0, time.UTC))
}

// summerDepartment is closed at weekends. Its summer has short Fridays and closed Mondays, except in a week
// of exams.
func summerDepartment(t *testing.T) desk.Department {
	t.Helper()
	week := func(text string) []desk.OpeningSpan {
		hours, _, err := ParseHours(text)
		if err != nil {
			t.Fatal(err)
		}
		return hours
	}
	return desk.Department{ID: "reference", Hours: week("mon-fri 9:00-17:00"), Periods: []desk.Period{
		{Number: 1, Name: "Exams", First: dayIn2027(8, 2), Last: dayIn2027(8, 8), Hours: week("mon-sat 8:00-20:00")},
		{Number: 2, Name: "Summer", First: dayIn2027(6, 1), Last: dayIn2027(8, 27), Hours: week("tue-thu 10:00-16:00, fri 10:00-13:00")},
	}}
}

func TestLinesOverridePeriodsWhichOverrideRegularHours(t *testing.T) {
	d := summerDepartment(t)
	special := ParseStoredSpecialHours("2 Jul 2027 closed\n10 Jul 2027 11:00-12:00\n7 Aug 2027 11:00-12:00")
	for day, want := range map[desk.Day]string{
		dayIn2027(5, 31): "[{540 1020}] false",
		dayIn2027(6, 1):  "[{600 960}] false",
		dayIn2027(6, 7):  "[] false",
		dayIn2027(7, 2):  "[] false",
		dayIn2027(7, 10): "[{660 720}] true",
		dayIn2027(8, 2):  "[{480 1200}] false",
		dayIn2027(8, 7):  "[{660 720}] false",
		dayIn2027(8, 27): "[{600 780}] false",
		dayIn2027(8, 30): "[{540 1020}] false",
	} {
		for range 2 {
			slices.Reverse(d.Periods)
			if x := ScheduleOn(d, special, day); fmt.Sprint(x.Hours, x.NormallyClosed) != want {
				t.Errorf("%s: got hours %v, normally closed %v; want %s", FormatISODate(day), x.Hours, x.NormallyClosed, want)
			}
		}
	}
}

func TestPeriodsApplyToShiftsSnoozingAndReplyTimes(t *testing.T) {
	d := summerDepartment(t)
	shifts := []desk.Shift{{Staff: "ana", Days: 1 << time.Monday, Every: 1, From: 600, To: 720}}
	worked, err := OpenOccurrences(d, nil, shifts, dayIn2027(5, 31), dayIn2027(6, 14))
	if err != nil || len(worked) != 1 || worked[0].Day != dayIn2027(5, 31) {
		t.Errorf("got shifts %v, %v; want only that of 31 May", worked, err)
	}

	// A tickets-only department without regular hours gets the same results from its working hours.
	for _, hours := range [][]desk.OpeningSpan{d.Hours, nil} {
		d.Hours = hours
		if got := desk.DayOf(NextOpenDate(d, nil, DateOf(dayIn2027(6, 5)))); got != dayIn2027(6, 8) {
			t.Errorf("got next open day %s, want 8 June", FormatISODate(got))
		}

		// A working day is still 8 hours: 3 on Friday and 5 on Tuesday.
		due, err := ReplyDue(d, nil, desk.TimeOf(DateOf(dayIn2027(6, 4))))
		if got := due.Format(time.DateTime); err != nil || got != "2027-06-08 15:00:00" {
			t.Errorf("got reply due %s, %v; want 8 June, 15:00", got, err)
		}
	}

	if calendar, err := Expand(d, nil, nil, DateOf(dayIn2027(6, 4))); err != nil || len(calendar.Open) > 0 {
		t.Errorf("without regular hours: got chat open %v, %v; want it closed", calendar.Open, err)
	}
}

func TestMixedRanges(t *testing.T) {
	for text, want := range map[string]string{
		"Jan 6 - Jan 24 10am-4pm Intersession":             "2027-01-09",
		"1 Jun - 31 Aug M-F 10am-4pm":                      "2027-06-05",
		"8-9 Jun 2027 9:00-12:00\n7-8 Jun 2027 9:00-13:00": "2027-06-07", // the period closes Mondays
		"1-10 Jan 2027 9:00-12:00":                         "2027-01-09", // earlier days have passed
		"3-9 Jan 2030 9:00-12:00":                          "2030-01-05",
		"9-10 Jan 2027 10am-4pm Open weekend":              "",
		"8 and 9 Jan 2027 10am-4pm":                        "",
		"11-15 Jan 2027 10am-4pm":                          "",
		"6-24 Jan 2027 closed":                             "",
		"6-12 Jan 2027 10am-4pm\n9-10 Jan 2027 closed":     "",
		"2-7 Aug 2027 10am-4pm":                            "", // the period opens Saturday
	} {
		err := CheckSpecialHours(summerDepartment(t), "", text, dayIn2027(1, 4))
		if refused := err != nil && strings.Contains(err.Error(), "Add period"); refused != (want != "") {
			t.Errorf("%q: got error %v, want a refusal: %v", text, err, want != "")
		}
		if err := CheckSpecialHours(summerDepartment(t), text, text+"\n25 Dec", dayIn2027(1, 4)); err != nil {
			t.Errorf("%q, already stored: got error %v, want none", text, err)
		}

		got := ""
		for _, mixed := range MixedRanges(summerDepartment(t), text, dayIn2027(1, 4)) {
			got += FormatISODate(mixed.First)
			if !strings.HasSuffix(text, mixed.Line) {
				t.Errorf("%q: got line %q, want the last", text, mixed.Line)
			}
		}
		if got != want {
			t.Errorf("%q: got first normally closed day %q, want %q", text, got, want)
		}
	}
}

func TestRangeWithWeekdaysPointsToPeriods(t *testing.T) {
	for _, line := range []string{"Jan 6 - Jan 24 Mon-Fri 10am-4pm Intersession", "Jan 6 - Jan 24 10am-4pm Mon-Fri", "1-31 Aug 10-16 weekdays"} {
		if _, err := ParseSpecialHours(line); err == nil || !strings.Contains(err.Error(), "Add period") {
			t.Errorf("%q: got error %v, want one that names Add period", line, err)
		}
	}
}
