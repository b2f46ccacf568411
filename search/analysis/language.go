// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/blevesearch/bleve/v2/analysis"
	"github.com/blevesearch/bleve/v2/analysis/lang/da"
	"github.com/blevesearch/bleve/v2/analysis/lang/de"
	"github.com/blevesearch/bleve/v2/analysis/lang/en"
	"github.com/blevesearch/bleve/v2/analysis/lang/es"
	"github.com/blevesearch/bleve/v2/analysis/lang/fi"
	"github.com/blevesearch/bleve/v2/analysis/lang/fr"
	"github.com/blevesearch/bleve/v2/analysis/lang/it"
	"github.com/blevesearch/bleve/v2/analysis/lang/nl"
	"github.com/blevesearch/bleve/v2/analysis/lang/no"
	"github.com/blevesearch/bleve/v2/analysis/lang/pt"
	"github.com/blevesearch/bleve/v2/analysis/lang/sv"
	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/danish"
	"github.com/blevesearch/snowballstem/dutch"
	"github.com/blevesearch/snowballstem/english"
	"github.com/blevesearch/snowballstem/finnish"
	"github.com/blevesearch/snowballstem/german"
	"github.com/blevesearch/snowballstem/norwegian"
	"github.com/blevesearch/snowballstem/swedish"

	"refdesk/cluster/desk/locale"
)

// Language holds the stemmer and stop words of a language. It is safe for concurrent use.
type Language struct {
	Code     string
	stops    map[string]bool
	stemmer  func(string) string // nil disables stemming
	elision  []string            // elided prefixes, such as the l of l'avion
	cyrillic bool

	mu    sync.RWMutex
	stems map[string]string // cache; stemming costs ten times as much as a lookup
}

// maxStems limits how many stems are cached.
const maxStems = 50_000

type languageRules struct {
	stops   []byte
	stemmer func(string) string
	elision []string
}

// snowball adapts a Snowball stemmer. Use it only for those that work on unaccented words.
func snowball(f func(*snowballstem.Env) bool) func(string) string {
	return func(w string) string {
		env := snowballstem.NewEnv(w)
		f(env)
		return env.Current()
	}
}

// lightStemmer adapts one of bleve's light stemmers. The full Romance stemmers mistake unaccented
// nouns for verbs (prestamos).
func lightStemmer(f analysis.TokenFilter) func(string) string {
	return func(w string) string {
		return string(f.Filter(analysis.TokenStream{{Term: []byte(w)}})[0].Term)
	}
}

func builtinRules() map[string]languageRules {
	return map[string]languageRules{
		"da": {da.DanishStopWords, snowball(danish.Stem), nil},
		"de": {de.GermanStopWords, snowball(german.Stem), nil},
		"en": {en.EnglishStopWords, snowball(english.Stem), nil},
		"es": {es.SpanishStopWords, lightStemmer(es.NewSpanishLightStemmerFilter()), nil},
		"fi": {fi.FinnishStopWords, snowball(finnish.Stem), nil},
		"fr": {
			fr.FrenchStopWords, lightStemmer(fr.NewFrenchLightStemmerFilter()),
			[]string{"l", "d", "j", "m", "t", "s", "n", "c", "qu", "jusqu", "lorsqu", "puisqu", "quoiqu"},
		},
		"it": {
			it.ItalianStopWords, lightStemmer(it.NewItalianLightStemmerFilterFilter()),
			[]string{"l", "d", "c", "un", "dell", "all", "dall", "nell", "sull", "quell"},
		},
		"nl": {nl.DutchStopWords, snowball(dutch.Stem), nil},
		"no": {no.NorwegianStopWords, snowball(norwegian.Stem), nil},
		"pt": {pt.PortugueseStopWords, portugueseStem, nil},
		"sv": {sv.SwedishStopWords, snowball(swedish.Stem), nil},
	}
}

// NewLanguage returns the Language for a tag such as en or pt-BR. A language without built-in rules
// takes its stop words and suffixes from its locale file. If there are none, as for Welsh, words
// are not stemmed.
func NewLanguage(tag string) *Language {
	code := baseCode(tag)
	src, known := builtinRules()[code]
	l := &Language{
		Code:    code,
		stops:   parseStopWords(src.stops),
		stemmer: src.stemmer,
		elision: src.elision,
		stems:   map[string]string{},
	}

	if texts := locale.Get(code); !known && texts.Tag == code {
		for _, w := range texts.Words.Small {
			l.stops[Fold(w)] = true
			l.cyrillic = l.cyrillic || strings.ContainsFunc(w, isCyrillic)
		}
		if len(texts.Words.Endings) > 0 {
			l.stemmer = suffixStemmer(texts.Words.Endings)
		}
	}

	return l
}

// minStemLength is the number of letters that must remain after a suffix is removed.
const minStemLength = 3

// suffixStemmer returns a stemmer that removes the longest matching ending.
func suffixStemmer(endings []string) func(string) string {
	folded := make([]string, len(endings))
	for i, e := range endings {
		folded[i] = Fold(e)
	}

	slices.SortFunc(folded, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	return func(w string) string {
		for _, e := range folded {
			if rest, ok := strings.CutSuffix(w, e); ok && utf8.RuneCountInString(rest) >= minStemLength {
				return rest
			}
		}
		return w
	}
}

// SameLanguage reports whether two tags name the same language, whatever the region.
func SameLanguage(a, b string) bool { return baseCode(a) == baseCode(b) }

// baseCode returns the language code of a tag, without region and script.
func baseCode(tag string) string {
	c, _, _ := strings.Cut(strings.ToLower(strings.ReplaceAll(tag, "_", "-")), "-")
	if c == "nb" || c == "nn" {
		return "no"
	}
	return c
}

// parseStopWords parses a list in the format of the Snowball project: a word on each line, comments
// after a bar.
func parseStopWords(list []byte) map[string]bool {
	out := map[string]bool{}
	for line := range strings.Lines(string(list)) {
		line, _, _ = strings.Cut(line, "|")
		for w := range strings.FieldsSeq(line) {
			out[Fold(w)] = true // keep the apostrophe: "i'll" is a stop word, "ILL" is not
		}
	}
	return out
}

// stripClitics removes an elided article, a possessive 's and any apostrophes from a folded word.
func (l *Language) stripClitics(w string) string {
	i := strings.IndexByte(w, '\'')
	if i < 0 {
		return w
	}
	if slices.Contains(l.elision, w[:i]) {
		w = w[i+1:]
	}

	w = strings.TrimSuffix(w, "'s")
	return strings.ReplaceAll(w, "'", "")
}

// isStemmable reports whether a folded word is neither an identifier, a number nor a contraction.
func isStemmable(word string) bool { return !HasDigit(word) && !strings.Contains(word, "'") }

// ClearCache drops the cached stems, which include words that patrons wrote.
func (l *Language) ClearCache() {
	l.mu.Lock()
	defer l.mu.Unlock()
	clear(l.stems)
}

// Stem returns the stem of a folded word. Words with digits and contractions are not stemmed.
func (l *Language) Stem(w string) string {
	if l.stemmer == nil || len(w) < 3 || !isStemmable(w) {
		return w
	}

	l.mu.RLock()
	s, known := l.stems[w]
	l.mu.RUnlock()
	if known {
		return s
	}

	s = l.stemmer(w)
	if s == "" {
		s = w
	}

	l.mu.Lock()
	if len(l.stems) < maxStems {
		l.stems[strings.Clone(w)] = strings.Clone(s)
	}
	l.mu.Unlock()
	return s
}
