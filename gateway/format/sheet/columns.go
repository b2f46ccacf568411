// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"iter"
	"slices"
	"strings"
)

// maxHeading is the maximum length of a heading in bytes.
const maxHeading = 1000

// maxLabel is the maximum length of a heading or cell whose words are examined.
const maxLabel = 60

// match is the field that a heading names. Among a field's columns, the lowest rank is read first.
type match struct {
	field string
	rank  int
}

// Rank adjustments. Both exceed the number of fallback groups in any Headings.
const (
	qualifiedPenalty = 10  // the heading matches only in translation or without its suffix
	givenBonus       = 100 // the user mapped the column
)

// headingIndex is Headings, indexed by heading.
type headingIndex map[string]match

func (n Headings) index() headingIndex {
	index := headingIndex{}
	for field, all := range n {
		for rank, group := range strings.Split(all, "|") {
			for heading := range strings.FieldsSeq(group) {
				index[heading] = match{field, rank}
			}
		}
	}
	return index
}

// lookup matches a heading. It ignores digits ("E-mail 2 - Value"), the prefix of a flag
// ("is_active"), and a suffix in brackets ("Last Name [Required]", "Duration (min)").
func (x headingIndex) lookup(heading string) match {
	unbracketed, _, _ := strings.Cut(heading, "[")
	unqualified, _, _ := strings.Cut(unbracketed, "(")

	for _, form := range []string{heading, unbracketed, unqualified} {
		key := Key(form)
		for _, name := range []string{key, strings.Map(dropDigit, key), strings.TrimPrefix(key, "is")} {
			m, ok := x[name]
			if !ok {
				continue
			}
			if len(form) < len(unbracketed) {
				m.rank += qualifiedPenalty
			}
			return m
		}
	}

	m := x.lookupTranslated(unqualified)
	m.rank += qualifiedPenalty
	return m
}

// lookup matches a heading, if necessary without the kind's prefixes or the suffix of a Salesforce
// custom field.
func (k TableKind) lookup(index headingIndex, heading string) match {
	heading = strings.TrimSuffix(heading, "__c")
	if m := index.lookup(heading); m.field != "" || len(heading) > maxLabel {
		return m
	}

	rest := strings.ToLower(strings.TrimSpace(heading))
	for _, prefix := range k.Prefixes {
		after, ok := strings.CutPrefix(rest, prefix)
		if !ok {
			continue
		}

		rest = strings.TrimLeft(after, " _-.:")
		if m := index.lookup(rest); m.field != "" && !slices.Contains(k.Unprefixed, m.field) {
			m.rank += qualifiedPenalty
			return m
		}
	}
	return match{}
}

func dropDigit(r rune) rune {
	if r >= '0' && r <= '9' {
		return -1
	}
	return r
}

// mapColumns returns the column indexes of each field, by priority.
func (k TableKind) mapColumns(heads []string) map[string][]int {
	index := k.Names.index()
	columns := map[string][]int{}
	ranks := make([]int, len(heads))

	for i, heading := range heads {
		if len(heading) > maxHeading || Key(heading) == "" {
			continue
		}

		// The web form submits every column, so confirmed columns must keep their relative order.
		m := k.lookup(index, heading)
		if field, ok := k.Overrides[Key(heading)]; ok {
			if field != m.field {
				m = match{field, -1}
			}
			m.rank -= givenBonus
		}

		if m.field != "" {
			ranks[i] = m.rank
			columns[m.field] = append(columns[m.field], i)
		}
	}

	for _, all := range columns {
		slices.SortStableFunc(all, func(a, b int) int { return ranks[a] - ranks[b] })
	}
	return columns
}

// fieldAt returns the field that a column is mapped to, or "".
func (t *Table) fieldAt(column int) string {
	for field, all := range t.columns {
		if slices.Contains(all, column) {
			return field
		}
	}
	return ""
}

// HasHeading reports whether the table has any of the headings, which are normalized with Key.
func (t *Table) HasHeading(keys ...string) bool {
	return slices.ContainsFunc(t.Heads, func(h string) bool { return slices.Contains(keys, Key(h)) })
}

// Peek yields the remaining rows without consuming them. Unlike Next, it includes all hidden rows.
func (t *Table) Peek() iter.Seq[Row] {
	return func(yield func(Row) bool) {
		ahead := *t
		for {
			row, ok := ahead.next()
			if !ok || !yield(row) {
				return
			}
		}
	}
}

// Detect maps unrecognised columns by their contents. It calls fieldOf with the normalized heading
// and each short cell of such a column, until that returns a field. Columns that the user chose to
// ignore stay ignored. Call it before Report.
func (t *Table) Detect(fieldOf func(heading, cell string) string) {
	unmapped := make([]string, len(t.Heads))
	for i, heading := range t.Heads {
		if _, given := t.kind.Overrides[Key(heading)]; !given && t.fieldAt(i) == "" && len(heading) <= maxLabel {
			unmapped[i] = Key(heading)
		}
	}
	if isBlankRow(unmapped) {
		return
	}

	for row := range t.Peek() {
		for i, heading := range unmapped[:min(len(unmapped), len(row.cells))] {
			if heading == "" || row.cells[i] == "" || len(row.cells[i]) > maxLabel {
				continue
			}
			if field := fieldOf(heading, row.textAt(i)); field != "" {
				t.columns[field] = append(t.columns[field], i)
				unmapped[i] = ""
			}
		}
	}
}
