// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"

	"golang.org/x/text/unicode/norm"
)

// Script is a group of writing systems that share tokenization rules and index fields.
type Script uint8

// Script groups. CJK covers all scripts written without spaces, and Latin all others except Arabic.
const (
	Latin Script = iota
	CJK
	Arabic
	Scripts // number of scripts
)

// Suffix returns the suffix of this script's index field names.
func (s Script) Suffix() string { return [...]string{"", "_cjk", "_ar"}[s] }

// Token is one term of a text.
type Token struct {
	Term       string
	Word       string // unstemmed form, used for spelling correction
	Script     Script
	Stop       bool
	Start, End int // byte offsets in the original text
}

// SurfaceForm returns the token as it appears in text, lowercased but with its accents.
func (t Token) SurfaceForm(text string) string {
	raw := unescape(text[t.Start:t.End])
	if len(raw) != len(t.Word) && len(raw) <= maxTerm && !strings.ContainsFunc(raw, IsApostrophe) {
		return strings.ToLower(raw)
	}
	return t.Word
}

// HasDigit reports whether a folded word contains a digit.
func HasDigit(word string) bool {
	return strings.ContainsFunc(word, func(r rune) bool { return '0' <= r && r <= '9' })
}

// maxTerm is the length in bytes at which terms are truncated.
const maxTerm = 64

// Tokens splits a text into terms.
func (l *Language) Tokens(text string) []Token { return collect(text, l.EachToken) }

// Words is like Tokens, but faster: it neither stems Latin words nor marks their stop words.
func (l *Language) Words(text string) []Token { return collect(text, l.eachWord) }

func collect(text string, each func(string, func(Token))) []Token {
	tokens := make([]Token, 0, len(text)/5+1)
	each(text, func(t Token) { tokens = append(tokens, t) })
	return tokens
}

// EachToken calls emit with each of the Tokens of text.
func (l *Language) EachToken(text string, emit func(Token)) { l.tokenize(text, true, emit) }

// eachWord calls emit with each of the Words of text.
func (l *Language) eachWord(text string, emit func(Token)) { l.tokenize(text, false, emit) }

func (l *Language) tokenize(text string, stem bool, emit func(Token)) {
	for t := nextWord(text, 0); t.End > 0; t = nextWord(text, t.End) {
		raw := unescape(text[t.Start:t.End])
		switch t.Script {
		case CJK:
			eachBigram(text, t, emit)
		case Arabic:
			t.Word = raw
			t.Term = arabicTerm(raw)
		default:
			folded := Fold(raw)
			t.Word = l.bareWord(folded)
			t.Term = t.Word
			if stem {
				t.Term = l.Stem(t.Word)
				t.Stop = l.isStopWord(folded, t.Word)
			}
		}

		if t.Term != "" {
			emit(t)
		}
	}
}

// nextWord returns the script and offsets of the first word in text[from:]. End is 0 if there is none.
func nextWord(text string, from int) (word Token) {
	for at := from; at < len(text); {
		r, size := rune(text[at]), 1
		script, letter := Latin, isASCIIAlphanumeric(r)
		if !letter {
			r, size = nextRune(text, at)
			script, letter = classify(r)
		}

		switch {
		case word.End == 0:
			if letter {
				word.Script = script
				word.Start = at
				word.End = at + size
			}
		case letter && (script == word.Script || unicode.IsMark(r)):
			word.End = at + size
		case !letter && word.Script == Latin && IsApostrophe(r) && at == word.End:
			// The word may continue after the apostrophe (don't, l'avion).
		case r == '\u00ad' || r == '\u200c' || r == '\u200d':
			// Soft hyphens and zero-width joiners do not end a word.
		default:
			return word
		}
		at += size
	}
	return word
}

func isASCIIAlphanumeric(r rune) bool {
	return ('a' <= r && r <= 'z') || ('A' <= r && r <= 'Z') || ('0' <= r && r <= '9')
}

