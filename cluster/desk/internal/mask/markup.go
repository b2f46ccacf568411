// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"html"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// This file reads a text without the Markdown and HTML that can split a name, as in "Ada **Byron**".
// It does not check that the markup is balanced.

// markupStarts has the characters with which markup can begin.
const markupStarts = "*_~`[]<>&\\"

// These match at the start of a text. None of them reads past the start of its next match, which keeps
// the cost linear.
var (
	linkEnd   = lazyregexp.New(`^\](?:\((?:[^\x00- ()\]]|\([^\x00- ()\]]*\))*(?: "[^\x00-\x1f"\]]*")?\)|\[\d*\])?`)
	footnote  = lazyregexp.New(`^\[\d{1,3}\]`)
	inlineTag = lazyregexp.New(`^(?i)</?(?:a|b|i|u|s|em|strong|span|code|mark|del|ins)(?: [^\x00-\x1f<>]*)?>`)
	entity    = lazyregexp.New(`^&#?\w{1,10};`)
)

// markupAt returns the length of the markup at an offset, and the text that it shows. Characters that
// are no markup show themselves.
func markupAt(text string, at int) (size int, shown string) {
	before := lastRune(text[:at])
	rest := text[at:]

	switch rest[0] {
	case '*', '_', '~', '`':
		size = len(rest) - len(strings.TrimLeft(rest, rest[:1]))
		after := firstRune(rest[size:])
		alone := (at == 0 || unicode.IsSpace(before)) && unicode.IsSpace(after) // such as a bullet
		inWord := rest[0] == '_' && isWordRune(before) && (isWordRune(after) || after == '@')
		if alone || inWord {
			return size, rest[:size]
		}
		return size, ""
	case '[':
		if number := footnote().FindString(rest); number != "" {
			return len(number), number
		}
		return 1, ""
	case ']':
		return len(linkEnd().FindString(rest)), ""
	case '>':
		if before == '\n' { // a quotation continues
			return 1, ""
		}
	case '<':
		if tag := inlineTag().FindString(rest); tag != "" {
			return len(tag), ""
		}
	case '&':
		if name := entity().FindString(rest); name != "" {
			return len(name), html.UnescapeString(name)
		}
	case '\\':
		next := firstRune(rest[1:])
		if next == '\n' { // a hard line break
			return 1, ""
		}
		if next < utf8.RuneSelf && (unicode.IsPunct(next) || unicode.IsSymbol(next)) {
			return 2, rest[1:2]
		}
	}
	return 1, rest[:1]
}

// eachShown calls f for each part of a text, with the text that it shows.
func eachShown(text string, f func(part span, shown string)) {
	for at := 0; at < len(text); {
		size := strings.IndexAny(text[at:], markupStarts)
		if size < 0 {
			size = len(text) - at
		}

		shown := text[at : at+size]
		if size == 0 {
			size, shown = markupAt(text, at)
		}
		f(span{at, at + size}, shown)
		at += size
	}
}

// stripMarkup returns a text without its markup.
func stripMarkup(text string) string {
	if !strings.ContainsAny(text, markupStarts) {
		return text
	}

	var out strings.Builder
	out.Grow(len(text))
	eachShown(text, func(_ span, shown string) { out.WriteString(shown) })
	return out.String()
}

// shownText is a text without its markup, in which matches can be traced back to the original.
type shownText struct {
	text    string
	sources []span // where each byte of text comes from
}

func readMarkup(text string) shownText {
	sources := make([]span, 0, len(text))
	eachShown(text, func(part span, shown string) {
		verbatim := shown == part.of(text)
		for i := range len(shown) {
			if verbatim {
				sources = append(sources, span{part.from + i, part.from + i + 1})
			} else {
				sources = append(sources, part)
			}
		}
	})
	return shownText{stripMarkup(text), sources}
}

// original converts spans of the shown text to spans of the original. It splits them around markup, which
// has to stay balanced, and omits the parts that have no letter or digit.
func (t shownText) original(spans []span) (out []span) {
	for _, s := range spans {
		for from, to := s.from, s.from+1; to <= s.to; to++ {
			if to < s.to && t.sources[to].from <= t.sources[to-1].to {
				continue
			}

			part := t.text[from:to]
			if strings.ContainsFunc(part, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) {
				first := to - len(strings.TrimLeftFunc(part, unicode.IsSpace))
				last := from + len(strings.TrimRightFunc(part, unicode.IsSpace)) - 1
				out = append(out, span{t.sources[first].from, t.sources[last].to})
			}
			from = to
		}
	}
	return out
}
