// SPDX-License-Identifier: Apache-2.0

package stats

import (
	"cmp"
	"slices"
	"time"

	"refdesk/gateway/format/sheet"
)

// Table is a breakdown that the page shows and exports.
type Table struct {
	ID      string // selects it for export
	Title   string
	Note    string
	Of      string // heading of the first column
	Columns []Column
	Rows    []Row
}

// Column is the heading of a column of values.
type Column struct {
	Name string
	unit unit
}

// Row is one group of a Table.
type Row struct {
	Name  string
	Cells []Value
	Icon  string
	Bar   int // in a ranking, the bar's length as a percentage of the longest

	csvName string // replaces Name in exports
}

// NewTable returns an empty table of counts.
func NewTable(id, title, of string, columns ...string) *Table {
	return &Table{ID: id, Title: title, Of: of, Columns: countColumns(columns...)}
}

// Add appends a row of counts.
func (t *Table) Add(name string, cells ...int) {
	t.Rows = append(t.Rows, Row{Name: name, Cells: counts(cells)})
}

// CSV returns the table's records, starting with the header. Values are bare numbers.
func (t *Table) CSV() [][]string {
	header := []string{sheet.EscapeFormulas(t.Of)}
	for _, c := range t.Columns {
		header = append(header, c.Name+c.unit.csvSuffix())
	}

	records := [][]string{header}
	for _, row := range t.Rows {
		record := []string{sheet.EscapeFormulas(cmp.Or(row.csvName, row.Name))}
		for _, v := range row.Cells {
			record = append(record, v.csv())
		}
		records = append(records, record)
	}
	return records
}

func countColumns(names ...string) (columns []Column) {
	for _, name := range names {
		columns = append(columns, Column{name, number})
	}
	return columns
}

func counts(all []int) (cells []Value) {
	for _, n := range all {
		cells = append(cells, count(n))
	}
	return cells
}

func columnsOf(measures []measure) (columns []Column) {
	for _, m := range measures {
		columns = append(columns, m.Column)
	}
	return columns
}

func cellsOf(measures []measure, t *Tally) (cells []Value) {
	for _, m := range measures {
		cells = append(cells, m.of(t))
	}
	return cells
}

// stepRow returns an empty row for a day or month.
func (r *Report) stepRow(date time.Time) Row {
	if r.query.Period.Monthly() {
		return Row{Name: date.Format("January 2006"), csvName: date.Format("2006-01")}
	}
	return Row{Name: date.Format("Mon 2 Jan"), csvName: date.Format(time.DateOnly)}
}

// OverTime returns the statistics by day or month, including those without questions.
func (r *Report) OverTime() *Table {
	t := NewTable("periods", "Questions per day", "Day", seriesNames[:]...)
	if r.query.Period.Monthly() {
		t.Title = "Questions per month"
		t.Of = "Month"
	}
	t.Columns = append(t.Columns, columnsOf(headlineMeasures)...)

	for i, date := range r.query.Period.Steps() {
		row := r.stepRow(date)
		row.Cells = append(counts(r.steps[i].series[:]), cellsOf(headlineMeasures, &r.steps[i].Tally)...)
		t.Rows = append(t.Rows, row)
	}
	return t
}

// ByDepartment returns the statistics of each department that had questions, busiest first.
func (r *Report) ByDepartment(name func(id string) string) *Table {
	measures := append(slices.Clone(headlineMeasures), meanRating)
	t := &Table{ID: "departments", Title: "By department", Of: "Department", Columns: columnsOf(measures)}
	for id, tally := range r.byDepartment {
		t.Rows = append(t.Rows, Row{Name: name(id), Cells: cellsOf(measures, tally)})
	}

	slices.SortFunc(t.Rows, byCount)
	return t
}

// ByStaff returns the statistics of each staff member, sorted by name. Waits and missed chats belong
// to the team and are left out.
func (r *Report) ByStaff(name func(account string) string) *Table {
	measures := []measure{questions, chats, medianDuration, meanRating, tickets, medianFirstReply}
	t := &Table{ID: "staff", Title: "By staff member", Of: "Staff member", Columns: columnsOf(measures)}
	for _, account := range r.Staff(name) {
		if r.selects(account) {
			t.Rows = append(t.Rows, Row{Name: name(account), Cells: cellsOf(measures, r.byStaff[account])})
		}
	}
	return t
}

// byCount orders rows by their first cell, descending, and then by name.
func byCount(a, b Row) int {
	return cmp.Or(cmp.Compare(b.Cells[0].n, a.Cells[0].n), cmp.Compare(a.Name, b.Name))
}
