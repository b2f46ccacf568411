// SPDX-License-Identifier: Apache-2.0

package codepage

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
)

// char is a decoded non-ASCII character with its context.
type char struct {
	r             rune
	before, after rune // 0 at the start or end of the text
	nearWordEnd   bool // the character two positions later is not a letter
	inASCIIWord   bool // the same word contains ASCII letters
}

// script holds the context rules of a writing system.
type script interface {
	// adjust corrects a letter's frequency-based score for its context.
	adjust(c char, score float64) float64
}

// scoreChar returns 1 for a common character in a plausible position, and a negative score for an
// implausible one. bytes is its encoded length.
func (enc candidate) scoreChar(c char) (score, bytes float64) {
	double, isDouble := enc.script.(doubleByte)
	if isDouble {
		bytes = 2
	} else {
		bytes = 1
	}

	switch {
	case c.r == utf8.RuneError:
		return -3, bytes
	case isDouble:
		return double.score(c, strings.ContainsRune(enc.common, c.r)), bytes
	case !isLetter(c.r), !isLetter(c.before) && !isLetter(c.after): // a lone Ł is no more likely than £
		return scoreSymbol(c), bytes
	}

	lower := unicode.ToLower(c.r)
	if strings.ContainsRune(enc.common, lower) {
		score = 1
	} else if strings.ContainsRune(enc.uncommon, lower) {
		score = 0.5
	}

	if unicode.IsUpper(c.r) && unicode.IsLower(c.before) {
		return min(-1, enc.script.adjust(c, -1)), bytes // no spelling rule makes JosÈ plausible
	}
	return enc.script.adjust(c, score), bytes
}

// scoreSymbol scores a non-letter or a lone letter. Symbols and punctuation are rare inside words.
func scoreSymbol(c char) float64 {
	beside := isLetter(c.before) || isLetter(c.after)
	switch {
	case isLetter(c.before) && isLetter(c.after) && c.r != '’' && c.r != '·':
		return -1
	case beside && !unicode.In(c.r, unicode.P, unicode.Sc, unicode.Zs):
		return -0.7
	}
	return 0.5
}

// isLetter is unicode.IsLetter without the ordinal indicators ª and º.
func isLetter(r rune) bool { return unicode.IsLetter(r) && r != 'ª' && r != 'º' }

func isASCIILetter(r rune) bool { return (r >= 'a' && r <= 'z') || (r >= 'A' && r <= 'Z') }

// wordHasASCII reports whether the first word of text contains an ASCII letter.
func wordHasASCII(text []rune) bool {
	for _, r := range text {
		if isASCIILetter(r) {
			return true
		}
		if !isLetter(r) {
			return false
		}
	}
	return false
}

// nonLatin is a script whose words have no Latin letters.
type nonLatin struct{}

func (nonLatin) adjust(c char, score float64) float64 {
	if c.inASCIIWord {
		return -1
	}
	return score
}

// latin is the Latin script. The same byte is often a vowel in one code page and a consonant in
// another, so it favours text in which the two alternate.
type latin struct{}

const vowels = "aeiouyàáâãäåæèéêëìíîïòóôõöøùúûüýěęąůűőăāēīūėįųıœ"

func isVowel(r rune) bool { return r != 0 && strings.ContainsRune(vowels, unicode.ToLower(r)) }

func (latin) adjust(c char, score float64) float64 {
	if !c.inASCIIWord && (isLetter(c.before) || isLetter(c.after)) {
		score-- // a word made only of accented letters is unlikely
	}

	end := !isLetter(c.after)
	next := func(letters string) bool { return c.after != 0 && strings.ContainsRune(letters, c.after) }
	before := isVowel(c.before)
	after := isVowel(c.after)

	switch r := unicode.ToLower(c.r); {
	case strings.ContainsRune("ëïíúü", r): // often next to another vowel: Noël, María
		return score
	case strings.ContainsRune("àèìòù", r) && end && c.before != 'i' && c.before != 'a': // Niccolò
		return 1.2
	case r == 'è' && next("vrtnmgls"), r == 'ø' && next("e"), r == 'û' && c.before == 'o': // dernière, Røed, août
		return 1
	case r == 'ê' && (end || next("tmlvn") || (next("s") && c.nearWordEnd)): // Maitê, fenêtre, Inês
		return 1
	case (r == 'ã' || r == 'õ') && next("oe"): // João, Simões
		return 1
	case strings.ContainsRune("ãõû", r):
		return 0.2
	case r == 'ý' && !isLetter(c.before): // no Czech word starts with it, and its capital is İ in Turkish
		return min(score, 0.5)
	case r == 'ă' && after:
		return 0
	case r == 'ñ' && !after, r == 'ń' && after: // Muñoz, Wiśniewski
		return -0.5
	case isVowel(r):
		if before {
			score -= 0.5
		}
		if after {
			score -= 0.5
		}
	case !before && !after && isLetter(c.before):
		score--
	case !before && !after:
		score -= 0.3
	}

	return score
}

// doubleByte describes a CJK encoding. Each groups its frequently used characters in one block.
type doubleByte struct {
	encoding.Encoding
	minLead, maxLead byte    // range of lead bytes of that block
	minTrail         byte    // lowest trail byte of that block
	kana             bool    // hiragana and katakana are expected
	blockScore       float64 // score of a character in that block
}

func (doubleByte) adjust(_ char, score float64) float64 { return score }

func (s doubleByte) score(c char, common bool) float64 {
	amidLatin := (isASCIILetter(c.before) && !isCJK(c.after)) || (isASCIILetter(c.after) && !isCJK(c.before))
	switch {
	case amidLatin:
		if common && !unicode.IsLower(c.before) && !unicode.IsLower(c.after) { // 用VPN
			return 0.5
		}
		return -0.5
	case c.r >= 0xff61 && c.r <= 0xff9f: // half-width: single bytes in Shift-JIS, so anything decodes to them
		return 0.1
	case unicode.In(c.r, unicode.Hiragana, unicode.Katakana) && !s.kana:
		return 0
	case unicode.In(c.r, unicode.Hiragana, unicode.Katakana), common:
		return 1
	case c.r >= 0x3000 && c.r < 0x3040, c.r >= 0xff00 && c.r < 0xff60: // punctuation
		return 0.8
	case !unicode.In(c.r, unicode.Han, unicode.Hangul):
		return -0.5
	}

	b, err := s.NewEncoder().Bytes([]byte(string(c.r)))
	if err == nil && len(b) == 2 && b[0] >= s.minLead && b[0] <= s.maxLead && b[1] >= s.minTrail {
		return s.blockScore
	}
	return 0
}

// isCJK roughly tests for a CJK character. These may adjoin Latin words without a space.
func isCJK(r rune) bool { return r >= 0x3000 && r != utf8.RuneError }
