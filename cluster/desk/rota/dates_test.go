// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"errors"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

func TestParseDate(t *testing.T) {
	want := desk.DayOf(time.Date(2027, 1, 16, 0, 0, 0, 0, time.UTC))
	for _, text := range []string{
		"2027-01-16", "2027/1/16", "20270116", "16.01.2027", "16.1.27", "16/01/2027", "01/16/2027", "1-16-2027", "16 January 2027", "Sat, 16th Jan 2027", "January 16, 2027", "jan 16 2027",
		"16 janvier 2027", "Samstag, 16. Januar 2027", "16 de enero de 2027", "2027-01-16T00:00:00Z", "46403", "2027-01-16 00:00:00", "16/01/2027 09:30", " 2027 January 16 ",
	} {
		if got, err := ParseDate(text); err != nil || got != want {
			t.Errorf("ParseDate(%q) = %s, %v, want %s", text, FormatISODate(got), err, FormatISODate(want))
		}
	}

	for text, want := range map[string]string{
		"": "is not a date", "mon": "is not a date", "2027-02-30": "is not a date", "31.11.2027": "is not a date", "16 January": "is not a date", "2027": "is not a date", "1.1.1970": "is not a date",
		"03/02/2027": "03/02/2027 may be 3 February 2027 or 2 March 2027",
	} {
		if got, err := ParseDate(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("ParseDate(%q) = %s, %v, want error %q", text, FormatISODate(got), err, want)
		}
	}
}

func TestParseTimes(t *testing.T) {
	for _, times := range [][2]string{
		{"9:00", "17:30"}, {"09:00:00", "17:30:00"}, {"9:00 AM", "5:30 PM"}, {"9am", "5.30pm"}, {"9 a.m.", "5:30 p.m."}, {"9.00", "17.30"}, {"9h", "17h30"}, {"9 Uhr", "17:30 Uhr"}, {"9", "17:30"},
	} {
		if from, to, err := ParseTimes(times[0], times[1]); err != nil || from != 540 || to != 1050 {
			t.Errorf("%q: %d to %d, %v", times, from, to, err)
		}
	}

	if from, to, err := ParseTimes("12:00 PM", "12:00 AM"); err != nil || from != 720 || to != 1440 {
		t.Errorf("noon to midnight: %d to %d, %v", from, to, err)
	}

	for _, times := range [][2]string{{"13:00 PM", "15:00"}, {"9", "9"}, {"", "10"}, {"9:60", "10"}, {"0 AM", "10"}} {
		if from, to, err := ParseTimes(times[0], times[1]); err == nil {
			t.Errorf("%q: %d to %d", times, from, to)
		}
	}
}

// A date in any format is either parsed correctly or refused as ambiguous. An unambiguous one determines
// the order of its column.
func TestDatesInAnySpelling(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		at := time.Date(2027, 1, 1, 0, 0, 0, 0, time.UTC).AddDate(0, 0, rapid.IntRange(0, 3000).Draw(t, "day"))
		format := rapid.SampledFrom([]string{"2006-01-02", "2.1.2006", "2 January 2006", "Jan 2, 2006", "02/01/2006", "01/02/2006", "1-2-06", "Monday, 2 Jan 2006 15:04"}).Draw(t, "format")
		text := at.Format(format)
		got, err := ParseDate(text)
		if ambiguous := (*AmbiguousDates)(nil); (err == nil && got != desk.DayOf(at)) || (err != nil && (!errors.As(err, &ambiguous) || at.Day() > 12)) {
			t.Fatalf("%q: got %s, %v, want %s", text, FormatISODate(got), err, at.Format(time.DateOnly))
		}
		if !strings.ContainsAny(format, "/") {
			return
		}

		sure := time.Date(2027, 3, 25, 0, 0, 0, 0, time.UTC).Format(format)
		order, err := InferDateOrder([]string{text, sure})
		if err != nil {
			t.Fatal(err)
		}
		if got, err := ParseDateInOrder(text, order); err != nil || got != desk.DayOf(at) {
			t.Fatalf("%q beside %q: %s, %v", text, sure, FormatISODate(got), err)
		}
	})
}

func TestParseTimestamp(t *testing.T) {
	dublin, err := time.LoadLocation("Europe/Dublin")
	if err != nil {
		t.Fatal(err)
	}

	want := time.Date(2026, 7, 14, 16, 2, 33, 0, time.UTC) // summer time in Dublin
	for _, text := range []string{
		"2026-07-14 17:02:33", "2026-07-14T16:02:33Z", "2026-07-14T16:02:33.120Z", "2026-07-14T18:02:33+02:00", "14.7.2026 17:02:33", "14/07/2026 05:02:33 PM",
		"Tue, 14 Jul 2026 17:02:33", "July 14, 2026, 5:02:33 p.m.", "2026-07-14 16:02:33 UTC", "17:02:33 14 July 2026", "46217.710104",
	} {
		if got, err := ParseTimestamp(text, DayFirst, dublin); err != nil || !got.Equal(want) {
			t.Errorf("ParseTimestamp(%q) = %s, %v, want %s", text, got.UTC(), err, want.UTC())
		}
	}

	if got, err := ParseTimestamp("7/14/2026 17:02", UnknownOrder, dublin); err != nil || !got.Equal(want.Truncate(time.Minute)) {
		t.Errorf("without seconds: %s, %v", got.UTC(), err)
	}
	if got, err := ParseTimestamp("14 July 2026", UnknownOrder, dublin); err != nil || !got.Equal(time.Date(2026, 7, 13, 23, 0, 0, 0, time.UTC)) {
		t.Errorf("without a time: %s, %v", got.UTC(), err)
	}

	for _, text := range []string{"", "17:02", "2026-07-14 17:75", "31.11.2026 10:00"} {
		if got, err := ParseTimestamp(text, UnknownOrder, dublin); err == nil {
			t.Errorf("ParseTimestamp(%q) = %s, want an error", text, got)
		}
	}
}
