// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	// separatingTag matches the tags that separate the words on either side of them.
	separatingTag = lazyregexp.New(`(?i)^</?(?:br|hr|p|div|li|ul|ol|dt|dd|tr|td|th|h[1-6]|blockquote|summary)[\s/>]`)

	breakTag = lazyregexp.New(`(?i)^</?br[\s/>]`)
)

// lineBreaks removes tags, and leaves line breaks for <br> and similar ones, which would otherwise
// join two words.
type lineBreaks struct{}

// Transform implements parser.ASTTransformer.
func (lineBreaks) Transform(doc *ast.Document, reader text.Reader, _ parser.Context) {
	for _, tag := range nodesOf[*ast.RawHTML](doc) {
		if tag.Parent() != nil { // not part of an earlier run
			replaceTagRun(tag, reader.Source())
		}
	}
}

// replaceTagRun replaces consecutive tags and the whitespace between them with line breaks, if they
// have any. Only <br> can leave an empty line.
func replaceTagRun(first ast.Node, source []byte) {
	parent := first.Parent()
	previous := first.PreviousSibling()
	breaks := 0
	separates := false
	var spaces []ast.Node

	next := first
	for next != nil {
		n := next
		if tag, ok := n.(*ast.RawHTML); ok {
			raw := tag.Segments.Value(source)
			separates = separates || separatingTag().Match(raw)
			if breakTag().Match(raw) {
				breaks++
			}
			next = n.NextSibling()
			parent.RemoveChild(parent, n)
		} else if t, ok := n.(*ast.Text); ok && util.IsBlank(t.Segment.Value(source)) {
			separates = separates || endsLine(t)
			spaces = append(spaces, t)
			next = n.NextSibling()
		} else {
			break
		}
	}
	if !separates {
		return
	}

	for _, n := range spaces {
		parent.RemoveChild(parent, n)
	}
	if atEdge := previous == nil || next == nil; atEdge && parent.Type() == ast.TypeBlock {
		return
	}
	if !endsLine(previous) {
		breaks = max(breaks, 1)
	}

	for range breaks {
		lineBreak := ast.NewText()
		lineBreak.SetHardLineBreak(true)
		parent.InsertBefore(parent, next, lineBreak)
	}
}

func endsLine(n ast.Node) bool {
	t, ok := n.(*ast.Text)
	return ok && (t.SoftLineBreak() || t.HardLineBreak())
}
