// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// importOver imports rows of "who,days,first,last" into a department that is open on weekdays.
func importOver(t rapid.TB, o ImportOptions, now time.Time, rows string) Imported {
	t.Helper()
	d := reference("UTC")
	d.Hours, _, _ = rota.ParseHours("mon-fri 9-17")

	file := "from,to,who,days,first,last"
	for row := range strings.FieldsSeq(rows) {
		file += "\n9,12," + row
	}

	in, err := Import([]byte(file), d, sampleStaff(), now, o)
	if err != nil {
		t.Fatal(err)
	}
	return in
}

func summarize(shifts []desk.Shift) string {
	var out []string
	for i := range shifts {
		out = append(out, strings.Replace(rota.Summary(&shifts[i]), " 9:00-12:00", "", 1))
	}
	return strings.Join(out, "; ")
}

func TestImportReplacesFromItsFirstDate(t *testing.T) {
	for name, tc := range map[string]struct{ stored, file, kept, doubt string }{
		"next month":     {"ana,2026-12-17 ana,2026-12-31 ana,2027-01-04", "zoe,2027-01-04", "ana thu 2026-12-17; ana thu 2026-12-31", ""},
		"ended":          {"ana,2026-12-16 ana,mon,,2026-12-14", "zoe,2027-03-01", "ana mon until 2026-12-14; ana wed 2026-12-16", ""},
		"series":         {"ana,mon ana,tue,2026-12-01,2027-06-01 ana,wed,2027-01-04", "zoe,2027-01-04", "ana mon until 2027-01-03; ana tue from 2026-12-01 until 2027-01-03", ""},
		"never happened": {"ana,mon,2027-01-03", "zoe,2027-01-04", "", ""},
		"from today":     {"ana,mon", "zoe,2026-12-17", "ana mon until 2026-12-16", ""},
		"undated":        {"ana,2026-12-21 ana,2027-06-01", "zoe,mon", "", ""},
		"open-ended":     {"ana,2026-12-31 ana,2027-06-01", "zoe,mon,2027-01-04", "ana thu 2026-12-31", ""},

		"past row":            {"ana,2026-12-21", "zoe,2026-12-14 zoe,2026-12-28", "ana mon 2026-12-21", "earlier-shifts=keep,delete: the file has an undated or past shift, so it would also replace the rota's shifts before 28 December 2026\n"},
		"undated row":         {"ana,2026-12-21 ana,2027-06-01", "zoe,2027-01-04 zoe,mon", "ana mon 2026-12-21", "earlier-shifts"},
		"past row and series": {"ana,mon", "zoe,2026-12-14 zoe,2026-12-28", "ana mon until 2026-12-27", "earlier-shifts"},
		"past row repeated":   {"zoe,2026-12-14 zoe,2026-12-28", "zoe,2026-12-14 zoe,2026-12-28", "zoe mon 2026-12-14", ""},
		"series for series":   {"ana,mon zoe,2027-01-04", "zoe,2027-01-04 zoe,mon", "", ""},
		"single in series":    {"zoe,2026-12-21", "zoe,2027-01-05 zoe,mon", "", ""},

		"seven open days": {"ana,2027-01-04", "zoe,2027-01-14", "ana mon 2027-01-04", ""},
		"eight open days": {"ana,2027-01-04", "zoe,2027-01-15", "ana mon 2027-01-04", "gap=accept: more than 7 open days lie between the old shifts and the new, so chats would not ring from 5 January 2027 to 14 January 2027"},
		"holidays":        {"ana,2026-12-18", "zoe,2027-01-04", "ana fri 2026-12-18", ""},
		"gap repeated":    {"ana,2027-01-04 zoe,2027-03-01", "zoe,2027-03-01", "ana mon 2027-01-04", ""},

		"later single": {"ana,2027-01-04 ana,2027-01-05", "zoe,2027-01-04", "ana tue 2027-01-05", "later-shifts=keep,delete: the file ends on 4 January 2027, and the rota has other shifts after that, on 5 January 2027\n"},
		"much later":   {"ana,2027-03-01", "zoe,2027-01-04", "ana mon 2027-03-01", "if they are kept, chats do not ring from 5 January 2027 to 28 February 2027"},
		"later series": {"ana,mon,2027-02-01,2027-02-22", "zoe,2027-01-04", "ana mon from 2027-02-01 until 2027-02-22", "later-shifts"},
		"with series":  {"ana,mon ana,2027-01-05", "zoe,2027-01-04", "ana mon until 2027-01-03; ana mon from 2027-01-11; ana tue 2027-01-05", "later-shifts"},
	} {
		t.Run(name, func(t *testing.T) {
			o := ImportOptions{Special: rota.ParseStoredSpecialHours("2026-12-24 to 2027-01-01 closed")}
			o.Current = importOver(t, o, thursday.AddDate(0, -1, 0), tc.stored).Shifts
			in := importOver(t, o, thursday, tc.file)
			if got := summarize(in.Kept); got != tc.kept || (in.Stays == "") != (got == "") {
				t.Errorf("kept %q, described as %q, want %q", got, in.Stays, tc.kept)
			}
			if got := formatDoubts(in); !strings.Contains(got, tc.doubt) || (tc.doubt == "" && got != "") {
				t.Errorf("got the doubts %q, want %q", got, tc.doubt)
			}
		})
	}
}

