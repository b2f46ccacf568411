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

// Language stems the words of a language, and knows its stop words. It is safe for use by several goroutines.
type Language struct {
	Code    string
	stops   map[string]bool
	stemmer func(string) string // nil: words stay as they are
	elision []string            // articles that are written onto the next word

	mu    sync.RWMutex
	stems map[string]string // of words met so far: a stem costs ten times as much as a look
}

// maxStems limits how many stems are cached.
const maxStems = 50_000

type source struct {
	stops   []byte
	stemmer func(string) string
	elision []string
}

// snowball returns the stemmer of a language that also works without accents.
func snowball(f func(*snowballstem.Env) bool) func(string) string {
	return func(w string) string {
		env := snowballstem.NewEnv(w)
		f(env)
		return env.Current()
	}
}

// light returns a light stemmer for a Romance language: the full ones take a noun without its accents for a verb (prestamos).
func light(f analysis.TokenFilter) func(string) string {
	return func(w string) string {
		return string(f.Filter(analysis.TokenStream{{Term: []byte(w)}})[0].Term)
	}
}

func sources() map[string]source {
	return map[string]source{
		"da": {da.DanishStopWords, snowball(danish.Stem), nil},
		"de": {de.GermanStopWords, snowball(german.Stem), nil},
		"en": {en.EnglishStopWords, snowball(english.Stem), nil},
		"es": {es.SpanishStopWords, light(es.NewSpanishLightStemmerFilter()), nil},
		"fi": {fi.FinnishStopWords, snowball(finnish.Stem), nil},
		"fr": {fr.FrenchStopWords, light(fr.NewFrenchLightStemmerFilter()), []string{"l", "d", "j", "m", "t", "s", "n", "c", "qu", "jusqu", "lorsqu", "puisqu", "quoiqu"}},
		"it": {it.ItalianStopWords, light(it.NewItalianLightStemmerFilterFilter()), []string{"l", "d", "c", "un", "dell", "all", "dall", "nell", "sull", "quell"}},
		"nl": {nl.DutchStopWords, snowball(dutch.Stem), nil},
		"no": {no.NorwegianStopWords, snowball(norwegian.Stem), nil},
		"pt": {pt.PortugueseStopWords, light(pt.NewPortugueseLightStemmerFilter()), nil},
		"sv": {sv.SwedishStopWords, snowball(swedish.Stem), nil},
	}
}

// NewLanguage returns the language of a tag such as en or pt-BR. For one without a stemmer of its own, the file with its texts can say what the
// search has to know. Without that, Welsh for one, it is searched by its words as they are.
func NewLanguage(tag string) *Language {
	code := code(tag)
	src, known := sources()[code]
	l := &Language{Code: code, stops: stopWords(src.stops), stemmer: src.stemmer, elision: src.elision, stems: map[string]string{}}
	if texts := locale.Get(code); !known && texts.Tag == code {
		for _, w := range texts.Words.Small {
			l.stops[Fold(w)] = true
		}
		if len(texts.Words.Endings) > 0 {
			l.stemmer = cutEnding(texts.Words.Endings)
		}
	}
	return l
}

// leastStem is how many letters an ending leaves of a word.
const leastStem = 3

// cutEnding returns a stemmer that cuts off the longest of some endings.
func cutEnding(endings []string) func(string) string {
	folded := make([]string, len(endings))
	for i, e := range endings {
		folded[i] = Fold(e)
	}
	slices.SortFunc(folded, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	return func(w string) string {
		for _, e := range folded {
			if rest, ok := strings.CutSuffix(w, e); ok && utf8.RuneCountInString(rest) >= leastStem {
				return rest
			}
		}
		return w
	}
}

// SameLanguage reports whether two tags name the same language, whatever the region.
func SameLanguage(a, b string) bool { return code(a) == code(b) }

// code returns the language code of a tag, without region and script.
func code(tag string) string {
	c, _, _ := strings.Cut(strings.ToLower(strings.ReplaceAll(tag, "_", "-")), "-")
	if c == "nb" || c == "nn" {
		return "no"
	}
	return c
}

// stopWords parses a list in the format of the Snowball project: a word on each line, comments after a bar.
func stopWords(list []byte) map[string]bool {
	out := map[string]bool{}
	for line := range strings.Lines(string(list)) {
		line, _, _ = strings.Cut(line, "|")
		for _, w := range strings.Fields(line) {
			out[Fold(w)] = true // with its apostrophe: "i'll" is one, "ILL" isn't
		}
	}
	return out
}

// bare removes what is attached to a folded word: the possessive, an elided article, the apostrophe.
func (l *Language) bare(w string) string {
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

// Stem returns the stem of a folded word. A word with a digit in it is a name or number and stays whole.
func (l *Language) Stem(w string) string {
	if l.stemmer == nil || len(w) < 3 || strings.ContainsAny(w, "0123456789") {
		return w
	}
	l.mu.RLock()
	s, known := l.stems[w]
	l.mu.RUnlock()
	if known {
		return s
	}
	if s = l.stemmer(w); s == "" {
		s = w
	}
	l.mu.Lock()
	if len(l.stems) < maxStems {
		l.stems[strings.Clone(w)] = strings.Clone(s)
	}
	l.mu.Unlock()
	return s
}
