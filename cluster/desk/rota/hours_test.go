// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestParseHours(t *testing.T) {
	for text, want := range map[string]string{
		"mon-thu 8:00-22:00, Friday 8-20; sat,sun 10:00-18:00": "mon-thu 8:00-22:00, fri 8:00-20:00, sat-sun 10:00-18:00",
		"tue 9:00-12:30 14:00-17:00":                           "tue 9:00-12:30 14:00-17:00",
		"fri-mon 10-12":                                        "mon 10:00-12:00, fri-sun 10:00-12:00",
		"sat 22:00-2:00":                                       "sat 22:00-24:00, sun 0:00-2:00",
		"Mon–Thu 8:00–22:00, fri — sat\u00a09 - 17":            "mon-thu 8:00-22:00, fri-sat 9:00-17:00",
		"never":                 "never",
		"sat 11-2pm, sun 1-5pm": "sat 11:00-14:00, sun 13:00-17:00",
		"Mon to Fri 8:00 AM - 9:00 p.m., sat 01:00-5pm": "mon-fri 8:00-21:00, sat 01:00-17:00",
		"wed 0:00-24:00": "wed 0:00-24:00",
	} {
		got, _, err := ParseHours(text)
		if err != nil || FormatHours(got) != want {
			t.Errorf("ParseHours(%q) = %q, %v, want %q", text, FormatHours(got), err, want)
		}
	}

	if got, _, err := ParseHours("always"); err != nil || !slices.Equal(AlwaysOpen(), got) {
		t.Errorf("always: %v %v", got, err)
	}

	for text, want := range map[string]string{
		"9:00-17:00": "before any day", "mon": "without hours", "mon 9:00": "not a time range", "mon 9:00-25:00": "not a time range", "m 9-17": "not a day",
		"mon 9:60-10:00": "not a time range", "mon-xyz 9-17": "not a day", "mon 9-9": "not a time range", "mon 24:00-2:00": "not a time range", "mon 9-17 tue": "without hours",
	} {
		if _, _, err := ParseHours(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ParseHours(%q): got error %v, want %q", text, err, want)
		}
	}
}

func FuzzHours(f *testing.F) {
	f.Add("mon-thu 8:00-22:00, fri 8-20")
	f.Add("sat 22:00-2:00")
	f.Fuzz(func(t *testing.T, text string) {
		first, _, err := ParseHours(text)
		if err != nil {
			return
		}

		for _, o := range first {
			if o.Weekday > 6 || o.From >= o.To || o.To > 1440 {
				t.Fatalf("%q: got %+v, want a valid opening", text, o)
			}
		}

		second, _, err := ParseHours(FormatHours(first), first...)
		if err != nil || !slices.Equal(first, second) {
			t.Errorf("%q after a round trip: got %v, %v, want %v", text, second, err, first)
		}
	})
}

func TestHoursThatMayStartAtDawnWarn(t *testing.T) {
	for text, want := range map[string]string{
		"mon 6:30-11pm":   "6:30-11pm was read as 6:30pm-11pm. If you meant 6:30am-11pm, write it that way.",
		"mon 7-11pm":      "7-11pm was read as 7am-11pm. If you meant 7pm-11pm, write it that way.",
		"mon 6:30pm-11pm": "",
		"mon 1-5pm":       "",
	} {
		if _, got, err := ParseHours(text); err != nil || strings.Join(got, "") != want {
			t.Errorf("%s: got %q, %v, want %q", text, got, err, want)
		}
	}
}

func TestFormattedHoursCanBeEnteredAgain(t *testing.T) {
	for from := uint16(0); from < 1440; from += 30 {
		for to := from + 30; to <= 1440; to += 30 {
			want := []desk.OpeningSpan{{Weekday: 1, From: from, To: to}}
			text := FormatHours(want)
			if got, _, err := ParseHours(text); err != nil || !slices.Equal(got, want) {
				t.Errorf("ParseHours(%q) = %v, %v, want %v", text, got, err, want)
			}
		}
	}
}
