// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// timeOfDay matches a cell that completes a date in another column.
var timeOfDay = regexp.MustCompile(`^(?:\d{1,2}(?:[:h]\d\d|[.\d]* ?[aApP]\.?[mM]\b)|0?\.\d+$|\d{1,2}\.\d\d$)`)

// columnConflict counts the rows in which a column differs from a better one for the same field.
type columnConflict struct {
	rows, firstLine int
	better          int // the other column in the first such row
}

// NoteDiscarded warns once about each column that competes with another for a field, so that a cell is
// lost. merged lists the fields for which the importer uses every column. Call it before Next.
func (t *Table) NoteDiscarded(r *Report, merged ...string) {
	var contested [][]int
	for field, columns := range t.columns {
		if len(columns) > 1 && !slices.Contains(merged, field) {
			contested = append(contested, columns)
		}
	}
	if len(contested) == 0 {
		return // saves a pass over the file
	}

	conflicts := map[int]*columnConflict{}
	for row := range t.Peek() {
		for _, columns := range contested {
			row.countConflicts(columns, conflicts)
		}
	}

	for _, column := range slices.Sorted(maps.Keys(conflicts)) {
		c := conflicts[column]
		r.Note(0, "«%.60s» and «%.60s» differ in %d of the rows, first on line %d, but the field %q keeps only one; "+
			"to choose, ignore or remap a column", t.Heads[c.better], t.Heads[column], c.rows, c.firstLine, t.fieldAt(column))
	}
}

// countConflicts compares the first of the columns that has a value with the later ones.
func (r Row) countConflicts(columns []int, conflicts map[int]*columnConflict) {
	var best int
	var kept string
	for _, column := range columns {
		switch text := r.textAt(column); {
		case text == "", isFiller(text), strings.EqualFold(text, kept):
		case kept == "":
			best = column
			kept = text
		case len(text) <= MaxDate && len(kept) <= MaxDate && timeOfDay.MatchString(text) != timeOfDay.MatchString(kept):
		case conflicts[column] == nil:
			conflicts[column] = &columnConflict{rows: 1, firstLine: r.Line, better: best}
		default:
			conflicts[column].rows++
		}
	}
}
