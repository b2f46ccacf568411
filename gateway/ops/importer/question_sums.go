// SPDX-License-Identifier: Apache-2.0

package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk/rota"
	"refdesk/gateway/format/sheet"
)

// Below these numbers, a row often equals the sum of others by chance. Only minSummedRows applies to a
// row whose label suggests a sum.
const (
	minSummedRows = 2
	minSumColumns = 2 // that are not zero
	minSumTotal   = 10

	minSummedDays = 3 // for a row that looks like the next day
	minRowsBelow  = 3 // for a row above its parts, which must be all other rows: topics are often sorted by size
)

// tallyRow summarises a row of a tally.
type tallyRow struct {
	line        int
	label, date string
	named       bool // a cell suggests that it is a sum
	newLabel    bool // no earlier row has its label

	hash    uint64 // linear in the counts, so the hash of a sum of rows is the sum of their hashes
	columns int    // that are not zero
	total   int
}

func (f *questionFile) readTallyRow(row sheet.Row) tallyRow {
	const multiplier = 0x9e3779b97f4a7c15 // any large odd number

	x := tallyRow{line: row.Line, date: row.Cell("date"), label: row.Cell("topic")}
	if x.date == "" && rota.IsDate(row.Cell("time")) {
		x.date = row.Cell("time")
	}

	for _, c := range f.layout {
		cell := row.CellAt(c.index, maxComparedCell)
		if c.field == "count" || c.field == "id" || cell == x.date {
			continue
		}

		x.label = cmp.Or(x.label, cell)
		x.named = x.named || (sheet.SuggestsSum(cell) && len(strings.Fields(cell)) <= maxSumLabelWords)
	}

	for _, cell := range row.Cells(cmp.Or(f.grid, "count")) {
		n := countIn(cell)
		x.hash = x.hash*multiplier + uint64(n)
		x.columns += min(n, 1)
		x.total += n
	}
	return x
}

// maxSumLabelWords tells a label from a note such as "the printer was down all day".
const maxSumLabelWords = 3

// runningSums holds the prefix sums of a tally's rows.
type runningSums struct {
	sum       uint64
	rowsAt    map[uint64]int // an earlier sum → the number of rows in it
	rows      int
	date      string // of the latest row
	dateStart int    // the number of rows before that date
}

func (s *runningSums) add(row tallyRow) {
	if row.date != s.date {
		s.date = row.date
		s.dateStart = s.rows
	}

	s.rowsAt[s.sum] = s.rows
	s.sum += row.hash
	s.rows++
}

// summed returns how many of the last rows, or of the first, add up to the next row, or 0. Unless that is
// all of them or the row is named as a sum, they must have its date: in a year of days, some day equals the
// two before it by chance.
func (s *runningSums) summed(row tallyRow) int {
	sameDateFrom := s.rows
	if row.date == s.date {
		sameDateFrom = s.dateStart
	}

	start, ok := s.rowsAt[s.sum-row.hash]
	last := s.rows - start
	sumsDays := start == 0 && (row.date == "" || row.newLabel || last >= minSummedDays)

	switch {
	case ok && last >= minSummedRows && (row.named || start >= sameDateFrom || sumsDays):
		return last
	case sameDateFrom == 0 && s.rowsAt[row.hash] >= minSummedRows:
		return s.rowsAt[row.hash]
	}
	return 0
}

// splitSums separates the rows that equal the sum of rows before them in every column. That takes
// minRows rows, unless the row is named as a sum.
func splitSums(rows []tallyRow, minRows int) (sums, others []tallyRow) {
	all := runningSums{rowsAt: map[uint64]int{}}
	parts := runningSums{rowsAt: map[uint64]int{}} // without sums, which a grand total leaves out
	for _, row := range rows {
		summed := max(all.summed(row), parts.summed(row))
		beyondChance := row.columns >= minSumColumns && row.total >= minSumTotal && summed >= minRows
		if summed > 0 && (row.named || beyondChance) {
			sums = append(sums, row)
		} else {
			others = append(others, row)
			parts.add(row)
		}
		all.add(row)
	}
	return sums, others
}

