// SPDX-License-Identifier: Apache-2.0

package sheet

import "slices"

// UnmappedColumns returns the headings of the columns that are ignored without the user's choice.
func (r *Report) UnmappedColumns(overrides Overrides) (headings []string) {
	for _, heading := range r.Unread {
		if _, chosen := overrides[Key(heading)]; !chosen && Key(heading) != "" {
			headings = append(headings, heading)
		}
	}
	return headings
}

// NeedsColumnReview reports whether to ask a person about the UnmappedColumns. That is unnecessary if
// all their headings are known to be harmless.
func (r *Report) NeedsColumnReview(overrides Overrides) bool {
	unknown := func(heading string) bool { return !isDescriptive(heading) }
	return len(r.Undecided) > 0 || slices.ContainsFunc(r.UnmappedColumns(overrides), unknown)
}

// ColumnsToChoose returns the headings of the columns that stop the import until they are mapped or ignored.
func (r *Report) ColumnsToChoose() []string { return r.questionAbout(r.MustChoose).Headings }

// LikelyField returns the field that an ignored column may hold, or "".
func (r *Report) LikelyField(heading string) string { return r.questionAbout(heading).Field }

func (r *Report) questionAbout(heading string) ColumnQuestion {
	for _, q := range r.Undecided {
		if slices.Contains(q.Headings, heading) {
			return q
		}
	}
	return ColumnQuestion{}
}

// NeedsChoice reports whether the value is neither well known nor mapped by the user.
func (v *Value) NeedsChoice() bool { return !v.Mapped() || (v.Assumed && !v.Chosen) }

// OpenChoices returns the number of listed values that need a choice. Unlike Unmapped, it includes
// those whose meaning is assumed.
func (r *Report) OpenChoices() int { return r.countValues((*Value).NeedsChoice) }

// Unmapped returns the number of listed values that get the safe outcome for want of a choice.
func (r *Report) Unmapped() int { return r.countValues(func(v *Value) bool { return !v.Mapped() }) }

func (r *Report) countValues(matches func(*Value) bool) (n int) {
	for _, c := range r.Values {
		for _, v := range c.Values {
			if matches(v) {
				n++
			}
		}
	}
	return n
}
