// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"strings"
	"testing"
)

func TestMisleadingSpecialDaysAreRejected(t *testing.T) {
	for text, want := range map[string]string{
		"1-31 Aug closed Saturdays":             "every day in it",
		"1-31 Aug Saturday closed":              "every day in it",
		"1-31 Aug closed every Friday":          "every day in it",
		"1 Jul - 31 Aug Summer Mon-Fri 10-16":   "every day in it",
		"1 Jul - 31 Aug 10:00-16:00 weekdays":   "every day in it",
		"Mon 25 Dec 2026":                       "Fri 25 Dec 2026",
		"Fri 26 Mar Good Friday":                "add the year",
		"30 Dec 8-12\n20-31 Dec closed":         "move that line below",
		"30 Dec - 2 Jan 8-12\n20 Dec - 5 Jan":   "move that line below",
		"24 Dec 2026 9-12\n24 Dec":              "move that line below",
		"30 Dec 8:00-12:00\n30 Dec 14:00-16:00": "keep one line",
	} {
		if _, err := ParseSpecialHours(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got error %v, want one with %q", text, err, want)
		}
		if got, want := len(ParseStoredSpecialHours(text)), 1+strings.Count(text, "\n"); got != want {
			t.Errorf("%q, already stored: got %d entries, want %d", text, got, want)
		}
	}
}

func TestConsistentSpecialDaysAreAccepted(t *testing.T) {
	for _, text := range []string{
		"7, 14 and 21 Aug 2027 closed Saturdays",
		"Fri 26 Mar 2027 - Mon 29 Mar 2027 Good Friday to Easter Monday",
		"26-29 Mar 2027 Easter weekend",
		"20-31 Dec closed\n30 Dec 8-12",
		"24 Dec\n24 Dec 2026 9-12",
		"25 Dec Christmas\n24-26 Dec",
		"10 Jan - 20 Dec 9-12\n15 Dec - 15 Jan",
	} {
		if _, err := ParseSpecialHours(text); err != nil {
			t.Errorf("%q: got error %v, want none", text, err)
		}
	}
}
