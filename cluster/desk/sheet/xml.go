// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"encoding/csv"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// isXML reports whether text starts like an XML document.
func isXML(text string) bool {
	text = strings.TrimSpace(text)
	return strings.HasPrefix(text, "<?xml") || strings.HasPrefix(text, "<Workbook")
}

// xmlBook parses the "XML Spreadsheet 2003" format, which some systems export with an .xls
// extension.
type xmlBook struct {
	kind      Kind
	choice    sheetChoice
	text      string // CSV of the best sheet so far
	bestCount int    // its number of recognised fields
	scores    []sheetScore

	sheet     string
	sheets    int
	lines     int             // rows written for this sheet
	spans     map[cellID]span // nil unless merged cells are filled
	out       limitedBuilder
	rows      *csv.Writer
	cells     []string
	data      strings.Builder // content of the current cell
	merged    int             // further columns that the cell covers
	inData    bool
	inComment bool
	isDate    bool
}

// fromXML is like fromWorkbook for an XML Spreadsheet 2003 file.
func fromXML(text string, k Kind) (string, sheetChoice, error) {
	if !strings.Contains(text[:min(len(text), 2000)], "urn:schemas-microsoft-com:office:spreadsheet") {
		return "", sheetChoice{}, errors.New("this XML file is not a spreadsheet; export it as .xlsx or .csv")
	}

	d := xml.NewDecoder(strings.NewReader(strings.Map(legalInXML, text)))
	d.Strict = false
	d.Entity = xml.HTMLEntity
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // the text is already UTF-8
	b := &xmlBook{kind: k, bestCount: -1, out: limitedBuilder{left: max(k.Bytes, minTextLimit)}}
	b.rows = csv.NewWriter(&b.out)

	for {
		token, err := d.RawToken()
		if err != nil {
			line, _ := d.InputPos()
			return "", sheetChoice{}, fmt.Errorf("the workbook is truncated at line %d; export it again", line)
		}

		switch t := token.(type) {
		case xml.StartElement:
			b.start(t)
		case xml.CharData:
			if b.inData {
				b.data.Write(t)
			}
		case xml.EndElement:
			if t.Name.Local == "Workbook" {
				b.choice.listUnread(b.scores, b.bestCount, k)
				return b.text, b.choice, nil
			}
			if b.end(t.Name.Local) != nil {
				return "", sheetChoice{}, fmt.Errorf("the table in the workbook is too large; %s", k.Large)
			}
		}
	}
}

// legalInXML replaces characters that XML forbids, but exporters still write, with spaces.
func legalInXML(r rune) rune {
	if (r < ' ' && r != '\n' && r != '\t') || r == 0xfffe || r == 0xffff {
		return ' '
	}
	return r
}

func (b *xmlBook) start(e xml.StartElement) {
	attr := func(name string) string {
		for _, a := range e.Attr {
			if a.Name.Local == name {
				return a.Value
			}
		}
		return ""
	}

	switch e.Name.Local {
	case "Worksheet":
		b.sheet = attr("Name")
		b.lines = 0
		if b.kind.FillMerged && b.kind.mapsGrid() {
			b.spans = map[cellID]span{}
		}
	case "Row":
		index, _ := strconv.Atoi(attr("Index"))
		for b.spans != nil && b.lines+1 < index && b.rows.Write(nil) == nil { // merged cells span omitted rows too
			b.lines++
		}
	case "Cell":
		column, _ := strconv.Atoi(attr("Index")) // 1-based; skipped cells are empty
		b.pad(column - 1)
		b.merged, _ = strconv.Atoi(attr("MergeAcross"))
		down, _ := strconv.Atoi(attr("MergeDown"))
		if b.spans != nil && max(b.merged, down) > 0 && len(b.cells) < maxColumns {
			b.spans[cellAt(b.lines+1, len(b.cells))] = span{Across: b.merged, Down: down}
		}
	case "Comment":
		b.inComment = true
	case "Data":
		if !b.inComment {
			b.inData = true
			b.isDate = attr("Type") == "DateTime"
		}
	}
}

// pad extends the row to n cells.
func (b *xmlBook) pad(n int) {
	for len(b.cells) < min(n, maxColumns) {
		b.cells = append(b.cells, "")
	}
}

func (b *xmlBook) end(element string) (err error) {
	switch element {
	case "Comment":
		b.inComment = false
	case "Data":
		b.inData = false
	case "Cell":
		cell := escapeNewlines.Replace(b.data.String())
		b.data.Reset()
		if b.isDate {
			cell = strings.TrimPrefix(cell, "1899-12-31T") // the date of time-only cells
			cell = strings.Replace(strings.TrimSuffix(cell, ".000"), "T", " ", 1)
		}
		b.cells = append(b.cells[:min(len(b.cells), maxColumns)], cell)
		b.pad(len(b.cells) + b.merged)
	case "Row":
		err = b.rows.Write(b.cells)
		b.cells = nil
		b.lines++
	case "Worksheet":
		b.rows.Flush()
		t, headerErr := findHeader(csvReader{text: b.out.String(), next: 1, maxLines: 1}, []byte{','}, b.kind)
		b.sheets++
		if headerErr == nil { // otherwise the sheet is empty
			b.consider(t)
		}

		b.out.Reset()
		err = b.rows.Error()
	}
	return err
}

// consider chooses the current sheet if it has the most recognised headings so far.
func (b *xmlBook) consider(t *Table) {
	_, hasData := t.Next()
	b.scores = append(b.scores, sheetScore{name: b.sheet, known: len(t.columns), hasData: hasData || len(t.columns) == 0})
	if len(t.columns) > b.bestCount {
		b.text = b.out.String()
		b.bestCount = len(t.columns)
		b.choice = sheetChoice{Sheet: b.sheet, First: b.sheets == 1, Merged: b.spans}
	}
}
