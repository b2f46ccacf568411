// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"refdesk/cluster/desk"
)

// Limits on a document. A short source can expand enormously: table rows are padded to the width of
// the header, each line repeats the markers of its containers, and each reference repeats its URL.
const (
	maxSource    = 2 * desk.MaxBody // bytes
	maxDepth     = 40               // levels of the syntax tree; a list takes two
	maxCells     = 10_000           // in all tables together
	maxExpansion = 128 << 10        // bytes of URLs, link titles and repeated markers
)

// Field is the desk.Error.Field with which Check refuses a source.
const Field = "markdown"

// Check returns a *desk.Error if source is too complex to render. HTML and Text show such a source as
// plain text. A source that is too long to store passes, so that the desk can name that cause.
func Check(source string) error {
	if doc, _ := parse(source); doc == nil && len(source) <= maxSource {
		return &desk.Error{Code: desk.Invalid, Field: Field}
	}
	return nil
}

// isSlowToParse detects the sources for which the inline parser takes quadratic time. It compares
// unmatched delimiters with each other, and scans to the end of the word for each unclosed link.
func isSlowToParse(source string) bool {
	const (
		maxDelimiters = 5000
		maxLinkScan   = 4 << 20 // bytes
	)

	delimiters := 0
	var previous rune
	for _, r := range source {
		if r != previous && (r == '*' || r == '_' || r == '~') {
			delimiters++
		}
		previous = r
	}

	linkScan := 0
	for word := range strings.FieldsFuncSeq(source, func(r rune) bool { return r == ' ' || r == '\n' }) {
		linkScan += strings.Count(word, "](") * len(word)
	}
	return delimiters > maxDelimiters || linkScan > maxLinkScan
}

// depthGuard wraps a parser of container blocks, and stops it once the tree exceeds maxDepth.
type depthGuard struct{ parser.BlockParser }

// Open implements parser.BlockParser.
func (g depthGuard) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	depth := 0
	for n := parent; n != nil; n = n.Parent() {
		depth++
	}

	if depth > maxDepth {
		return nil, parser.NoChildren
	}
	return g.BlockParser.Open(parent, reader, pc)
}

func withDepthGuards(blocks []util.PrioritizedValue) []util.PrioritizedValue {
	for i, block := range blocks {
		switch p := block.Value.(parser.BlockParser); p {
		case parser.NewBlockquoteParser(), parser.NewListParser():
			blocks[i].Value = depthGuard{p}
		}
	}
	return blocks
}

var cellsKey = parser.NewContextKey()

// cellCounter counts the cells of a table before it is built. Beyond maxCells it truncates the
// paragraph instead, since the tree will be discarded.
type cellCounter struct{}

// Transform implements parser.ParagraphTransformer.
func (cellCounter) Transform(paragraph *ast.Paragraph, reader text.Reader, pc parser.Context) {
	lines := paragraph.Lines()
	cells := 0
	for i := 1; i < lines.Len(); i++ {
		segment := lines.At(i)
		columns := delimiterColumns(segment.Value(reader.Source()))
		cells = max(cells, columns*(lines.Len()-i))
	}

	earlier, _ := pc.Get(cellsKey).(int)
	pc.Set(cellsKey, earlier+cells)
	if cells > 0 && earlier+cells > maxCells {
		lines.SetSliced(0, 1)
	}
}

// withinLimits reports whether a document that was parsed with pc may be rendered.
func withinLimits(doc ast.Node, pc parser.Context) bool {
	expansion := 0

	var fits func(n ast.Node, depth int) bool
	fits = func(n ast.Node, depth int) bool {
		switch n := n.(type) {
		case *ast.Link:
			expansion += len(n.Destination) + len(n.Title)
		case *ast.Image:
			expansion += len(n.Destination) + len(n.Title)
		}
		if n.Type() == ast.TypeBlock {
			expansion += n.Lines().Len() * depth
		}

		for child := n.FirstChild(); child != nil; child = child.NextSibling() {
			if depth == maxDepth || !fits(child, depth+1) {
				return false
			}
		}
		return expansion <= maxExpansion
	}

	cells, _ := pc.Get(cellsKey).(int)
	return cells <= maxCells && fits(doc, 1)
}
