// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/xuri/excelize/v2"

	"refdesk/cluster/lib/textutil"
)

// cellID identifies a cell within its sheet.
type cellID int

func cellAt(line, column int) cellID { return cellID(line*maxColumns + column) }

// span is the number of further columns and rows that a merged cell covers.
type span struct {
	Across int `json:"Across"`
	Down   int `json:"Down"`
}

// readDetails records what k needs from the chosen sheet beyond the text of its cells.
func (c *sheetChoice) readDetails(book *excelize.File, k TableKind) (err error) {
	c.layout, err = readLayout(book, c.Sheet, k)
	if !k.mapsGrid() {
		return nil // excelize may read a list whose layout this package cannot find
	}

	if err == nil {
		c.Serials, err = readSerials(book, c.Sheet)
	}
	return err
}

// readSerials returns the numbers that may be dates, in the 1900 date system.
func readSerials(book *excelize.File, name string) (serials map[cellID]float64, err error) {
	const (
		first      = 26_000  // in 1971
		last       = 100_000 // in 2173
		offset1904 = 1462
	)

	props, err := book.GetWorkbookProps()
	if err != nil {
		return nil, err
	}

	rows, err := book.Rows(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, rows.Close()) }()

	serials = map[cellID]float64{}
	for line := 1; rows.Next(); line++ {
		cells, err := rows.Columns(excelize.Options{RawCellValue: true})
		if err != nil {
			return nil, err
		}

		for column, cell := range cells[:min(len(cells), maxColumns)] {
			n, _ := strconv.ParseFloat(cell, 64) // text is 0
			if props.Date1904 != nil && *props.Date1904 {
				n += offset1904
			}
			if n > first && n < last {
				serials[cellAt(line, column)] = n
			}
		}
	}
	return serials, rows.Error()
}

// storedDate returns the date that a workbook displays as text, in ISO 8601 format, or "".
func (t *Table) storedDate(line, column int, text string) string {
	serial, ok := t.choice.Serials[cellAt(line, column)]
	if !ok {
		return ""
	}
	if shown, _ := strconv.ParseFloat(text, 64); shown >= 32 { // a plain number, not a day of the month
		return ""
	}

	days, fraction := math.Modf(serial)
	at := time.Date(1899, 12, 30+int(days), 0, 0, int(math.Round(fraction*86400)), 0, time.UTC)
	return strings.TrimSuffix(at.Format(time.DateTime), " 00:00:00")
}

// useStoredDates replaces days that the importer would refuse, such as "Mon 11 Jan". Other cells must
// keep their text, because it identifies rows that were imported before.
func (t *Table) useStoredDates(days GridDays) error {
	if len(t.choice.Serials) == 0 {
		return nil
	}

	replace := func(field string, line int, cells []string) {
		for _, column := range t.columns[field] {
			if column >= len(cells) {
				continue
			}
			if date := t.storedDate(line, column, cells[column]); date != "" && !days.Readable(field, cells[column]) {
				cells[column] = date
			}
		}
	}

	replace(DayHeading, t.rows.line, t.grid.headings)
	return t.rewrite(func(line int, cells []string) []string {
		for _, field := range days.Fields {
			replace(field, line, cells)
		}
		return cells
	})
}

// fillMerged copies each merged cell below the headings down its column, and across the grid's columns.
// One that also covers a row's label is a title or a note, and is not copied across.
func (t *Table) fillMerged(r *Report) error {
	if !t.kind.FillMerged || len(t.choice.Merged) == 0 {
		return nil
	}

	width := len(t.Heads)
	inGrid := make([]bool, width)
	isLabel := make([]bool, width)
	for column := range width {
		inGrid[column] = slices.Contains(t.grid.columns, column)
		isLabel[column] = !inGrid[column] && t.fieldAt(column) != ""
	}

	type source struct {
		text     string
		lastLine int
		struck   bool
	}
	sources := make([]source, width) // the latest merged cell in each column

	return t.rewrite(func(line int, cells []string) []string {
		cells = append(cells, make([]string, max(0, width-len(cells)))...)
		for column := range width {
			id := cellAt(line, column)
			if line <= sources[column].lastLine {
				cells[column] = sources[column].text
				t.grid.copies[id] = true
				if sources[column].struck {
					t.choice.Struck[id] = true
				}
				continue
			}

			m, merged := t.choice.Merged[id]
			if !merged || cells[column] == "" {
				continue
			}

			end := column + 1 + min(max(m.Across, 0), width-column-1)
			if !inGrid[column] && slices.Contains(isLabel[column:end], true) && slices.Contains(inGrid[column:end], true) {
				r.Warn(line, "«%.60s» is merged across the row, and is not imported", textutil.Clean(cells[column]))
				continue
			}

			for covered := column; covered < end; covered++ {
				if covered == column || inGrid[covered] {
					sources[covered] = source{cells[column], line + m.Down, t.choice.Struck[id]}
				}
			}
		}
		return cells
	})
}

// IsCopy reports whether the row stands for a part of a merged cell other than its first.
func (r Row) IsCopy() bool {
	return r.Position.gridColumn > 0 && r.table.grid.copies[cellAt(r.Line, r.Position.gridColumn-1)]
}

// rewrite edits the remaining rows of a workbook, apart from blank ones. It keeps their line numbers.
func (t *Table) rewrite(edit func(line int, cells []string) []string) error {
	out := &limitedBuilder{left: int64(len(t.rows.text)) + minTextLimit}
	w := csv.NewWriter(out)
	for rows := t.rows; rows.text != ""; {
		cells, _, _ := rows.readRow()
		if !isBlankRow(cells) {
			cells = edit(rows.line, cells)
		}
		if w.Write(cells) != nil {
			break
		}
	}

	w.Flush()
	if w.Error() != nil {
		return fmt.Errorf("the grid is too large; %s", t.kind.Large)
	}

	t.rows.text = out.String()
	t.rows.separator = ','
	return nil
}
