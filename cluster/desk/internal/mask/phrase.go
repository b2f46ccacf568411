// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// Phrase is a text that staff redact. It matches in any letter case, and however it was spaced, wrapped
// or quoted. It also matches across the underscores of italics at the edges of its words, where it is
// percent-encoded, and where a URL has a plus for its spaces. It never matches a part of a placeholder.
type Phrase struct {
	Text       string
	WholeWords bool // skip the matches inside longer words
	Shortened  bool // the searched text may have been cut off with "…", as subjects are
}

// Match is an occurrence of a Phrase, as a range of bytes.
type Match struct {
	From, To int
	InWord   bool // it begins or ends inside a longer word or number
}

// minBrokenLen is the length in bytes from which a phrase is recognised with a line break in the middle
// of a word. Shorter ones would match the ends of two lines by chance.
const minBrokenLen = 8

// Find returns the matches in a text, in order. They do not overlap.
func (p Phrase) Find(text string) []Match {
	if !strings.ContainsAny(text, "%+") {
		return p.findLiteral(text)
	}

	// The decoded readings come first, because only they know that "%20fox" begins a word.
	var found []Match
	for _, reading := range slices.Compact([]string{text, plusAsSpace(text)}) {
		link := decodeLink(reading)
		for _, m := range p.findLiteral(link.text) {
			found = append(found, Match{link.offsets[m.From], link.offsets[m.To], m.InWord})
		}
	}
	return mergeMatches(append(found, p.findLiteral(text)...))
}

// mergeMatches sorts matches, and extends each by the later ones that overlap it.
func mergeMatches(all []Match) (merged []Match) {
	slices.SortStableFunc(all, func(a, b Match) int { return a.From - b.From })
	for _, m := range all {
		if last := len(merged) - 1; last >= 0 && m.From < merged[last].To {
			merged[last].To = max(merged[last].To, m.To)
		} else {
			merged = append(merged, m)
		}
	}
	return merged
}

func (p Phrase) findLiteral(text string) (found []Match) {
	visible := strings.Join(strings.FieldsFunc(p.Text, isInvisible), "")
	want := strings.ToLower(strings.Join(strings.Fields(visible), " "))
	if want == "" {
		return nil
	}

	// A phrase has no control characters, so it cannot match these.
	text = maskPattern().ReplaceAllStringFunc(text, func(m string) string { return strings.Repeat("\x00", len(m)) })

	first := firstRune(want)
	next := 0
	for i := range text {
		if i < next || letterLen(text[i:], first) == 0 {
			continue
		}
		if m, ok := p.matchAt(text, i, want); ok && !(m.InWord && p.WholeWords) {
			found = append(found, m)
			next = m.To
		}
	}
	return found
}

// matchAt matches want, which is in lower case and has single spaces, at an offset.
func (p Phrase) matchAt(text string, from int, want string) (m Match, ok bool) {
	at := from
	broken := false
	for i, r := range want {
		withinWord := isWordRune(r) && isWordRune(lastRune(want[:i]))
		n, wrapped := matchRune(text[at:], r, firstRune(want[i+utf8.RuneLen(r):]), !withinWord)
		if n == 0 {
			ok = len(strings.TrimSpace(want[:i])) >= minTruncatedLen && p.isCutAt(text, at)
			return Match{from, endOfCut(text, at), splitsWord(text, from) || splitsNumber(text, from)}, ok
		}

		broken = broken || (wrapped && withinWord)
		at += n
	}

	inWord := splitsWord(text, from) || splitsWord(text, at)
	return newMatch(text, from, at), !broken || (!inWord && len(want) >= minBrokenLen)
}

func newMatch(text string, from, to int) Match {
	splits := func(at int) bool { return splitsWord(text, at) || splitsNumber(text, at) }
	return Match{from, to, splits(from) || splits(to)}
}

// numberJoiners join digits into one number, as in 4821.5, 1,200, 10:30, 3/2026 and 555-0143.
const numberJoiners = ".,:/-‐‑–'’٫٬．\u2009\u202f"

