// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"slices"
	"strings"

	"refdesk/cluster/lib/textutil"
)

var (
	totalWords    = NewVocabulary("total totals grandtotal sum gesamt summe suma somme")
	subtotalWords = NewVocabulary("subtotal subtotals")
	sumWords      = NewVocabulary("all overall altogether combined alle insgesamt zusammen tous toutes todos todas")
)

// IsTotalLabel reports whether a heading or a row's label has a word such as "Total".
func IsTotalLabel(label string) bool { return len(label) <= maxLabel && totalWords.HasWord(label) }

// namesAnyTotal is like IsTotalLabel, but also accepts "Subtotal".
func namesAnyTotal(label string) bool {
	return IsTotalLabel(label) || (len(label) <= maxLabel && subtotalWords.HasWord(label))
}

// SuggestsSum reports whether a row's label may stand for a sum, as "All enquiries" does.
func SuggestsSum(label string) bool {
	return namesAnyTotal(label) || (len(label) <= maxLabel && sumWords.HasWord(label))
}

func (t *Table) namesStaff(cells []string) bool {
	return t.kind.NamesStaff != nil && slices.ContainsFunc(cells, t.kind.NamesStaff)
}

// isTotalRow reports whether a row consists of a word such as "Total" and numbers.
func isTotalRow(cells []string) bool {
	words := 0
	for _, c := range cells {
		switch k := Key(c[:min(len(c), maxHeading)]); {
		case strings.Trim(k, "0123456789") == "":
		case totalWords[k]:
			words++
		default:
			return false
		}
	}

	return words == 1
}

// totalLabel returns the cell that marks a row of a grid as a total, or "".
func (r Row) totalLabel() string {
	label := ""
	if isTotalRow(r.cells) {
		label = r.cells[slices.IndexFunc(r.cells, func(c string) bool { return totalWords.Has(c[:min(len(c), maxHeading)]) })]
	} else if namesAnyTotal(r.label()) {
		label = r.label()
	}

	// After another label, as in "Main desk, Subtotal", a word such as "Suma" is more likely a name.
	for column := range min(len(r.cells), r.table.grid.columns[0]) {
		if text := r.textAt(column); namesAnyTotal(text) && (subtotalWords.Has(text) || Key(text) == "total") {
			label = text
		}
	}

	if label == "" || r.table.namesStaff(r.cells) {
		return ""
	}
	return textutil.Clean(label)
}
