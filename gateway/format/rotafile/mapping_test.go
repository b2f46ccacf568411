// SPDX-License-Identifier: Apache-2.0

package rotafile

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

func TestUnknownValuesNeedMappingInReview(t *testing.T) {
	for _, tc := range []struct{ file, heading, value, option string }{
		{"who,days,from,to\nAna Lima at ALA,mon,9,13", "who", "Ana Lima at ALA", asNamed},
		{"who,Rostered,from,to\nOwl,2027-01-18,9,13", "who", "Owl", "ana"},
		{"who,days,from,to,Type\nana,mon,9,13,at ALA", "Type", "at ALA", isShift},
		{"who,days,from,to,Doing\nana,mon,9,13,at ALA\nzoe,mon,9,13,Desk", "Doing", "at ALA", isShift},
		{"who,days,from,to,Type\nana,mon,9,13,Retreat\nzoe,mon,9,13,Desk", "Type", "Retreat", isShift},
		{vevent("SUMMARY:Ana (Retreat)", "DTSTART:20261218T090000", "DURATION:PT1H"), "Title", "Ana (Retreat)", "ana"},
	} {
		for _, option := range []string{"", tc.option} {
			overrides := sheet.Overrides{sheet.ValueKey(tc.heading, tc.value): option}
			got := formatResult(Import([]byte(tc.file), reference("UTC"), sampleStaff(), thursday, ImportOptions{Overrides: overrides, Review: true}))
			if strings.HasPrefix(got, "ana:") != (option != "") {
				t.Errorf("%s as %q: got %swant a shift only if it is mapped", tc.value, option, got)
			}
		}
	}
}

func TestLongTextIsNotADate(t *testing.T) {
	_, err := rota.ParseTimestamp("2026-12-24"+strings.Repeat(" word", 100), rota.UnknownOrder, time.UTC)
	if err == nil || len(err.Error()) > 100 {
		t.Errorf("got %v, want a short error", err)
	}
}

func TestScriptHoldsBackOnlyAbsences(t *testing.T) {
	const file = "who,days,from,to,Type\nana,mon,9,13,Primary\nzoe,mon,9,13,Backup\nana,tue,9,13,Annual leave"

	got, err := Import([]byte(file), reference("UTC"), sampleStaff(), thursday, ImportOptions{})
	text := formatResult(got, err)
	if len(got.Shifts) != 2 || got.OpenChoices() != 1 || !strings.Contains(text, "«Primary» under «Type» counts as a shift") {
		t.Errorf("got %swant both Monday shifts and a warning about Primary", text)
	}
}

func TestEmailAddressIdentifiesPerson(t *testing.T) {
	staff := sampleStaff()
	staff[0].Email = "lima@library.test"
	file := []byte("who,email,days,from,to\nAna Marie Lima,LIMA@library.test,mon,9,13")

	got, err := Import(file, reference("UTC"), staff, thursday, ImportOptions{Review: true})
	if len(got.Shifts) != 1 || got.OpenChoices() != 0 {
		t.Errorf("got %swant one shift without a question", formatResult(got, err))
	}
}

// An import replaces the rota, so its result must depend on neither the rota nor the file's other rows.
func TestImportingAgainGivesTheSameShifts(t *testing.T) {
	const headings = "who,days,from,to,Type\n"
	row := rapid.StringMatching(`(ana|zoe),(mon|tue),9,1[34],(Primary|Backup|Hatch|Sick|)\n`)

	rapid.Check(t, func(t *rapid.T) {
		read := func(rows string, current []desk.Shift) []desk.Shift {
			got, err := Import([]byte(headings+rows), reference("UTC"), sampleStaff(), thursday, ImportOptions{Current: current})
			if err != nil {
				t.Fatal(err)
			}
			return got.Shifts
		}

		rows := append(rapid.SliceOfN(row, 0, 5).Draw(t, "rows"), "ana,fri,9,13,Primary\n")
		var first []desk.Shift
		for _, r := range rows {
			first = append(first, read(r, nil)...)
		}

		added, removed := rota.DiffShifts(first, read(strings.Join(rows, ""), first[1:]))
		if len(added)+len(removed) > 0 {
			t.Fatalf("got %v added and %v removed, want no change", added, removed)
		}
	})
}
