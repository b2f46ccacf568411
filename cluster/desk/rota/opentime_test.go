// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestOpenTime(t *testing.T) {
	hours, _, err := ParseHours("mon-fri 9:00-17:00, sat 10:00-12:00")
	if err != nil {
		t.Fatal(err)
	}

	special, err := ParseSpecialHours("2026-12-25 closed\n2026-12-24 9:00-12:00")
	if err != nil {
		t.Fatal(err)
	}

	open := desk.Department{ID: "reference", TimeZone: "Europe/Berlin", Hours: hours}
	mailOnly := desk.Department{ID: "mail", TimeZone: "Europe/Berlin"}
	zone, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}

	at := func(text string) time.Time {
		when, err := time.ParseInLocation("2006-01-02 15:04", text, zone)
		if err != nil {
			t.Fatal(err)
		}
		return when
	}

	for _, tc := range []struct {
		rule       string
		d          desk.Department
		since, now string
		want       time.Duration
	}{
		{"within a day", open, "2026-12-21 10:00", "2026-12-21 11:30", 90 * time.Minute},
		{"a night doesn't count", open, "2026-12-21 16:00", "2026-12-22 10:00", 2 * time.Hour},
		{"nor does the time before opening", open, "2026-12-21 03:00", "2026-12-21 10:00", time.Hour},
		{"a weekend has its own hours", open, "2026-12-18 17:00", "2026-12-21 09:00", 2 * time.Hour},
		{"special days count as they are", open, "2026-12-23 17:00", "2026-12-26 09:00", 3 * time.Hour},
		{"closed all the while", open, "2026-12-25 09:00", "2026-12-26 09:00", 0},
		{"summer time begins", open, "2026-03-28 12:00", "2026-03-30 10:00", time.Hour},
		{"without hours, office hours count", mailOnly, "2026-12-19 12:00", "2026-12-21 10:00", time.Hour},
		{"not yet", open, "2026-12-21 12:00", "2026-12-21 11:00", 0},
	} {
		x, err := OpenTimeUntil(at(tc.now), tc.d, special, at("2026-03-01 00:00"))
		if err != nil {
			t.Fatal(err)
		}
		if got := x.Since(desk.TimeOf(at(tc.since))); got != tc.want {
			t.Errorf("%s: %v, want %v", tc.rule, got, tc.want)
		}
	}

	if got := MeanOpenTimePerDay(open); got != 7*time.Hour {
		t.Errorf("an ordinary day has %v", got)
	}
	if got := MeanOpenTimePerDay(mailOnly); got != 8*time.Hour {
		t.Errorf("without opening hours, an ordinary day has %v", got)
	}

	for day, want := range map[string]string{"2026-12-23": "2026-12-23", "2026-12-25": "2026-12-26", "2026-12-27": "2026-12-28"} {
		if got := NextOpenDate(open, special, at(day+" 00:00")).Format(time.DateOnly); got != want {
			t.Errorf("the first open day from %s on is %s, want %s", day, got, want)
		}
	}

	if got := NextOpenDate(mailOnly, nil, at("2026-12-26 00:00")).Format(time.DateOnly); got != "2026-12-28" {
		t.Errorf("without opening hours, the next day after a weekend is %s", got)
	}
}
