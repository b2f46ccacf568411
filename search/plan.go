// SPDX-License-Identifier: Apache-2.0

package search

import (
	"math"
	"slices"
	"strings"

	segment "github.com/blevesearch/scorch_segment_api/v2"

	"refdesk/search/analysis"
	"refdesk/search/query"
)

// plan is a query that is prepared for one reading: the concepts to rank by, and what has to be there or must not be.
type plan struct {
	concepts []*concept
	phrases  []*phrase
	not      [][]*concept // no document may have all of one of these
	filters  []query.Filter
	words    map[string]bool // terms to mark in excerpts
}

// concept is something that a document may be about: it has any of the concept's terms, or all of one of its combinations.
type concept struct {
	word   string
	times  float64 // that it was asked for
	stop   bool
	terms  []*term
	combos [][]*concept // synonyms of several words

	related []*concept // words that mean nearly the same, if its terms include theirs

	guesses []analysis.Guess // what an unknown word stands for
}

func (c *concept) has(text string) bool {
	return slices.ContainsFunc(c.terms, func(t *term) bool { return t.text == text })
}

// term is a term in one field.
type term struct {
	field  int
	text   string
	weight float64
	df     uint64
	idf    float64
	lists  []segment.PostingsList // by segment
}

// phrase is a list of words that have to stand side by side.
type phrase struct {
	must []*concept // one for each word
	not  bool
}

// planner turns queries into plans.
type planner struct {
	r     *reading
	x     *Index
	lang  *analysis.Language // of the query
	plan  *plan
	known map[string]*concept // by first term, so that a repeated word counts once

	corrections int // words that may still be corrected
	expansions  int // terms that prefixes may still stand for
}

// lookup finds a term in the fields of its script.
func (p *planner) lookup(text string, s analysis.Script, weight float64) (out []*term) {
	for name := range fieldNames {
		f := fieldOf(name, s)
		if p.r.stats[f].docs == 0 {
			continue
		}
		t := &term{field: f, text: text, weight: weight * fieldWeights[name], lists: make([]segment.PostingsList, len(p.r.segs))}
		for i, s := range p.r.segs {
			if l := s.list(fieldName(f), text); l != nil {
				t.lists[i] = l
				t.df += l.Count()
			}
		}
		if t.df > 0 {
			out = append(out, t)
		}
	}
	if len(out) > 0 {
		p.weigh(out)
	}
	return out
}

// weigh gives a term the same weight in all its fields, by the number of documents that have it in any of them. A word that is common in
// texts is no rare find because few titles have it.
func (p *planner) weigh(fields []*term) {
	df := fields[0].df
	if len(fields) > 1 {
		df = 0
		for i := range p.r.segs {
			df += (&concept{terms: fields}).bits(i).GetCardinality()
		}
	}
	for _, t := range fields {
		t.df, t.idf = df, idf(df, p.r.most)
	}
}

// idf returns the weight of a term that df of n documents have. A stop word may be in more documents than n, which counts those with other
// words.
func idf(df uint64, n int64) float64 {
	d := float64(df)
	return math.Log(1 + (max(float64(n)-d, 0)+0.5)/(d+0.5))
}

// tokens analyses a word in all languages in which people ask. The first token of each place is that of the language of this one, which
// also says what is a stop word.
func (p *planner) tokens(text string) [][]analysis.Token {
	first := p.lang.Tokens(text)
	out := make([][]analysis.Token, len(first))
	for i, t := range first {
		out[i] = []analysis.Token{t}
	}
	for _, l := range p.x.langs {
		more := l.Tokens(text)
		if len(more) != len(first) {
			continue
		}
		for i, t := range more {
			if !slices.ContainsFunc(out[i], func(have analysis.Token) bool { return have.Term == t.Term }) {
				out[i] = append(out[i], t)
			}
		}
	}
	return out
}

// concept returns the concept of a token.
func (p *planner) concept(tokens []analysis.Token) *concept {
	c := &concept{word: tokens[0].Word, times: 1, stop: tokens[0].Stop}
	for _, t := range tokens {
		c.terms = append(c.terms, p.lookup(t.Term, t.Script, 1)...)
	}
	return c
}

