// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
)

const (
	maxColumns   = 64     // that colspan and rowspan can fill
	maxCells     = 20_000 // in one document; later cells keep their own lines
	maxCellLines = 8      // a longer cell is running text, and keeps its lines
)

// table is an open table element. Its cells are first rendered one below the other. Only at its end
// is it known whether it holds data, and gets a line for each row, or merely lays out the message.
type table struct {
	cells  []cell
	row    int
	column int             // of the next cell
	freeAt [maxColumns]int // for each column, the first row that no rowspan covers
	nested bool            // it contains another table
}

// cell is a table cell. Its lines end where those of the next cell begin.
type cell struct {
	row, column int
	firstLine   int
}

// tableRow is the rendered content of a row.
type tableRow struct {
	lines   []line
	columns []string // up to the last cell with text
	filled  int      // cells with text
	tallest int      // lines of text in one cell
}

func (r *renderer) startTable() {
	if n := len(r.tables); n > 0 {
		r.tables[n-1].nested = true
	}
	r.tables = append(r.tables, &table{})
}

func (r *renderer) startRow() {
	if n := len(r.tables); n > 0 {
		r.tables[n-1].row++
		r.tables[n-1].column = 0
	}
}

func (r *renderer) startCell(tag html.Token) {
	if len(r.tables) == 0 || r.cells >= maxCells {
		return
	}

	t := r.tables[len(r.tables)-1]
	from := t.column
	for t.column < maxColumns && t.freeAt[t.column] > t.row {
		t.column++
	}
	t.cells = append(t.cells, cell{row: t.row, column: t.column, firstLine: len(r.lines)})

	rows, _ := intAttr(tag, "rowspan")
	columns, _ := intAttr(tag, "colspan")
	for range max(1, min(columns, maxColumns-t.column)) {
		if t.column < maxColumns {
			t.freeAt[t.column] = t.row + rows
		}
		t.column++
	}
	r.cells += t.column - from
}

// endTable replaces the lines of a data table with one line for each row.
func (r *renderer) endTable() {
	r.flush()
	t := r.tables[len(r.tables)-1]
	r.tables = r.tables[:len(r.tables)-1]
	if t.nested {
		return
	}

	rows := t.rows(r.lines)
	var dataRows, width int
	for _, row := range rows {
		width = max(width, len(row.columns))
		if row.filled > 1 {
			dataRows++
		}
	}
	// A banner has one cell with text, and a signature is a single row of blocks.
	if dataRows == 0 || (len(rows) == 1 && rows[0].tallest > 1) {
		return
	}
	r.formatted = r.formatted || dataRows > 1

	start := t.cells[0].firstLine
	if r.lines[start].text == "" {
		start++ // the margin above the table
	}

	var lines []line
	for _, row := range rows {
		lines = append(lines, row.join(min(width, maxColumns))...)
	}
	r.lines = append(r.lines[:start], lines...)
}

// rows returns the rows that have text.
func (t *table) rows(lines []line) []tableRow {
	var rows []tableRow
	current := -1
	for i, c := range t.cells {
		end := len(lines)
		if i+1 < len(t.cells) {
			end = t.cells[i+1].firstLine
		}

		var texts []string
		for _, l := range lines[c.firstLine:end] {
			if l.text != "" {
				texts = append(texts, strings.TrimSpace(l.text))
			}
		}
		if len(texts) == 0 {
			continue
		}

		if c.row != current {
			rows = append(rows, tableRow{})
			current = c.row
		}
		row := &rows[len(rows)-1]
		row.lines = append(row.lines, lines[c.firstLine:end]...)
		row.pad(c.column)
		row.columns = append(row.columns, strings.Join(texts, " / "))
		row.filled++
		row.tallest = max(row.tallest, len(texts))
	}

	return rows
}

// pad adds empty columns up to a width.
func (row *tableRow) pad(width int) {
	for len(row.columns) < width {
		row.columns = append(row.columns, "")
	}
}

// join returns the row as one line, unless it holds running text or the start of a quote.
func (row *tableRow) join(width int) []line {
	if row.tallest > maxCellLines || (len(row.columns) == 1 && row.tallest > 1) {
		return row.lines
	}

	first := slices.IndexFunc(row.lines, func(l line) bool { return l.text != "" })
	result := row.lines[first]
	for _, l := range row.lines[first+1:] {
		if l.text != "" && (l.depth != result.depth || l.startsQuotedMail) {
			return row.lines
		}
		result.coloured = result.coloured || l.coloured
	}

	separator := " | "
	if width == 2 && strings.HasSuffix(row.columns[0], ":") {
		separator = " " // a label and its value
	}
	row.pad(width)
	result.text = strings.TrimSpace(strings.Join(row.columns, separator))
	result.plain = normaliseSpaces(result.text)
	return []line{result}
}
