// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
)

// timeOfDay matches a cell that completes a date in another column.
var timeOfDay = lazyregexp.New(`^(?:\d{1,2}(?:[:h]\d\d|[.\d]* ?[aApP]\.?[mM]\b)|0?\.\d+$|\d{1,2}\.\d\d$)`)

// columnConflict counts the rows in which a column differs from a better one for the same field.
type columnConflict struct {
	rows, firstLine int
	better          int // the other column in the first such row
}

// WarnOfDiscarded warns once about each column that competes with another for a field, so that a cell is
// lost, and about cells without a heading. merged lists the fields for which the importer uses every
// column. Call it before Next.
func (t *Table) WarnOfDiscarded(r *Report, merged ...string) {
	var contested [][]int
	for field, columns := range t.columns {
		if len(columns) > 1 && !slices.Contains(merged, field) && !slices.Contains(gridFields, field) {
			contested = append(contested, columns)
		}
	}

	conflicts := map[int]*columnConflict{}
	covered := t.coveredColumns()
	lossy := map[int]bool{} // the columns of merged headings under which cells are lost
	var strayLines []string
	for row := range t.Peek() {
		stray := false
		for _, column := range row.strayColumns() {
			if heading, ok := covered[column]; ok {
				lossy[heading] = true
			} else {
				stray = true
			}
		}
		if stray && len(strayLines) <= maxStrayLines {
			strayLines = append(strayLines, strconv.Itoa(row.Line))
		}

		for _, columns := range contested {
			row.countConflicts(columns, conflicts)
		}
	}

	t.noteMergedHeadings(r, slices.Sorted(maps.Keys(lossy)))
	t.noteStrayCells(r, strayLines)
	for _, column := range slices.Sorted(maps.Keys(conflicts)) {
		c := conflicts[column]
		r.Warn(0, "«%.60s» and «%.60s» differ in %d of the rows, first on line %d, but the field %q keeps only one; "+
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
		case len(text) <= rota.MaxDate && len(kept) <= rota.MaxDate && timeOfDay().MatchString(text) != timeOfDay().MatchString(kept):
		case conflicts[column] == nil:
			conflicts[column] = &columnConflict{rows: 1, firstLine: r.Line, better: best}
		default:
			conflicts[column].rows++
		}
	}
}

// maxStrayLines is the number of lines that the warning about cells without a heading lists.
const maxStrayLines = 20

// strayColumns returns where the row has values beyond the last heading or under an empty one.
func (r Row) strayColumns() (columns []int) {
	for i := range r.cells {
		if i < len(r.table.Heads) && r.table.Heads[i] != "" {
			continue
		}
		if text := r.textAt(i); text != "" && !isFiller(text) {
			columns = append(columns, i)
		}
	}
	return columns
}

// coveredColumns maps each further column that a merged heading covers to that heading's column.
func (t *Table) coveredColumns() map[int]int {
	covered := map[int]int{}
	for column, heading := range t.Heads {
		if heading == "" {
			continue
		}
		for i := range min(t.choice.Merged[cellAt(t.rows.line, column)].Across, maxColumns) {
			covered[column+1+i] = column
		}
	}
	return covered
}

func (t *Table) noteMergedHeadings(r *Report, columns []int) {
	if len(columns) == 0 {
		return
	}

	var headings []string
	for _, column := range columns {
		headings = append(headings, fmt.Sprintf("«%.40s»", t.Heads[column]))
	}

	r.Warn(0, "only the first column under each merged heading (%s) is read; unmerge it, and give each column a heading", listSome(headings))
}

// noteStrayCells does not quote the cells, since nothing shows whether they hold passwords.
func (t *Table) noteStrayCells(r *Report, lines []string) {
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

	advice := "give the column a heading"
	if t.choice.Sheet == "" { // not a workbook
		advice = "if a comma or another separator has split a text, put the text in double quotes; otherwise, " + advice
	}
	r.Warn(0, "cells without a heading are ignored on %s; %s", where, advice)
}
