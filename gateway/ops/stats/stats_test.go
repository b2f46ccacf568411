// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"testing"
	"time"
	_ "time/tzdata"

	"refdesk/cluster/desk"
)

func parsePeriod(t *testing.T, first, last string) Period {
	t.Helper()
	parse := func(s string) time.Time {
		date, err := time.Parse(time.DateOnly, s)
		if err != nil {
			t.Fatal(err)
		}
		return date
	}
	return Period{parse(first), parse(last)}
}

func TestFormatSeconds(t *testing.T) {
	for s, want := range map[int]string{
		0: "0 s", 59: "59 s", 60: "1 min", 85: "1 min 25 s", 3600: "1 h", 3601: "1 h 1 min", 7199: "2 h",
		48*3600 - 1: "2 days", 71 * 3600: "2 days 23 h",
	} {
		if got := formatSeconds(s); got != want {
			t.Errorf("%d s: got %q, want %q", s, got, want)
		}
	}
}

func TestBaselinePeriods(t *testing.T) {
	for _, c := range []struct{ first, last, previous, year string }{
		{"2026-11-02", "2026-11-29", "5 Oct – 1 Nov 2026", "2–29 Nov 2025"},
		{"2026-03-01", "2026-03-31", "1–28 Feb 2026", "1–31 Mar 2025"},
		{"2025-02-01", "2025-02-28", "1–31 Jan 2025", "1–29 Feb 2024"},
		{"2024-02-29", "2024-02-29", "28 Feb 2024", "28 Feb 2023"},
		{"2024-07-01", "2025-06-30", "1 Jul 2023 – 30 Jun 2024", "1 Jul 2023 – 30 Jun 2024"},
	} {
		p := parsePeriod(t, c.first, c.last)
		if got := p.Previous().String(); got != c.previous {
			t.Errorf("before %s: got %s, want %s", p, got, c.previous)
		}
		if got := p.YearBefore().String(); got != c.year {
			t.Errorf("a year before %s: got %s, want %s", p, got, c.year)
		}
	}
}

func TestBaselineOfPeriodInProgress(t *testing.T) {
	p := parsePeriod(t, "2026-11-01", "2026-11-30")
	now := time.Date(2026, 11, 10, 9, 29, 30, 0, time.UTC)
	f, cut := p.SelectBaseline(p.Previous(), desk.StatsFilter{Now: desk.TimeOf(now), Zone: time.UTC})
	if want := time.Date(2026, 10, 10, 9, 30, 0, 0, time.UTC); !cut || !f.To.Std().Equal(want) {
		t.Errorf("got end %v (cut %v), want %v", f.To.Std(), cut, want)
	}
}

func TestDayLengthAtClockChanges(t *testing.T) {
	for _, c := range []struct {
		zone, date string
		hours      float64
	}{
		{"Europe/Berlin", "2026-03-29", 23},
		{"Europe/Berlin", "2026-10-25", 25},
		{"America/Santiago", "2024-09-07", 24},
		{"America/Santiago", "2024-09-08", 23}, // it has no midnight
	} {
		zone, err := time.LoadLocation(c.zone)
		if err != nil {
			t.Fatal(err)
		}

		f := parsePeriod(t, c.date, c.date).Select(desk.StatsFilter{Zone: zone})
		if got := f.To.Sub(f.From).Hours(); got != c.hours {
			t.Errorf("%s in %s: got %v hours, want %v", c.date, c.zone, got, c.hours)
		}
	}
}

func TestImportedChatsInTarget(t *testing.T) {
	timed := desk.ChatStats{Imported: true, Claimed: true, Wait: time.Minute}
	untimed := desk.ChatStats{Imported: true, Claimed: true}
	lost := desk.ChatStats{Imported: true, Missed: true}
	for name, c := range map[string]struct {
		chats       []desk.ChatStats
		share, wait string
	}{
		"with waits":        {[]desk.ChatStats{timed, timed, lost}, "66%", "1 min"},
		"without waits":     {[]desk.ChatStats{untimed, untimed, lost}, "–", "–"},
		"beside live chats": {[]desk.ChatStats{untimed, lost, {Claimed: true}, {}}, "100%", "0 s"},
	} {
		var tally Tally
		for _, chat := range c.chats {
			tally.addChat(&chat, time.Minute)
		}

		if got := tally.withinTarget().String(); got != c.share {
			t.Errorf("%s: got share %s, want %s", name, got, c.share)
		}
		if got := medianWait.of(&tally).String(); got != c.wait {
			t.Errorf("%s: got wait %s, want %s", name, got, c.wait)
		}
	}
}

func TestHeadlineComparison(t *testing.T) {
	r := &Report{All: Tally{Questions: 108, missed: 23, waits: []time.Duration{24 * time.Second}, live: claims{inTime: 86, late: 14}}}
	before := &Tally{Questions: 100, missed: 19, waits: []time.Duration{31 * time.Second}, live: claims{inTime: 78, missed: 22}}
	want := [][3]string{
		{"↑ 8%", "from 100", ""},
		{"↑ 8 points", "from 78%", "good"},
		{"↓ 7 s", "from 31 s", "good"},
		{"", "No earlier data", ""},
		{"↑ 4", "from 19", "bad"},
		{"", "No earlier data", ""},
	}

	for i, h := range r.Headlines(before, false) {
		if got := [3]string{h.Change, h.Before, h.Trend}; got != want[i] {
			t.Errorf("%s: got %q, want %q", h.Name, got, want[i])
		}
	}
}

func TestLongRankingShowsUntagged(t *testing.T) {
	r := &Report{byTag: map[string]int{"": 5}}
	for i, tag := range "abcdefghij" {
		r.byTag[string(tag)] = 10 - i
	}

	tags := r.Rankings()[0]
	got := ""
	for _, row := range append(tags.Top(), tags.Rest()...) {
		got += row.Name
	}
	if want := "abcdefUntaggedghij"; got != want {
		t.Errorf("got rows %s, want %s", got, want)
	}
}
