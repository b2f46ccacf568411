// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"fmt"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/desk/rota"
	"refdesk/cluster/lib/textutil"
)

// Limits on the leading rows that show what a column holds.
const (
	sampleRows  = 200
	sampleBytes = 1 << 20
)

// ColumnQuestion asks which of some ignored columns, if any, holds a field.
type ColumnQuestion struct {
	Field    string
	Headings []string
}

func (t *Table) sample() (rows []Row) {
	size := 0
	for row := range t.Peek() {
		rows = append(rows, row)
		size += row.Position.Len()
		if len(rows) == sampleRows || size > sampleBytes {
			break
		}
	}
	return rows
}

// isOpen reports whether a column is neither mapped nor ignored by the user.
func (t *Table) isOpen(column int) bool {
	heading := t.Heads[column]
	if len(heading) > maxHeading || Key(heading) == "" {
		return false
	}

	_, given := t.kind.Overrides[Key(heading)]
	return !given && t.fieldAt(column) == ""
}

// columnsWith returns the open columns in which at least two thirds of the sampled values fit.
func (t *Table) columnsWith(fits func(row Row, cell string) bool) (columns []int) {
	rows := t.sample()
	for i := range t.Heads {
		if !t.isOpen(i) {
			continue
		}

		var filled, fitting int
		for _, row := range rows {
			cell := row.textAt(i)
			if cell == "" || isFiller(cell) {
				continue
			}
			filled++
			if len(cell) <= rota.MaxDate && fits(row, textutil.Clean(cell)) {
				fitting++
			}
		}

		if fitting > 0 && 3*fitting >= 2*filled {
			columns = append(columns, i)
		}
	}
	return columns
}

func (t *Table) ask(field string, columns []int) {
	q := ColumnQuestion{Field: field}
	for _, i := range columns {
		q.Headings = append(q.Headings, t.Heads[i])
	}
	t.questions = append(t.questions, q)
}

// DetectByContent gives a field without a column the only unrecognised one whose values fit. If
// several fit, the report asks which. Call it before Report.
func (t *Table) DetectByContent(field string, fits func(cell string) bool) {
	if t.Has(field) {
		return
	}

	columns := t.columnsWith(func(_ Row, cell string) bool { return fits(cell) })
	if len(columns) == 1 {
		t.columns[field] = columns
	} else if len(columns) > 1 {
		t.ask(field, columns)
	}
}

// DetectCategory is DetectByContent for a field that every row has, and whose values also occur in
// notes. It only asks about a column that is headed as notes, is often empty, or merely mentions them.
func (t *Table) DetectCategory(field string, names, mentions func(cell string) bool) {
	if t.Has(field) {
		return
	}

	rows := t.sample()
	possible := t.columnsWith(func(_ Row, cell string) bool { return mentions(cell) })
	certain := slices.DeleteFunc(slices.Clone(possible), func(i int) bool {
		named := 0
		for _, row := range rows {
			if cell := row.textAt(i); len(cell) <= maxLabel && names(textutil.Clean(cell)) {
				named++
			}
		}
		return 3*named < 2*len(rows) || noteWords.HasWord(t.Heads[i])
	})

	if len(certain) == 1 {
		t.columns[field] = certain
	} else if len(possible) > 0 {
		t.ask(field, possible)
	}
}

// AskAboutCategory makes the report ask whether an unrecognised column of short labels holds a field
// that has no column. It skips notes and the given headings. Call it before Report.
func (t *Table) AskAboutCategory(field string, except Vocabulary) {
	if t.Has(field) {
		return
	}

	columns := t.columnsWith(func(_ Row, cell string) bool {
		category, ok := categoryOf(cell)
		return ok && isWord(category)
	})
	columns = slices.DeleteFunc(columns, func(i int) bool { return noteWords.HasWord(t.Heads[i]) || except.Has(t.Heads[i]) })
	if len(columns) > 0 {
		t.ask(field, columns)
	}
}

var emailCell = lazyregexp.New(`^[^\s@<>,;:"()]+@[^\s@<>,;:"()]+\.\pL+$`)

// DetectEmail is DetectByContent for the field "email", and reports whether it mapped a column. It
// also asks if the addresses don't resemble the names in their rows, since they may be a manager's.
func (t *Table) DetectEmail() bool {
	if t.Has("email") {
		return false
	}

	columns := t.columnsWith(func(_ Row, cell string) bool { return emailCell().MatchString(cell) })
	switch {
	case len(columns) == 1 && slices.Contains(t.columnsWith(Row.ownsAddress), columns[0]):
		t.columns["email"] = columns
	case len(columns) > 0:
		t.ask("email", columns)
	}
	return t.Has("email")
}

// ownsAddress reports whether an email address has a part of the row's name, or its initials. Without
// a name, the best evidence is the row's other short cells.
func (r Row) ownsAddress(address string) bool {
	local, _, ok := strings.Cut(textutil.Fold(address), "@")
	if !ok {
		return false
	}

	last, first := r.PersonName()
	names := []string{first + " " + last}
	if last == "" {
		names = r.cells
	}

	return len(r.cells) == 1 || slices.ContainsFunc(names, func(name string) bool {
		if len(name) > maxLabel || strings.Contains(name, "@") {
			return false
		}

		initials := ""
		for _, word := range Words(name) {
			if word == local || (len(word) > 2 && strings.Contains(local, word)) {
				return true
			}
			initials += word[:1]
		}
		return len(initials) > 1 && strings.HasPrefix(local, initials)
	})
}

// Missing returns the error for a required field without a column: the columns that fit if there are
// several, and otherwise problem and the headings.
func (t *Table) Missing(field, problem string) error {
	for _, q := range t.questions {
		if q.Field == field && len(q.Headings) > 1 {
			return fmt.Errorf("several columns may hold the field %q; choose one of %.300q", field, q.Headings)
		}
	}
	return fmt.Errorf("%s; the headings are %.300q", problem, t.Heads)
}

// CheckDateColumns rejects a table with a large amount of long text in the columns of the fields.
// It only compares lengths.
func (t *Table) CheckDateColumns(fields ...string) error {
	const maxExcess = 256 << 10 // below this, each row gets its own warning

	var columns []int
	for _, field := range fields {
		columns = append(columns, t.columns[field]...)
	}

	excess := 0
	for rows := t.rows; len(columns) > 0 && rows.text != ""; {
		cells, _, _ := rows.readRow()
		for _, i := range columns {
			if i < len(cells) && len(strings.TrimSpace(cells[i])) > rota.MaxDate {
				excess += len(cells[i])
			}
			if excess > maxExcess {
				return fmt.Errorf("line %d: the column «%.60s» holds long text instead of dates or times", rows.line, t.Heads[i])
			}
		}
	}
	return nil
}

// IsSecret reports whether the values of a column must not be shown.
func IsSecret(heading string) bool { return strings.Contains(Key(heading), "passw") }

// examples returns the first few distinct values of each column, by heading.
func (t *Table) examples() map[string]string {
	const maxExamples = 4

	out := map[string]string{}
	rows := t.sample()
	for i, heading := range t.Heads {
		if len(heading) > maxHeading || IsSecret(heading) {
			continue
		}

		var values []string
		for _, row := range rows {
			v := strings.Clone(textutil.Clean(desk.CutBytes(row.textAt(i), maxLabel)))
			if v != "" && !slices.Contains(values, v) {
				values = append(values, v)
			}
			if len(values) == maxExamples {
				break
			}
		}
		out[heading] = strings.Join(values, ", ")
	}
	return out
}