// concepts returns the concept of each word of a text.
func (p *planner) concepts(text string) (out []*concept) {
	for _, tokens := range p.tokens(text) {
		out = append(out, p.concept(tokens))
	}
	return out
}

// plan plans a query.
func (x *Index) plan(r *reading, q query.Query) *planner {
	p := &planner{
		r: r, x: x, lang: analysis.DetectLanguage(x.langs, q.String()), plan: &plan{filters: q.Filters, words: map[string]bool{}},
		known: map[string]*concept{}, corrections: maxCorrected, expansions: maxExpanded,
	}
	var said []analysis.Token // the words in order, for synonyms
	clauses := joinNumbers(q.Clauses)
	for _, c := range clauses {
		switch {
		case c.Kind == query.Phrase:
			p.phrase(c)
		case c.Not:
			p.without(c)
		case c.Kind == query.Prefix:
			p.prefix(c.Text)
		default:
			said = append(said, p.word(c.Text)...)
		}
	}
	p.joinWords(clauses)
	p.dropStops()
	p.addSynonyms(said)
	p.mark(p.plan.concepts)
	for _, ph := range p.plan.phrases {
		if !ph.not {
			p.mark(ph.must)
		}
	}
	return p
}

// mark records the terms to highlight in excerpts.
func (p *planner) mark(all []*concept) {
	for _, c := range all {
		for _, t := range c.terms {
			p.plan.words[t.text] = true
		}
		for _, combo := range c.combos {
			p.mark(combo)
		}
	}
}

// word adds the concepts of a word, and returns its tokens; a number has none.
func (p *planner) word(text string) (said []analysis.Token) {
	if n, ok := soleNumber(text); ok {
		p.plan.concepts = append(p.plan.concepts, &concept{word: text, times: 1, terms: p.lookup(n, analysis.Latin, 1)})
		return nil
	}
	for _, tokens := range p.tokens(text) {
		said = append(said, tokens[0])
		if have := p.known[tokens[0].Term]; have != nil {
			have.times++
			continue
		}
		c := p.concept(tokens)
		if len(c.terms) == 0 && !c.stop {
			p.correct(c, tokens[0])
		}
		p.known[tokens[0].Term] = c
		p.plan.concepts = append(p.plan.concepts, c)
	}
	return said
}

// joinWords lets one word stand for two neighbours: wifi for wi fi.
func (p *planner) joinWords(clauses []query.Clause) {
	var words []string
	for _, c := range clauses {
		if c.Kind == query.Word && !c.Not {
			words = append(words, c.Text)
		}
	}
	text := strings.Join(words, " ")
	tokens := p.lang.Tokens(text)
	for i := 1; i < len(tokens); i++ {
		term, ok := p.lang.Joined(text, tokens[i-1], tokens[i])
		if !ok {
			continue
		}
		for _, t := range tokens[i-1 : i+1] {
			if c := p.known[t.Term]; c != nil {
				c.terms = append(c.terms, p.lookup(term, analysis.Latin, 0.5)...) // both together score as the one word does
			}
		}
	}
}

// without excludes documents that have any form of a word; for a word of several parts, those that have all of them.
func (p *planner) without(c query.Clause) {
	var parts []*concept
	if n := len(p.plan.concepts); c.Kind == query.Prefix {
		p.prefix(c.Text)
		parts, p.plan.concepts = p.plan.concepts[n:], p.plan.concepts[:n:n]
	} else {
		parts = p.concepts(c.Text)
	}
	if len(parts) > 0 {
		p.plan.not = append(p.plan.not, parts)
	}
}

func (p *planner) phrase(c query.Clause) {
	must := p.concepts(c.Text)
	if !c.Not {
		p.plan.concepts = append(p.plan.concepts, must...)
	}
	if len(must) > 0 {
		p.plan.phrases = append(p.plan.phrases, &phrase{must, c.Not})
	}
}

// dropStops removes the stop words, unless there is nothing else.
func (p *planner) dropStops() {
	if slices.ContainsFunc(p.plan.concepts, func(c *concept) bool { return !c.stop }) {
		p.plan.concepts = slices.DeleteFunc(p.plan.concepts, func(c *concept) bool { return c.stop })
	}
}
