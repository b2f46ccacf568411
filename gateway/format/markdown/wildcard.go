// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"refdesk/cluster/desk/lazyregexp"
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
		protectWildcards(delimiter)
		return node
	}

	startsWord := delimiter.Char == '*' && unicode.IsLower(before) && italicWord().Match(rest)
	if !startsWord && (endsWord(before) || after == before || strings.ContainsRune(")].,;:?”’", after)) {
		delimiter.CanOpen = false
	}
	return node
}

// previousRun returns the last delimiter before d that repeats d's character, or nil.
func previousRun(d *parser.Delimiter) *parser.Delimiter {
	run := d.PreviousDelimiter
	for run != nil && (run.Char != d.Char || run.Length == 1) {
		run = run.PreviousDelimiter
	}
	return run
}

// protectWildcards makes the unpaired single delimiters literal in the span that end closes, if any.
// CommonMark would pair the wildcard in **comput* AND ethics** with half of the opening delimiter.
func protectWildcards(end *parser.Delimiter) {
	start := previousRun(end)
	if end.Char == '_' || !end.CanClose || start == nil || !start.CanOpen {
		return
	}
	if start.Length > 2 && start.CanClose { // it may end earlier spans instead
		return
	}

	var openers, closers []*parser.Delimiter
	for d := start.NextDelimiter; d != end; d = d.NextDelimiter {
		switch {
		case d.Char != end.Char:
		case d.CanClose && len(openers) > 0:
			openers = openers[:len(openers)-1]
		case d.CanClose && (!d.CanOpen || start.Length > 2 && len(closers) == 0):
			closers = append(closers, d)
		case d.CanOpen:
			openers = append(openers, d)
		}
	}

	// A third asterisk may belong to italics at the edge of the span, as in ***Emma* is lost**.
	bothEdges := start.Length > 2 && end.Length > 2 && len(closers) > 0 && len(openers) > 0
	if len(closers) > 0 && (bothEdges || start.Length > end.Length) {
		closers = closers[1:]
	}
	if len(openers) > 0 && (bothEdges || end.Length > start.Length) {
		openers = openers[:len(openers)-1]
	}

	for _, d := range append(openers, closers...) {
		d.CanOpen = false
		d.CanClose = false
	}
	if end.Length <= start.Length {
		end.CanOpen = false // start consumes all of it
	}
}

// italicWord matches what follows the first asterisk of e*Books*. Only the capital letter sets it
// apart from a search for p*ediatric*.
var italicWord = lazyregexp.New(`^\p{Lu}[\pL\pN'’-]*(?: \p{Lu}\p{Ll}+)*\*`)

// allowInnerPunctuation lets a double delimiter stand between punctuation and a letter, as in
// **注意：**请带证件. CommonMark requires a space there, which many scripts do not use.
func allowInnerPunctuation(d *parser.Delimiter, before, after rune) {
	atLineEnd := after == utf8.RuneError
	if d.Char == '_' || atLineEnd || unicode.IsSpace(before) || unicode.IsSpace(after) {
		return
	}

	previous := previousRun(d)
	followsOpener := previous != nil && previous.CanOpen && previous.Length == d.Length
	d.CanClose = d.CanClose || d.Char == '~' || followsOpener
	d.CanOpen = d.CanOpen || d.Char == '~' || isUnspaced(before)
}

// endsWord reports whether r is a digit, or a letter of a script that puts spaces between words.
func endsWord(r rune) bool { return unicode.IsDigit(r) || (unicode.IsLetter(r) && !isUnspaced(r)) }

func isUnspaced(r rune) bool {
	return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai)
}
