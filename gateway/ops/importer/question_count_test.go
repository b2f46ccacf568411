// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// untidyCopies returns a CSV file, and copies with other separators, other case and title rows.
func untidyCopies(file string) []string {
	headings, rows, _ := strings.Cut(file, "\n")
	return []string{
		file,
		strings.ReplaceAll(file, ",", ";"),
		strings.ReplaceAll(file, ",", "\t"),
		strings.ToUpper(headings) + "\n" + rows,
		"North Library\nSummer term\n\n" + file,
	}
}

func TestColumnsOfCountsNeedAChoice(t *testing.T) {
	for _, tc := range []struct {
		file, choices string
		want          []string
	}{
		{topicTally, "", []string{"Maps", "Fees"}},
		{topicTally, "Total=", []string{"Maps", "Fees"}},
		{topicTally, "Maps=", []string{"Fees"}},
		{topicTally, "Maps=topic heading", []string{"Fees"}},
		{topicTally, "Maps=count", []string{"Fees"}},
		{"Date,Maps,Fees\n2026-06-01,3,1", "Maps=topic heading", []string{"Fees"}},
		{"Date,Total\n2026-06-01,31", "", []string{"Total"}},
		{"Date,Maps,Fees\n2026-06-01,3,1", "Maps=", []string{"Fees"}},
		{"#,Date,Floor\n1,2026-06-01 10:00,3\n2,2026-06-01 11:00,1", "", []string{"Floor"}},
	} {
		for _, file := range untidyCopies(tc.file) {
			d := newReimportDesk(t, desk.Level)
			d.mapColumns(tc.choices)
			i := desk.Import{Columns: d.columns, At: d.store.Now()}
			p, err := d.Plan(t.Context(), desk.ImportedQuestions, &File{Import: i, Body: strings.NewReader(file)})

			_, refused := errors.AsType[*FileError](err)
			if got := p.ColumnsToChoose(); !refused || !slices.EqualFunc(got, tc.want, strings.EqualFold) {
				t.Errorf("%q with %q: got %v and %q, want a refusal for %q", file, tc.choices, err, got, tc.want)
			}
		}
	}
}

func TestNumbersThatNeedNoChoice(t *testing.T) {
	for name, tc := range map[string]struct {
		file, choices string
		want          int
	}{
		"mapped":              {topicTally, topicChoices, 5},
		"ignored":             {topicTally, "Maps=;Fees=", 2},
		"only the total":      {topicTally, "Total=count", 5},
		"ticks":               {"Date,Maps,Fees\n2026-06-01 10:00,1,\n2026-06-01 11:00,0,1", "", 2},
		"beside a count":      {"Date,Count,Floor\n2026-06-01,4,3", "", 4},
		"one part ignored":    {"Date,Maps,Fees,Total\n2026-06-01,3,1,4", "Maps=topic heading;Fees=", 3},
		"count confirmed":     {"Date,Count,Floor\n2026-06-01,4,3", "Count=count", 4},
		"recognised numbers":  {"ID,Date,Minutes,READ\n7,2026-06-01 10:00,15,3", "", 1},
		"long numbers":        {"Date,Extension\n2026-06-01 10:00,4711", "", 1},
		"numbers among words": {"Date,Room\n2026-06-01 10:00,12\n2026-06-01 11:00,B2", "", 2},
		"Libstats":            {"question_id,question_type,asked_at\n71,Reference,2026-06-01 10:00", "", 1},
		"row numbers":         {"#,Date,Topic\n1,2026-06-01 10:00,Maps\n2,2026-06-01 11:00,Fees", "", 2},
	} {
		for _, file := range untidyCopies(tc.file) {
			d := newReimportDesk(t, desk.Level)
			d.mapColumns(tc.choices)
			d.importFile(desk.ImportedQuestions, file)
			if got := len(d.contents().Questions); got != tc.want {
				t.Errorf("%s: %q: got %d questions, want %d", name, file, got, tc.want)
			}
		}
	}
}