// findSumRows returns the imported rows of a tally that are the sum of rows above or below them. A
// spreadsheet's SUM includes the hidden rows that the import leaves out, and its SUBTOTAL does not.
func (f *questionFile) findSumRows(t *sheet.Table, imported []sheet.RowPosition) []tallyRow {
	isImported := linesOf(imported)
	sums := f.sumsAmong(t, isImported)
	if leftOut := t.ExcludedRows(); len(leftOut) > 0 {
		withHidden := f.sumsAmong(t, linesOf(slices.Concat(imported, leftOut)))
		sums = append(sums, slices.DeleteFunc(withHidden, func(row tallyRow) bool { return !isImported[row.line] })...)
	}

	slices.SortFunc(sums, func(a, b tallyRow) int { return a.line - b.line })
	return slices.CompactFunc(sums, func(a, b tallyRow) bool { return a.line == b.line })
}

func linesOf(places []sheet.RowPosition) map[int]bool {
	lines := map[int]bool{}
	for _, p := range places {
		lines[p.Line()] = true
	}
	return lines
}

// sumsAmong returns those of the rows on some lines that are the sum of others among them.
func (f *questionFile) sumsAmong(t *sheet.Table, lines map[int]bool) []tallyRow {
	var rows []tallyRow
	labels := map[string]int{}
	for whole := range t.Peek() {
		if !lines[whole.Line] {
			continue
		}

		row := f.readTallyRow(whole)
		row.newLabel = row.label != "" && labels[row.label] == 0
		labels[row.label]++
		rows = append(rows, row)
	}

	below, others := splitSums(rows, minSummedRows)
	slices.Reverse(others)
	above, _ := splitSums(others, max(minRowsBelow, len(others)-1))
	return withoutChance(slices.Concat(below, above), labels)
}

// withoutChance removes the sums whose label is mostly on other rows, like a topic that has a row for each
// day. labels has the number of rows with each label.
func withoutChance(sums []tallyRow, labels map[string]int) []tallyRow {
	onSums := map[string]int{}
	for _, row := range sums {
		onSums[row.label]++
	}
	return slices.DeleteFunc(sums, func(row tallyRow) bool {
		return !row.named && row.label != "" && 2*onSums[row.label] < labels[row.label]
	})
}

// askAboutSumRows adds a doubt if a tally has rows of sums. Unless the user counts them, it removes their
// questions. It returns the places that are still imported.
func (f *questionFile) askAboutSumRows(t *sheet.Table, overrides sheet.Overrides, imported []sheet.RowPosition) []sheet.RowPosition {
	const maxListed = 20

	sums := f.findSumRows(t, imported)
	if len(sums) == 0 {
		return imported
	}

	var found []string
	isSum := map[int]bool{}
	for _, row := range sums {
		found = append(found, fmt.Sprintf("«%.40s» on line %d", cmp.Or(row.label, row.date), row.line))
		isSum[row.line] = true
	}
	if len(found) > maxListed {
		found = append(found[:maxListed], fmt.Sprintf("and %d more", len(found)-maxListed))
	}

	answer := f.Ask(overrides, sheet.OpenQuestion{
		ID:    "sum-rows",
		Cause: fmt.Sprintf("a row equals the sum of other rows (%s), so its questions may count twice", strings.Join(found, ", ")),
		Options: []sheet.Option{
			{ID: "skip", Label: "Leave out the rows of sums"},
			{ID: answerCount, Label: "Count them as further questions"},
		},
	})
	if answer == answerCount {
		return imported
	}

	f.Skipped += len(sums)
	f.questions = slices.DeleteFunc(f.questions, func(q fileQuestion) bool { return isSum[q.line] })
	return slices.DeleteFunc(imported, func(p sheet.RowPosition) bool { return isSum[p.Line()] })
}
