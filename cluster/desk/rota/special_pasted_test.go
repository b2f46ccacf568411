// SPDX-License-Identifier: Apache-2.0

package rota

import (
	"reflect"
	"strings"
	"testing"
)

func TestPastedClosures(t *testing.T) {
	for line, plain := range map[string]string{
		"12/24/27":                                  "24 Dec 2027",
		"24/12/27 - 26/12/27\tChristmas":            "24-26 Dec 2027 Christmas",
		"Founders' Day\tMonday, January 18, 2027":   "18 Jan 2027 Founders' Day",
		"Staff training\t5 March 2027":              "5 Mar 2027 Staff training",
		"Staff training: 5 March 2027":              "5 Mar 2027 Staff training",
		"Spring break 15-19 March 2027":             "15-19 Mar 2027 Spring break",
		"• Labor Day: Sept. 6, 2027":                "6 Sep 2027 Labor Day",
		"Good Friday 26 March 2027":                 "26 Mar 2027 Good Friday",
		"Fall Break: October 11-12, 2027":           "11-12 Oct 2027 Fall Break",
		"Christmas Eve\t12/24/27\t9am - 12pm":       "24 Dec 2027 9-12 Christmas Eve",
		"Christmas Eve\tFriday\t12/24/2027\tClosed": "24 Dec 2027 Christmas Eve",
	} {
		want, _ := ParseSpecialHours(plain)
		got, err := ParseSpecialHours(line)
		if stored := ParseStoredSpecialHours(line); err != nil || !reflect.DeepEqual(got, want) || !reflect.DeepEqual(stored, want) {
			t.Errorf("%q: got %v, %v, and %v once stored, want %v", line, got, err, stored, want)
		}
	}
}

func TestRefusedClosuresGetAnExample(t *testing.T) {
	for line, want := range map[string]string{
		"Fall Break\tOctober 11-12":          "add the year",
		"3/15/2027\t3/19/2027\tSpring Break": "15 Mar 2027 - 19 Mar 2027",
		"2027-04-05\t2027-04-09":             "5 Apr 2027 - 9 Apr 2027",
		"Break\t4/15/27\t4/19/27":            "15 Apr 2027 - 19 Apr 2027",
		"12/24/27\t1/2/28\tBreak":            "a range of dates",
		"12/24/27-12/26/27":                  "a range of dates",
		"Closed from 20 Dec 2027":            "a range of dates",
		"Repairs commencing 20 Dec 2027":     "20 Dec 2027 Repairs commencing",
		"Repairs\tsince 20 Dec 2027":         "a range of dates",
		"• Dec. 25 Christmas":                "remove what comes before the date",
		"Reopens 4 Jan 2027":                 "is unclear",
		"Training\t4/9/27":                   "4 Sep 2027 or 9 Apr 2027",
		"Training\tTuesday, 18 Jan 2027":     "doesn't match the date",
	} {
		if _, err := ParseSpecialHours(line); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", line, err, want)
		}
	}
}

func TestStoredShortYearStaysPartOfTheName(t *testing.T) {
	if got := ParseStoredSpecialHours("24 Dec 2027 - 12/26/27"); len(got) != 1 || !got[0].Last.Equal(got[0].First) {
		t.Errorf("got %v, want one day", got)
	}
}
