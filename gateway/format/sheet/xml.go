// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"cmp"
	"encoding/csv"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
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
	kind   TableKind
	choice sheetChoice
	text   string // CSV of the best sheet so far
	best   sheetScore
	scores []sheetScore

	style        string          // ID of the style being defined
	struckStyles map[string]bool // by ID

	sheet     string
	sheets    int
	lines     int // rows written for this sheet
	columns   int // columns defined for this sheet
	hidden    bool
	layout    layout
	out       limitedBuilder
	rows      *csv.Writer
	cells     []string
	sample    [][]string
	data      strings.Builder // content of the current cell
	merged    int             // further columns that the cell covers
	inData    bool
	inComment bool
	inVisible bool
	isStruck  bool
	isDate    bool
}

// fromXML is like fromWorkbook for an XML Spreadsheet 2003 file.
func fromXML(text string, k TableKind) (string, sheetChoice, error) {
	if !strings.Contains(text[:min(len(text), 2000)], "urn:schemas-microsoft-com:office:spreadsheet") {
		return "", sheetChoice{}, errors.New("this XML file is not a spreadsheet; export it as .xlsx or .csv")
	}

	d := xml.NewDecoder(strings.NewReader(strings.Map(legalInXML, text)))
	d.Strict = false
	d.Entity = xml.HTMLEntity
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // the text is already UTF-8
	b := &xmlBook{kind: k, best: sheetScore{known: -1}, struckStyles: map[string]bool{}, out: limitedBuilder{left: max(k.Bytes, minTextLimit)}}
	b.rows = csv.NewWriter(&b.out)
	b.layout = newLayout()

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
			if b.inVisible {
				b.hidden = strings.Contains(string(t), "Hidden") // SheetHidden or SheetVeryHidden
			}
		case xml.EndElement:
			if t.Name.Local == "Workbook" {
				b.choice.listUnread(b.scores, b.best.known, k)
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
	switch e.Name.Local {
	case "Style":
		b.style = attribute(e, "ID")
	case "Font":
		if isTrue(attribute(e, "StrikeThrough")) {
			b.struckStyles[b.style] = true
		}
	case "Worksheet":
		b.sheet = attribute(e, "Name")
		b.lines = 0
		b.columns = 0
		b.hidden = false
		b.sample = nil
		b.layout = newLayout()
	case "Visible":
		b.inVisible = true
	case "Column":
		first := cmp.Or(intAttribute(e, "Index"), b.columns+1)
		b.columns = first + intAttribute(e, "Span")
		if isTrue(attribute(e, "Hidden")) {
			b.layout.HiddenColumns.add(first-1, b.columns-1)
		}
	case "Row":
		b.startRow(e)
	case "Cell":
		b.startCell(e)
	case "Comment":
		b.inComment = true
	case "Data":
		if !b.inComment {
			b.inData = true
			b.isDate = attribute(e, "Type") == "DateTime"
		}
	case "S": // HTML within a cell's data
		b.isStruck = b.isStruck || b.inData
	}
}

func (b *xmlBook) startRow(e xml.StartElement) {
	// In a grid, omitted rows count too, since merged cells span them.
	if index := intAttribute(e, "Index"); b.lines+1 < index && b.kind.mapsGrid() {
		for b.lines+1 < index && b.rows.Write(nil) == nil {
			b.lines++
		}
	}

	if isTrue(attribute(e, "Hidden")) {
		b.layout.HiddenLines.add(b.lines+1, b.lines+1)
	}
}

func (b *xmlBook) startCell(e xml.StartElement) {
	b.pad(intAttribute(e, "Index") - 1) // 1-based; skipped cells are empty
	b.isStruck = b.struckStyles[attribute(e, "StyleID")]
	b.merged = intAttribute(e, "MergeAcross")
	if down := intAttribute(e, "MergeDown"); max(b.merged, down) > 0 {
		b.layout.addMerged(b.lines+1, len(b.cells), span{Across: b.merged, Down: down}, b.kind)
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
	case "Visible":
		b.inVisible = false
	case "Cell":
		if b.isStruck && len(b.cells) < maxColumns {
			b.layout.Struck[cellAt(b.lines+1, len(b.cells))] = true
		}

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
		if b.sheets < maxSampledSheets {
			b.sample = appendSample(b.sample, b.cells)
		}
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

// consider chooses the current sheet if it has the most recognised headings so far, or as many as a
// hidden one.
func (b *xmlBook) consider(t *Table) {
	_, hasData := t.Next()
	score := sheetScore{name: b.sheet, known: len(t.columns), hasData: hasData || len(t.columns) == 0, hidden: b.hidden, sample: b.sample}
	b.scores = append(b.scores, score)
	if b.kind.skipsSheet(b.sheet) {
		return
	}

	if score.known > b.best.known || (b.best.hidden && b.best.less(score)) {
		b.text = b.out.String()
		b.best = score
		b.choice = sheetChoice{Sheet: b.sheet, First: b.sheets == 1, layout: b.layout}
	}
}
