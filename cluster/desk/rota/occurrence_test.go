// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func day(t *testing.T, date string) desk.Day {
	t.Helper()
	at, err := time.Parse(time.DateOnly, date)
	if err != nil {
		t.Fatal(err)
	}
	return desk.DayOf(at)
}

// A shift starts and ends at its local wall-clock times, even across a DST transition.
func TestShiftsAcrossDST(t *testing.T) {
	for _, tc := range []struct {
		name, zone, day string
		from, to        uint16
		want            string // UTC
	}{
		{"Dublin in winter", "Europe/Dublin", "2026-12-18", 540, 780, "09:00-13:00"},
		{"Dublin in summer", "Europe/Dublin", "2026-07-03", 540, 780, "08:00-12:00"},
		{"New York in winter", "America/New_York", "2026-12-18", 540, 780, "14:00-18:00"},
		{"New York in summer", "America/New_York", "2026-07-03", 540, 780, "13:00-17:00"},
		{"Dublin, over the skipped hour", "Europe/Dublin", "2027-03-28", 0, 180, "00:00-02:00"},
		{"Dublin, beginning in it", "Europe/Dublin", "2027-03-28", 90, 180, "01:00-02:00"},
		{"Dublin, ending in it", "Europe/Dublin", "2027-03-28", 0, 90, "00:00-01:00"},
		{"Dublin, within it", "Europe/Dublin", "2027-03-28", 75, 105, ""},
		{"Dublin, over the doubled hour", "Europe/Dublin", "2026-10-25", 0, 180, "23:00-03:00"},
		{"Dublin, ending in it", "Europe/Dublin", "2026-10-25", 0, 90, "23:00-00:30"},
		{"Dublin, beginning in it", "Europe/Dublin", "2026-10-25", 90, 180, "00:30-03:00"},
		{"New York, beginning in the skipped hour", "America/New_York", "2027-03-14", 150, 240, "07:00-08:00"},
		{"New York, over the skipped hour by night", "America/New_York", "2027-03-13", 1320, 1680, "03:00-08:00"},
		{"New York, ending in the doubled hour", "America/New_York", "2026-11-01", 0, 90, "04:00-05:30"},
		{"New York, beginning in it", "America/New_York", "2026-11-01", 90, 180, "05:30-08:00"},
		{"New York, all day with 25 hours", "America/New_York", "2026-11-01", 0, 1440, "04:00-05:00"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			on := day(t, tc.day)
			occurrences, err := OpenOccurrences(desk.Department{TimeZone: tc.zone}, nil, []desk.Shift{{Every: 1, First: on, Last: on, From: tc.from, To: tc.to}}, on-3, on+3)
			if err != nil {
				t.Fatal(err)
			}

			got := ""
			for _, x := range occurrences {
				got += x.From.UTC().Format("15:04") + "-" + x.To.UTC().Format("15:04")
			}

			if got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}

func TestPatternsOfDays(t *testing.T) {
	const weekdays = 1<<1 | 1<<2 | 1<<3 | 1<<4 | 1<<5
	for _, tc := range []struct {
		name string
		h    desk.Shift
		want string // days of December 2026, which begins with a Tuesday
	}{
		{"weekdays", desk.Shift{
			Days:  weekdays,
			Every: 1,
			First: day(t, "2026-12-10"),
		}, "10 11 14 15 16 17 18 21 22 23 24 25 28 29 30 31"},
		{"with an end and exceptions", desk.Shift{
			Days:   weekdays,
			Every:  1,
			First:  day(t, "2026-12-10"),
			Last:   day(t, "2026-12-16"),
			Except: []desk.Day{day(t, "2026-12-14")},
		}, "10 11 15 16"},
		{"every other week, which begins on Monday", desk.Shift{
			Days:  1 | 1<<1,
			Every: 2,
			First: day(t, "2026-12-06"),
		}, "6 14 20 28"},
		{"every third day", desk.Shift{Every: 3, First: day(t, "2026-12-24")}, "24 27 30"},
		{"one day", desk.Shift{Every: 1, First: day(t, "2026-12-24"), Last: day(t, "2026-12-24")}, "24"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			tc.h.From = 540
			tc.h.To = 600
			occurrences, err := OpenOccurrences(desk.Department{}, nil, []desk.Shift{tc.h}, day(t, "2026-12-01"), day(t, "2026-12-31"))
			if err != nil {
				t.Fatal(err)
			}

			var got []string
			for _, x := range occurrences {
				got = append(got, x.From.Format("2"))
			}

			if s := strings.Join(got, " "); s != tc.want {
				t.Errorf("got %s, want %s", s, tc.want)
			}
		})
	}
}

// Outside its date range a rota does not apply, so all staff are on shift.
func TestRotaAppliesWithinItsDateRange(t *testing.T) {
	now := time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)
	d := desk.Department{ID: "d", TimeZone: "Europe/Dublin", Hours: AlwaysOpen()}
	calendar, err := Expand(d, nil, []desk.Shift{{
		Staff: "ana",
		Days:  127,
		Every: 1,
		First: day(t, "2026-12-18"),
		Last:  day(t, "2026-12-20"),
		From:  540,
		To:    600,
	}}, now)
	if err != nil {
		t.Fatal(err)
	}

	for at, want := range map[string]string{
		"2026-12-17T12:00:00Z": "ana ben", "2026-12-17T23:59:59Z": "ana ben", "2026-12-18T00:00:00Z": "", "2026-12-18T09:30:00Z": "ana",
		"2026-12-19T10:00:00Z": "", "2026-12-20T23:00:00Z": "", "2026-12-21T00:00:00Z": "ana ben",
	} {
		moment, _ := time.Parse(time.RFC3339, at)
		var on []string
		for _, who := range []string{"ana", "ben"} {
			if calendar.On(who, desk.TimeOf(moment)) {
				on = append(on, who)
			}
		}

		if got := strings.Join(on, " "); got != want {
			t.Errorf("%s: on are %q, want %q", at, got, want)
		}
	}
}

