// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

func TestParseSpecial(t *testing.T) {
	day := func(s string) time.Time {
		d, err := time.Parse("2006-01-02", s)
		if err != nil {
			t.Fatal(err)
		}
		return d
	}

	for line, want := range map[string]struct{ on, off, says string }{
		"25 Dec Christmas":                               {"2031-12-25", "2031-12-26", "closed (Christmas)"},
		"December 25th: Christmas":                       {"2031-12-25", "2031-12-24", "closed (Christmas)"},
		"25.12. closed":                                  {"2026-12-25", "2026-12-24", "closed"},
		"29 February":                                    {"2028-02-29", "2028-02-28", "closed"},
		"2026-12-24 9:00-12:00 Christmas Eve":            {"2026-12-24", "2027-12-24", "9:00–12:00 (Christmas Eve)"},
		"Thu, 24 Dec 2026, 9.00–12.00, 14-16":            {"2026-12-24", "2026-12-25", "9:00–12:00, 14:00–16:00"},
		"28.12.2026 - 1.1.2027 closed Winter break":      {"2027-01-01", "2027-01-02", "closed (Winter break)"},
		"24.12.2026–31.12.2026 9:00 – 12:00 14–16 Co–op": {"2026-12-31", "2027-01-01", "9:00–12:00, 14:00–16:00 (Co–op)"},
		"24 Dec–1 Jan":                                   {"2030-12-31", "2030-12-23", "closed"},
		"24 Dec to 1 Jan":                                {"2030-01-01", "2030-01-02", "closed"},
		"24 Dec – 1 Jan":                                 {"2030-12-31", "2030-12-23", "closed"},
		"25/12/2026 Closed":                              {"2026-12-25", "2026-12-24", "closed"},
		"12/25/2026":                                     {"2026-12-25", "2026-12-24", "closed"},
		"Mon 4 May 2026 Staff day":                       {"2026-05-04", "2026-05-05", "closed (Staff day)"},
	} {
		got, err := ParseSpecialHours("# a remark\n\n" + line + "\n")
		if err != nil || len(got) != 1 {
			t.Errorf("%s: got %v, %v, want 1 special day", line, got, err)
			continue
		}
		if s := &got[0]; !s.On(day(want.on)) || s.On(day(want.off)) || s.String() != want.says {
			t.Errorf("%s: %q, on %v, off %v", line, s, s.On(day(want.on)), !s.On(day(want.off)))
		}
	}

	for line, why := range map[string]string{
		"Christmas":                   "doesn't begin with a date",
		"3/2/2027":                    "could be 3 February or 2 March",
		"31 Feb 2027":                 "doesn't begin with a date",
		"25 Dec 12:00-9:00":           "end before they begin",
		"25 Dec 9-":                   "not a time range",
		"2027-01-02 - 2027-01-01":     "ends before it begins",
		"24 Dec 2026 - 1 Jan":         "both dates a year",
		"1 Jan 2026 until 2 Jan 2028": "longer than a year",
	} {
		_, err := ParseSpecialHours("25 Dec\n" + line)
		if err == nil || !strings.HasPrefix(err.Error(), "line 2, ") || !strings.Contains(err.Error(), why) {
			t.Errorf("%s: got error %v, want %q on line 2", line, err, why)
		}
	}
}

// TestSpecialHours puts special days into a calendar, in the department's own time zone.
func TestSpecialHours(t *testing.T) {
	d := desk.Department{
		ID:       "d",
		TimeZone: "Europe/Dublin",
		Hours:    []desk.OpeningSpan{{Weekday: 4, From: 540, To: 1020}, {Weekday: 5, From: 540, To: 1020}},
	}

	special, err := ParseSpecialHours("24 Dec 9-12 Christmas Eve\n25 Dec Christmas\n26 Dec 10-11 Sale")
	if err != nil {
		t.Fatal(err)
	}

	now := time.Date(2026, 12, 22, 12, 0, 0, 0, time.UTC)
	calendar, err := Expand(d, special, nil, now)
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for _, i := range calendar.Open[:3] {
		got = append(got, i.From.Std().UTC().Format("2 15:04")+"-"+i.To.Std().UTC().Format("15:04"))
	}

	want := "24 09:00-12:00, 26 10:00-11:00, 31 09:00-17:00"
	if s := strings.Join(got, ", "); s != want {
		t.Errorf("got %q, want %q", s, want)
	}
}

func FuzzParseSpecial(f *testing.F) {
	f.Add("25 Dec Christmas\n2026-12-24 - 2027-01-01 9:00-12:00")
	f.Fuzz(func(t *testing.T, text string) { checkSpecial(t, text) })
}

func TestSpecialReadsWhatItWrites(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		checkSpecial(rt, rapid.StringMatching(`([0-9]{1,2}|Dec|2026|-|/|\.| |closed|9:00-12:00|to|and|,|pm|\n){1,30}`).Draw(rt, "text"))
	})
}

// checkSpecial parses arbitrary text and exercises each resulting special day.
func checkSpecial(t interface{ Errorf(string, ...any) }, text string) {
	all, err := ParseSpecialHours(text)
	if err != nil && !strings.HasPrefix(err.Error(), "line ") {
		t.Errorf("%q: got error %v, want one with a line number", text, err)
	}

	for _, s := range append(all, ParseStoredSpecialHours(text)...) {
		date := s.First
		if date.Year() == 0 {
			date = time.Date(2028, date.Month(), date.Day(), 0, 0, 0, 0, time.UTC)
		}
		if !s.On(date) {
			t.Errorf("%q: %s doesn't hold on its first day", text, s.String())
		}
	}
}
