// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"regexp"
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
	if !ok {
		return node
	}

	rest, _ := block.PeekLine()
	after, _ := utf8.DecodeRune(rest)
	if delimiter.Length > 1 {
		allowInnerPunctuation(delimiter, before, after)
		return node
	}

	startsWord := delimiter.Char == '*' && unicode.IsLower(before) && italicWord.Match(rest)
	if !startsWord && (endsWord(before) || after == before || strings.ContainsRune(")].,;:?”’", after)) {
		delimiter.CanOpen = false
	}
	return node
}

// italicWord matches what follows the first asterisk of e*Books*. Only the capital letter sets it
// apart from a search for p*ediatric*.
var italicWord = regexp.MustCompile(`^\p{Lu}[\pL\pN'’-]*(?: \p{Lu}\p{Ll}+)*\*`)

// allowInnerPunctuation lets a double delimiter stand between punctuation and a letter, as in
// **注意：**请带证件. CommonMark requires a space there, which many scripts do not use.
func allowInnerPunctuation(d *parser.Delimiter, before, after rune) {
	atLineEnd := after == utf8.RuneError
	if d.Char == '_' || atLineEnd || unicode.IsSpace(before) || unicode.IsSpace(after) {
		return
	}

	previous := d.PreviousDelimiter
	followsOpener := previous != nil && previous.CanOpen && previous.Char == d.Char && previous.Length == d.Length
	d.CanClose = d.CanClose || d.Char == '~' || followsOpener
	d.CanOpen = d.CanOpen || d.Char == '~' || isUnspaced(before)
}

// endsWord reports whether r is a digit, or a letter of a script that puts spaces between words.
func endsWord(r rune) bool { return unicode.IsDigit(r) || (unicode.IsLetter(r) && !isUnspaced(r)) }

func isUnspaced(r rune) bool {
	return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai)
}
