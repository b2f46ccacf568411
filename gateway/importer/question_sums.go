// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"refdesk/cluster/desk/sheet"
)

// Below these numbers, a row often equals the sum of others by chance.
const (
	minSummedRows = 2
	minSumColumns = 2 // that are not zero
	minSumTotal   = 10
)

// rowCounts summarises the counts in a row of a tally.
type rowCounts struct {
	hash    uint64 // linear in the counts, so the hash of a sum of rows is the sum of their hashes
	columns int    // that are not zero
	total   int
}

func readCounts(row sheet.Row, field string) (c rowCounts) {
	const multiplier = 0x9e3779b97f4a7c15 // any large odd number

	for _, cell := range row.Cells(field) {
		c.hash *= multiplier
		m := wholeNumber.FindStringSubmatch(cell)
		if m == nil {
			continue
		}

		n, _ := strconv.Atoi(m[1]) // the pattern guarantees the syntax
		c.hash += uint64(n)
		c.columns += min(n, 1)
		c.total += n
	}
	return c
}

// runningSums holds the prefix sums of a tally's rows.
type runningSums struct {
	sum       uint64
	rowsAt    map[uint64]int // an earlier sum → the number of rows in it
	rows      int
	date      string // of the latest row
	dateStart int    // the number of rows before that date
}

func (s *runningSums) add(c rowCounts, date string) {
	if date != s.date {
		s.date = date
		s.dateStart = s.rows
	}

	s.rowsAt[s.sum] = s.rows
	s.sum += c.hash
	s.rows++
}

// matches reports whether the next row is the sum of the last rows, or of the first. Unless it is the
// sum of all, they must have its date: in a year of days, some day equals the two before it by chance.
func (s *runningSums) matches(c rowCounts, date string) bool {
	sameDateFrom := s.rows
	if date == s.date {
		sameDateFrom = s.dateStart
	}

	start, ok := s.rowsAt[s.sum-c.hash]
	sumsLast := ok && s.rows-start >= minSummedRows && (start == 0 || start >= sameDateFrom)
	sumsFirst := sameDateFrom == 0 && s.rowsAt[c.hash] >= minSummedRows
	return sumsLast || sumsFirst
}

// noteSumRows warns about imported rows of a tally that equal the sum of rows above them in every column.
func (f *questionFile) noteSumRows(t *sheet.Table, imported []sheet.Place) {
	const maxListed = 20

	if len(imported) == 0 {
		return
	}

	isImported := map[int]bool{}
	for _, p := range imported {
		isImported[p.Line()] = true
	}

	all := runningSums{rowsAt: map[uint64]int{}}
	parts := runningSums{rowsAt: map[uint64]int{}} // without sums, which a grand total leaves out
	var found []string
	for row := range t.Peek() {
		if !isImported[row.Line] {
			continue
		}

		c := readCounts(row, cmp.Or(f.grid, "count"))
		date := row.Cell("date")
		if c.columns >= minSumColumns && c.total >= minSumTotal && (all.matches(c, date) || parts.matches(c, date)) {
			label := cmp.Or(row.Cell("topic"), row.CellAt(0, maxComparedCell))
			found = append(found, fmt.Sprintf("«%.40s» on line %d", label, row.Line))
		} else {
			parts.add(c, date)
		}
		all.add(c, date)
	}

	if len(found) > maxListed {
		found = append(found[:maxListed], fmt.Sprintf("and %d more", len(found)-maxListed))
	}
	if len(found) > 0 {
		f.Note(0, "a row equals the sum of rows above it (%s), so its questions may count twice; "+
			"delete rows of sums, and any others that are not questions, such as a door count", strings.Join(found, ", "))
	}
}
