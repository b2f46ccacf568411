// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"slices"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
	"github.com/yuin/goldmark/util"
	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
)

var (
	hidingStyle = lazyregexp.New(`(?i)display\s*:\s*none|visibility\s*:\s*hidden`)
	blockEnd    = lazyregexp.New(`\n[ \t\r]*\n|\z`)

	blockFinder = parser.NewParser(
		parser.WithBlockParsers(withDepthGuards(parser.DefaultBlockParsers())...),
		parser.WithInlineParsers(util.Prioritized(parser.NewCodeSpanParser(), 100)),
	)
)

// maxUnclosed limits the searches that reach the end of the source, which take quadratic time together.
const maxUnclosed = 50

// blankHiddenHTML replaces comments, scripts and hidden elements with emptyComment. They may contain
// blank lines. One that is never closed ends with its HTML block, and hides nothing in a paragraph.
func blankHiddenHTML(source []byte) []byte {
	doc := blockFinder.Parse(text.NewReader(source))
	b := blanker{source: source, markup: withoutCode(source, doc)}
	for _, node := range nodesOf[ast.Node](doc) {
		if node.Type() != ast.TypeBlock || node.Lines().Len() == 0 {
			continue
		}

		lines := node.Lines()
		start := lines.At(0).Start
		end := lines.At(lines.Len() - 1).Stop
		if block, ok := node.(*ast.HTMLBlock); ok {
			end = max(end, block.ClosureLine.Stop)
			b.blank(start, len(bytes.TrimRight(source[:end], "\r\n")), true)
		} else if !node.IsRaw() {
			b.blank(start, end, false)
		}
	}
	return append(b.out, source[b.copied:]...)
}

// withoutCode returns source with spaces in place of fenced code and code spans. Indented code stays,
// because indented HTML after a blank line looks the same.
func withoutCode(source []byte, doc ast.Node) []byte {
	var code []text.Segment
	for _, block := range nodesOf[*ast.FencedCodeBlock](doc) {
		code = append(code, block.Lines().Sliced(0, block.Lines().Len())...)
	}
	for _, part := range nodesOf[*ast.Text](doc) {
		if part.Parent().Kind() == ast.KindCodeSpan {
			code = append(code, part.Segment)
		}
	}

	out := bytes.Clone(source)
	for _, segment := range code {
		copy(out[segment.Start:], bytes.Repeat([]byte(" "), segment.Stop-segment.Start))
	}
	return out
}

// blanker copies a source without its hidden HTML.
type blanker struct {
	source   []byte
	markup   []byte // see withoutCode
	out      []byte
	copied   int // offset in source
	unclosed int
}

// blank replaces the hidden HTML that starts between two offsets, in an HTML block or else in text.
func (b *blanker) blank(start, end int, inHTML bool) {
	for start = max(start, b.copied); start < end; {
		offset := findHidden(b.markup[start:end], inHTML)
		if offset < 0 || (!inHTML && b.unclosed >= maxUnclosed) {
			return
		}
		start += offset

		rest := b.markup[start:]
		if b.unclosed >= maxUnclosed {
			rest = b.markup[start:end]
		}

		length, closed := hiddenLength(rest)
		if !closed {
			b.unclosed++
			length = end - start
		}
		if !closed && !inHTML {
			start++
			continue
		}

		b.out = append(b.out, b.source[b.copied:start]...)
		b.out = append(b.out, emptyComment...)
		start += length
		b.copied = start
		if start > end { // the block continues after the hidden part
			end = start + blockEnd().FindIndex(b.markup[start:])[0]
		}
	}
}

// findHidden returns the offset of the first hidden HTML, or -1. In text, a bare <script> or <head> may
// be what the sentence is about, so only comments and attributes hide anything there.
func findHidden(markup []byte, inHTML bool) int {
	z := html.NewTokenizer(bytes.NewReader(markup))
	for offset := 0; z.Next() != html.ErrorToken; {
		length := len(z.Raw())
		token := z.Token()
		hidden := token.Type == html.StartTagToken && hidesContent(token)
		if inHTML {
			hidden = hidden || token.Type == html.CommentToken || token.Type == html.DoctypeToken
		} else {
			z.NextIsNotRawText()
			escaped := offset > 0 && markup[offset-1] == '\\'
			hidden = !escaped && ((hidden && hasHidingAttribute(token)) || bytes.HasPrefix(markup[offset:], []byte("<!--")))
		}

		if hidden {
			return offset
		}
		offset += length
	}
	return -1
}

// hiddenLength measures the comment, declaration or element at the start of markup.
func hiddenLength(markup []byte) (length int, closed bool) {
	z := html.NewTokenizer(bytes.NewReader(markup))
	z.Next()
	length = len(z.Raw())
	first := z.Token()
	if first.Type != html.StartTagToken {
		raw := markup[:length]
		if bytes.HasPrefix(raw, []byte("<!--")) {
			return length, bytes.HasSuffix(raw, []byte("-->")) || bytes.HasSuffix(raw, []byte("--!>"))
		}
		return length, bytes.HasSuffix(raw, []byte(">")) && blockEnd().FindIndex(raw)[0] == length
	}

	depth := 1
	for depth > 0 && z.Next() != html.ErrorToken {
		length += len(z.Raw())
		switch token := z.Token(); {
		case token.Data != first.Data:
		case token.Type == html.StartTagToken:
			depth++
		case token.Type == html.EndTagToken:
			depth--
		}
	}
	return length, depth == 0
}

func hidesContent(tag html.Token) bool {
	switch tag.Data {
	case "script", "style", "template", "head":
		return true
	case "img", "input", "br", "hr": // no content
		return false
	}
	return hasHidingAttribute(tag)
}

func hasHidingAttribute(tag html.Token) bool {
	return slices.ContainsFunc(tag.Attr, func(a html.Attribute) bool {
		return a.Key == "hidden" || (a.Key == "style" && hidingStyle().MatchString(a.Val))
	})
}
