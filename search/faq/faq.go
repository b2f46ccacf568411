// SPDX-License-Identifier: Apache-2.0

// Package faq finds the FAQ that answers a question in a patron's own words.
//
// An Index is made from all FAQs at once, lives in memory and never changes: FAQs are few and change rarely, so that a new
// Index is made instead. It knows nothing of chats, whose words must neither change the ranking nor show through it.
//
// A question is compared with each FAQ by what it means as a whole (package meaning) and by its words (BM25). The best are then
// compared word by word, and a regression over all of that says how likely each is the answer.
package faq

import (
	"maps"
	"slices"
	"strings"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// Entry is an FAQ for the index.
type Entry struct {
	ID       string
	Question string
	Also     []string // other wordings of the question
	Answer   string
	Language string // BCP 47; "" if it has to be guessed
	Library  string // whose patrons it is for; "" means everybody's
}

// Index is an index of a desk's FAQs. It is safe for use by several goroutines.
type Index struct {
	languages []*analysis.Language
	stemmers  []*analysis.Language // those of the entries
	entries   []document
	terms     map[stem]*term
	mean      [fields]float64 // length of the fields
	counts    map[string]int  // how often each folded word occurs
	spelling  *analysis.Vocabulary
}

// The fields of an entry.
const (
	inWording = iota // the question and its other wordings
	inAnswer
	fields
)

// document is what the ranking needs to know about an entry.
type document struct {
	id       string
	language string // BCP 47; "" if it can't be told
	library  string
	length   [fields]float64
	terms    []*term             // each once
	names    []meaning.Direction // the words with capitals inside its question: the Law Library
	parts    [][]*term           // the same for each wording, and for each sentence of the answer
	whole    meaning.Direction   // in which the wordings count as much as the answer

	topics      meaning.Topics
	familiarity float64
}

// stem is the stem of a word in a language.
type stem struct {
	language *analysis.Language
	text     string
}

// term is a stem that entries have.
type term struct {
	text      string
	stop      bool
	postings  []posting // in the order of the entries
	idf       float64
	direction *meaning.Direction // of its first word; nil if that says next to nothing
}

// posting says how often an entry contains a term.
type posting struct {
	entry int
	count [fields]float64
}

// New builds an index. The first language is the desk's; questions are understood in all of them.
func New(entries []Entry, languages []*analysis.Language) *Index {
	x := &Index{languages: languages, terms: map[stem]*term{}, counts: map[string]int{}}
	for _, e := range entries {
		x.add(e)
	}
	for _, e := range x.entries {
		for f := range fields {
			x.mean[f] += e.length[f] / float64(len(x.entries))
		}
	}
	for _, t := range x.terms {
		t.idf = x.idf(len(t.postings))
	}
	x.spelling = analysis.NewVocabulary(maps.Keys(x.counts))
	return x
}

// language returns the language by whose rules an entry is read, and the tag of the one that it is in.
func (x *Index) language(e Entry, text string) (l *analysis.Language, tag string) {
	if e.Language == "" {
		l, clear := analysis.GuessLanguage(x.languages, text)
		if clear {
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

// fullLength is how much a field has to say to count in full. "Ask at the desk" doesn't tell what an FAQ is about.
var fullLength = [fields]float64{inWording: 0.1, inAnswer: 6}

func (x *Index) add(e Entry) {
	texts := [fields][]string{inWording: append([]string{e.Question}, e.Also...), inAnswer: Sentences(e.Answer)}
	all := strings.Join(slices.Concat(texts[:]...), "\n")
	l, tag := x.language(e, all)
	if !slices.Contains(x.stemmers, l) {
		x.stemmers = append(x.stemmers, l)
	}
	r, d := newReader(l, all), document{id: e.ID, language: tag, library: e.Library}
	var whole meaning.Vector
	for f := range fields {
		var field meaning.Vector
		for _, text := range texts[f] {
			words, part := r.read(text), []*term(nil)
			for i := range words {
				field.Add(&words[i].vector, 1)
				if t := x.addWord(&d, f, stem{l, words[i].stem(l)}, &words[i]); !slices.Contains(part, t) {
					part = append(part, t)
				}
			}
			d.parts = append(d.parts, part)
		}
		whole.Add(&field, 1/max(field.Length(), fullLength[f]))
	}
	d.names = r.names(e.Question)
	d.whole = whole.Direction()
	d.topics, d.familiarity = d.whole.Topics()
	x.entries = append(x.entries, d)
}

// addWord counts a word of the entry that is being added.
func (x *Index) addWord(d *document, field int, s stem, w *word) *term {
	t := x.terms[s]
	if t == nil {
		t = &term{text: s.text, stop: true}
		x.terms[s] = t
	}
	if t.direction == nil && w.vector.Length() >= negligible {
		direction := w.vector.Direction()
		t.direction = &direction
	}
	if !w.Stop {
		t.stop = false
		d.length[field]++
		x.counts[w.Word]++
	}
	if len(t.postings) == 0 || t.postings[len(t.postings)-1].entry != len(x.entries) {
		t.postings, d.terms = append(t.postings, posting{entry: len(x.entries)}), append(d.terms, t)
	}
	t.postings[len(t.postings)-1].count[field]++
	return t
}
