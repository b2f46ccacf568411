// SPDX-License-Identifier: Apache-2.0

// Package sheet reads user-supplied tables: Excel workbooks, and text separated by commas,
// semicolons, tabs or pipes (see Decode for encodings). It skips title rows and blank rows, and maps
// the column headings of many systems to field names.
package sheet

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/textutil"
)

// Headings maps each field to its accepted headings, normalized with Key and separated by spaces.
// Each "|" starts a group of fallbacks, which have lower priority regardless of column order.
type Headings map[string]string

// TableKind describes the columns and limits of one type of table.
type TableKind struct {
	Names Headings
	Bytes int64  // maximum file size
	Large string // advice for the "file too large" error, such as "split it"
	Lines int    // maximum lines per row, so that a stray quote cannot swallow the file; 0 means 20
	// Prefixes are words that may precede a heading without changing its meaning, such as "chat" in
	// "Chat start time". They don't apply to the fields in Unprefixed.
	Prefixes   []string
	Unprefixed []string
	// Overrides holds the user's overrides of Names.
	Overrides Overrides `json:"Given"`

	Sheets     string // advice on importing several sheets, if separate files won't do
	FillMerged bool   // in a grid, a merged cell stands for each cell that it covers

	// HasColumns, if set, reports whether a table has the columns that the import needs. It gets the first
	// rows of a visible sheet, and may remap them. Such a sheet is read in place of any hidden one.
	HasColumns func(*Table) bool `json:"-"`

	// Sheet is the sheet to read, or "" to choose one. Only Read sets it.
	Sheet string

	// NamesStaff, if set, keeps a row with such a cell from being skipped as a total.
	NamesStaff func(cell string) bool `json:"-"`
}

// Overrides maps headings, normalized with Key, to fields. The field "" ignores a column. It also
// maps values, by their ValueKey, to options.
type Overrides map[string]string

// Table iterates over the rows below the header row.
type Table struct {
	Heads   []string         // column headings as written
	columns map[string][]int // field → column indexes, by priority
	rows    csvReader
	top     csvReader // positioned at the start of the file
	kind    TableKind
	grid    *grid // nil unless Unpivot was called

	questions []ColumnQuestion
	leftOut   []RowPosition // see leavesOut

	encoding Decoding
	choice   sheetChoice // set for workbooks only
}

// maxHeaderRow is the number of leading rows that are searched for the header.
const maxHeaderRow = 20

// Read loads a file and locates its header. It picks the separator and the row, among the first 20,
// that yield the most recognised columns.
func Read(r io.Reader, k TableKind) (*Table, error) {
	data, err := k.ReadAll(r)
	if err != nil {
		return nil, err
	}

	t, err := k.parse(data)
	if err != nil {
		return nil, err
	}

	if k.Sheet = t.choice.usableVisibleSheet(k); k.Sheet != "" {
		return k.parse(data)
	}
	return t, nil
}

// parse decodes a file or a workbook's sheet, and locates its header.
func (k TableKind) parse(data []byte) (*Table, error) {
	separators := []byte{',', ';', '\t', '|'}
	encoding := Decoding{Name: "Excel"}
	text, choice, err := fromWorkbook(data, k)
	if err == nil && text != "" {
		separators = separators[:1]
	} else if err == nil {
		text, encoding, err = decode(data, k.Overrides.Encoding())
	}

	if err == nil && isXML(text) {
		separators = separators[:1]
		encoding.Name = "Excel"
		text, choice, err = fromXML(text, k)
	}

	if err != nil {
		return nil, err
	}

	start := csvReader{text: text, next: 1, maxLines: cmp.Or(k.Lines, 20)}
	start.stripCodeFence()
	first, below, _ := strings.Cut(start.text, "\n")
	if sep, ok := strings.CutPrefix(strings.ToLower(first), "sep="); ok && len(sep) == 1 { // Excel's separator hint
		start.text = below
		start.next++
		separators = []byte{sep[0]}
	}

	t, err := findHeader(start, separators, k)
	if err == nil {
		t.encoding = encoding
		t.choice = choice
		t.top = start
		t.top.separator = t.rows.separator
		t.nameGridCorner()
	}
	return t, err
}

// ReadAll reads r, and fails if it is larger than k.Bytes.
func (k TableKind) ReadAll(r io.Reader) ([]byte, error) {
	data, err := readUpTo(r, k.Bytes+1)
	if err == nil {
		err = k.CheckSize(int64(len(data)))
	}
	return data, err
}

