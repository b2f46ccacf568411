// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/RoaringBitmap/roaring/v2"
	segment "github.com/blevesearch/scorch_segment_api/v2"

	"refdesk/search/analysis"
	"refdesk/search/query"
)

// plan is a query resolved against one snapshot: the concepts to rank by, and the required and
// excluded matches.
type plan struct {
	concepts   []*concept
	phrases    []*phrase
	excluded   [][]*concept // a document with all concepts of any group is excluded
	anyOf      []*disjunction
	numbers    []uint32 // chats and tickets that the query names, which rank first
	filters    []query.Filter
	highlights map[string]bool // terms to highlight in excerpts
}

// concept is a query word with its expansions. A document matches if it has any of the terms, or
// all words of one synonym.
type concept struct {
	word      string
	spellings []string // word with and without an elided article
	count     float64  // occurrences in the query, which trimRelaxed may scale
	stop      bool
	terms     []*term
	forms     []*term      // inflections and compounds; scored only where no earlier term matches
	synonyms  [][]*concept // each synonym has one concept per word

	needsSymbol bool // word is a symbolTerm, such as "c++"
	required    bool // even a partial match must have it
	lowercase   bool // a plain word typed without capitals, so probably no name or acronym

	attachedTo *concept // for a short number within a longer word, the part before it

	related []*concept // similar words whose terms were added to terms
	names   []*term    // the terms that were added for patrons' names that contain the word

	guesses []analysis.Guess // spelling corrections, if the word is not indexed
}

// allTerms returns c's terms and forms. The caller must not modify the slice.
func (c *concept) allTerms() []*term { return append(slices.Clip(c.terms), c.forms...) }

// indexed reports whether any form of the word occurs in the index.
func (c *concept) indexed() bool { return len(c.terms)+len(c.forms) > 0 }

func (c *concept) hasTerm(text string) bool {
	return slices.ContainsFunc(c.terms, func(t *term) bool { return t.text == text })
}

// term holds the postings and weights of an index term in one field.
type term struct {
	field    int
	text     string
	weight   float64
	df       uint64
	idf      float64
	postings []segment.PostingsList // by segment
	tag      *renamedTag            // if set, its documents stand in for the postings
}

// docs returns the documents of segment i that contain t. The caller must not modify them.
func (t *term) docs(i int) *roaring.Bitmap {
	if t.tag != nil {
		return t.tag.docs[i]
	}
	return bitmapOf(t.postings[i])
}

// phrase is a sequence of words that must be adjacent.
type phrase struct {
	words   []*concept // one for each word
	negated bool
	key     string // equal for phrases that occur in the same texts
}

// planner turns queries into plans.
type planner struct {
	snap   *snapshot
	index  *Index
	lang   *analysis.Language // detected query language
	plan   *plan
	byTerm map[string]*concept // by first term, so that a repeated word counts once

	corrections int  // remaining budget of spelling corrections
	expansions  int  // remaining budget of prefix expansions
	compounds   int  // remaining budget of German compounds
	allCaps     bool // the query is typed in capitals, so they do not indicate acronyms
	clauses     int  // in the query
	strict      bool // only the start of a name is completed, and only if it is not a word itself

	truncated []string // see Result.Truncated
}

// lookup finds a term in the fields of its script, and in the new names of tags.
func (p *planner) lookup(text string, s analysis.Script, weight float64) (out []*term) {
	for name := range fieldNames {
		f := fieldOf(name, s)
		if p.snap.stats[f].docs == 0 {
			continue
		}

		t := &term{
			field:    f,
			text:     text,
			weight:   weight * fieldWeights[name],
			postings: make([]segment.PostingsList, len(p.snap.segments)),
		}

		for i, s := range p.snap.segments {
			if l := s.postings(fieldName(f), text); l != nil {
				t.postings[i] = l
				t.df += l.Count()
			}
		}

		if t.df > 0 {
			out = append(out, t)
		}
	}

	out = append(out, p.snap.lookupInRenamedTags(text, s, weight)...)
	if len(out) > 0 {
		p.setIDF(out)
	}
	return out
}

