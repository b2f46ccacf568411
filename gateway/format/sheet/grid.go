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

// grid holds the arguments of Table.Unpivot, and what Table.PrepareGrid found.
type grid struct {
	columns                 []int
	headingField, cellField string

	headings []string        // Table.Heads, with stored dates in place of unreadable ones
	repeats  map[int]bool    // lines that repeat the headings
	copies   map[cellID]bool // cells that were filled from a merged cell
}

// mapsGrid reports whether the user has mapped a heading of a grid.
func (k TableKind) mapsGrid() bool {
	for _, field := range k.Overrides {
		if slices.Contains(gridFields, field) {
			return true
		}
	}
	return false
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
	t.grid = &grid{
		columns:      t.columns[kind],
		headingField: headingField,
		cellField:    cellField,
		headings:     slices.Clone(t.Heads),
		repeats:      map[int]bool{},
		copies:       map[cellID]bool{},
	}

	for _, field := range []string{headingField, cellField} {
		if field != kind {
			delete(t.columns, field)
		}
	}
}

func (g *grid) supplies(field string) bool {
	return g != nil && (field == g.headingField || field == g.cellField)
}

// Rows is like Peek, but splits the rows of a grid. It leaves out empty cells, totals, the repeated
// headings that PrepareGrid found and, like Next, the hidden and struck-out cells that the user excluded.
func (t *Table) Rows() iter.Seq[Row] {
	return func(yield func(Row) bool) {
		for row := range t.unpivoted() {
			if !t.leavesOut(row) && !yield(row) {
				return
			}
		}
	}
}

func (t *Table) unpivoted() iter.Seq[Row] {
	if t.grid == nil {
		return t.Peek()
	}

	return func(yield func(Row) bool) {
		for row := range t.Peek() {
			if !row.Whole && !yield(row) {
				return
			}

			filled := row.filledColumns()
			if len(filled) == 0 || t.grid.repeats[row.Line] || row.totalLabel() != "" {
				continue
			}

			for _, column := range filled {
				row.Position.gridColumn = column + 1
				if !yield(row) {
					return
				}
			}
		}
	}
}

// filledColumns returns the columns of the grid in which the row has a value.
func (r Row) filledColumns() (columns []int) {
	for _, column := range r.table.grid.columns {
		if text := r.textAt(column); text != "" && !isFiller(text) {
			columns = append(columns, column)
		}
	}
	return columns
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
	column := r.Position.gridColumn - 1
	if field == r.table.grid.headingField {
		return gridHeadings, r.table.grid.headings[column]
	}
	return gridCells, r.textAt(column)
}

// Locate adds the column to an error about a row that stands for a cell of a grid.
func (r Row) Locate(err error) error {
	column := r.Position.gridColumn - 1
	if column < 0 {
		return err
	}
	return fmt.Errorf("column %s («%.60s»): %w", columnLetters(column), r.table.Heads[column], err)
}
