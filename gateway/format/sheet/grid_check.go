// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"refdesk/cluster/lib/textutil"
)

// GridDays tells PrepareGrid how the importer reads days.
type GridDays struct {
	Fields   []string                        // the fields that hold days, apart from DayHeading
	Readable func(field, text string) bool   // the importer accepts the text for the field
	IsDate   func(text string) bool          // the text is only a date, with or without a year
	Same     func(heading, date string) bool // both name the same date
	IsTitle  func(text string) bool          // optional: alone in a row, the text may begin another week
	RowDates bool                            // each row says in which week its weekdays fall
}

// PrepareGrid applies a workbook's stored dates and merged cells, and names the rows that Rows leaves
// out. It fails if a row has other dates than the day headings, or if a merged heading would lose values.
// Call it after Unpivot and Report. It does nothing unless the table is a grid.
func (t *Table) PrepareGrid(r *Report, days GridDays) error {
	if t.grid == nil {
		return nil
	}

	if len(t.Heads) == maxColumns {
		r.Warn(0, "only the first %d columns are read", maxColumns)
	}
	if err := t.checkMergedHeadings(); err != nil {
		return err
	}
	if err := t.useStoredDates(days); err != nil {
		return err
	}

	t.noteRowsAbove(r, days)
	if err := t.checkHeadingRows(r, days); err != nil {
		return err
	}
	if err := t.fillMerged(r); err != nil {
		return err
	}

	t.noteTitles(r, days)
	t.noteTotals(r)
	return nil
}

// checkMergedHeadings fails if a heading of the grid is merged over a further column that has values.
func (t *Table) checkMergedHeadings() error {
	covered := t.coveredColumns()
	lossy := map[int]bool{}
	for rows := t.rows; len(covered) > 0 && rows.text != ""; {
		cells, _, _ := rows.readRow()
		for _, column := range (Row{cells: cells, table: t}).strayColumns() {
			if heading, ok := covered[column]; ok {
				lossy[heading] = true
			}
		}
	}

	var headings []string
	for _, column := range t.grid.columns {
		if lossy[column] {
			headings = append(headings, fmt.Sprintf("«%.40s»", t.Heads[column]))
		}
	}
	if len(headings) == 0 {
		return nil
	}
	return fmt.Errorf("merged headings (%s) cover several columns with values; a grid has one row of headings, "+
		"so unmerge each, repeat it above each of its columns, and delete any second row of headings", listSome(headings))
}

// filledRows yields the rows that have values in the grid's columns, including totals, with those columns.
func (t *Table) filledRows(from csvReader) iter.Seq2[Row, []int] {
	return func(yield func(Row, []int) bool) {
		for rows := from; rows.text != ""; {
			cells, _, _ := rows.readRow()
			row := Row{Line: rows.line, cells: cells, table: t}
			if filled := row.filledColumns(); len(filled) > 0 && !yield(row, filled) {
				return
			}
		}
	}
}

// noteRowsAbove names the rows above the headings, except for titles in a single cell.
func (t *Table) noteRowsAbove(r *Report, days GridDays) {
	var lines []int
	for row, filled := range t.filledRows(t.top) {
		if row.Line >= t.rows.line {
			break
		}

		if dates := row.otherDates(filled, days); len(dates) > 1 {
			r.Warn(0, "the dates on line %d (%s) are above the headings, and are not read; %s", row.Line, listSome(dates), datesAdvice)
		} else if len(filled) > 1 || !isBlankRow(row.cells[:filled[0]]) {
			lines = append(lines, row.Line)
		}
	}

	if len(lines) > 0 {
		r.Warn(0, "cells above the headings are ignored on %s", listLines(lines))
	}
}

const datesAdvice = "make the dates, with their year, the only row of headings, and put the weeks side by side under them"

// checkHeadingRows finds further rows of headings. It skips repeated ones, and refuses other dates.
func (t *Table) checkHeadingRows(r *Report, days GridDays) error {
	var repeats []int
	var refusal error
	for row, filled := range t.filledRows(t.rows) {
		if refusal != nil { // dates in the last row are a footer, such as the day of printing
			return refusal
		}

		dates := row.otherDates(filled, days)
		if len(dates) > 0 {
			refusal = fmt.Errorf("line %d has dates that differ from the headings (%s), so the rows below it would get the wrong days; "+
				"delete the line if it is only a note, or else %s", row.Line, listSome(dates), datesAdvice)
		} else if row.repeatsHeadings(filled, days) {
			t.grid.repeats[row.Line] = true
			repeats = append(repeats, row.Line)
		}
	}

	switch {
	case len(repeats) == 0:
	case t.Has(DayHeading) && !days.RowDates:
		r.Warn(0, "repeated headings are skipped on %s, and the rows below join the same days; if they are another week, %s",
			listLines(repeats), datesAdvice)
	default:
		r.Warn(0, "repeated headings are skipped on %s, and the rows below join those above", listLines(repeats))
	}
	return nil
}

// dateAt returns the date in a cell, or "".
func (r Row) dateAt(column int, days GridDays) string {
	text := r.textAt(column)
	stored := r.table.storedDate(r.Line, column, text)
	if stored == "" && days.IsDate(text) {
		return text
	}
	return stored
}

