// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// SampledColumn is a column with its cells in the leading rows.
type SampledColumn struct {
	Column
	Cells []string
	index int
}

// Sample returns the leading rows, and the columns that the user has not chosen to ignore.
func (t *Table) Sample() (rows []Row, columns []SampledColumn) {
	rows = t.sample()
	for i, heading := range t.Heads {
		c := SampledColumn{Column: Column{heading, t.fieldAt(i)}, index: i}
		if c.Holds == "" && !t.isOpen(i) {
			continue
		}

		for _, row := range rows {
			c.Cells = append(c.Cells, c.TextIn(row))
		}
		columns = append(columns, c)
	}
	return rows, columns
}

// TextIn returns the column's text in a row, or "" for a filler such as "n/a".
func (c SampledColumn) TextIn(row Row) string {
	if text := row.textAt(c.index); !isFiller(text) {
		return text
	}
	return ""
}

// MostlyMatches reports whether the column has values, and at least half of them fit.
func (c SampledColumn) MostlyMatches(fits func(cell string) bool) bool {
	var filled, fitting int
	for _, cell := range c.Cells {
		if cell == "" {
			continue
		}
		filled++
		if fits(cell) {
			fitting++
		}
	}
	return fitting > 0 && 2*fitting >= filled
}

// IsProse reports whether the column mostly holds distinct sentences, and is not headed as notes.
func (c SampledColumn) IsProse() bool {
	seen := map[string]bool{}
	return !noteWords.HasWord(c.Heading) && c.MostlyMatches(func(cell string) bool {
		repeated := seen[cell]
		seen[cell] = true
		return !repeated && isSentence(cell)
	})
}

// isSentence tells running text from names, dates and labels, which have few words in lower case.
func isSentence(cell string) bool {
	const minWords = 3

	words := 0
	for word := range strings.FieldsSeq(cell) {
		if first, _ := utf8.DecodeRuneInString(word); unicode.IsLetter(first) && !unicode.IsUpper(first) {
			words++
		}
	}

	last, _ := utf8.DecodeLastRuneInString(cell)
	return words >= minWords || (words > 0 && unicode.Is(unicode.Sentence_Terminal, last))
}

// Remap makes c the preferred column of a field, or ignores it if field is "". Call it before Report.
func (t *Table) Remap(c SampledColumn, field string) {
	if old := t.fieldAt(c.index); old != "" {
		t.columns[old] = slices.DeleteFunc(t.columns[old], func(i int) bool { return i == c.index })
	}
	if field != "" {
		t.columns[field] = slices.Insert(t.columns[field], 0, c.index)
	}
}

// DefaultField returns the field that a heading names, regardless of the user's choices.
func (t *Table) DefaultField(heading string) string {
	if len(heading) > maxHeading {
		return ""
	}
	return t.kind.lookup(t.kind.Names.index(), heading).field
}

// Clone returns a copy whose columns can be remapped independently. A RowPosition is valid in both.
func (t *Table) Clone() *Table {
	clone := *t
	clone.kind.Overrides = maps.Clone(t.kind.Overrides)
	clone.columns = map[string][]int{}
	for field, columns := range t.columns {
		clone.columns[field] = slices.Clone(columns)
	}
	return &clone
}

// WithDefaults returns a copy without the user's choices for the columns that match.
func (t *Table) WithDefaults(matches func(Column) bool) *Table {
	clone := t.Clone()
	for i, heading := range t.Heads {
		if _, given := t.kind.Overrides[Key(heading)]; given && matches(Column{heading, t.fieldAt(i)}) {
			delete(clone.kind.Overrides, Key(heading))
			clone.Remap(SampledColumn{index: i}, t.DefaultField(heading))
		}
	}
	return clone
}
