// SPDX-License-Identifier: Apache-2.0

// Package sheet reads tables as people save them: text with commas, semicolons, tabs or bars between the cells, in whatever encoding, or a
// workbook of Excel; with a title above, empty rows, and names of columns in the words of many systems.
package sheet

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
)

// Names are the headings that a column may have, by what it holds. They stand as Key writes them, with a space between. Columns with those
// behind a bar only stand in for the others, wherever these stand in the table.
type Names map[string]string

// Kind says what tables of one kind look like.
type Kind struct {
	Names Names
	Bytes int64  // the largest file
	Large string // what to do with a larger one: "split it"
	Lines int    // that one row may have, so that a stray quotation mark can't swallow the rest of the file; 0 = 20
	// Given is where somebody knows better than Names; "" = nothing of use.
	Given Given
}

// Given says what columns hold by the keys of their headings.
type Given map[string]string

// Table is read row by row.
type Table struct {
	Heads []string         // the headings, as they stand there
	at    map[string][]int // the columns by what they hold
	rows  csvReader
	kind  Kind

	encoding encodingOf
	from     chosen // the sheet of a workbook
}

// headRows is how far down the headings may stand, below a title say.
const headRows = 20

// Read reads a file up to the headings. These are the row, of the first twenty, in which the most columns are known, cells separated by
// whichever character yields the most.
func Read(r io.Reader, k Kind) (*Table, error) {
	data, err := k.ReadAll(r)
	if err != nil {
		return nil, err
	}
	separators := []byte{',', ';', '\t', '|'}
	encoding := encodingOf{name: "Excel"}
	text, from, err := fromWorkbook(data, k)
	if err == nil && text != "" {
		separators = separators[:1]
	} else if err == nil {
		text, encoding, err = decode(data)
	}
	if err == nil && isXML(text) {
		separators, encoding.name = separators[:1], "Excel"
		text, from, err = fromXML(text, k)
	}
	if err != nil {
		return nil, err
	}
	start := csvReader{text: text, next: 1, maxLines: cmp.Or(k.Lines, 20)}
	start.unfence()
	first, below, _ := strings.Cut(start.text, "\n")
	if sep, ok := strings.CutPrefix(strings.ToLower(first), "sep="); ok && len(sep) == 1 { // Excel's own
		start.text, start.next, separators = below, start.next+1, []byte{sep[0]}
	}
	t, err := findHeads(start, separators, k)
	if err == nil {
		t.encoding, t.from = encoding, from
	}
	return t, err
}

// ReadAll reads a file that is no larger than those of a kind may be.
func (k Kind) ReadAll(r io.Reader) ([]byte, error) {
	data, err := readUpTo(r, k.Bytes+1)
	if err == nil && int64(len(data)) > k.Bytes {
		err = fmt.Errorf("the file is larger than %s; %s", size(k.Bytes), k.Large)
	}
	return data, err
}

// readUpTo reads no more than so many bytes. A reader that knows its length, as bytes.Reader does, needs room for them once, and a bytes.Buffer
// gives away its own.
func readUpTo(r io.Reader, most int64) ([]byte, error) {
	if b, ok := r.(*bytes.Buffer); ok {
		return b.Next(int(min(int64(b.Len()), most))), nil
	}
	limited := io.LimitReader(r, most)
	known, ok := r.(interface{ Len() int })
	if !ok {
		return io.ReadAll(limited)
	}
	var b bytes.Buffer
	b.Grow(int(min(int64(known.Len()), most)) + bytes.MinRead)
	_, err := b.ReadFrom(limited)
	return b.Bytes(), err
}

// unfence passes over the marks of a code block around a table, which come with what was copied from a chat or a wiki.
func (r *csvReader) unfence() {
	first, below, _ := strings.Cut(r.text, "\n")
	if !strings.HasPrefix(strings.TrimSpace(first), "```") {
		return
	}
	r.text, r.next = below, 2
	if end := strings.LastIndex(r.text, "\n```"); end >= 0 && strings.Trim(r.text[end:], "`\n \t") == "" {
		r.text = r.text[:end+1]
	}
}