// hasHeadingDate reports whether a cell has the same date as its heading.
func (r Row) hasHeadingDate(column int, days GridDays) bool {
	t := r.table
	heading := t.Heads[column]
	date := r.dateAt(column, days)
	return date != "" && days.Same(cmp.Or(t.storedDate(t.rows.line, column, heading), heading), date)
}

// otherDates returns the dates that differ from their day headings, if the row has several dates or
// nothing else.
func (r Row) otherDates(filled []int, days GridDays) (other []string) {
	t := r.table
	if !t.Has(DayHeading) {
		return nil
	}

	dates := 0
	for _, column := range filled {
		date := r.dateAt(column, days)
		if date == "" {
			continue
		}

		dates++
		datedByRow := days.RowDates && !days.IsDate(t.grid.headings[column])
		if !datedByRow && !r.hasHeadingDate(column, days) {
			other = append(other, textutil.Clean(date))
		}
	}

	if dates < min(2, len(filled)) {
		return nil
	}

	// Excel turns a person's hours, such as 9-5, into a date.
	if label := r.label(); t.namesStaff([]string{label}) && !days.IsDate(label) {
		return nil
	}
	return other
}

// repeatsHeadings reports whether the row's values equal their headings. Numbers alone don't show that,
// since there may be 9 questions at 9 o'clock.
func (r Row) repeatsHeadings(filled []int, days GridDays) bool {
	heads := r.table.Heads
	equal := func(column int) bool { return strings.EqualFold(textutil.Clean(r.textAt(column)), heads[column]) }
	if slices.ContainsFunc(filled, func(column int) bool { return !equal(column) && !r.hasHeadingDate(column, days) }) {
		return false
	}

	for column := range filled[len(filled)-1] + 1 {
		isText := strings.Trim(heads[column], "0123456789.,") != ""
		if (isText && equal(column)) || r.hasHeadingDate(column, days) {
			return true
		}
	}
	return false
}

// noteTitles names titles between the rows of a grid, such as "Week 2". Those above repeated headings
// already have a warning.
func (t *Table) noteTitles(r *Report, days GridDays) {
	if days.IsTitle == nil {
		return
	}

	var titles, pending []string
	started := false
	for row := range t.Peek() {
		switch label := row.label(); {
		case t.grid.repeats[row.Line]:
			pending = nil
		case len(row.filledColumns()) > 0:
			titles = append(titles, pending...)
			pending = nil
			started = true
		case started && row.hasOneValue() && days.IsTitle(label) && !t.namesStaff([]string{label}):
			pending = append(pending, fmt.Sprintf("«%.40s» on line %d", textutil.Clean(label), row.Line))
		}
	}

	if len(titles) > 0 {
		r.Warn(0, "titles between the rows (%s) do not change the days below them; if one begins another week, %s", listSome(titles), t.adviseOnDates())
	}
}

// adviseOnDates says how to give a grid's days their dates.
func (t *Table) adviseOnDates() string {
	if t.Has(DayHeading) {
		return datesAdvice
	}
	return "write each row's day as a date with its year"
}

// WarnOfWeeklyTitle warns if text above a grid's headings has a digit, since it may say which week is
// meant. Call it if the grid's shifts have no dates.
func (t *Table) WarnOfWeeklyTitle(r *Report) {
	if t.grid == nil {
		return
	}

	var titles []string
	for rows := t.top; rows.text != ""; {
		cells, _, _ := rows.readRow()
		if rows.line >= t.rows.line {
			break
		}

		for _, cell := range cells {
			if strings.ContainsFunc(cell, unicode.IsDigit) {
				titles = append(titles, fmt.Sprintf("«%.60s»", textutil.Clean(cell)))
			}
		}
	}

	if len(titles) > 0 {
		r.Warn(0, "the text above the headings (%s) is not read, and the shifts repeat every week, starting now; "+
			"to limit them to certain dates, %s", listSome(titles), t.adviseOnDates())
	}
}

func (r Row) hasOneValue() bool {
	values := 0
	for column := range r.cells {
		if r.textAt(column) != "" {
			values++
		}
	}
	return values == 1
}

// noteTotals names the rows that are skipped as totals, with one warning for each label.
func (t *Table) noteTotals(r *Report) {
	var labels []string
	lines := map[string][]int{}
	for row := range t.filledRows(t.rows) {
		label := row.totalLabel()
		if label == "" || t.grid.repeats[row.Line] {
			continue
		}

		if lines[label] == nil {
			labels = append(labels, label)
		}
		lines[label] = append(lines[label], row.Line)
	}

	for _, label := range labels {
		r.Warn(0, "the row %.60q is skipped as a total on %s", label, listLines(lines[label]))
	}
}

func listLines(lines []int) string {
	if len(lines) == 1 {
		return fmt.Sprint("line ", lines[0])
	}

	var numbers []string
	for _, line := range lines {
		numbers = append(numbers, strconv.Itoa(line))
	}
	return "lines " + listSome(numbers)
}

// listSome joins the first items, and counts the rest.
func listSome(items []string) string {
	const maxListed = 20

	if len(items) <= maxListed {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:maxListed], ", "), len(items)-maxListed)
}
