// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
)

func importRows(rows ...string) (Imported, error) {
	return Import([]byte(strings.Join(rows, "\n")), reference("Europe/Dublin"), sampleStaff(), thursday, ImportOptions{})
}

func TestLargeFileIsFoldedWithTheSameDates(t *testing.T) {
	const place = "Main Library, second floor enquiry desk"
	start := desk.DayOf(thursday)
	format := func(staff string, day desk.Day, hour int) string {
		return fmt.Sprintf("%s,%s,%02d:00,%02d:00,%q", staff, rota.FormatISODate(day), hour, hour+1, place)
	}

	for weeks, wantFolded := range map[desk.Day]bool{3: false, 10: true, 15: true} {
		random := rand.New(rand.NewPCG(1, uint64(weeks)))
		rows := []string{"who,date,from,to,place"}
		want := map[string]int{}
		for day := start; day < start+7*weeks; day++ {
			for range 12 { // with gaps and duplicates
				row := format([]string{"ana", "zoe"}[random.IntN(2)], day, 8+random.IntN(12))
				rows = append(rows, row)
				want[row]++
			}
		}

		in, err := importRows(rows...)
		if folded := len(in.Shifts) < len(rows)-1; err != nil || folded != wantFolded {
			t.Errorf("%d weeks: folded = %t, %v, want %t", weeks, folded, err, wantFolded)
		}

		got := map[string]int{}
		for _, s := range in.Shifts {
			for day := start - 14; day < start+7*weeks+14; day++ {
				if s.On(day) {
					got[format(s.Staff, day, int(s.From/60))]++
				}
			}
		}
		if !maps.Equal(got, want) {
			t.Errorf("%d weeks: the shifts differ from the file's", weeks)
		}
	}
}

func TestOversizedRotaNamesTheLimit(t *testing.T) {
	rows := []string{"who,date,from,to,place"}
	for i := range 900 {
		rows = append(rows, fmt.Sprintf("ana,2027-01-04,09:00,13:00,Consultation room %d in the main library", i))
	}
	if _, err := importRows(rows...); err == nil || !strings.Contains(err.Error(), "40 KiB") {
		t.Errorf("got %v, want the size limit", err)
	}
}

func TestGridIsRefusedUntilMapped(t *testing.T) {
	for _, file := range []string{
		"Time,Monday,Tuesday\n9:00-13:00,Ana,Ben",
		"Name,Mon 4 Jan,Tue 5 Jan\nAna,9-1,1-5",
		"Name,2027-01-04,2027-01-05\nAna,9-1,1-5",
		"Date,Ana,Ben Okoro\n2027-01-04,9-1,1-5",
		"Name,Mon,Tue\nAna,9-1,OFF",
		"Date,Early (9-1),Late (1-5)\n2027-01-04,Ana,Ben",
		",Mon,Tue\n9-1,Ana,Ben",
		"Day,9:00-13:00,13:00-17:00\nMonday,Ana,Ben",
	} {
		in, err := importRows(file)
		if err == nil || !strings.Contains(err.Error(), "looks like a grid") || len(in.Unread) != 2 {
			t.Errorf("%s: got %v and the columns %v, want advice and two columns to map", file, err, in.Columns)
		}
	}
}
