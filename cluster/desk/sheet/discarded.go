// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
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
// lost, and about cells without a heading. merged lists the fields for which the importer uses every
// column. Call it before Next.
func (t *Table) NoteDiscarded(r *Report, merged ...string) {
	var contested [][]int
	for field, columns := range t.columns {
		if len(columns) > 1 && !slices.Contains(merged, field) && !slices.Contains(gridFields, field) {
			contested = append(contested, columns)
		}
	}

	conflicts := map[int]*columnConflict{}
	var strayLines []string
	for row := range t.Peek() {
		if len(strayLines) <= maxStrayLines && row.hasStrayCell() {
			strayLines = append(strayLines, strconv.Itoa(row.Line))
		}
		for _, columns := range contested {
			row.countConflicts(columns, conflicts)
		}
	}

	r.noteStrayCells(strayLines)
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

// maxStrayLines is the number of lines that the warning about cells without a heading lists.
const maxStrayLines = 20

// hasStrayCell reports whether the row has a value beyond the last heading or under an empty one.
func (r Row) hasStrayCell() bool {
	for i := range r.cells {
		if i < len(r.table.Heads) && r.table.Heads[i] != "" {
			continue
		}
		if text := r.textAt(i); text != "" && !isFiller(text) {
			return true
		}
	}
	return false
}

// noteStrayCells does not quote the cells, since nothing shows whether they hold passwords.
func (r *Report) noteStrayCells(lines []string) {
	var where string
	switch {
	case len(lines) == 0:
		return
	case len(lines) == 1:
		where = "line " + lines[0]
	case len(lines) <= maxStrayLines:
		where = "lines " + strings.Join(lines, ", ")
	default:
		where = "lines " + strings.Join(lines[:maxStrayLines], ", ") + " and others"
	}

	r.Note(0, "cells without a heading are ignored on %s; if a comma or another separator has split a text, "+
		"put the text in double quotes; otherwise, give the column a heading", where)
}
