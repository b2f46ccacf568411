// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// span is a range of bytes in a text.
type span struct{ from, to int }

func (s span) of(text string) string { return text[s.from:s.to] }

// findSpans returns the matches of a pattern or, if it has capture groups, of its last group.
func findSpans(pattern *regexp.Regexp, text string) (spans []span) {
	for _, m := range pattern.FindAllStringSubmatchIndex(text, -1) {
		spans = append(spans, span{m[len(m)-2], m[len(m)-1]})
	}
	return spans
}

// findSubstring returns the occurrences of part that do not overlap.
func findSubstring(text, part string) (found []span) {
	for from := 0; part != ""; {
		i := strings.Index(text[from:], part)
		if i < 0 {
			break
		}

		found = append(found, span{from + i, from + i + len(part)})
		from += i + len(part)
	}
	return found
}

// replaceSpans replaces each span with mask. Overlapping spans share one mask. It sorts spans.
func replaceSpans(text string, spans []span, mask string) string {
	if len(spans) == 0 {
		return text
	}
	slices.SortFunc(spans, func(a, b span) int { return cmp.Or(a.from-b.from, a.to-b.to) })

	var out strings.Builder
	done := 0
	for _, s := range spans {
		if s.from >= done {
			out.WriteString(text[done:s.from])
			out.WriteString(mask)
		}
		done = max(done, s.to)
	}
	return out.String() + text[done:]
}

// hideSpans overwrites spans with a character that is never part of a name, a number or an email
// address. Byte offsets are preserved.
func hideSpans(text string, spans []span) string {
	if len(spans) == 0 {
		return text
	}

	out := []byte(text)
	for _, s := range spans {
		for i := s.from; i < s.to; i++ {
			out[i] = ';'
		}
	}
	return string(out)
}

// decodedText is a normalised form of a text, in which matches can be traced back to the original.
type decodedText struct {
	text    string
	offsets []int // the original offset of each byte of text, and of its end
}

// decodeText normalises a text. next returns the byte for which the start of rest stands, and the
// number of bytes that it consumed.
func decodeText(text string, next func(rest string) (byte, int)) decodedText {
	out := make([]byte, 0, len(text))
	offsets := make([]int, 0, len(text)+1)
	for i := 0; i < len(text); {
		b, size := next(text[i:])
		out = append(out, b)
		offsets = append(offsets, i)
		i += size
	}
	return decodedText{string(out), append(offsets, len(text))}
}

// original converts spans of the decoded text to spans of the original, which starts at base.
func (d decodedText) original(spans []span, base int) (out []span) {
	for _, s := range spans {
		out = append(out, span{base + d.offsets[s.from], base + d.offsets[s.to]})
	}
	return out
}

// plainSeparators replaces typographic spaces and hyphens, such as no-break spaces, with ASCII ones.
func plainSeparators(text string) decodedText {
	return decodeText(text, func(rest string) (byte, int) {
		switch r, size := utf8.DecodeRuneInString(rest); {
		case unicode.Is(unicode.Zs, r):
			return ' ', size
		case r >= '\u2010' && r <= '\u2012':
			return '-', size
		}
		return rest[0], 1
	})
}

// isUnspaced reports whether r belongs to a script in which no space follows a name.
func isUnspaced(r rune) bool {
	if r < utf8.RuneSelf {
		return false
	}
	return r == 'ー' || unicode.In(r,
		unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul,
		unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar,
	)
}

// isWordRune reports whether r continues a word, in scripts that put spaces between words.
func isWordRune(r rune) bool {
	return (unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r)) && !isUnspaced(r)
}

// IsNumberSeparator reports whether r is a space or hyphen that may group the digits of a number.
func IsNumberSeparator(r rune) bool { return unicode.In(r, unicode.Zs, unicode.Pd, unicode.Cf) }

func firstRune(s string) rune {
	r, _ := utf8.DecodeRuneInString(s)
	return r
}

func lastRune(s string) rune {
	r, _ := utf8.DecodeLastRuneInString(s)
	return r
}

// contextLen is how many bytes on each side of a match are examined to classify it.
const contextLen = 60

func (s span) before(text string) string { return text[max(0, s.from-contextLen):s.from] }
func (s span) after(text string) string  { return text[s.to:min(len(text), s.to+contextLen)] }
