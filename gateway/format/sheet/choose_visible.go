// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"encoding/csv"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// sheetSample holds a sheet's first rows, so that TableKind.HasColumns can judge it outside the sandbox.
type sheetSample struct {
	Name string
	Rows [][]string
}

// maxSampledSheets limits the memory for the samples of one workbook.
const maxSampledSheets = 100

// appendSample adds a row with shortened cells, unless it is blank or there are enough to find the header
// and a row below it.
func appendSample(rows [][]string, cells []string) [][]string {
	const maxSampledCell = 200 // bytes

	if len(rows) > maxHeaderRow || isBlankRow(cells) {
		return rows
	}

	row := make([]string, len(cells))
	for i, cell := range cells {
		row[i] = escapeNewlines.Replace(desk.CutBytes(cell, maxSampledCell))
	}
	return append(rows, row)
}

func (s sheetSample) table(k TableKind) (*Table, error) {
	var text strings.Builder
	if err := csv.NewWriter(&text).WriteAll(s.Rows); err != nil {
		return nil, err
	}
	return findHeader(csvReader{text: text.String(), next: 1, maxLines: 1}, []byte{','}, k)
}

// usableVisibleSheet returns the sheet to read in place of a hidden one, or "". Of the visible sheets with
// rows and the columns that k needs, that is the first with the most recognised headings.
func (c sheetChoice) usableVisibleSheet(k TableKind) (name string) {
	if k.HasColumns == nil {
		return ""
	}

	best := -1
	for _, s := range c.Visible {
		t, err := s.table(k)
		if err != nil || len(t.sample()) == 0 || t.isCover() {
			continue
		}

		if known := len(t.columns); known > best && k.HasColumns(t) {
			name = s.Name
			best = known
		}
	}
	return name
}

// FilledUnread returns the headings of the unrecognised columns that have a value in the first rows.
func (t *Table) FilledUnread() []string {
	r := t.Report()
	return slices.DeleteFunc(r.Unread, func(heading string) bool { return r.Examples[heading] == "" })
}

// isCover reports whether the only recognised heading is a label, such as "Name" or "Email" on a cover
// sheet: it has an email address beside it, or other headings below it.
func (t *Table) isCover() bool {
	if len(t.columns) != 1 || t.Has(gridFields...) {
		return false
	}
	if t.CheckHeadings() != nil {
		return true
	}

	index := t.kind.Names.index()
	for field := range t.columns {
		for row := range t.Peek() {
			if index[Key(row.Cell(field))].field != "" {
				return true
			}
		}
	}
	return false
}