func size(bytes int64) string {
	if bytes < 1<<20 {
		return fmt.Sprintf("%d KiB", bytes>>10)
	}
	return fmt.Sprintf("%d MiB", bytes>>20)
}

// findHeads looks for the headings.
func findHeads(start csvReader, separators []byte, k Kind) (*Table, error) {
	var best *Table
	most := -1
	for _, separator := range separators {
		rows := start
		rows.separator = separator
		for range headRows {
			cells, whole, ok := rows.readRow()
			if !ok {
				break
			}
			if !whole || blank(cells) {
				continue
			}
			at := k.columns(cells)
			if known := len(at); known > most || known == most && known == 0 && len(cells) > len(best.Heads) {
				best, most = &Table{Heads: cells, at: at, rows: rows, kind: k}, known
			}
		}
	}
	if best == nil {
		return nil, errors.New("there is nothing in the file")
	}
	for i, h := range best.Heads {
		best.Heads[i] = strings.Clone(Clean(h)) // a part of the text would keep all of it in memory for whoever keeps a heading
	}
	return best, nil
}

func blank(cells []string) bool {
	return !slices.ContainsFunc(cells, func(c string) bool { return strings.TrimSpace(c) != "" })
}

// sum reports whether a row is "Total" and numbers.
func sum(cells []string) bool {
	words := 0
	for _, c := range cells {
		switch k := Key(c[:min(len(c), maxHeading)]); {
		case strings.Trim(k, "0123456789") == "":
		case strings.Contains(" total totals grandtotal sum gesamt summe suma somme ", " "+k+" "):
			words++
		default:
			return false
		}
	}
	return words == 1
}

// columns finds what each column holds.
func (k Kind) columns(heads []string) map[string][]int {
	at := map[string][]int{}
	standIns := map[string]int{}
	for i, h := range heads {
		what := k.of(h)
		if what == "" {
			continue
		}
		if _, others, _ := strings.Cut(k.Names[what], "|"); strings.Contains(others+" ", " "+Key(h)+" ") && k.Given[Key(h)] == "" {
			standIns[what]++
			at[what] = append(at[what], i)
		} else {
			at[what] = slices.Insert(at[what], len(at[what])-standIns[what], i)
		}
	}
	return at
}

// maxHeading bounds what may be a heading, in bytes.
const maxHeading = 1000

// of says what a column with a heading holds; "" if that isn't known. Numbers in a name are ignored, since "E-mail 2" and "E-mail 2 - Value" are
// further columns of the kind, and so is what stands in brackets behind it: "Last Name [Required]".
func (k Kind) of(heading string) string {
	if len(heading) > maxHeading {
		return ""
	}
	whole := Key(heading)
	if what, ok := k.Given[whole]; ok && whole != "" {
		return what
	}
	bare, _, _ := strings.Cut(heading, "[")
	for _, name := range []string{whole, Key(bare)} {
		for _, name := range []string{name, strings.TrimRight(name, "0123456789"), strings.Map(noDigit, name)} {
			for what, all := range k.Names {
				if name != "" && strings.Contains(" "+all+" ", " "+name+" ") {
					return what
				}
			}
		}
	}
	return ""
}

func noDigit(r rune) rune {
	if r >= '0' && r <= '9' {
		return -1
	}
	return r
}

// Has reports whether the table has a column that holds one of these.
func (t *Table) Has(what ...string) bool {
	return slices.ContainsFunc(what, func(w string) bool { return len(t.at[w]) > 0 })
}