// CheckSize fails if size is more than k.Bytes.
func (k TableKind) CheckSize(size int64) error {
	if size > k.Bytes {
		return fmt.Errorf("the file is larger than %s; %s", formatSize(k.Bytes), k.Large)
	}
	return nil
}

// readUpTo reads at most limit bytes. It allocates only once if r has a Len method.
func readUpTo(r io.Reader, limit int64) ([]byte, error) {
	limited := io.LimitReader(r, limit)
	sized, ok := r.(interface{ Len() int })
	if !ok {
		return io.ReadAll(limited)
	}

	var b bytes.Buffer
	b.Grow(int(min(int64(sized.Len()), limit)) + bytes.MinRead)
	_, err := b.ReadFrom(limited)
	return b.Bytes(), err
}

// stripCodeFence removes a Markdown code fence around a table that was pasted from a chat or wiki.
func (r *csvReader) stripCodeFence() {
	first, below, _ := strings.Cut(r.text, "\n")
	if !strings.HasPrefix(strings.TrimSpace(first), "```") {
		return
	}
	r.text, r.next = below, 2
	if end := strings.LastIndex(r.text, "\n```"); end >= 0 && strings.Trim(r.text[end:], "`\n \t") == "" {
		r.text = r.text[:end+1]
	}
}

func formatSize(bytes int64) string {
	if bytes < 1<<20 {
		return fmt.Sprintf("%d KiB", bytes>>10)
	}
	return fmt.Sprintf("%d MiB", bytes>>20)
}

func isBlankRow(cells []string) bool {
	return !slices.ContainsFunc(cells, func(c string) bool { return strings.TrimSpace(c) != "" })
}

// Has reports whether the table has a column for any of the fields.
func (t *Table) Has(fields ...string) bool {
	return slices.ContainsFunc(fields, func(w string) bool { return len(t.columns[w]) > 0 || t.grid.supplies(w) })
}

// Report returns an initial report with the encoding and the distinct columns.
func (t *Table) Report() Report {
	r := Report{Examples: t.examples(), Undecided: t.questions}
	seen := map[string]bool{}
	for i, h := range t.Heads {
		holds := t.fieldAt(i)
		if h != "" && holds == "" {
			r.Unread = append(r.Unread, h)
		}
		if k := Key(h); k != "" && !seen[k] {
			seen[k] = true
			r.Columns = append(r.Columns, Column{h, holds})
		}
	}

	for _, q := range t.questions {
		for _, h := range q.Headings {
			if q.Field == GroupField {
				r.Warn(0, "the column «%.60s» (%s) is ignored; if it restricts access, map it to %q", h, r.Examples[h], q.Field)
			} else {
				r.Warn(0, "the column «%.60s» is ignored, but may hold the field %q; if so, map it", h, q.Field)
			}
		}
	}

	if err := t.CheckHeadings(); err != nil {
		r.Warn(0, "%s", err)
	}

	t.choice.note(&r, t.kind)
	t.encoding.Describe(&r)
	return r
}

// Overrides parses column overrides of the form "Heading=field", or "Heading=" to ignore a column. An
// unknown field is an error.
func (n Headings) Overrides(words []string) (Overrides, error) {
	overrides := Overrides{}
	for _, w := range words {
		i := strings.LastIndexByte(w, '=')
		if i < 0 || Key(w[:i]) == "" {
			return nil, fmt.Errorf("%q is not a column mapping; write \"Heading=%s\"", w, slices.Sorted(maps.Keys(n))[0])
		}

		field := strings.ToLower(strings.TrimSpace(w[i+1:]))
		if _, ok := n[field]; !ok && field != "" {
			return nil, fmt.Errorf("unknown field %q; the fields are %s", field, strings.Join(slices.Sorted(maps.Keys(n)), ", "))
		}
		overrides[Key(w[:i])] = field
	}

	return overrides, nil
}

// Row is one row of a table.
type Row struct {
	Line     int  // first line in the file, from 1
	Whole    bool // false if its quotes are unbalanced; it then has no cells
	Position RowPosition
	cells    []string
	table    *Table

	tooLong bool
}

// Defect explains why a row from Table.Next is not Whole.
func (r Row) Defect() string {
	const unbalanced = "its quotation marks don't match"
	if r.tooLong {
		return fmt.Sprintf("it has more than %d lines, or %s", r.table.rows.maxLines, unbalanced)
	}
	return unbalanced
}

