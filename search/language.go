// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// languageHint describes a document's conversation, for messages that are too short to detect their
// language.
type languageHint struct {
	locale     string // BCP 47; "" for most imports and email
	patronText string // the start of what the patron wrote
}

// maxHintBytes limits languageHint.patronText.
const maxHintBytes = 400

// addPatronText appends one of the patron's messages to the hint, as far as it fits.
func (h *languageHint) addPatronText(text string) {
	if room := maxHintBytes - len(h.patronText); room > 0 {
		h.patronText += desk.CutBytes(text, room) + "\n"
	}
}

// analyzer produces the terms of one document, for indexing and highlighting.
type analyzer struct {
	base      *analysis.Language   // the index's default language
	languages []*analysis.Language // the document's languages, the main one first; never empty
	stems     memo[stemKey, []string]
}

// stemKey holds everything that the stems of a word depend on.
type stemKey struct {
	language      *analysis.Language
	script        analysis.Script
	word, written string
}

// analyzerFor detects the languages of d. In doubt it includes a language: an unneeded one costs a
// few terms, but a missing one costs matches.
func (x *Index) analyzerFor(d Doc) analyzer { return (&converter{index: x}).analyzerFor(&d) }

func (c *converter) analyzerFor(d *Doc) analyzer {
	x := c.index
	text := d.Title + "\n" + desk.CutBytes(d.Text, maxHighlightBytes)
	found, certain := x.detector.LanguagesOf(text)

	var hinted []*analysis.Language
	if !certain || d.Bare {
		hinted = c.hints.get(d.hint.patronText, func() []*analysis.Language {
			languages, _ := x.detector.LanguagesOf(d.hint.patronText)
			return languages
		})
	}
	if len(found)+len(hinted) == 0 && !meaning.For(text).English() {
		hinted = x.langs
	}

	for _, l := range x.langs {
		wanted := slices.Contains(hinted, l) || (d.hint.locale != "" && analysis.SameLanguage(l.Code, d.hint.locale))
		if wanted && !slices.Contains(found, l) {
			found = append(found, l)
		}
	}

	a := x.newAnalyzer(found)
	a.stems = c.stems
	return a
}

// storedAnalyzer returns the analyzer with which d was indexed.
func (x *Index) storedAnalyzer(d storedDoc) analyzer {
	var found []*analysis.Language
	for code := range strings.FieldsSeq(d.languages) {
		if i := slices.IndexFunc(x.langs, func(l *analysis.Language) bool { return l.Code == code }); i >= 0 {
			found = append(found, x.langs[i])
		}
	}
	return x.newAnalyzer(found)
}

func (x *Index) newAnalyzer(languages []*analysis.Language) analyzer {
	if len(languages) == 0 {
		languages = x.langs[:1]
	}
	return analyzer{base: x.langs[0], languages: languages}
}

// codes returns the document's language codes, separated by spaces.
func (a analyzer) codes() string {
	var codes []string
	for _, l := range a.languages {
		codes = append(codes, l.Code)
	}
	return strings.Join(codes, " ")
}

// eachToken splits text by the rules of the main language, but stems it in the default language. Thus
// a word always matches itself, whichever language was detected.
func (a analyzer) eachToken(text string, emit func(analysis.Token)) {
	a.languages[0].EachToken(text, func(t analysis.Token) {
		if a.languages[0] != a.base && t.Script == analysis.Latin {
			t.Term = a.base.Stem(t.Word)
		}
		emit(t)
	})
}

// tokens returns the tokens of eachToken.
func (a analyzer) tokens(text string) []analysis.Token {
	tokens := make([]analysis.Token, 0, len(text)/5+1)
	a.eachToken(text, func(t analysis.Token) { tokens = append(tokens, t) })
	return tokens
}

// variants calls add with each further term under which a token of text is indexed, and its byte
// range.
func (a analyzer) variants(t analysis.Token, text string, add func(start, end int, term string)) {
	if term, end := symbolTerm(t, text); term != "" {
		add(t.Start, end, term)
	}
	if term := digitsTerm(t.Word); term != "" {
		add(t.Start, t.End, term)
	}

	switch {
	case t.Script == analysis.CJK:
		first, _ := utf8.DecodeRuneInString(t.Term)
		_, size := utf8.DecodeRuneInString(text[t.Start:])
		if unicode.Is(unicode.Han, first) {
			add(t.Start, t.Start+size, string(first))
		}

		last, _ := utf8.DecodeLastRuneInString(t.Term)
		_, size = utf8.DecodeLastRuneInString(text[:t.End])
		if unicode.Is(unicode.Han, last) {
			add(t.End-size, t.End, string(last))
		}
	case t.Script == analysis.Arabic:
		for _, base := range analysis.ArabicBases(t) {
			add(t.Start, t.End, stemPrefix("ar")+base)
		}
	case !t.Stop:
		for _, term := range a.stemTerms(t, text) {
			add(t.Start, t.End, term)
		}
	case isAcronym(text[t.Start:t.End]):
		add(t.Start, t.End, acronymTerm(t.Word))
	}
}

// stemTerms returns the terms for a token's stems in the analyzer's languages.
func (a analyzer) stemTerms(t analysis.Token, text string) (terms []string) {
	for _, l := range a.languages {
		if l == a.base && l.Code == "en" { // its only stem is t.Term
			continue
		}

		key := stemKey{l, t.Script, t.Word, t.SurfaceForm(text)}
		terms = append(terms, a.stems.get(key, func() (prefixed []string) {
			for _, stem := range l.Stems(t, text) {
				prefixed = append(prefixed, stemPrefix(l.Code)+stem)
			}
			return prefixed
		})...)
	}
	return terms
}

// stemPrefix keeps each language's stems apart, so that the Turkish stem of "kitten" does not match
// the English word "kit".
func stemPrefix(code string) string { return "~" + code + ":" }

// isAcronym reports whether word consists of two or more ASCII capitals.
func isAcronym(word string) bool {
	return len(word) > 1 && !strings.ContainsFunc(word, func(r rune) bool { return r < 'A' || r > 'Z' })
}

// acronymTerm returns the term for a stop word written in capitals, such as IT or WHO.
func acronymTerm(word string) string { return "^" + word }