// setIDF gives a term one IDF across its fields, from the number of documents that have it in any
// of them. Per-field IDF would overrate a common word that is rare in titles.
func (p *planner) setIDF(fields []*term) {
	df := fields[0].df
	if len(fields) > 1 {
		df = 0
		for i := range p.snap.segments {
			df += (&concept{terms: fields}).docs(i).GetCardinality()
		}
	}

	for _, t := range fields {
		t.df = df
		t.idf = idf(df, p.snap.docCount)
	}
}

// idf returns the inverse document frequency of a term found in df of n documents. df can exceed n,
// because n leaves out documents that contain only stop words.
func idf(df uint64, n int64) float64 {
	d := float64(df)
	return math.Log(1 + (max(float64(n)-d, 0)+0.5)/(d+0.5))
}

// tokens returns, for each word of text, its distinct tokens in all query languages. The first is
// from the detected language, and determines whether the word is a stop word.
func (p *planner) tokens(text string) [][]analysis.Token {
	first := p.tokensIn(p.lang, text)
	out := make([][]analysis.Token, len(first))
	for i, t := range first {
		out[i] = []analysis.Token{t}
	}

	if !strings.ContainsFunc(text, analysis.IsApostrophe) { // languages differ only in elision
		return out
	}

	for _, l := range p.index.langs {
		more := p.tokensIn(l, text)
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

// tokensIn tokenizes text as a document in l would be.
func (p *planner) tokensIn(l *analysis.Language, text string) []analysis.Token {
	return p.index.newAnalyzer([]*analysis.Language{l}).tokens(text)
}

// concept builds the concept for one word of text from its per-language tokens.
func (p *planner) concept(tokens []analysis.Token, text string) *concept {
	c := &concept{word: tokens[0].Word, count: 1, stop: tokens[0].Stop}
	for _, t := range tokens {
		c.spellings = append(c.spellings, t.Word)
		c.terms = append(c.terms, p.lookup(t.Term, t.Script, 1)...)
		if !c.stop {
			p.addInflections(c, t, text)
		}
	}

	if symbol, _ := symbolTerm(tokens[0], text); symbol != "" {
		p.addSymbol(c, symbol)
	}
	return c
}

// concepts returns the concept of each word of a text.
func (p *planner) concepts(text string) (out []*concept) {
	for _, tokens := range p.tokens(text) {
		out = append(out, p.concept(tokens, text))
	}
	return out
}

// plan resolves q against a snapshot. It returns the planner so that the caller can extend the
// plan.
func (x *Index) plan(snap *snapshot, q query.Query, strict bool) *planner {
	p := &planner{
		snap:        snap,
		index:       x,
		lang:        analysis.DetectLanguage(x.langs, q.String()),
		plan:        &plan{filters: q.Filters, highlights: map[string]bool{}},
		byTerm:      map[string]*concept{},
		corrections: maxCorrected,
		expansions:  maxTotalExpansions,
		compounds:   maxTotalCompounds,
		allCaps:     isAllCaps(q.Clauses),
		clauses:     len(q.Clauses),
		strict:      strict,
	}

	p.addClauses(q.Clauses)
	for _, group := range q.AnyOf {
		p.addDisjunction(group)
	}

	p.dropStopWords()
	if !strict {
		p.correctInContext()
	}
	p.addHighlights(p.plan.concepts)
	return p
}

// isAllCaps reports whether there are more than two clauses and none has a lowercase letter.
func isAllCaps(clauses []query.Clause) bool {
	hasLower := func(c query.Clause) bool { return c.Text != strings.ToUpper(c.Text) }
	return len(clauses) > 2 && !slices.ContainsFunc(clauses, hasLower)
}

// addClauses adds clauses that must all hold.
func (p *planner) addClauses(clauses []query.Clause) {
	p.plan.numbers = namedNumbers(clauses)

	var queryTokens []analysis.Token // the words in order, for synonyms
	clauses = joinNumbers(clauses)
	for _, c := range clauses {
		switch {
		case c.Kind == query.Phrase:
			p.addPhrase(c)
		case c.Not:
			p.exclude(c)
		case c.Kind == query.Prefix:
			p.addPrefix(c.Text)
		default:
			queryTokens = append(queryTokens, p.addWord(c.Text)...)
		}
	}

	p.addCompounds(clauses)
	p.dropStopWords()
	p.addSynonyms(queryTokens)

	for _, ph := range p.plan.phrases {
		if !ph.negated {
			p.addHighlights(ph.words)
		}
	}
}

// addHighlights records the terms to highlight in excerpts.
func (p *planner) addHighlights(all []*concept) {
	for _, c := range all {
		for _, t := range c.allTerms() {
			p.plan.highlights[t.text] = true
		}
		for _, synonym := range c.synonyms {
			p.addHighlights(synonym)
		}
	}
}

// addWord adds the concepts of a query word and returns its tokens, or nil for a number or address.
func (p *planner) addWord(text string) (queryTokens []analysis.Token) {
	if p.addAddress(text) {
		return nil
	}
	if n, ok := numberTerm(text); ok {
		p.plan.concepts = append(p.plan.concepts, &concept{word: text, count: 1, terms: p.lookup(n, analysis.Latin, 1)})
		return nil
	}

	var previous *concept
	for _, tokens := range p.tokens(text) {
		queryTokens = append(queryTokens, tokens[0])
		symbol, _ := symbolTerm(tokens[0], text)
		key := cmp.Or(symbol, tokens[0].Term)
		if have := p.byTerm[key]; have != nil {
			have.count++
			continue
		}

		c := p.concept(tokens, text)
		if !c.indexed() && !c.stop {
			p.guess(c, tokens[0], text)
		}
		if c.stop && !p.allCaps && isAcronym(text[tokens[0].Start:tokens[0].End]) {
			p.keepAcronym(c)
		}

		c.lowercase = tokens[0].Script == analysis.Latin && !strings.ContainsFunc(text, unicode.IsUpper)
		if len(c.word) < minIdentifierDigits && strings.Trim(c.word, "0123456789") == "" {
			c.attachedTo = previous
		}
		previous = c

		p.byTerm[key] = c
		p.plan.concepts = append(p.plan.concepts, c)
	}

	return queryTokens
}

// addCompounds lets adjacent words also match their compound, so that "wi fi" finds "wifi".
func (p *planner) addCompounds(clauses []query.Clause) {
	var words []string
	for _, c := range clauses {
		if c.Kind == query.Word && !c.Not {
			words = append(words, c.Text)
		}
	}

	text := strings.Join(words, " ")
	tokens := p.tokensIn(p.lang, text)
	for i := 1; i < len(tokens); i++ {
		term, ok := p.index.langs[0].CompoundTerm(text, tokens[i-1], tokens[i])
		if !ok {
			continue
		}

		for _, t := range tokens[i-1 : i+1] {
			if c := p.byTerm[t.Term]; c != nil {
				// Each half gets half the weight, so together they score as one word.
				c.terms = append(c.terms, p.lookup(term, analysis.Latin, 0.5)...)
			}
		}
	}
}

// exclude adds a negated clause. It excludes documents that contain all of the clause's tokens, in
// any inflection.
func (p *planner) exclude(c query.Clause) {
	var parts []*concept
	if n := len(p.plan.concepts); c.Kind == query.Prefix {
		p.addPrefix(c.Text)
		parts = p.plan.concepts[n:]
		p.plan.concepts = p.plan.concepts[:n:n]
	} else {
		parts = p.concepts(c.Text)
		if isAcronym(c.Text) && parts[0].stop {
			p.keepAcronym(parts[0])
		}
	}

	if len(parts) > 0 {
		p.plan.excluded = append(p.plan.excluded, parts)
	}
}

func (p *planner) addPhrase(c query.Clause) {
	must := p.concepts(c.Text)
	if !c.Not {
		p.plan.concepts = append(p.plan.concepts, must...)
	}
	if len(must) > 0 {
		p.plan.phrases = append(p.plan.phrases, newPhrase(must, c.Not))
	}
}

// dropStopWords removes stop words, unless the query has no other words.
func (p *planner) dropStopWords() {
	if slices.ContainsFunc(p.plan.concepts, func(c *concept) bool { return !c.stop }) {
		p.plan.concepts = slices.DeleteFunc(p.plan.concepts, func(c *concept) bool { return c.stop })
	}
}
