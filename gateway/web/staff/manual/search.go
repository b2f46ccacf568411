// SPDX-License-Identifier: Apache-2.0

package manual

import (
	"cmp"
	"math"
	"path"
	"slices"
	"strings"
	"unicode"

	"github.com/blevesearch/snowballstem"
	"github.com/blevesearch/snowballstem/english"
)

// A term in a section's text weighs up to 1. These weights are added to that.
const (
	headingWeight = 1.5
	titleWeight   = 0.4
)

const (
	excerptWords = 32
	excerptLead  = 8 // words before the first match
)

// folderBoosts ranks the guides for librarians above the rest.
var folderBoosts = map[string]float64{"staff": 1.6, "admin": 1.4}

var stopWords = strings.Fields("a an and are can do does for how i in is it my of or s t the to what where why")

// hit is a section that matches a query.
type hit struct {
	Page    *page
	Section *section
	Excerpt []word

	score float64
}

type word struct {
	Text    string
	Matches bool
}

// termsOf returns the stems of the words in text, without stop words.
func termsOf(text string) []string {
	var terms []string
	separator := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for w := range strings.FieldsFuncSeq(strings.ToLower(text), separator) {
		if !slices.Contains(stopWords, w) {
			env := snowballstem.NewEnv(w)
			english.Stem(env)
			terms = append(terms, env.Current())
		}
	}
	return terms
}

// index computes the term weights of the page's sections.
func (p *page) index() {
	for _, s := range p.sections {
		s.weights = map[string]float64{}
		for _, term := range termsOf(s.text) {
			s.weights[term] += (1 - s.weights[term]) / 2 // repeats count less and less
		}
		for _, term := range termsOf(cmp.Or(s.Heading, p.Title)) {
			s.weights[term] += headingWeight
		}
		for _, term := range termsOf(p.Title) {
			s.weights[term] += titleWeight
		}
	}
}

// search returns the best maxHits sections, and how many contain any word of the query.
func search(pages map[string]*page, query string) (hits []hit, total int) {
	terms := termsOf(query)
	rarity := inverseFrequencies(pages, terms)
	for _, p := range pages {
		boost := cmp.Or(folderBoosts[path.Dir(p.file)], 1)
		for _, s := range p.sections {
			var score, matched float64
			for i, term := range terms {
				if weight := s.weights[term]; weight > 0 {
					score += weight * rarity[i]
					matched++
				}
			}
			if matched > 0 {
				hits = append(hits, hit{Page: p, Section: s, score: score * matched * boost})
			}
		}
	}

	slices.SortFunc(hits, func(a, b hit) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.Section.URL, b.Section.URL))
	})
	total = len(hits)
	hits = hits[:min(total, maxHits)]
	for i := range hits {
		hits[i].Excerpt = excerpt(hits[i].Section.text, terms)
	}
	return hits, total
}

// inverseFrequencies returns each term's IDF, with sections as the documents.
func inverseFrequencies(pages map[string]*page, terms []string) []float64 {
	idf := make([]float64, len(terms))
	for i, term := range terms {
		var all, containing float64
		for _, p := range pages {
			for _, s := range p.sections {
				all++
				if s.weights[term] > 0 {
					containing++
				}
			}
		}
		idf[i] = math.Log1p(all / (1 + containing))
	}
	return idf
}

// excerpt returns the words of text around the first match.
func excerpt(text string, terms []string) []word {
	matches := func(w string) bool {
		return slices.ContainsFunc(termsOf(w), func(term string) bool { return slices.Contains(terms, term) })
	}
	words := strings.Fields(text)
	start := max(0, slices.IndexFunc(words, matches)-excerptLead)
	end := min(len(words), start+excerptWords)

	var out []word
	if start > 0 {
		out = append(out, word{Text: "…"})
	}
	for _, w := range words[start:end] {
		out = append(out, word{w, matches(w)})
	}
	if end < len(words) {
		out = append(out, word{Text: "…"})
	}
	return out
}
