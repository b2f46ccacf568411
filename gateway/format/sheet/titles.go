// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"slices"
	"strings"

	"refdesk/cluster/lib/textutil"
)

// Titles holds the text around a table's rows that may say what they are about.
type Titles struct {
	Above   []string // the rows above the first imported one, the headings and the sheet's name
	Between []string // short rows and repeated headings between imported rows
	Repeats []int    // the lines between imported rows that repeat the headings
}

// Titles finds a table's titles. imported holds the sorted line numbers of the imported rows.
func (t *Table) Titles(imported []int) (out Titles) {
	const maxTitleCells = 2 // such as "Week commencing" and a date

	for rows := t.top; rows.text != "" && rows.line < t.rows.line; {
		cells, _, _ := rows.readRow()
		if rows.line < t.rows.line {
			out.Above = append(out.Above, strings.Join(t.titleCells(rows.line, cells), " "))
		}
	}
	out.Above = append(out.Above, t.Heads...)

	for rows := t.rows; rows.text != ""; {
		cells, _, _ := rows.readRow()
		rowsAbove, isData := slices.BinarySearch(imported, rows.line)
		if isData || rowsAbove == len(imported) {
			continue
		}

		texts := t.titleCells(rows.line, cells)
		isRepeat := t.isRepeatedHeader(rows.line, cells)
		if !isRepeat {
			if len(texts) > maxTitleCells || (len(texts) > 1 && t.namesStaff(texts[:1])) {
				continue
			}
			texts = []string{strings.Join(texts, " ")}
		}

		if rowsAbove == 0 {
			out.Above = append(out.Above, texts...)
			continue
		}

		out.Between = append(out.Between, texts...)
		if isRepeat {
			out.Repeats = append(out.Repeats, rows.line)
		}
	}

	out.Above = append(out.Above, t.choice.Sheet)
	return out
}

// titleCells returns the cells that are not empty, with a workbook's stored dates.
func (t *Table) titleCells(line int, cells []string) (texts []string) {
	for column, cell := range cells {
		if text := textutil.Clean(cell); text != "" {
			texts = append(texts, cmp.Or(t.storedDate(line, column, text), text))
		}
	}
	return texts
}

func (t *Table) isRepeatedHeader(line int, cells []string) bool {
	if t.grid != nil {
		return t.grid.repeats[line]
	}

	for column, heading := range t.Heads {
		if t.fieldAt(column) != "" && (column >= len(cells) || !strings.EqualFold(textutil.Clean(cells[column]), heading)) {
			return false
		}
	}
	return true
}
