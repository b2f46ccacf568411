// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"slices"
	"sort"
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

// NoteHidden names, in one remark, the hidden and struck-out cells among those that were imported, and among
// their headings and labels. imported holds the Place of each such row from Rows. A list is checked only
// with Kind.FindHidden. Its hidden columns add no rows, so they are not named.
func (t *Table) NoteHidden(r *Report, imported []Place) {
	l := t.choice.layout
	if !t.kind.findsHidden() || len(l.HiddenLines)+len(l.HiddenColumns)+len(l.Struck) == 0 {
		return
	}

	var labels []int // the mapped columns outside the grid
	for column := range t.Heads {
		inGrid := t.grid != nil && slices.Contains(t.grid.columns, column)
		if t.fieldAt(column) != "" && !inGrid {
			labels = append(labels, column)
		}
	}

	var found []string
	seen := map[string]bool{}
	add := func(format string, args ...any) {
		if text := fmt.Sprintf(format, args...); !seen[text] {
			seen[text] = true
			found = append(found, text)
		}
	}
	checkStruck := func(line, column int, text string) {
		if l.Struck[cellAt(line, column)] {
			add("%s%d («%.40s») has struck-out text", columnLetters(column), line, Clean(text))
		}
	}

	for _, p := range imported {
		row := t.At(p)
		if l.HiddenLines.has(row.Line) {
			add("line %d («%.40s») is hidden", row.Line, Clean(row.label()))
		}

		for _, column := range slices.Concat(labels, []int{p.gridColumn - 1}) {
			if column < 0 || row.textAt(column) == "" {
				continue
			}
			if t.grid != nil && l.HiddenColumns.has(column) {
				add("column %s («%.40s») is hidden", columnLetters(column), t.Heads[column])
			}
			checkStruck(t.rows.line, column, t.Heads[column])
			checkStruck(row.Line, column, row.textAt(column))
		}
	}

	if len(found) > 0 {
		r.Note(0, "hidden cells and struck-out text are imported too: %s; to leave them out, delete them", listSome(found))
	}
}
