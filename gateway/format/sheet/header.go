// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
)

// headerCandidate is a leading row, split at one separator.
type headerCandidate struct {
	*Table
	filled  int  // non-empty cells
	known   int  // recognised fields
	hasData bool // a cell is a date or an email address
}

var numericDate = lazyregexp.New(`^\d{1,4}[-/.]\d{1,2}[-/.]\d{1,4}`)

// findHeader tries each separator and leading row, and returns a Table positioned after the one with
// the most recognised headings or, if there are none, the most cells.
func findHeader(start csvReader, separators []byte, k TableKind) (*Table, error) {
	var all []headerCandidate
	for _, separator := range separators {
		start.separator = separator
		all = append(all, headerCandidates(start, k)...)
	}
	if len(all) == 0 {
		return nil, errors.New("the file is empty")
	}

	best := all[0]
	widest := all[0]
	for _, c := range all {
		if c.known > best.known || (c.known == best.known && best.filled == 1 && c.filled > 2) {
			best = c
		}
		if c.filled > widest.filled && (!c.hasData || widest.filled == 1) {
			widest = c
		}
	}

	isTitle := best.filled == 1 && widest.filled > 2 // such as "FAQ"
	if best.known == 0 || isTitle {
		best = widest
	}

	for i, h := range best.Heads {
		best.Heads[i] = strings.Clone(textutil.Clean(h)) // a substring would keep the whole file in memory
	}
	return best.Table, nil
}

// leadingRows returns the rows that are searched for the header.
func leadingRows(rows csvReader, k TableKind) (all []headerCandidate) {
	for range maxHeaderRow {
		cells, wellFormed, ok := rows.readRow()
		if !ok {
			break
		}
		if !wellFormed || isBlankRow(cells) {
			continue
		}

		c := headerCandidate{Table: &Table{Heads: cells, columns: k.mapColumns(cells), rows: rows, kind: k}}
		c.known = len(c.columns)
		for _, cell := range cells {
			cell = strings.TrimSpace(cell)
			if cell != "" {
				c.filled++
			}
			if len(cell) <= rota.MaxDate && (numericDate().MatchString(cell) || emailCell().MatchString(cell)) {
				c.hasData = true
			}
		}

		if c.hasData && c.filled == 1 { // a row that was split at the wrong separator
			c.known = 0
		}
		all = append(all, c)
	}
	return all
}

// headerCandidates returns the leading rows, except for data below home-made headings, in which a
// value such as "Phone" would pass for a heading.
func headerCandidates(rows csvReader, k TableKind) (all []headerCandidate) {
	above := 0 // the most cells in an earlier row that could be the header
	leading := leadingRows(rows, k)
	for i, c := range leading {
		if c.Heads[0] == "" && c.filled > 1 && !c.isTitleOf(leading[i+1:]) { // a grid's corner is often empty
			c.filled++
		}

		belowHeader := above > 1 && above >= c.filled
		if belowHeader && (c.hasData || (c.known < 2 && c.known < c.filled)) {
			continue
		}
		if !c.hasData {
			above = max(above, c.filled)
		}
		all = append(all, c)
	}
	return all
}

// isTitleOf tells an indented title from a grid's headings by the first wider row below it. In a grid,
// that row or the headings have hours, dates or counts. A grid of people may have only words, so where
// one is possible, an empty corner is assumed.
func (c headerCandidate) isTitleOf(below []headerCandidate) bool {
	_, mayListPeople := c.kind.Names[PersonHeading]
	i := slices.IndexFunc(below, func(b headerCandidate) bool { return b.filled > c.filled })
	if i < 0 || mayListPeople || c.Has(gridFields...) {
		return false
	}

	wider := below[i]
	named := false // it has a recognised heading, unlike "Shift 1"
	seen := map[string]bool{}
	for column, cell := range wider.Heads {
		if cell == "" {
			continue
		}
		if seen[cell] || strings.Trim(cell, "0123456789 ") == "" {
			return false
		}
		seen[cell] = true
		named = named || (wider.fieldAt(column) != "" && countWithDigits(cell) == 0)
	}
	return named || (countWithDigits(wider.Heads...) == 0 && countWithDigits(c.Heads...) < 2)
}

func countWithDigits(cells ...string) (n int) {
	for _, cell := range cells {
		if strings.ContainsAny(cell, "0123456789") {
			n++
		}
	}
	return n
}

// CheckHeadings returns an error if the header row appears to describe a person.
func (t *Table) CheckHeadings() error {
	for i, heading := range t.Heads {
		if len(heading) <= maxHeading && emailCell().MatchString(heading) && t.fieldAt(i) != PersonHeading {
			return fmt.Errorf("the headings seem to be missing, so the row with «%.60s» would be lost; "+
				"add a first row that names the columns, such as Name and Email", heading)
		}
	}
	return nil
}