func TestAnswerAboutEarlierShifts(t *testing.T) {
	for answer, want := range map[string]string{
		"keep":   "ana mon 2026-12-21; zoe tue 2027-01-05; zoe mon from 2027-01-11",
		"delete": "zoe tue 2027-01-05; zoe mon",
	} {
		o := ImportOptions{Overrides: sheet.Overrides{sheet.AnswerKey("earlier-shifts"): answer, sheet.AnswerKey("gap"): "accept"}}
		o.Current = importOver(t, o, thursday, "ana,2026-12-21").Rota()

		for range 2 { // repeating the file changes nothing
			o.Current = importOver(t, o, thursday, "zoe,2027-01-05 zoe,mon").Rota()
			if got := summarize(o.Current); got != want {
				t.Errorf("%s: got %q, want %q", answer, got, want)
			}
		}
	}
}

func TestImportKeepsRunningNightShift(t *testing.T) {
	yesterday := desk.DayOf(thursday) - 1
	night := []desk.Shift{{Staff: "ana", Every: 1, First: yesterday, Last: yesterday, From: 22 * 60, To: 30 * 60}}
	for hour, want := range map[int]int{5: 1, 7: 0} {
		now := rota.DateOf(yesterday + 1).Add(time.Duration(hour) * time.Hour)
		in := importOver(t, ImportOptions{Current: night}, now, "zoe,2026-12-18")
		if got := len(desk.ActiveShifts(in.Kept)); got != want {
			t.Errorf("at %d:00: kept %d active shifts, want %d", hour, got, want)
		}
	}
}

func TestImportChangesOnlyItsOwnDays(t *testing.T) {
	today := desk.DayOf(thursday)
	onDay := func(shifts []desk.Shift, day desk.Day) (staff []string) {
		for _, s := range shifts {
			if s.On(day) {
				staff = append(staff, s.Staff)
			}
		}
		slices.Sort(staff)
		return staff
	}

	rapid.Check(t, func(t *rapid.T) {
		draw := func(name string) desk.Day { return desk.Day(rapid.IntRange(0, 40).Draw(t, name)) }
		stored := []desk.Shift{singleShift(desk.Shift{Staff: "ana", To: 60}, today+100)}
		for i := range rapid.IntRange(0, 5).Draw(t, "series") {
			s := desk.Shift{Staff: fmt.Sprint(i), Days: uint8(draw("days")), Every: 1 + uint16(draw("every")%3), First: today - 20 + draw("first"), To: 60}
			s.Except = []desk.Day{s.First + draw("except")}
			if rapid.Bool().Draw(t, "ends") {
				s.Last = s.First + draw("length")
			}
			stored = append(stored, s)
		}

		first := today + draw("file's first")
		last := first + draw("file's length")
		file := "zoe,mon-sun," + rota.FormatISODate(first) + "," + rota.FormatISODate(last)
		answer := rapid.SampledFrom([]string{keepLater, deleteLater}).Draw(t, "answer")
		o := ImportOptions{Current: stored, Overrides: sheet.Overrides{sheet.AnswerKey("later-shifts"): answer}}
		o.Current = importOver(t, o, thursday, file).Rota()

		for day := today; day < today+120; day++ {
			want := onDay(stored, day)
			if day >= first && day <= last {
				want = []string{"zoe"}
			} else if day > last && answer == deleteLater {
				want = nil
			}
			if got := onDay(o.Current, day); !slices.Equal(got, want) {
				t.Fatalf("%s: got %v, want %v", rota.FormatISODate(day), got, want)
			}
		}

		again := importOver(t, o, thursday, file).Rota()
		if added, removed := rota.DiffShifts(o.Current, again); len(added)+len(removed) > 0 {
			t.Errorf("repeating the file added %q and removed %q", added, removed)
		}
	})
}

func TestLargeRotasAreReplacedAsSingleShifts(t *testing.T) {
	start := desk.DayOf(thursday)
	weeks := func(from, to desk.Day) string {
		rows := "who,date,from,to"
		for day := start + 7*from; day < start+7*to; day++ {
			for hour := 8; hour < 20; hour++ {
				rows += fmt.Sprintf("\nana,%s,%02d:00,%02d:00", rota.FormatISODate(day), hour, hour+1)
			}
		}
		return rows
	}
	over := func(current []desk.Shift, file string) Imported {
		in, err := Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{Current: current})
		if err != nil {
			t.Fatal(err)
		}
		return in
	}

	both := over(over(nil, weeks(0, 8)).Rota(), weeks(8, 16)).Rota()
	if r := (desk.Rota{Shifts: both}); !r.WithinLimits() {
		t.Errorf("two files together need %d shifts, want them folded", len(both))
	}
	if again := over(both, weeks(8, 16)).Rota(); !reflect.DeepEqual(again, both) {
		t.Errorf("repeating the file changed %d shifts into %d", len(both), len(again))
	}

	folded := over(nil, weeks(0, 15)).Rota()
	if got := formatDoubts(over(folded, weeks(1, 2))); !strings.HasPrefix(got, "later-shifts") {
		t.Errorf("correcting one week of a folded rota: got the doubts %q, want later-shifts", got)
	}
}