// splitsNumber reports whether an offset is next to a joiner that has a digit on both sides.
func splitsNumber(text string, at int) bool {
	joins := func(i int) bool {
		r, size := utf8.DecodeRuneInString(text[i:])
		return strings.ContainsRune(numberJoiners, r) && unicode.IsDigit(lastRune(text[:i])) && unicode.IsDigit(firstRune(text[i+size:]))
	}

	_, size := utf8.DecodeLastRuneInString(text[:at])
	return joins(at) || joins(at-size)
}

// matchRune returns how many bytes at the start of text stand for r, or 0, and whether they include a
// line break. next is the character after r.
func matchRune(text string, r, next rune, skipUnderscores bool) (n int, wrapped bool) {
	if r == ' ' {
		gap := layoutPrefix(text, next, skipUnderscores)
		if !strings.ContainsFunc(gap, unicode.IsSpace) {
			return 0, false
		}
		return len(gap), strings.Contains(gap, "\n")
	}

	gap := layoutPrefix(text, r, skipUnderscores)
	wrapped = strings.Count(gap, "\n") == 1
	size := letterLen(text[len(gap):], r)
	if size == 0 || (!wrapped && strings.ContainsFunc(gap, unicode.IsSpace)) {
		return 0, false
	}
	return len(gap) + size, wrapped
}

// letterLen returns the length of r at the start of text, in either case, or 0. An accented letter also
// matches its base letter with combining accents.
func letterLen(text string, r rune) int {
	got, size := utf8.DecodeRuneInString(text)
	got = unicode.ToLower(got)
	if got == r {
		return size
	}
	if base, ok := baseLetters[r]; !ok || got != base {
		return 0
	}

	rest := strings.TrimLeftFunc(text[size:], unicode.IsMark)
	if len(rest) == len(text)-size {
		return 0
	}
	return len(text) - len(rest)
}

// maxLayoutLen limits the bytes between two characters of a match, which keeps a search linear.
const maxLayoutLen = 256

// layoutPrefix returns the white space, quote markers, bold markup and invisible characters at the start
// of text, up to the character stop.
func layoutPrefix(text string, stop rune, skipUnderscores bool) string {
	at := 0
	newLine := false
	for {
		r, size := utf8.DecodeRuneInString(text[at:])
		switch {
		case r == stop, at >= maxLayoutLen:
			return text[:at]
		case strings.HasPrefix(text[at:], "**"):
			at += len("**")
		case unicode.IsSpace(r), isInvisible(r), r == '>' && newLine, r == '_' && skipUnderscores:
			newLine = newLine || r == '\n'
			at += size
		default:
			return text[:at]
		}
	}
}

func isInvisible(r rune) bool { return r >= utf8.RuneSelf && unicode.Is(unicode.Cf, r) }

// isCutAt reports whether a text, or the quotation that begins a chat reply, was cut off at an offset.
func (p Phrase) isCutAt(text string, at int) bool {
	if text[at:] == "…" {
		return p.Shortened
	}
	return strings.HasPrefix(text[at:], "…\n") && strings.HasPrefix(text, "> ") && !strings.Contains(text[:at], "\n")
}

// endOfCut returns the end of a match that was cut off. A quotation keeps its " …", by which it is
// recognised later.
func endOfCut(text string, at int) int {
	if text[at:] == "…" {
		return len(text)
	}
	return len(strings.TrimSuffix(text[:at], " "))
}

var lineBreakPattern = lazyregexp.New(`\s*\n[\s>]*`)

// RedactMatches replaces the matches that Find returned. One that spans lines gets a placeholder in each,
// so that line numbers and quote markers stay as they are.
func RedactMatches(text string, matches []Match) string {
	var spans []span
	for _, m := range matches {
		from := m.From
		for _, gap := range findSpans(lineBreakPattern(), text[m.From:m.To]) {
			spans = append(spans, span{from, m.From + gap.from})
			from = m.From + gap.to
		}
		spans = append(spans, span{from, m.To})
	}
	return replaceSpans(text, spans, Redacted)
}
