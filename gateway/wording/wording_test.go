// SPDX-License-Identifier: Apache-2.0

package wording

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestDurations(t *testing.T) {
	for _, c := range []struct {
		d                        time.Duration
		duration, roughly, words string
	}{
		{-time.Second, "0 s", "0 s", "0 minutes"},
		{0, "0 s", "0 s", "0 minutes"},
		{400 * time.Millisecond, "0 s", "0 s", "0 minutes"},
		{2 * time.Second, "2 s", "2 s", "0 minutes"},
		{9900 * time.Millisecond, "9 s", "9 s", "0 minutes"},
		{59 * time.Second, "59 s", "59 s", "0 minutes"},
		{119 * time.Second, "1 min", "1 min", "1 minute"},
		{125 * time.Minute, "2 h 5 min", "2 h", "2 hours"},
		{2 * time.Hour, "2 h", "2 h", "2 hours"},
		{72 * time.Hour, "3 days", "3 days", "3 days"},
	} {
		if Duration(c.d) != c.duration || ShortDuration(c.d) != c.roughly || DurationInWords(c.d) != c.words {
			t.Errorf("%s: %q, %q and %q", c.d, Duration(c.d), ShortDuration(c.d), DurationInWords(c.d))
		}
	}
}

func TestSizes(t *testing.T) {
	for _, c := range []struct {
		n    uint64
		want string
	}{
		{1, "1 byte"},
		{999, "999 bytes"},
		{1000, "1 kB"},
		{2500, "3 kB"},
		{10_999, "11 kB"},
		{999_499, "999 kB"},
		{999_500, "1.0 MB"},
		{desk.MaxFile, "10.5 MB"},
	} {
		if got := Size(c.n); got != c.want {
			t.Errorf("Size(%d) = %q, want %q", c.n, got, c.want)
		}
	}
}

func TestWords(t *testing.T) {
	for _, c := range [][2]string{
		{Number(5212), "5,212"},
		{Number(999), "999"},
		{Number(1234567), "1,234,567"},
		{Count(1, "line"), "1 line"},
		{Count(3, "line"), "3 lines"},
		{Count(1200, "entry"), "1,200 entries"},
		{CountPlain(1200, "person"), "1200 people"},
		{CountPlain(0, "day"), "0 days"},
		{DiskSpace(1_234_000_000), "1.2 GB"},
		{List(nil), ""},
		{List([]string{"a"}), "a"},
		{List([]string{"a", "b"}), "a and b"},
		{List([]string{"a", "b", "c"}), "a, b and c"},
		{Truncate("abc", 3), "abc"},
		{Truncate("ab cd", 4), "ab…"},
		{Truncate("äöüß", 3), "äö…"},
		{FirstWords(" äö\nü ", 4), "äö ü"},
		{FirstWords("ab cd", 3), "ab …"},
		{TruncateAtWord("one two", 7), "one two"},
		{TruncateAtWord("one two", 6), "one tw…"},
		{TruncateAtWord("three four", 7), "three…"},
		{OneLine(" a\n\tb\u202e\x00c "), "a b c"},
		{Capitalize("über"), "Über"},
		{Ago(5000, 4500), "just now"},
		{Ago(5000, 2000), "3 s ago"},
	} {
		if c[0] != c[1] {
			t.Errorf("%q, want %q", c[0], c[1])
		}
	}
}

func TestEmptyAndNegativeInput(t *testing.T) {
	for _, c := range [][2]string{{Capitalize(""), ""}, {Number(-123), "-123"}, {Number(-123456), "-123,456"}} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
