// SPDX-License-Identifier: Apache-2.0

package sheet

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"path"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"
)

// layout is what a sheet shows beyond the text of its cells.
type layout struct {
	Merged map[cellID]span `json:"Merged,omitempty"` // only those among the headings, unless the TableKind fills merged cells

	HiddenLines   intervals       `json:"HiddenLines,omitempty"`
	HiddenColumns intervals       `json:"HiddenColumns,omitempty"`
	Struck        map[cellID]bool `json:"Struck,omitempty"` // all or part of the text is struck out
}

func newLayout() layout {
	return layout{Merged: map[cellID]span{}, Struck: map[cellID]bool{}}
}

func (k TableKind) fillsMerged() bool { return k.FillMerged && k.mapsGrid() }

// addMerged records a merged cell, if k has a use for it.
func (l *layout) addMerged(line, column int, s span, k TableKind) {
	if column < maxColumns && (line <= maxHeaderRow || k.fillsMerged()) {
		l.Merged[cellAt(line, column)] = s
	}
}

// readLayout streams a sheet's XML. excelize has these facts too, but only after loading the whole
// sheet, which can exceed the sandbox's memory if distant cells are formatted.
func readLayout(book *excelize.File, name string, k TableKind) (layout, error) {
	data, err := sheetXML(book, name)
	if err != nil {
		return layout{}, err
	}

	if !mayHideCells(book, data) { // only the merged cells are needed, and they follow the rows
		data = data[max(0, bytes.LastIndex(data, []byte("sheetData>"))):]
	}

	s := layoutScanner{layout: newLayout(), book: book, kind: k}
	d := newPartDecoder(book, data)
	for {
		token, err := d.RawToken()
		if errors.Is(err, io.EOF) {
			return s.layout, nil
		}
		if err != nil {
			return s.layout, err
		}

		switch t := token.(type) {
		case xml.StartElement:
			s.start(t)
		case xml.CharData:
			s.text(t)
		case xml.EndElement:
			s.element = ""
		}
	}
}

// mayHideCells reports whether a sheet's rows need scanning, which is slow for a large export.
func mayHideCells(book *excelize.File, data []byte) bool {
	for _, text := range []string{`hidden="1`, `hidden="t`, `hidden='`, `ht="0"`, `width="0"`, "<strike", ":strike"} {
		if bytes.Contains(data, []byte(text)) {
			return true
		}
	}

	if book.Styles != nil && book.Styles.Fonts != nil {
		for _, font := range book.Styles.Fonts.Font {
			if font.Strike.Value() {
				return true
			}
		}
	}

	for i := 0; book.SharedStrings != nil && i < len(book.SharedStrings.SI); i++ {
		if hasStruckRun(book, i) {
			return true
		}
	}
	return false
}

// layoutScanner follows the elements of a worksheet (ECMA-376 part 1, §18.3).
type layoutScanner struct {
	layout
	book *excelize.File
	kind TableKind

	element      string // the element that was just opened
	line, column int    // the current cell, both from 1
	shared       bool   // its value is an index into the shared strings
	struck       bool   // its font, or that of a run within it, is struck out
}

func (s *layoutScanner) start(e xml.StartElement) {
	s.element = e.Name.Local
	switch s.element {
	case "col":
		if isTrue(attribute(e, "hidden")) || attribute(e, "width") == "0" {
			s.HiddenColumns.add(intAttribute(e, "min")-1, intAttribute(e, "max")-1)
		}
	case "row":
		s.line = cmp.Or(intAttribute(e, "r"), s.line+1)
		s.column = 0
		if isTrue(attribute(e, "hidden")) || attribute(e, "ht") == "0" {
			s.HiddenLines.add(s.line, s.line)
		}
	case "c":
		s.column++
		if column, _, err := excelize.CellNameToCoordinates(attribute(e, "r")); err == nil {
			s.column = column
		}
		s.shared = attribute(e, "t") == "s"
		s.struck = isStruckStyle(s.book, intAttribute(e, "s"))
	case "strike":
		s.struck = s.struck || isTrue(cmp.Or(attribute(e, "val"), "true"))
	case "mergeCell":
		from, to, _ := strings.Cut(attribute(e, "ref"), ":")
		left, top, fromErr := excelize.CellNameToCoordinates(from)
		right, bottom, toErr := excelize.CellNameToCoordinates(to)
		if fromErr == nil && toErr == nil {
			s.addMerged(top, left-1, span{Across: right - left, Down: bottom - top}, s.kind)
		}
	}
}

