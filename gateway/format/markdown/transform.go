// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"refdesk/cluster/desk"
)

// lowerHeadings lowers all headings by one level, since the page has its own h1. The lowest is h4.
type lowerHeadings struct{}

// Transform implements parser.ASTTransformer.
func (lowerHeadings) Transform(doc *ast.Document, _ text.Reader, _ parser.Context) {
	for _, h := range nodesOf[*ast.Heading](doc) {
		h.Level = min(h.Level+1, 4)
	}
}

// nodesOf lists the nodes of one type in a document.
func nodesOf[N ast.Node](doc ast.Node) (found []N) {
	// The callback returns no errors.
	_ = ast.Walk(doc, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
		if x, ok := n.(N); ok && entering {
			found = append(found, x)
		}
		return ast.WalkContinue, nil
	})
	return found
}

// picturePath is the URL prefix of uploaded images on the files host.
const picturePath = "/f/"

// imageLinks replaces each external image with a link labelled with its alt text. Inside another
// link, only the alt text remains.
type imageLinks struct{}

// Transform implements parser.ASTTransformer.
func (imageLinks) Transform(doc *ast.Document, _ text.Reader, _ parser.Context) {
	for _, i := range nodesOf[*ast.Image](doc) {
		if id, uploaded := bytes.CutPrefix(i.Destination, []byte(desk.PictureScheme)); uploaded {
			i.Destination = append([]byte(picturePath), id...)
			continue
		}

		link := ast.NewLink()
		link.Destination = i.Destination
		for c := i.FirstChild(); c != nil; c = i.FirstChild() {
			link.AppendChild(link, c)
		}

		if !link.HasChildren() {
			link.AppendChild(link, ast.NewString([]byte("picture")))
		}

		parent := i.Parent()
		if _, within := parent.(*ast.Link); !within {
			parent.ReplaceChild(parent, i, link)
			continue
		}

		for c := link.FirstChild(); c != nil; c = link.FirstChild() {
			parent.InsertBefore(parent, i, c)
		}
		parent.RemoveChild(parent, i)
	}
}
