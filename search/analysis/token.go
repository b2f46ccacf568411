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

// Written returns the token as it appears in text, lowercased but with its accents.
func (t Token) Written(text string) string {
	raw := unescape(text[t.Start:t.End])
	if len(raw) != len(t.Word) && len(raw) <= maxTerm && !strings.ContainsFunc(raw, IsApostrophe) {
		return strings.ToLower(raw)
	}
	return t.Word
}

// maxTerm is the length in bytes at which terms are truncated.
const maxTerm = 64

// Tokens splits a text into terms.
func (l *Language) Tokens(text string) []Token { return (&tokenizer{lang: l, text: text}).run() }

// Words is like Tokens, but faster: it neither stems Latin words nor marks their stop words.
func (l *Language) Words(text string) []Token {
	return (&tokenizer{lang: l, text: text, onlyWords: true}).run()
}

func (tk *tokenizer) run() []Token {
	text := tk.text
	tk.out = make([]Token, 0, len(text)/5+1)
	for i := 0; i < len(text); {
		r, n := nextRune(text, i)
		tk.feed(r, i, n)
		i += n
	}
	tk.flush()
	return tk.out
}

// tokenizer splits a text into tokens. script, start and end describe the current word while inWord
// is true.
type tokenizer struct {
	lang   *Language
	text   string
	out    []Token
	inWord bool
	script Script
	start  int // offset of the first letter
	end    int // offset after the last letter

	onlyWords bool // see Words
}

func (tk *tokenizer) feed(r rune, at, n int) {
	script, letter := classify(r)
	switch {
	case letter && tk.inWord && (script == tk.script || unicode.IsMark(r)):
		tk.end = at + n
	case letter:
		tk.flush()
		tk.inWord = true
		tk.script = script
		tk.start = at
		tk.end = at + n
	case tk.inWord && tk.script == Latin && IsApostrophe(r) && at == tk.end:
		// The word may continue after the apostrophe (don't, l'avion).
	case tk.inWord && (r == '\u00ad' || r == '\u200c' || r == '\u200d'):
		// Soft hyphens and zero-width joiners do not end a word.
	default:
		tk.flush()
	}
}

// classify reports whether a character is a letter or digit, and the script that it belongs to.
func classify(r rune) (Script, bool) {
	if r < utf8.RuneSelf {
		return Latin, ('a' <= r && r <= 'z') || ('A' <= r && r <= 'Z') || ('0' <= r && r <= '9')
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

// flush ends the current word.
func (tk *tokenizer) flush() {
	if !tk.inWord {
		return
	}

	tk.inWord = false
	raw := unescape(tk.text[tk.start:tk.end])
	switch tk.script {
	case CJK:
		tk.addBigrams(tk.text[tk.start:tk.end])
	case Arabic:
		tk.add(Arabic, arabicTerm(raw), raw, false)
	default:
		word := Fold(raw)
		bare := tk.lang.bareWord(word)
		if tk.onlyWords {
			tk.add(Latin, bare, bare, false)
			return
		}
		tk.add(Latin, tk.lang.Stem(bare), bare, tk.lang.isStopWord(word, bare))
	}
}

// bareWord returns a folded word without its clitics.
func (l *Language) bareWord(word string) string {
	if ambiguousContractions[word] {
		return word
	}
	return desk.CutBytes(l.stripClitics(word), maxTerm)
}

// isStopWord reports whether a folded word, or its bareWord, is a stop word.
func (l *Language) isStopWord(word, bare string) bool {
	return ambiguousContractions[word] || l.stops[word] || l.stops[bare]
}

func (tk *tokenizer) add(s Script, term, word string, stop bool) {
	if term == "" {
		return
	}
	tk.out = append(tk.out, Token{Term: term, Word: word, Script: s, Stop: stop, Start: tk.start, End: tk.end})
}

// addBigrams emits the overlapping character pairs of raw, or a unigram if it has only one
// character.
func (tk *tokenizer) addBigrams(raw string) {
	base := tk.start
	prev, prevAt := "", 0
	pairs := 0
	for i := 0; i < len(raw); {
		r, n := nextRune(raw, i)
		s := strings.Map(simplify, norm.NFKC.String(string(r)))
		if prev != "" {
			tk.start, tk.end = base+prevAt, base+i+n
			tk.add(CJK, prev+s, prev+s, false)
			pairs++
		}
		prev, prevAt = s, i
		i += n
	}

	if pairs == 0 && prev != "" {
		tk.add(CJK, prev, prev, false)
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

// Clip truncates a value that is indexed as a single term, such as a tag.
func Clip(s string) string { return desk.CutBytes(strings.ToValidUTF8(s, "\ufffd"), maxTerm) }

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
	for _, t := range plain.Tokens(text) {
		out = append(out, t.Word)
	}
	return out
}

// plain tokenizes without stemming or stop words. It avoids NewLanguage, which would parse every
// locale file during package initialization.
var plain = &Language{}
