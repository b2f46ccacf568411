// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func departmentWithHours(t *testing.T, text string) desk.Department {
	t.Helper()
	hours, _, err := ParseHours(text)
	if err != nil {
		t.Fatal(err)
	}
	return desk.Department{ID: "night", Hours: hours}
}

func TestHoursAfterMidnightFollowTheirEvening(t *testing.T) {
	const nights = "mon-fri 9:00-01:00"
	tuesday := dayIn2027(3, 9)
	daytime := []desk.Period{{First: tuesday + 1, Last: tuesday + 1, Hours: departmentWithHours(t, "wed 10:00-16:00").Hours}}
	allDay := []desk.Period{{First: tuesday + 1, Last: tuesday + 1, Hours: AlwaysOpen()}}

	for _, c := range []struct {
		hours, holidays string
		periods         []desk.Period
		want            string
	}{
		{nights, "", nil, "Tue 09:00-Wed 01:00, Wed 09:00-Thu 01:00, Thu 09:00-Fri 01:00"},
		{nights, "10 Mar 2027 closed", nil, "Tue 09:00-Wed 01:00, Thu 09:00-Fri 01:00"},
		{nights, "10 Mar 2027 10:00-14:00", nil, "Tue 09:00-Wed 01:00, Wed 10:00-Wed 14:00, Thu 09:00-Fri 01:00"},
		{nights, "10 Mar 2027 0:00-0:30", nil, "Tue 09:00-Wed 00:30, Thu 09:00-Fri 01:00"},
		{nights, "", daytime, "Tue 09:00-Wed 01:00, Wed 10:00-Wed 16:00, Thu 09:00-Fri 01:00"},
		{nights, "10 Mar 2027 closed", allDay, "Tue 09:00-Wed 00:00, Thu 09:00-Fri 01:00"},
		{"tue 12:00-24:00, wed 0:00-24:00, thu 0:00-18:00", "10 Mar 2027 closed", nil, "Tue 12:00-Wed 00:00, Thu 00:00-Thu 18:00"},
		{"tue 9:00-24:00, wed 0:00-18:00", "10 Mar 2027 closed", nil, "Tue 09:00-Wed 00:00"},
	} {
		d := departmentWithHours(t, c.hours)
		d.Periods = c.periods
		calendar, err := Expand(d, ParseStoredSpecialHours(c.holidays), nil, DateOf(tuesday+1))
		if err != nil {
			t.Fatal(err)
		}

		var open []string
		for _, i := range calendar.Open {
			if desk.DayOf(i.From.Std().UTC()) < tuesday+3 {
				open = append(open, i.From.Std().UTC().Format("Mon 15:04-")+i.To.Std().UTC().Format("Mon 15:04"))
			}
		}
		if got := strings.Join(open, ", "); got != c.want {
			t.Errorf("%s with %q and %d periods: got %s, want %s", c.hours, c.holidays, len(c.periods), got, c.want)
		}
	}
}

func TestWorkingDayIncludesItsHoursAfterMidnight(t *testing.T) {
	d := departmentWithHours(t, "mon-fri 9:00-01:00")
	for start, want := range map[time.Duration]string{12 * time.Hour: "Wed 12:00", 30 * time.Minute: "Wed 00:30"} {
		due, err := ReplyDue(d, nil, desk.TimeOf(DateOf(dayIn2027(3, 9)).Add(start)))
		if got := due.Format("Mon 15:04"); err != nil || got != want {
			t.Errorf("asked %s into Tuesday: got reply due %s, %v; want %s", start, got, err, want)
		}
	}
}

func TestHolidayKeepsShiftThatEndsPreviousNight(t *testing.T) {
	d := departmentWithHours(t, "mon-fri 9:00-01:00")
	shifts := []desk.Shift{
		{Staff: "ana", Days: 1 << time.Wednesday, Every: 1, From: 0, To: 60},
		{Staff: "ben", Days: 1 << time.Wednesday, Every: 1, From: 600, To: 720},
	}

	worked, err := OpenOccurrences(d, ParseStoredSpecialHours("10 Mar 2027 closed"), shifts, dayIn2027(3, 10), dayIn2027(3, 10))
	if err != nil || len(worked) != 1 || worked[0].Staff != "ana" {
		t.Errorf("got shifts %v, %v; want only Ana's", worked, err)
	}
}