// classify reports whether a character is a letter or digit, and the script that it belongs to.
func classify(r rune) (Script, bool) {
	if r < utf8.RuneSelf {
		return Latin, isASCIIAlphanumeric(r)
	}
	if !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r) {
		return Latin, false
	}

	switch {
	case r < 0x0590, unicode.IsDigit(r):
		return Latin, true
	case unicode.Is(unicode.Arabic, r):
		return Arabic, true
	case r == 'ー', unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul,
		unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar):
		return CJK, true
	case 0xff66 <= r && r <= 0xff9f: // half-width katakana
		return CJK, true
	}

	return Latin, true
}

// IsApostrophe reports whether r is a straight or typographic apostrophe.
func IsApostrophe(r rune) bool { return r == '\'' || r == '’' || r == 'ʼ' || r == '＇' }

// ambiguousContractions keep their apostrophe, because they spell another word or an acronym
// without it.
var ambiguousContractions = map[string]bool{
	"i'll": true, "i'd": true, "i'm": true, "we'll": true, "we'd": true, "he'll": true, "she'll": true, "she'd": true,
}

func isAmbiguousContraction(word string) bool {
	return strings.Contains(word, "'") && ambiguousContractions[word]
}

// bareWord returns a folded word without its clitics.
func (l *Language) bareWord(word string) string {
	if isAmbiguousContraction(word) {
		return word
	}
	return desk.CutBytes(l.stripClitics(word), maxTerm)
}

// isStopWord reports whether a folded word, or its bareWord, is a stop word.
func (l *Language) isStopWord(word, bare string) bool {
	return l.stops[word] || isAmbiguousContraction(word) || (bare != word && l.stops[bare])
}

// eachBigram emits the overlapping character pairs of a word of text, or a unigram if it has only one
// character.
func eachBigram(text string, word Token, emit func(Token)) {
	raw := text[word.Start:word.End]
	prev, prevAt := "", 0
	pairs := 0
	for i := 0; i < len(raw); {
		r, n := nextRune(raw, i)
		s := strings.Map(simplify, norm.NFKC.String(string(r)))
		if prev != "" {
			pair := prev + s
			emit(Token{Term: pair, Word: pair, Script: CJK, Start: word.Start + prevAt, End: word.Start + i + n})
			pairs++
		}
		prev, prevAt = s, i
		i += n
	}

	if pairs == 0 && prev != "" {
		word.Term = prev
		word.Word = prev
		emit(word)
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
		case IsApostrophe(r):
			b.WriteByte('\'')
		case unicode.IsDigit(r):
			b.WriteRune(WesternDigit(r))
		case unicode.IsLetter(r):
			if t, ok := specialFolds[r]; ok {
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

// specialFolds maps the letters that NFKD does not decompose.
var specialFolds = map[rune]string{
	'ß': "ss", 'æ': "ae", 'œ': "oe", 'ø': "o", 'ł': "l", 'đ': "d", 'ð': "d", 'þ': "th", 'ı': "i", 'ς': "σ",
}

// TruncateTerm truncates a value that is indexed as a single term, such as a tag.
func TruncateTerm(s string) string { return desk.CutBytes(strings.ToValidUTF8(s, "\ufffd"), maxTerm) }

// MarkScripts sets seen[s] for each script s that occurs in text.
func MarkScripts(text string, seen *[Scripts]bool) {
	for _, r := range unescape(text) {
		if r < utf8.RuneSelf && seen[Latin] {
			continue
		}
		if s, letter := classify(r); letter {
			seen[s] = true
		}
	}
}

// Words returns the folded words of text without stemming or stop words applied, as suits names and
// email addresses.
func Words(text string) (out []string) {
	plain.eachWord(text, func(t Token) { out = append(out, t.Word) })
	return out
}

// plain tokenizes without stemming or stop words. It avoids NewLanguage, which would parse every
// locale file during package initialization.
var plain = &Language{}