// Report returns what is known before a row is read. Each heading is in it once.
func (t *Table) Report() Report {
	r, seen := Report{Encoding: t.encoding.name}, map[string]bool{}
	for _, h := range t.Heads {
		holds := t.kind.of(h)
		if h != "" && holds == "" {
			r.Unread = append(r.Unread, h)
		}
		if k := Key(h); k != "" && !seen[k] {
			seen[k] = true
			r.Columns = append(r.Columns, Column{h, holds})
		}
	}
	t.from.note(&r)
	t.encoding.note(&r)
	return r
}

// Given reads what columns hold as people write it: "Heading=what", "Heading=" for nothing. What can't be held is an error.
func (n Names) Given(words []string) (Given, error) {
	given := Given{}
	for _, w := range words {
		i := strings.LastIndexByte(w, '=')
		if i < 0 || Key(w[:i]) == "" {
			return nil, fmt.Errorf("%q says nothing of a column; write \"Heading=%s\"", w, slices.Sorted(maps.Keys(n))[0])
		}
		what := strings.ToLower(strings.TrimSpace(w[i+1:]))
		if _, ok := n[what]; !ok && what != "" {
			return nil, fmt.Errorf("no column holds %q; there are %s", what, strings.Join(slices.Sorted(maps.Keys(n)), ", "))
		}
		given[Key(w[:i])] = what
	}
	return given, nil
}

// Row is one row of a table.
type Row struct {
	Line  int  // where it begins in the file, from 1
	Whole bool // false: its quotation marks don't match, and it has no cells
	Place Place
	cells []string
	at    map[string][]int
}

// Place is where a row stands in its table, to read it again. It needs no memory beside the table's.
type Place struct {
	text string
	line int
}

// At reads a row again.
func (t *Table) At(p Place) Row {
	rows := t.rows
	rows.text, rows.next = p.text, p.line
	cells, whole, _ := rows.readRow()
	return Row{Line: p.line, Whole: whole, Place: p, cells: cells, at: t.at}
}

// Next returns the next row that has something of its own; ok is false at the end. Sums at the foot of a table are passed over.
func (t *Table) Next() (r Row, ok bool) {
	for {
		text := t.rows.text
		cells, whole, ok := t.rows.readRow()
		if !ok {
			return Row{}, false
		}
		if !whole || !blank(cells) && !sum(cells) {
			return Row{
				Line: t.rows.line, Whole: whole, cells: cells, at: t.at, Place: Place{text[:len(text)-len(t.rows.text)], t.rows.line},
			}, true
		}
	}
}

// maxCell is how much of a cell is read, in bytes. A spreadsheet has 32,767 characters in one at most.
const maxCell = 2 << 20

// Len is how long the row is in the file, in bytes.
func (p Place) Len() int { return len(p.text) }

// Text returns what the row says, with its lines: the first cell with something in it, of all columns that may hold it.
func (r Row) Text(what string) string {
	for _, i := range r.at[what] {
		if i < len(r.cells) {
			s := strings.TrimSpace(strings.ReplaceAll(unquoteFormula(beginning(r.cells[i])), "\v", "\n"))
			s = unescapeFormulas(s)
			if s != "" {
				return s
			}
		}
	}
	return ""
}

// beginning is as much of a cell as is read.
func beginning(cell string) string { return desk.CutBytes(cell, maxCell) }

// Cell is Text on one line, without characters that can't be seen.
func (r Row) Cell(what string) string { return Clean(r.Text(what)) }

// Shortened reports whether a cell is a long number as spreadsheets spoil it: 2.1234E+13. What it was can't be known any more.
func Shortened(cell string) bool {
	digits, power, ok := strings.Cut(strings.ToUpper(cell), "E+")
	return ok && digits != "" && power != "" && strings.Trim(digits, "0123456789.,") == "" && strings.Trim(power, "0123456789") == ""
}

// unquoteFormula removes the formula with which spreadsheets export digits as text: ="00123".
func unquoteFormula(cell string) string {
	if inner, ok := strings.CutPrefix(strings.TrimSpace(cell), `="`); ok {
		return strings.TrimSuffix(inner, `"`)
	}
	return cell
}