// text records a cell with a value that is struck out.
func (s *layoutScanner) text(value []byte) {
	isValue := s.element == "v" || s.element == "t"
	if !isValue || s.column > maxColumns {
		return
	}

	index, err := strconv.Atoi(string(value))
	if s.struck || (s.shared && err == nil && hasStruckRun(s.book, index)) {
		s.Struck[cellAt(s.line, s.column-1)] = true
	}
}

func isStruckStyle(book *excelize.File, style int) bool {
	styles := book.Styles
	if styles == nil || styles.CellXfs == nil || styles.Fonts == nil || style < 0 || style >= len(styles.CellXfs.Xf) {
		return false
	}

	font := styles.CellXfs.Xf[style].FontID
	return font != nil && *font >= 0 && *font < len(styles.Fonts.Font) && styles.Fonts.Font[*font].Strike.Value()
}

// hasStruckRun reports whether a part of a shared string is struck out.
func hasStruckRun(book *excelize.File, i int) bool {
	if book.SharedStrings == nil || i < 0 || i >= len(book.SharedStrings.SI) {
		return false
	}

	for _, run := range book.SharedStrings.SI[i].R {
		if run.RPr != nil && run.RPr.Strike.Value() {
			return true
		}
	}
	return false
}

// relationship links one part of a workbook's zip archive to another (ECMA-376 part 2).
type relationship struct {
	ID     string `xml:"Id,attr"`
	Type   string `xml:",attr"`
	Target string `xml:",attr"`
}

// sheetXML returns the part that holds a sheet.
func sheetXML(book *excelize.File, name string) ([]byte, error) {
	workbook := relatedPart(book, "", func(r relationship) bool { return strings.HasSuffix(r.Type, "/officeDocument") })
	for _, s := range book.WorkBook.Sheets.Sheet {
		if s.Name != name {
			continue
		}
		if data := readPart(book, relatedPart(book, workbook, func(r relationship) bool { return r.ID == s.ID })); data != nil {
			return data, nil
		}
	}
	return nil, fmt.Errorf("%.60s does not link to it", cmp.Or(workbook, "the archive"))
}

// relatedPart returns the name of the first part to which source has a matching relationship, or "".
// The source "" is the archive itself.
func relatedPart(book *excelize.File, source string, matches func(relationship) bool) string {
	dir, file := path.Split(source)
	var list struct{ Relationship []relationship }
	if newPartDecoder(book, readPart(book, dir+"_rels/"+file+".rels")).Decode(&list) != nil {
		return ""
	}

	for _, r := range list.Relationship {
		if !matches(r) {
			continue
		}

		target, absolute := strings.CutPrefix(strings.ReplaceAll(r.Target, `\`, "/"), "/")
		if absolute {
			return path.Clean(target)
		}
		return path.Join(dir, target)
	}
	return ""
}

func readPart(book *excelize.File, name string) []byte {
	part, _ := book.Pkg.Load(name)
	data, _ := part.([]byte)
	return data
}

func newPartDecoder(book *excelize.File, data []byte) *xml.Decoder {
	d := xml.NewDecoder(bytes.NewReader(data))
	d.CharsetReader = book.CharsetReader
	return d
}

func attribute(e xml.StartElement, name string) string {
	for _, a := range e.Attr {
		if a.Name.Local == name {
			return a.Value
		}
	}
	return ""
}

// intAttribute returns 0 unless the attribute is a number.
func intAttribute(e xml.StartElement, name string) int {
	n, _ := strconv.Atoi(attribute(e, name))
	return n
}

func isTrue(value string) bool { return value == "1" || value == "true" }
