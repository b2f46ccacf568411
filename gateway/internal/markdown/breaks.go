// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"regexp"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

var (
	// separatingTag matches the tags that separate the words on either side of them.
	separatingTag = regexp.MustCompile(`(?i)^</?(?:br|hr|p|div|li|ul|ol|dt|dd|tr|td|th|h[1-6]|blockquote)[\s/>]`)

	leadingBreakTag = regexp.MustCompile(`(?i)^\s*</?br[\s/>]`)
)

// lineBreaks turns <br> and similar tags into line breaks. Removing them would join two words.
type lineBreaks struct{}

// Transform implements parser.ASTTransformer.
func (lineBreaks) Transform(doc *ast.Document, reader text.Reader, _ parser.Context) {
	for _, tag := range nodesOf[*ast.RawHTML](doc) {
		if !separatingTag.Match(tag.Segments.Value(reader.Source())) {
			continue
		}

		next, _ := tag.NextSibling().(*ast.Text)
		endsLine := next != nil && next.Segment.IsEmpty() && next.SoftLineBreak()

		lineBreak := ast.NewText()
		lineBreak.SetHardLineBreak(!endsLine)
		tag.Parent().ReplaceChild(tag.Parent(), tag, lineBreak)
	}
}

// breakGuard wraps the parser of HTML blocks, which are removed. A <br> on a line of its own would
// otherwise take the following lines with it.
type breakGuard struct{ parser.BlockParser }

// Open implements parser.BlockParser.
func (g breakGuard) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	if line, _ := reader.PeekLine(); leadingBreakTag.Match(line) {
		return nil, parser.NoChildren
	}
	return g.BlockParser.Open(parent, reader, pc)
}
