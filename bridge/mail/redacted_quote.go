// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// Limits on the text that one placeholder stands for.
const (
	maxRemovedWords = 10
	maxRemovedBytes = 200
)

// maxMaskedBytes bounds the work of masking, which indexes the quote again after each change.
const maxMaskedBytes = 8 * maxTrimBytes

var (
	// remark matches signs that a span goes on with a comment: a new sentence, a dash, an arrow or a
	// bracket before a word, or prose after a number.
	remark = lazyregexp.New(`(\S{3}[.;]|[!?])\s+\S|\s[-–—<>=(\[*/←→]+\s*\pL|\d\S*\s(?s:.*\s)?\p{Ll}+([\s,.]|$)|\n\s*\n`)
	// correction matches an author's statement that they have edited the quote.
	correction = lazyregexp.New(`(?i)\b(corrected|corrections?|amended|korrigiert|corrig[eéi]|corregid)|\b(changed|updated|edited|fixed|new)\b.{0,30}\b(below|inline|quote)`)
	// prose matches a lower-case word other than the first.
	prose = lazyregexp.New(`\s\p{Ll}+([\s,.]|$)`)
)

// maskRemoved puts the thread's placeholders into the quoted lines.
func (c *comparison) maskRemoved() {
	gaps := findGaps(c.thread.Removals.Texts)
	if len(gaps)+len(c.subjectGaps) == 0 {
		return
	}

	texts := make([]string, len(c.lines))
	for i, l := range c.lines {
		if !l.quoted {
			continue
		}

		texts[i] = withoutPrefix(l.text)
		if label, subject := labelOf(texts[i]); label == labelSubject {
			masked, spans := c.maskSubject(subject, fitsQuotedSubject)
			c.noteRemoved(spans...)
			texts[i] = strings.TrimSuffix(texts[i], subject) + masked
		}
	}

	filled := fillGaps(strings.Join(texts, "\n"), gaps, func(s *searchText, p span, g gap) bool {
		removed := c.isRemoved(s, p, g)
		if removed {
			c.noteRemoved(s.text[p.from:p.to])
		}
		return removed
	})

	texts = strings.Split(filled, "\n")
	for i := range c.lines {
		l := &c.lines[i]
		if old := withoutPrefix(l.text); l.quoted && texts[i] != old {
			l.text = strings.TrimSuffix(l.text, old) + strings.TrimSpace(texts[i])
			l.plain = normaliseSpaces(l.text)
			c.masked = true
		}
		texts[i] = withoutPrefix(l.text)
	}

	// The author's own text is never changed, but it may be a signature or a pasted copy.
	fillGaps(strings.Join(texts, "\n"), gaps, func(s *searchText, p span, _ gap) bool {
		c.resemblesRemoved = c.resemblesRemoved || (p.to-p.from <= maxRemovedBytes && !c.touchesKnownLine(s, p))
		return false
	})
	c.resemblesRemoved = c.resemblesRemoved || c.ownTextRepeats(gaps)
}

// mayHaveEditedQuote reports whether there are signs that the author typed into the quote: it has lines
// that the thread lacks, their own text points to it, or they wrote nothing else.
func (c *comparison) mayHaveEditedQuote() bool {
	var own []line
	for i, l := range c.lines {
		switch {
		case c.origins[i] != originNew:
		case l.quoted:
			return true
		default:
			own = append(own, l)
		}
	}

	text := unwrap(own)
	return contentEnd(own, 0, len(own)) == 0 || correction().MatchString(text) || inlineHints().MatchString(text)
}

// fillGaps replaces the spans of text that fit a gap and are accepted. It keeps the number of lines.
func fillGaps(text string, gaps []gap, accept func(*searchText, span, gap) bool) string {
	budget := maxMaskedBytes
	var views [2]*searchText // without client marks and with them, for text removed from a link target

	for _, g := range gaps {
		for _, variant := range g.variants() {
			for i := 0; i < len(views) && budget > 0; i++ {
				if views[i] == nil || views[i].text != text {
					views[i] = newSearchText(text, i == 0)
					budget -= len(text)
				}
				text = views[i].fill(variant, accept)
			}
		}
	}
	return text
}

func (s *searchText) fill(g gap, accept func(*searchText, span, gap) bool) string {
	var out strings.Builder
	done := 0
	for _, p := range s.find(g) {
		old := s.text[p.from:p.to]
		if p.from >= done && !placeholders().MatchString(old) && accept(s, p, g) {
			out.WriteString(s.text[done:p.from] + g.placeholder + strings.Repeat("\n", strings.Count(old, "\n")))
			done = p.to
		}
	}
	return out.String() + s.text[done:]
}

// isRemoved reports whether a span of the quote is the removed text and nothing else. People type
// their replies at the edge of a line, above all in quotes without ">".
func (c *comparison) isRemoved(s *searchText, p span, g gap) bool {
	text := s.text[p.from:p.to]
	if !isShortPhrase(text) || c.touchesKnownLine(s, p) {
		return false
	}

	if !g.atLineEdge() {
		return true
	}

	first := strings.Count(s.text[:p.from], "\n")
	lines := c.lines[first : first+strings.Count(text, "\n")+1]
	if slices.ContainsFunc(lines, func(l line) bool { return l.depth == 0 }) {
		return len(lines) == 1 && !prose().MatchString(text)
	}
	return len(lines) == 1 || (len(lines) == 2 && lines[1].hasPrefix && s.wrapped(s.lineAt(p.from)))
}

func isShortPhrase(text string) bool {
	text = strings.TrimSpace(hasAddress().ReplaceAllString(withoutClientMarks(text), "@"))
	return len(text) <= maxRemovedBytes && len(strings.Fields(text)) <= maxRemovedWords && !remark().MatchString(text)
}

// touchesKnownLine reports whether a span begins or ends in a line that the thread has as it is, such
// as "Dear Ana" where another message has "Dear [redacted]".
func (c *comparison) touchesKnownLine(s *searchText, p span) bool {
	return slices.ContainsFunc([]span{s.lineAt(p.from), s.lineAt(p.to)}, func(l span) bool {
		if l.to-l.from > maxURLLength {
			return false
		}

		text := s.text[l.from:l.to]
		key := lineKey(text)
		return (c.knownLines[key] || (len(key) >= minDistinctive && c.knows(key))) && !c.hasNewReference(text)
	})
}
