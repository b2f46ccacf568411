// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"slices"
	"sort"

	"refdesk/cluster/lib/textutil"
)

// intervals is a set of numbers, as ascending ranges that include both ends.
type intervals [][2]int

// add adds a range that lies after the others.
func (s *intervals) add(first, last int) {
	if n := len(*s); n > 0 && (*s)[n-1][1] == first-1 {
		(*s)[n-1][1] = last
		return
	}
	*s = append(*s, [2]int{first, last})
}

func (s intervals) has(n int) bool {
	i := sort.Search(len(s), func(i int) bool { return s[i][1] >= n })
	return i < len(s) && s[i][0] <= n
}

// The doubts about what a workbook's author hid or struck out, and their options.
const (
	HiddenDoubt = "hidden"
	StruckDoubt = "struck-out"

	importOption = "import"
	skipOption   = "skip"
)

// hiddenDoubt returns HiddenDoubt or StruckDoubt without a cause. Importing comes first, because only
// a preview that includes the cells shows whether they would be imported.
func (t *Table) hiddenDoubt(id string) OpenQuestion {
	skipLabel := "Leave them out"
	switch {
	case id == StruckDoubt && t.grid != nil:
		skipLabel = "Leave out the whole cells"
	case id == StruckDoubt:
		skipLabel = "Leave out the whole rows"
	}

	return OpenQuestion{ID: id, Options: []Option{{importOption, "Import them too"}, {skipOption, skipLabel}}}
}

// HasHiddenCells reports whether anything in the sheet is hidden or struck out.
func (t *Table) HasHiddenCells() bool {
	l := &t.choice.layout
	return len(l.HiddenLines)+len(l.HiddenColumns)+len(l.Struck) > 0
}

// hiddenCause says why a row raises a doubt.
type hiddenCause struct{ doubt, text string }

// hiddenCauses returns what is hidden or struck out in a row's mapped cells. For a cell of a grid, that
// includes its heading and its column. Other hidden columns add no rows, so they do not count.
func (t *Table) hiddenCauses(row Row) (causes []hiddenCause) {
	l := &t.choice.layout
	checkStruck := func(line, column int, text string) {
		if text != "" && l.Struck[cellAt(line, column)] {
			cause := fmt.Sprintf("%s%d («%.40s») has struck-out text", columnLetters(column), line, textutil.Clean(text))
			causes = append(causes, hiddenCause{StruckDoubt, cause})
		}
	}

	if l.HiddenLines.has(row.Line) {
		causes = append(causes, hiddenCause{HiddenDoubt, fmt.Sprintf("line %d («%.40s») is hidden", row.Line, textutil.Clean(row.label()))})
	}

	for column := range row.cells {
		if l.Struck[cellAt(row.Line, column)] && t.isLabel(column) {
			checkStruck(row.Line, column, row.textAt(column))
		}
	}

	if column := row.Position.gridColumn - 1; column >= 0 {
		if l.HiddenColumns.has(column) {
			cause := fmt.Sprintf("column %s («%.40s») is hidden", columnLetters(column), t.Heads[column])
			causes = append(causes, hiddenCause{HiddenDoubt, cause})
		}
		checkStruck(t.rows.line, column, t.Heads[column])
		checkStruck(row.Line, column, row.textAt(column))
	}
	return causes
}

// isLabel reports whether a column is mapped, and is not part of a grid.
func (t *Table) isLabel(column int) bool {
	return t.fieldAt(column) != "" && (t.grid == nil || !slices.Contains(t.grid.columns, column))
}

// leavesOut reports whether the user's answers exclude a row, and records it for AskAboutHidden. In a list,
// a struck-out cell excludes its whole row, because an empty status or role could grant access.
func (t *Table) leavesOut(row Row) bool {
	if !t.HasHiddenCells() || !slices.ContainsFunc(t.hiddenCauses(row), t.skips) {
		return false
	}

	t.leftOut = append(t.leftOut, row.Position)
	return true
}

// ExcludedRows returns the hidden and struck-out rows that Next and Rows have excluded.
func (t *Table) ExcludedRows() []RowPosition { return t.leftOut }

func (t *Table) skips(c hiddenCause) bool {
	return t.kind.Overrides.Answer(t.hiddenDoubt(c.doubt)) == skipOption
}

// AskAboutHidden asks about the hidden and struck-out cells among those that were imported, and repeats
// the answered doubts for those that were left out. imported holds the RowPosition of each imported row from
// Next or Rows.
func (t *Table) AskAboutHidden(r *Report, imported []RowPosition) {
	if !t.HasHiddenCells() {
		return
	}

	found := map[string][]string{} // by doubt
	seen := map[hiddenCause]bool{}
	add := func(causes []hiddenCause) {
		for _, c := range causes {
			if !seen[c] {
				seen[c] = true
				found[c.doubt] = append(found[c.doubt], c.text)
			}
		}
	}

	for _, p := range t.leftOut {
		add(slices.DeleteFunc(t.hiddenCauses(t.At(p)), func(c hiddenCause) bool { return !t.skips(c) }))
	}
	for _, p := range imported {
		add(t.hiddenCauses(t.At(p)))
	}

	for _, id := range []string{HiddenDoubt, StruckDoubt} {
		if len(found[id]) == 0 {
			continue
		}

		d := t.hiddenDoubt(id)
		d.Cause = listSome(found[id])
		r.Ask(t.kind.Overrides, d)
	}
}
