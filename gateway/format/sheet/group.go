// SPDX-License-Identifier: Apache-2.0

package sheet

import "slices"

// GroupField holds a column that divides the rows into groups whose meaning is unknown.
const GroupField = "group"

// GroupCheck configures Table.DetectGroups.
type GroupCheck struct {
	Review    bool                   // the user sees the mapping before importing
	HasStatus bool                   // a recognised column already decides on access
	Harmless  Vocabulary             // further headings that say nothing about access
	Allows    func(cell string) bool // a value is known to restrict nothing
	Telltale  func(cell string) bool // a value shows that its column is about access; may be nil
	Grants    func(Row) bool         // the columns other than groups give a row access
	Lenient   bool                   // next to a status, a heading about access only causes a warning

	// Restricts reports whether a whole value holds back its own row under any heading. It may be nil.
	Restricts func(cell string) bool

	// Uniform reports whether a column with the same value in all rows may restrict them all. If it is
	// nil, such columns are ignored.
	Uniform func(heading, value string) bool
}

// DetectGroups examines the unrecognised columns for restrictions.
//
// A column that divides the rows into a few categories is mapped to GroupField, so that its values
// need a choice, if its heading is about access, if the user has mapped one of its values, or in a
// review. Any other column with a restricting value is mapped to the field "label". The report asks
// about the remaining columns of categories, which are ignored.
func (t *Table) DetectGroups(check GroupCheck) {
	var doubtful []int
	for i, values := range t.unknownCategories(check.Grants) {
		heading := t.Heads[i]
		unknown := slices.DeleteFunc(slices.Clone(values), func(v string) bool { return v == "" || check.Allows(v) })
		uniform := len(values) == 1 && values[0] != otherValue && check.Uniform != nil && check.Uniform(heading, values[0])
		if (len(values) < 2 && !uniform) || len(unknown) == 0 || !t.isOpen(i) {
			continue
		}

		words := slices.ContainsFunc(unknown, isWord)
		byHeading := suggestsAccess(heading) && (!check.HasStatus || (words && !check.Lenient))
		byValue := check.Telltale != nil && slices.ContainsFunc(values, check.Telltale)
		chosen := slices.ContainsFunc(values, func(v string) bool { return t.kind.Overrides[ValueKey(heading, v)] != "" })

		switch {
		case check.Harmless.HasWord(heading) && !byHeading:
		case byHeading, byValue, chosen, words && check.Review:
			t.columns[GroupField] = append(t.columns[GroupField], i)
		case !noteWords.HasWord(heading):
			doubtful = append(doubtful, i)
		}
	}

	t.Detect(func(_, cell string) string {
		if check.Restricts != nil && check.Restricts(cell) {
			return "label"
		}
		return ""
	})

	for _, i := range doubtful {
		if t.isOpen(i) {
			t.ask(GroupField, []int{i})
		}
	}
}
