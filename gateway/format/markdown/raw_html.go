// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/internal/htmltext"
)

// In CommonMark, a tag at the start of a line makes everything up to the next blank line an HTML
// block. Dropping that block would drop the author's text. So blankHiddenHTML first removes what a
// browser would not show, and the rest is parsed again as Markdown with inline tags.

// emptyComment replaces hidden HTML. Like the original, it separates the blocks around it.
const emptyComment = "<!-- -->"

var bareTag = lazyregexp.New(`^<(/?)([a-zA-Z][a-zA-Z0-9-]*)[^=/]*>$`)

// commentBlocks restricts the parser of HTML blocks to lines that have only an emptyComment.
type commentBlocks struct{ parser.BlockParser }

// Open implements parser.BlockParser.
func (g commentBlocks) Open(parent ast.Node, reader text.Reader, pc parser.Context) (ast.Node, parser.State) {
	if line, _ := reader.PeekLine(); string(bytes.TrimSpace(line)) != emptyComment {
		return nil, parser.NoChildren
	}
	return g.BlockParser.Open(parent, reader, pc)
}

// bracketedWords keeps words such as <username> as text, as they are in a source without HTML.
type bracketedWords struct{}

// Transform implements parser.ASTTransformer.
func (bracketedWords) Transform(doc *ast.Document, reader text.Reader, _ parser.Context) {
	closed := map[string]bool{}
	for _, tag := range slices.Backward(nodesOf[*ast.RawHTML](doc)) {
		raw := tag.Segments.Value(reader.Source())
		switch m := bareTag().FindStringSubmatch(strings.ToLower(string(raw))); {
		case m == nil:
		case m[1] == "/":
			closed[m[2]] = true
		case !closed[m[2]] && !htmltext.IsHTML(m[0]):
			tag.Parent().ReplaceChild(tag.Parent(), tag, ast.NewString(raw))
		}
	}
}
