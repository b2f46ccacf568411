// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/gateway/format/sheet"
)

// importGrid maps all headings but the first to kind.
func importGrid(file, kind string) (Imported, error) {
	overrides := sheet.Overrides{"columna": "times"}
	header, _, _ := strings.Cut(file, "\n")
	for _, heading := range strings.Split(header, ",")[1:] {
		overrides[sheet.Key(heading)] = kind
	}
	return Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{Overrides: overrides})
}

func assertSameShifts(t rapid.TB, grid, kind, list string) {
	t.Helper()
	got, err := importGrid(grid, kind)
	want, _ := importRows("who,days,from,to\n" + list)
	if err != nil || !reflect.DeepEqual(got.Shifts, want.Shifts) {
		t.Errorf("%s\ngot %swant %s", grid, formatResult(got, err), formatResult(want, nil))
	}
}

func TestGridLayouts(t *testing.T) {
	for _, tc := range []struct{ grid, kind, list string }{
		{"Time,Mon,Tue\n11-1,Ana,-\nLate 1-3,,Ana/Zoë\nDaily total,1,2", "day heading", "ana,mon,11,13\nana,tue,13,15\nzoe,tue,13,15"},
		{",Mon,Tue\n9-11,Ana,Zoë", "day heading", "ana,mon,9,11\nzoe,tue,9,11"},
		{"Name,Mon,Tue\nAna,OFF,1pm-4pm", "day heading", "ana,tue,13,16"},
		{"Name,1/12/27,1/13/27\nAna,9-1,1-5", "day heading", "ana,2027-01-12,9,13\nana,2027-01-13,13,17"},
		{"Date,Early (9-noon),Late (1–5)\n2027-01-19,Ana,Zoë", "time heading", "ana,2027-01-19,9,12\nzoe,2027-01-19,13,17"},
		{"Day,Ana,Zoë\nMonday,9-1,1-5", "person heading", "ana,mon,9,13\nzoe,mon,13,17"},
	} {
		assertSameShifts(t, tc.grid, tc.kind, tc.list)
	}
}

func TestGridEqualsItsList(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		grid := "Time,mon,tue,wed"
		list := ""
		for row := range rapid.IntRange(1, 8).Draw(t, "rows") {
			grid += fmt.Sprintf("\n%d-%d", (8+row)%12+1, (9+row)%12+1)
			for _, day := range []string{"mon", "tue", "wed"} {
				who := rapid.SampledFrom([]string{"ana", "zoe", "", "off"}).Draw(t, "who")
				grid += "," + who
				list += fmt.Sprintf("%s,%s,%d,%d\n", who, day, 9+row, 10+row)
			}
		}
		assertSameShifts(t, grid, "day heading", list)
	})
}

func TestGridErrors(t *testing.T) {
	for grid, want := range map[string]string{
		"Time,Mon,Tue\n9-11,Ana,Owl": "line 2: column C («Tue»): «Owl» does not match",
		"Name,Mon 4 Jan\nAna,9-11":   "a date with a year",
		"Slot,Mon,Tue\n9-11,Ana,Zoë": "each row's person or hours",

		"Time,Mon,Tue" + strings.Repeat("\n9-11,Ana,Ana", maxEntries/2+1): "more than 5000",
	} {
		if got := formatResult(importGrid(grid, "day heading")); !strings.Contains(got, want) {
			t.Errorf("%.40s: got %.200s, want %s", grid, got, want)
		}
	}
}

func FuzzGrid(f *testing.F) {
	f.Add(",Mon,2027-01-19\nEarly (9-1),Ana,Zoë")
	f.Add(mergedXML)
	f.Fuzz(func(t *testing.T, file string) {
		_, _ = importMapped(file)
		for _, kind := range []string{"day heading", "time heading", "person heading"} {
			in, _ := importGrid(file, kind)
			for _, shift := range in.Shifts {
				if shift.Staff == "" || shift.From >= shift.To {
					t.Errorf("got %+v, want a valid shift", shift)
				}
			}
		}
	})
}