// No one is on shift while the department is closed, whether by its regular or its special hours.
func TestNobodyWorksOnClosedDays(t *testing.T) {
	now := time.Date(2026, 12, 21, 12, 0, 0, 0, time.UTC)
	shifts := []desk.Shift{{Staff: "ana", Days: 127, Every: 1, From: 540, To: 600}}
	special, err := ParseSpecialHours("25 Dec Christmas")
	if err != nil {
		t.Fatal(err)
	}

	weekdays, _, err := ParseHours("mon-fri 9:00-17:00")
	if err != nil {
		t.Fatal(err)
	}

	for name, tc := range map[string]struct {
		hours []desk.OpeningSpan
		want  string
	}{
		"open on weekdays":         {weekdays, "22 23 24 28"},
		"always open":              {AlwaysOpen(), "22 23 24 26 27 28"},
		"answers for others alone": {nil, "22 23 24 25 26 27 28"},
	} {
		t.Run(name, func(t *testing.T) {
			calendar, err := Expand(desk.Department{ID: "d", Hours: tc.hours}, special, shifts, now)
			if err != nil {
				t.Fatal(err)
			}

			var on []string
			for date := 22; date <= 28; date++ {
				if calendar.On("ana", desk.TimeOf(time.Date(2026, 12, date, 9, 30, 0, 0, time.UTC))) {
					on = append(on, strconv.Itoa(date))
				}
			}

			if got := strings.Join(on, " "); got != tc.want {
				t.Errorf("ana is on on %s, want %s", got, tc.want)
			}
		})
	}
}

// The largest allowed rota yields a calendar that fits into a command and lasts until the next refresh.
func TestFullRotaFitsInCommand(t *testing.T) {
	now := time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)
	shifts := make([]desk.Shift, desk.MaxShifts)
	for i := range shifts {
		shifts[i] = desk.Shift{Staff: "somebody", Days: 127, Every: 1, First: 1, From: 0, To: 1440}
	}

	calendar, err := Expand(desk.Department{ID: "d", Hours: AlwaysOpen()}, nil, shifts, now)
	if err != nil {
		t.Fatal(err)
	}
	if n := len(desk.EncodeCommand(nil, &desk.SetCalendar{Calendar: calendar})); n > desk.MaxCommand {
		t.Errorf("the calendar has %d bytes, at most %d go", n, desk.MaxCommand)
	}

	for _, at := range []time.Time{now, now.Add(25 * time.Hour)} {
		if !calendar.On("somebody", desk.TimeOf(at)) {
			t.Errorf("nobody is on at %s", at)
		}
	}
}
