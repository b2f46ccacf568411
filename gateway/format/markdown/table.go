// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"slices"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// delimiterColumns returns the number of columns if line may be a table's delimiter row, or else 0.
func delimiterColumns(line []byte) int {
	line = bytes.Trim(line, "| \t\r\n")
	isText := func(r rune) bool { return r > ' ' && r != '|' && r != '-' && r != ':' }
	if len(line) == 0 || bytes.ContainsFunc(line, isText) {
		return 0
	}
	return bytes.Count(line, []byte("|")) + 1
}

// surplusCellGuard wraps the table transformer, which drops the cells beyond the header's width. It
// hides a row's surplus pipes meanwhile, so that they stay text.
type surplusCellGuard struct{ parser.ParagraphTransformer }

// Transform implements parser.ParagraphTransformer.
func (g surplusCellGuard) Transform(paragraph *ast.Paragraph, reader text.Reader, pc parser.Context) {
	source := reader.Source() // parse's own copy
	columns := 0
	var hidden []int
	for i := 1; i < paragraph.Lines().Len(); i++ {
		segment := paragraph.Lines().At(i)
		line := source[segment.Start:segment.Stop]
		if columns == 0 {
			columns = delimiterColumns(line)
			continue
		}

		for _, at := range surplusPipes(line, columns) {
			line[at] = '!'
			hidden = append(hidden, segment.Start+at)
		}
	}

	g.ParagraphTransformer.Transform(paragraph, reader, pc)
	for _, at := range hidden {
		source[at] = '|'
	}
}

// surplusPipes returns the offsets of the pipes that give a row too many cells. It picks those in
// code first, then those without a space on either side, as in a URL, and then the last ones.
func surplusPipes(row []byte, columns int) []int {
	indent := len(row) - len(bytes.TrimLeft(row, " \t"))
	inCode := false
	var spaced, tight, code []int
	for i, c := range bytes.TrimRight(row, "| \t\r\n") {
		switch {
		case c == '`':
			inCode = !inCode
		case c != '|' || i == indent || row[i-1] == '\\':
		case inCode:
			code = append(code, i)
		case row[i-1] != ' ' && row[i+1] != ' ':
			tight = append(tight, i)
		default:
			spaced = append(spaced, i)
		}
	}

	all := slices.Concat(spaced, tight, code)
	return all[min(len(all), columns-1):]
}
