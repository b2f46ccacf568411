// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

func TestImportKeepsRecentlyEndedShifts(t *testing.T) {
	d := reference("UTC")
	d.Hours = rota.AlwaysOpen()

	for name, tc := range map[string]struct {
		stored, file, kept string
		removed            int
	}{
		"rest of the month":   {"ana,2026-12-14 ana,2026-12-31", "zoe,2027-01-04", "ana mon 2026-12-14; ana thu 2026-12-31", 0},
		"14 days":             {"ana,2026-12-02 ana,2026-12-03", "zoe,2026-12-17", "ana thu 2026-12-03", 1},
		"long before a file":  {"ana,2026-12-16", "zoe,2027-03-01", "ana wed 2026-12-16", 0},
		"series until today":  {"ana,mon", "zoe,2026-12-17", "ana mon until 2026-12-16", 1},
		"skipped past row":    {"ana,2026-12-14 ana,2026-12-21", "ana,2026-12-14 ana,2026-12-21", "ana mon 2026-12-14", 0},
		"series of that time": {"ana,2026-12-04 ana,2026-12-14", "ana,mon,2026-12-07", "ana fri 2026-12-04", 1},
		"undated file":        {"ana,2026-12-14", "zoe,mon", "", 1},
	} {
		t.Run(name, func(t *testing.T) {
			stored := importOver(t, ImportOptions{}, thursday.AddDate(0, -1, 0), tc.stored).Shifts
			in := importOver(t, ImportOptions{Current: stored}, thursday, tc.file)
			if _, removed := in.Changes(); summarize(in.Kept) != tc.kept || len(removed) != tc.removed {
				t.Errorf("kept %q and removed %q, want %q and %d", summarize(in.Kept), removed, tc.kept, tc.removed)
			}

			// Who is on duty, days off and questions are as if the ended shifts had been deleted.
			hasEnded := func(s desk.Shift) bool { return s.Last != 0 && s.Last < desk.DayOf(thursday) }
			deleted := importOver(t, ImportOptions{Current: slices.DeleteFunc(slices.Clone(stored), hasEnded)}, thursday, tc.file)
			got, _ := rota.Expand(d, nil, in.Rota(), thursday)
			want, _ := rota.Expand(d, nil, desk.ActiveShifts(deleted.Rota()), thursday)
			if !reflect.DeepEqual(got, want) || formatDoubts(in) != formatDoubts(deleted) {
				t.Errorf("got %v and the doubts %q, want %v and %q", got, formatDoubts(in), want, formatDoubts(deleted))
			}

			again := importOver(t, ImportOptions{Current: in.Rota()}, thursday, tc.file)
			if !reflect.DeepEqual(again.Rota(), in.Rota()) {
				t.Errorf("repeating the file: got %q, want %q", summarize(again.Rota()), summarize(in.Rota()))
			}
		})
	}
}

func TestEndedShiftsGiveWayToTheFile(t *testing.T) {
	today := desk.DayOf(thursday)
	var stored []desk.Shift
	for i := range desk.Day(140) {
		stored = append(stored, singleShift(desk.Shift{Staff: "ana", To: 60}, today-1-i%14))
	}

	for rows, wantKept := range map[int]int{100: 140, desk.MaxShifts - spareShifts - 10: 10, desk.MaxShifts: 0} {
		var file strings.Builder
		for i := range desk.Day(rows) {
			fmt.Fprintf(&file, "zoe,%s ", rota.FormatISODate(today+i))
		}

		in := importOver(t, ImportOptions{Current: stored}, thursday, file.String())
		if len(in.Shifts) != rows || len(in.Kept) != wantKept || (len(in.Remarks) > 0) != (wantKept < len(stored)) {
			t.Errorf("%d rows: got %d shifts, %d kept and %v, want %d kept", rows, len(in.Shifts), len(in.Kept), in.Remarks, wantKept)
		}
		if wantKept == 10 && in.Kept[0].Last != today-1 {
			t.Errorf("kept %q, want yesterday's shifts", summarize(in.Kept))
		}
	}
}

func TestDateWithoutYearIsNotGuessed(t *testing.T) {
	const want = "import the workbook (.xlsx), which has the year"

	for _, row := range []string{"01-Feb,,", "1 Feb,,", "Feb 1,,", "01-févr.,,", "mon,01-Feb,", "mon,,2027-01-25;01-Feb"} {
		in, err := importRows("who,from,to,days,first,except", "ana,9,13,"+row)
		if err != nil || len(in.Shifts) > 0 || !strings.Contains(fmt.Sprint(in.Remarks), want) {
			t.Errorf("%s: got %v, %v and %v, want %q", row, in.Shifts, in.Remarks, err, want)
		}
	}
	for heading, rowDate := range map[string]string{"01-Feb": "", "Monday": "01-Feb"} {
		if _, _, err := GridDate(heading, rowDate, rota.DayFirst); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("GridDate(%q, %q): got %v, want %q", heading, rowDate, err, want)
		}
	}
}
