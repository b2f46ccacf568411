// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"golang.org/x/net/html"

	"refdesk/cluster/desk/faqfile"
)

// In CommonMark, a tag at the start of a line makes everything up to the next blank line an HTML
// block. Dropping that block would drop the author's text. So blankHiddenHTML first removes what a
// browser would not show, and the rest is parsed again as Markdown with inline tags.

// emptyComment replaces hidden HTML. Like the original, it separates the blocks around it.
const emptyComment = "<!-- -->"

var (
	hidingStyle = regexp.MustCompile(`(?i)display\s*:\s*none|visibility\s*:\s*hidden`)
	bareTag     = regexp.MustCompile(`^<(/?)([a-zA-Z][a-zA-Z0-9-]*)[^=/]*>$`)

	blockFinder = parser.NewParser(parser.WithBlockParsers(withDepthGuards(parser.DefaultBlockParsers())...))
)

// blankHiddenHTML replaces the comments, scripts and hidden elements in HTML blocks with emptyComment.
func blankHiddenHTML(source []byte) (out []byte) {
	copied := 0
	for _, block := range nodesOf[*ast.HTMLBlock](blockFinder.Parse(text.NewReader(source))) {
		lines := block.Lines()
		start := lines.At(0).Start
		end := max(lines.At(lines.Len()-1).Stop, block.ClosureLine.Stop)
		content := bytes.TrimRight(source[start:end], "\r\n")

		out = append(out, source[copied:start]...)
		out = appendVisible(out, content)
		copied = start + len(content)
	}
	return append(out, source[copied:]...)
}

func appendVisible(out, block []byte) []byte {
	z := html.NewTokenizer(bytes.NewReader(block))
	for z.Next() != html.ErrorToken {
		raw := bytes.Clone(z.Raw()) // Token overwrites it
		switch token := z.Token(); {
		case token.Type == html.CommentToken, token.Type == html.DoctypeToken:
			raw = []byte(emptyComment)
		case token.Type == html.StartTagToken && hidesContent(token):
			raw = []byte(emptyComment)
			skipElement(z, token.Data)
		}
		out = append(out, raw...)
	}
	return append(out, z.Raw()...) // an unfinished tag
}

func hidesContent(tag html.Token) bool {
	switch tag.Data {
	case "script", "style", "template", "head":
		return true
	case "img", "input", "br", "hr": // no content
		return false
	}

	return slices.ContainsFunc(tag.Attr, func(a html.Attribute) bool {
		return a.Key == "hidden" || (a.Key == "style" && hidingStyle.MatchString(a.Val))
	})
}

// skipElement advances to the end tag of the element that has just started.
func skipElement(z *html.Tokenizer, name string) {
	for depth := 1; depth > 0 && z.Next() != html.ErrorToken; {
		switch token := z.Token(); {
		case token.Data != name:
		case token.Type == html.StartTagToken:
			depth++
		case token.Type == html.EndTagToken:
			depth--
		}
	}
}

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
		switch m := bareTag.FindStringSubmatch(strings.ToLower(string(raw))); {
		case m == nil:
		case m[1] == "/":
			closed[m[2]] = true
		case !closed[m[2]] && !faqfile.IsHTML(m[0]):
			tag.Parent().ReplaceChild(tag.Parent(), tag, ast.NewString(raw))
		}
	}
}
