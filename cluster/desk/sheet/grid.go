// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"iter"
	"slices"

	"github.com/xuri/excelize/v2"
)

// A grid has values as headings, like a rota with a column for each day. These fields say what such a
// heading is. Only the user maps a column to them.
const (
	DayHeading     = "day heading"
	TimeHeading    = "time heading"
	PersonHeading  = "person heading"
	TopicHeading   = "topic heading"
	ChannelHeading = "channel heading"
)

var gridFields = []string{DayHeading, TimeHeading, PersonHeading, TopicHeading, ChannelHeading}

// The headings under which a grid's values are mapped.
const (
	gridHeadings = "Heading"
	gridCells    = "Cell"
)

// grid holds the arguments of Table.Unpivot.
type grid struct {
	columns                 []int
	headingField, cellField string
}

// GridKind returns what the user says the headings are, such as DayHeading, or "" if the table is not
// a grid.
func (t *Table) GridKind() (kind string, err error) {
	for _, field := range gridFields {
		if !t.Has(field) {
			continue
		}
		if kind != "" {
			return "", fmt.Errorf("a grid's headings must be of one kind, but «%.60s» is a %s and «%.60s» a %s; ignore the columns of one kind",
				t.Heads[t.columns[kind][0]], kind, t.Heads[t.columns[field][0]], field)
		}
		kind = field
	}
	return kind, nil
}

// nameGridCorner fills in the empty headings to the left of a grid, so that their columns can be mapped.
func (t *Table) nameGridCorner() {
	if !t.Has(gridFields...) {
		return
	}

	rows := t.sample()
	for i := 0; !slices.Contains(gridFields, t.fieldAt(i)); i++ {
		if t.Heads[i] == "" && slices.ContainsFunc(rows, func(r Row) bool { return r.textAt(i) != "" }) {
			t.Heads[i] = "Column " + columnLetters(i)
		}
	}
	t.columns = t.kind.mapColumns(t.Heads)
}

func columnLetters(column int) string {
	letters, _ := excelize.ColumnNumberToName(column + 1) // maxColumns is within its range
	return letters
}

// Unpivot makes Rows yield a row for each cell in the columns of kind. That row has the cell's heading
// as headingField and its text as cellField, so other columns for those fields are ignored. Call it
// before Report.
func (t *Table) Unpivot(kind, headingField, cellField string) {
	t.grid = &grid{t.columns[kind], headingField, cellField}
	for _, field := range []string{headingField, cellField} {
		if field != kind {
			delete(t.columns, field)
		}
	}
}

func (g *grid) supplies(field string) bool {
	return g != nil && (field == g.headingField || field == g.cellField)
}

// Rows is like Peek, but splits the rows of a grid. It leaves out empty cells and totals.
func (t *Table) Rows() iter.Seq[Row] {
	if t.grid == nil {
		return t.Peek()
	}

	return func(yield func(Row) bool) {
		for row := range t.Peek() {
			if !row.Whole && !yield(row) {
				return
			}
			if NamesTotal(row.label()) {
				continue
			}

			for _, column := range t.grid.columns {
				row.Place.gridColumn = column + 1
				if text := row.textAt(column); text != "" && !isFiller(text) && !yield(row) {
					return
				}
			}
		}
	}
}

// label returns the first cell that is not empty.
func (r Row) label() string {
	for i := range r.cells {
		if text := r.textAt(i); text != "" {
			return text
		}
	}
	return ""
}

// gridText returns the value of a field that the grid supplies.
func (r Row) gridText(field string) (heading, text string) {
	column := r.Place.gridColumn - 1
	if field == r.table.grid.headingField {
		return gridHeadings, r.table.Heads[column]
	}
	return gridCells, r.textAt(column)
}

// Locate adds the column to an error about a row that stands for a cell of a grid.
func (r Row) Locate(err error) error {
	column := r.Place.gridColumn - 1
	if column < 0 {
		return err
	}
	return fmt.Errorf("column %s («%.60s»): %w", columnLetters(column), r.table.Heads[column], err)
}
