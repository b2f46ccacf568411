// SPDX-License-Identifier: Apache-2.0

// Package faq finds the FAQ that answers a question in a patron's own words.
//
// An Index holds a fixed set of FAQs in memory. They are few and rarely change, so callers rebuild it
// after each change. It is separate from the chat index so that chat content can neither affect the
// ranking nor leak through it.
//
// Candidates are retrieved by embedding similarity (package meaning) and BM25. The best are then
// compared word by word, and a regression over these features estimates the probability that each
// answers the question. An optional sentence encoder refines that estimate; see Index.Embed.
package faq

import (
	"maps"
	"slices"
	"sync/atomic"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// Entry is an FAQ to be indexed.
type Entry struct {
	ID       string
	Question string
	Also     []string // alternative phrasings of the question
	Answer   string
	Language string // BCP 47; "" to detect it
	Library  string // restricts the FAQ to one library's patrons; "" means all
}

// Index is an index of a desk's FAQs. It is safe for concurrent use.
type Index struct {
	languages  []*analysis.Language
	stemmers   []*analysis.Language // the languages in use by entries
	entries    []document
	terms      map[stem]*term
	meanLength [numFields]float64 // mean length of each field
	counts     map[string]int     // how often each folded word occurs
	spelling   *analysis.Vocabulary

	encodings atomic.Pointer[[]encoding] // by entry; nil for those not in English
}

// The fields of an entry.
const (
	questionField = iota // the question and its alternative phrasings
	answerField
	numFields
)

// document is the indexed form of an Entry.
type document struct {
	source      Entry
	language    string // BCP 47; "" if unknown
	length      [numFields]float64
	terms       []*term             // distinct terms
	properNouns []meaning.Direction // proper nouns in the question, such as "Law Library"
	parts       []part              // the question comes first
	embedding   meaning.Direction   // question and answer, weighted equally

	topics      meaning.Topics
	familiarity float64
}

// part is one phrasing of an entry's question, or one sentence of its answer.
type part struct {
	terms     []*term // distinct terms
	direction meaning.Direction
}

// stem is the stem of a word in a language.
type stem struct {
	language *analysis.Language
	text     string
}

// term is the inverted index entry for a stem.
type term struct {
	text      string
	stop      bool
	postings  []posting // sorted by entry
	idf       float64
	direction *meaning.Direction // from the first occurrence with a non-negligible vector, or nil
}

// posting holds a term's frequency in each field of one entry.
type posting struct {
	entry int
	count [numFields]float64
}

// New builds an index that accepts questions in any of the languages. The first is the desk's
// default.
func New(entries []Entry, languages []*analysis.Language) *Index {
	x := &Index{languages: languages, terms: map[stem]*term{}, counts: map[string]int{}}
	for _, e := range entries {
		x.add(e)
	}

	for _, e := range x.entries {
		for f := range numFields {
			x.meanLength[f] += e.length[f] / float64(len(x.entries))
		}
	}

	for _, t := range x.terms {
		t.idf = x.idf(len(t.postings))
	}

	x.spelling = analysis.NewVocabulary(maps.Keys(x.counts))
	return x
}

// entryLanguage returns the analyser for an entry and the entry's language tag, which is "" if
// detection is inconclusive.
func (x *Index) entryLanguage(e Entry, text string) (l *analysis.Language, tag string) {
	if e.Language == "" {
		l, unambiguous := analysis.GuessLanguage(x.languages, text)
		if unambiguous {
			tag = l.Code
		}
		return l, tag
	}

	for _, l := range x.languages {
		if analysis.SameLanguage(l.Code, e.Language) {
			return l, e.Language
		}
	}
	return x.languages[0], e.Language
}

// fullWeightNorm is the vector length at which a field gets its full weight. It discounts
// uninformative answers such as "Ask at the desk".
var fullWeightNorm = [numFields]float64{questionField: 0.1, answerField: 6}

func (x *Index) add(e Entry) {
	texts := [numFields][]string{questionField: append([]string{e.Question}, e.Also...), answerField: Sentences(e.Answer)}
	all := e.Question + "\n" + e.Answer // phrasings come from patrons, in any language
	l, tag := x.entryLanguage(e, all)
	if !slices.Contains(x.stemmers, l) {
		x.stemmers = append(x.stemmers, l)
	}

	emb := newEmbedder(l, all)
	d := document{source: e, language: tag}
	var whole meaning.Vector
	for f := range numFields {
		var field meaning.Vector
		for _, text := range texts[f] {
			words := emb.embed(text)
			var terms []*term
			for i := range words {
				if t := x.addWord(&d, f, stem{l, words[i].stem(l)}, &words[i]); !slices.Contains(terms, t) {
					terms = append(terms, t)
				}
			}

			v := sum(words)
			field.Add(&v, 1)
			d.parts = append(d.parts, part{terms, v.Direction()})
		}

		whole.Add(&field, 1/max(field.Length(), fullWeightNorm[f]))
	}

	d.properNouns = emb.properNouns(e.Question)
	d.embedding = whole.Direction()
	d.topics, d.familiarity = d.embedding.Topics()
	x.entries = append(x.entries, d)
}

// addWord records an occurrence of w in d, the document being added.
func (x *Index) addWord(d *document, field int, s stem, w *word) *term {
	t := x.terms[s]
	if t == nil {
		t = &term{text: s.text, stop: true}
		x.terms[s] = t
	}
	if t.direction == nil && w.vector.Length() >= minWordWeight {
		direction := w.vector.Direction()
		t.direction = &direction
	}

	if !w.Stop {
		t.stop = false
		d.length[field]++
		x.counts[w.Word]++
	}

	if len(t.postings) == 0 || t.postings[len(t.postings)-1].entry != len(x.entries) {
		t.postings = append(t.postings, posting{entry: len(x.entries)})
		d.terms = append(d.terms, t)
	}

	t.postings[len(t.postings)-1].count[field]++
	return t
}