// RowPosition locates a row for Table.At. It shares the table's memory.
type RowPosition struct {
	text string
	line int

	gridColumn int // from 1, if the row stands for a cell of a grid
}

// At parses the row at p again.
func (t *Table) At(p RowPosition) Row {
	rows := t.rows
	rows.text = p.text
	rows.next = p.line
	cells, wellFormed, _ := rows.readRow()
	return Row{Line: p.line, Whole: wellFormed, Position: p, cells: cells, table: t}
}

// Next returns the next row to import. It skips blank rows, totals, and the hidden and struck-out rows
// that the user chose to leave out. ok is false at the end of the table.
func (t *Table) Next() (r Row, ok bool) {
	for {
		if r, ok = t.next(); !ok || !t.leavesOut(r) {
			return r, ok
		}
	}
}

// next is like Next, but leaves out no hidden or struck-out rows.
func (t *Table) next() (r Row, ok bool) {
	for {
		text := t.rows.text
		cells, wellFormed, ok := t.rows.readRow()
		if !ok {
			return Row{}, false
		}

		if !wellFormed || (!isBlankRow(cells) && (!isTotalRow(cells) || t.namesStaff(cells))) {
			return Row{
				Line:     t.rows.line,
				Whole:    wellFormed,
				cells:    cells,
				table:    t,
				Position: RowPosition{text: text[:len(text)-len(t.rows.text)], line: t.rows.line},

				tooLong: t.rows.tooLong,
			}, true
		}
	}
}

// maxCell is the length in bytes at which cells are truncated. Spreadsheets allow only 32,767
// characters per cell.
const maxCell = 2 << 20

// Len returns the size of the row in bytes.
func (p RowPosition) Len() int { return len(p.text) }

// Line returns the first line of the row in the file, from 1.
func (p RowPosition) Line() int { return p.line }

// Text returns the first non-empty cell among the columns of field, keeping line breaks. Null
// markers such as NULL and #N/A count as empty.
func (r Row) Text(field string) string {
	for _, text := range r.Texts(field) {
		if text != "" {
			return text
		}
	}
	return ""
}

// Texts yields the heading and text of every column of field, by priority, even if it is empty.
func (r Row) Texts(field string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		if r.table == nil {
			return
		}
		if r.Position.gridColumn > 0 && r.table.grid.supplies(field) {
			yield(r.gridText(field))
			return
		}

		for _, i := range r.table.columns[field] {
			if !yield(r.table.Heads[i], r.textAt(i)) {
				return
			}
		}
	}
}

func (r Row) textAt(column int) string {
	if column >= len(r.cells) {
		return ""
	}

	text := unquoteFormula(truncateCell(r.cells[column]))
	text = strings.TrimSpace(strings.ReplaceAll(text, "\v", "\n"))
	if isNull(text) {
		return ""
	}
	return unescapeFormulas(text)
}

// truncateCell cuts a cell to maxCell bytes.
func truncateCell(cell string) string { return desk.CutBytes(cell, maxCell) }

// Cell is like Text, but returns a single line without invisible characters. Fillers such as "n/a"
// and "-" also count as empty.
func (r Row) Cell(field string) string {
	for _, cell := range r.Cells(field) {
		if cell != "" {
			return cell
		}
	}
	return ""
}

// Cells is like Texts, but cleans each value as Cell does.
func (r Row) Cells(field string) iter.Seq2[string, string] {
	return func(yield func(string, string) bool) {
		for heading, text := range r.Texts(field) {
			if isFiller(text) {
				text = ""
			}
			if !yield(heading, textutil.Clean(text)) {
				return
			}
		}
	}
}

// IsScientific reports whether a cell is in scientific notation, such as 2.1234E+13. Spreadsheets do
// this to long numbers, and the lost digits cannot be recovered.
func IsScientific(cell string) bool {
	digits, power, ok := strings.Cut(strings.ToUpper(cell), "E+")
	return ok && digits != "" && power != "" &&
		strings.Trim(digits, "0123456789.,") == "" && strings.Trim(power, "0123456789") == ""
}

// unquoteFormula removes the formula with which spreadsheets export digits as text: ="00123".
func unquoteFormula(cell string) string {
	if inner, ok := strings.CutPrefix(strings.TrimSpace(cell), `="`); ok {
		return strings.TrimSuffix(inner, `"`)
	}
	return cell
}
