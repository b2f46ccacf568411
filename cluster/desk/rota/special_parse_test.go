// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"
	"testing"
)

func describeSpecial(days []SpecialHours) string {
	var parts []string
	for _, s := range days {
		parts = append(parts, strings.TrimSuffix(s.Dates(), ", every year")+": "+s.String())
	}
	return strings.Join(parts, "; ")
}

func TestSpecialLinesAreUnderstood(t *testing.T) {
	for line, want := range map[string]string{
		"31 Dec New Years Eve 9:00-12:00":   "31 Dec: 9:00–12:00 (New Years Eve)",
		"31 Dec Hogmanay (9 am to 1 pm)":    "31 Dec: 9:00–13:00 (Hogmanay)",
		"24 Dec open 9-12 and 1-5pm":        "24 Dec: 9:00–12:00, 13:00–17:00",
		"31 Dec and 1 Jan closed":           "31 Dec: closed; 1 Jan: closed",
		"25 Dec, 26 Dec & 1 Jan":            "25 Dec: closed; 26 Dec: closed; 1 Jan: closed",
		"24, 27 and 31 Dec 10-14":           "24 Dec: 10:00–14:00; 27 Dec: 10:00–14:00; 31 Dec: 10:00–14:00",
		"24-26 Dec":                         "24 Dec to 26 Dec: closed",
		"24th–26th December 2026 Christmas": "Thu 24 Dec 2026 to Sat 26 Dec 2026: closed (Christmas)",
		"Dec. 24-26, 2026":                  "Thu 24 Dec 2026 to Sat 26 Dec 2026: closed",
		"Dec 24 and 31 9-12":                "24 Dec: 9:00–12:00; 31 Dec: 9:00–12:00",
		"Dec 24, 9-12":                      "24 Dec: 9:00–12:00",
		"24.-26.12. geschlossen":            "24 Dec to 26 Dec: closed",
		"24 Dec-1 Jan":                      "24 Dec to 1 Jan: closed",
		"15-17 Mar":                         "15 Mar to 17 Mar: closed",
		"17 Mar, 1 May":                     "17 Mar: closed; 1 May: closed",
		"25 Dec - Christmas Day":            "25 Dec: closed (Christmas Day)",
		"1 May 9-12 May Day":                "1 May: 9:00–12:00 (May Day)",
		"3 May 2027 Early May bank holiday": "Mon 3 May 2027: closed (Early May bank holiday)",
		"July 4 closed 4th of July":         "4 Jul: closed (4th of July)",
		"6 Sept Open Day, closed":           "6 Sep: closed (Open Day)",
	} {
		days, err := ParseSpecialHours(line)
		if got := describeSpecial(days); got != want {
			t.Errorf("%q: got %q (%v), want %q", line, got, err, want)
		}
	}
}

func TestUnclearSpecialLinesAreRejected(t *testing.T) {
	for line, want := range map[string]string{
		"24 Dec closed 12-17":            "both hours and",
		"24 Dec closes at 1pm":           "not a time range",
		"24 Dec closed in the afternoon": "unclear",
		"24 Dec half day":                "unclear",
		"27 Dec open as usual":           "unclear",
		"27 Dec Sunday hours":            "unclear",
		"24 Dec to New Year":             "unclear",
		"25 Dec and Boxing Day":          "a date must follow",
		"25 Dec Christmas, also 26 Dec":  "put dates first",
		"26 Mar Good Friday 2027":        "put dates first",
		"31 Dec and 1 Jan 2027":          "every date a year",
		"1 Dec, 20-23 Dec":               "dates or hours",
		"30-2 Jan":                       "ends before it begins",
		"24 Dec 1-5":                     "am or pm",
		"24 Dec 7-9pm":                   "am or pm",
	} {
		days, err := ParseSpecialHours(line)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %q (%v), want an error with %q", line, describeSpecial(days), err, want)
		}
	}
}

func TestStoredSpecialDaysSurviveUnclearLines(t *testing.T) {
	got := describeSpecial(ParseStoredSpecialHours("23 Dec 9-12, 14-16 floor 2 only\n24 Dec half day\n25 Dec"))
	want := "23 Dec: 9:00–12:00, 14:00–16:00 (floor 2 only); 24 Dec: closed (half day); 25 Dec: closed"
	if got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
