// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"
)

// wildcardGuard wraps a parser of delimiters. It keeps a single one from opening a span within a word
// (wom*n, 5~10), or where it stands for itself, as in (*), "*" and *.pdf.
type wildcardGuard struct{ parser.InlineParser }

// Parse implements parser.InlineParser.
func (g wildcardGuard) Parse(parent ast.Node, block text.Reader, pc parser.Context) ast.Node {
	before := block.PrecendingCharacter()
	node := g.InlineParser.Parse(parent, block, pc)
	delimiter, ok := node.(*parser.Delimiter)
	if !ok || delimiter.Length > 1 {
		return node
	}

	rest, _ := block.PeekLine()
	after, _ := utf8.DecodeRune(rest)
	if endsWord(before) || after == before || strings.ContainsRune(")].,;:?”’", after) {
		delimiter.CanOpen = false
	}
	return node
}

// endsWord reports whether r is a digit, or a letter of a script that puts spaces between words.
func endsWord(r rune) bool {
	unspaced := unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai)
	return unicode.IsDigit(r) || (unicode.IsLetter(r) && !unspaced)
}
