// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"

	"golang.org/x/text/unicode/norm"
)

// Script is a stream of terms with its own rules.
type Script uint8

// The scripts. Latin stands for every script that is written with spaces and isn't Arabic, CJK for those without.
const (
	Latin Script = iota
	CJK
	Arabic
	Scripts // how many there are
)

// Suffix returns the ending that field names of this script have.
func (s Script) Suffix() string { return [...]string{"", "_cjk", "_ar"}[s] }

// Token is one term of a text.
type Token struct {
	Term       string
	Word       string // before stemming; of use for spelling
	Script     Script
	Stop       bool
	Start, End int // bytes of the original text
}

// Written returns a word of a text in small letters, but with its accents.
func (t Token) Written(text string) string {
	if raw := text[t.Start:t.End]; len(raw) != len(t.Word) && len(raw) <= maxTerm && !strings.ContainsFunc(raw, isApostrophe) {
		return strings.ToLower(raw)
	}
	return t.Word
}

// maxTerm limits the length of a term in bytes; of a longer word, only the beginning counts.
const maxTerm = 64

// Tokens splits a text into terms.
func (l *Language) Tokens(text string) []Token {
	c := cutter{l: l, text: text, out: make([]Token, 0, len(text)/5+1)}
	for i := 0; i < len(text); {
		r, n := utf8.DecodeRuneInString(text[i:])
		c.rune(r, i, n)
		i += n
	}
	c.flush()
	return c.out
}

// cutter splits a text into terms. A word is open while script is set.
type cutter struct {
	l      *Language
	text   string
	out    []Token
	open   bool
	script Script
	start  int // of the open word
	end    int // after its last letter
}

func (c *cutter) rune(r rune, at, n int) {
	script, letter := classify(r)
	switch {
	case letter && c.open && (script == c.script || unicode.IsMark(r)):
		c.end = at + n
	case letter:
		c.flush()
		c.open, c.script, c.start, c.end = true, script, at, at+n
	case c.open && c.script == Latin && isApostrophe(r) && at == c.end:
		// Kept for now: the word may go on (don't, l'avion).
	case c.open && (r == '\u00ad' || r == '\u200c' || r == '\u200d'):
		// A soft hyphen or a joiner is inside the word.
	default:
		c.flush()
	}
}

// classify reports whether a character is a letter or digit, and the script that it belongs to.
func classify(r rune) (Script, bool) {
	if r < utf8.RuneSelf {
		return Latin, 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
	}
	if !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) {
		return Latin, false
	}
	switch {
	case r < 0x0590:
		return Latin, true
	case unicode.Is(unicode.Arabic, r):
		return Arabic, true
	case unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar), r == 'ー':
		return CJK, true
	case 0xff66 <= r && r <= 0xff9f: // half-width katakana
		return CJK, true
	}
	return Latin, true
}

func isApostrophe(r rune) bool { return r == '\'' || r == '’' || r == 'ʼ' || r == '＇' }

// flush ends the current word.
func (c *cutter) flush() {
	if !c.open {
		return
	}
	c.open = false
	raw := c.text[c.start:c.end]
	switch c.script {
	case CJK:
		c.bigrams(raw)
	case Arabic:
		c.add(Arabic, arabicTerm(raw), raw, false)
	default:
		word := Fold(raw)
		stop := c.l.stops[word]
		word = desk.CutBytes(c.l.bare(word), maxTerm)
		c.add(Latin, c.l.Stem(word), word, stop || c.l.stops[word])
	}
}

func (c *cutter) add(s Script, term, word string, stop bool) {
	if term == "" {
		return
	}
	c.out = append(c.out, Token{Term: term, Word: word, Script: s, Stop: stop, Start: c.start, End: c.end})
}

// bigrams adds the overlapping pairs of a run; a single character stands for itself.
func (c *cutter) bigrams(raw string) {
	base := c.start
	prev, prevAt := "", 0
	pairs := 0
	for i, r := range raw {
		s := norm.NFKC.String(string(r))
		if prev != "" {
			c.start, c.end = base+prevAt, base+i+utf8.RuneLen(r)
			c.add(CJK, prev+s, prev+s, false)
			pairs++
		}
		prev, prevAt = s, i
	}
	if pairs == 0 && prev != "" {
		c.add(CJK, prev, prev, false)
	}
}

// Fold normalizes a word, so that case, accents and compatibility variants make no difference.
func Fold(s string) string {
	ascii := true
	for i := range len(s) {
		ascii = ascii && s[i] < utf8.RuneSelf
	}
	if ascii {
		return strings.ToLower(s)
	}
	var b strings.Builder
	for _, r := range norm.NFKD.String(strings.ToLower(norm.NFKC.String(s))) {
		switch {
		case isApostrophe(r):
			b.WriteByte('\'')
		case unicode.IsLetter(r), unicode.IsDigit(r):
			if t, ok := unfolded[r]; ok {
				b.WriteString(t)
			} else {
				b.WriteRune(r)
			}
		case unicode.IsMark(r) && !unicode.Is(unicode.Mn, r):
			b.WriteRune(r) // vowel signs of Indic scripts are part of the word
		}
	}
	return norm.NFC.String(b.String())
}

// unfolded has the replacements of letters that compatibility decomposition leaves whole.
var unfolded = map[rune]string{'ß': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ı': "i", 'ς': "σ"}

// Clip limits the length of a value that is indexed whole, such as a tag.
func Clip(s string) string { return desk.CutBytes(strings.ToValidUTF8(s, "\ufffd"), maxTerm) }

// MarkScripts marks the scripts that a text contains.
func MarkScripts(text string, seen *[Scripts]bool) {
	for _, r := range text {
		if r < utf8.RuneSelf && seen[Latin] {
			continue
		}
		if s, letter := classify(r); letter {
			seen[s] = true
		}
	}
}

// Words returns the folded words of a name or an address, which have neither stop words nor stems.
func Words(text string) (out []string) {
	for _, t := range plain.Tokens(text) {
		out = append(out, t.Word)
	}
	return out
}

// plain is the language of names.
var plain = NewLanguage("")
