// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
)

// Plain is the former name of EscapeFormulas.
//
// Deprecated: Use EscapeFormulas.
func Plain(cell string) string {
	return EscapeFormulas(cell)
}

// ReadApart is the former name of UseSandbox.
//
// Deprecated: Use UseSandbox.
func ReadApart(program string) {
	UseSandbox(program)
}

// Shortened is the former name of IsScientific.
//
// Deprecated: Use IsScientific.
func Shortened(cell string) bool {
	return IsScientific(cell)
}

// ErrUnknownColumn means that the user must map or ignore a column before the import can proceed.
var ErrUnknownColumn = errors.New("an unrecognised column")

// AccessCheck describes what an unrecognised column might restrict, for Table.CheckUnknown.
type AccessCheck struct {
	Risk      string                 // completes "the column may say …"
	HasStatus bool                   // a recognised column already decides on access
	WarnOnly  bool                   // never return an error
	Allows    func(cell string) bool // reports whether a value is known to restrict nothing
	Grants    func(Row) bool         // reports whether the recognised columns give a row access
}

// CheckUnknown warns about each unrecognised column that divides the rows into a few categories, as
// a status would. If the heading also suggests access, it returns an error, unless the user chose to
// ignore the column or it holds flags or codes next to a recognised status. System exports have many
// of those, and a harmless column must not stop a scheduled import.
//
// Deprecated: Use DetectGroups and a Mapper.
func (t *Table) CheckUnknown(check AccessCheck, report *Report) error {
	var columns, flags []string
	for i, values := range t.unknownCategories(check.Grants) {
		unknown := slices.DeleteFunc(slices.Clone(values), func(v string) bool { return v == "" || check.Allows(v) })
		if len(values) < 2 || len(unknown) == 0 || noteWords.HasWord(t.Heads[i]) {
			continue
		}

		column := fmt.Sprintf("«%.60s» (%s)", t.Heads[i], formatCategories(values))
		_, given := t.kind.Given[Key(t.Heads[i])]
		extraFlag := check.HasStatus && !slices.ContainsFunc(unknown, isWord)
		if given || check.WarnOnly || extraFlag || !suggestsAccess(t.Heads[i]) {
			report.Note(0, "the column %s is ignored; check that it does not say %s", column, check.Risk)
			continue
		}

		columns = append(columns, column)
		flags = append(flags, fmt.Sprintf("--map %q", t.Heads[i]+"="))
	}

	if len(columns) == 0 {
		return nil
	}
	return fmt.Errorf("%w may say %s: %.1000s. If so, map it or remove those rows. "+
		"If not, confirm Ignore under Column mapping, or add %.1000s on the command line",
		ErrUnknownColumn, check.Risk, strings.Join(columns, ", "), strings.Join(flags, " "))
}

func formatCategories(values []string) string {
	var labels []string
	for _, v := range values {
		if v == otherValue {
			v = "filled in"
		}
		labels = append(labels, cmp.Or(v, "empty"))
	}
	return strings.Join(labels, ", ")
}

// AcceptedGroups returns the ValueKey of each group in which most of the known rows have access. At
// least a quarter of a group's rows must be known. Rows that another column restricts are not counted.
//
// Deprecated: Importers do not guess what a group means. Map its values instead.
func (t *Table) AcceptedGroups(check GroupCheck) map[string]bool {
	if check.HasAccess == nil || !t.Has(GroupField) {
		return nil
	}

	rows := map[string]int{}
	balance := map[string]int{}
	majority := map[string]bool{}
	for row := range t.Peek() {
		if !check.Grants(row) {
			continue
		}

		has, known := check.HasAccess(row)
		for heading, cell := range row.Cells(GroupField) {
			key := ValueKey(heading, cell)
			rows[key]++
			if has {
				balance[key]++
			} else if known {
				balance[key]--
			}
			majority[key] = 4*balance[key] >= rows[key]
		}
	}
	return majority
}

// GroupValues returns the distinct non-empty values of each group column, by heading. They are
// normalized with Key.
//
// Deprecated: Importers do not guess what a group means. Map its values instead.
func (t *Table) GroupValues() map[string]Vocabulary {
	if !t.Has(GroupField) {
		return nil
	}

	values := map[string]Vocabulary{}
	for row := range t.Peek() {
		for heading, cell := range row.Cells(GroupField) {
			if values[heading] == nil {
				values[heading] = Vocabulary{}
			}
			if cell != "" {
				values[heading][Key(valueText(cell))] = true
			}
		}
	}
	return values
}
