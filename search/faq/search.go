// SPDX-License-Identifier: Apache-2.0

package faq

import (
	"cmp"
	"slices"

	"refdesk/cluster/desk"
	"refdesk/search/analysis"
)

// Match is a matching FAQ.
type Match struct {
	ID         string
	Language   string  // BCP 47; "" if unknown
	Confidence float64 // estimated probability that the FAQ answers the question
}

// Answer is the result of a search.
type Answer struct {
	Matches []Match
	Terms   map[string]bool // stems to highlight
}

// Confidence thresholds. Patrons see matches from Likely upwards. Staff, who can judge relevance
// themselves, see them from Possible upwards.
const Likely, Possible = 0.5, 0.2

// Closest is the number of matches that a deliberate search lists, whatever their confidence.
const Closest = 3

// Options configures a search.
type Options struct {
	Limit  int  // maximum number of matches; 0 means 20
	Typing bool // treat the last word as a prefix
	Fill   bool // if anything matches, fill up to Closest matches with unrelated ones

	// Language is the reader's BCP 47 tag, or "" if unknown. FAQs in this language rank first
	// unless the question is clearly in another.
	Language string

	Libraries []string // include these libraries' FAQs as well as the shared ones
	Synonyms  analysis.Synonyms

	// Encoder improves the ranking of English questions once the index is Embedded. It may be nil.
	Encoder Encoder
}

// includes reports whether the search covers the FAQs of library.
func (o *Options) includes(library string) bool {
	return library == "" || slices.Contains(o.Libraries, library)
}

// Search ranks the FAQs for a question.
func (x *Index) Search(text string, o Options) Answer {
	text = desk.CutBytes(text, MaxText)
	l, unambiguous := analysis.GuessLanguage(x.languages, text)
	preferred := []string{o.Language, x.languages[0].Code}
	if unambiguous {
		preferred = slices.Insert(preferred, 0, l.Code)
	}

	var variants []*question
	for i, text := range x.expandSynonyms(l, text, o.Synonyms) {
		variants = append(variants, x.parseQuestion(l, text, o.Typing && i == 0))
	}
	x.encodeQuestions(variants, o.Encoder)

	a := Answer{Terms: map[string]bool{}}
	var found []candidate
	for _, q := range variants {
		if len(q.words) > 0 {
			found = append(found, x.scoreCandidates(q, &o)...)
		}

		for _, w := range q.words {
			for _, t := range w.terms {
				a.Terms[t.text] = a.Terms[t.text] || !w.stop
			}
		}
	}

	slices.SortFunc(found, func(a, b candidate) int { return cmp.Or(cmp.Compare(a.entry, b.entry), byScore(a, b)) })
	found = slices.CompactFunc(found, func(a, b candidate) bool { return a.entry == b.entry })

	// Rank the general FAQ on opening hours above the one for the Law Library, and above a
	// translation that the reader may not understand.
	x.promoteGeneral(found, func(c *candidate) bool {
		tooSpecific := c.features[nameMismatch] > 0.7 && c.features[topicOverlap] >= minClearTopic
		return tooSpecific || x.languageRank(c, preferred) == len(preferred)
	})
	found = x.orderByLanguage(found, preferred)
	for _, c := range found[:min(len(found), cmp.Or(o.Limit, 20))] {
		a.Matches = append(a.Matches, Match{x.entries[c.entry].source.ID, x.entries[c.entry].language, c.confidence()})
	}
	return a
}

// minClearTopic is the topic overlap from which topics can identify a more general FAQ.
const minClearTopic = 0.27

// sameTopicRatio is the fraction of the top candidate's topic overlap that another candidate needs
// to count as being on the same topic.
const sameTopicRatio = 0.8

// promoteGeneral handles a top candidate that is Likely but unwanted. It moves above it all wanted
// candidates on the same topic that are at least Possible and have no proper nouns.
func (x *Index) promoteGeneral(found []candidate, unwanted func(*candidate) bool) {
	slices.SortFunc(found, byScore)
	if len(found) == 0 || found[0].confidence() < Likely || !unwanted(&found[0]) {
		return
	}

	for i := range found {
		c := &found[i]
		same := c.confidence() >= Possible && c.features[topicOverlap] >= sameTopicRatio*found[0].features[topicOverlap]
		if same && !unwanted(c) && x.entries[c.entry].properNouns == nil {
			c.score = found[0].score + c.confidence()
		}
	}
}

// languageRank returns the index of the candidate's language in preferred, or len(preferred) if it
// is absent.
func (x *Index) languageRank(c *candidate, preferred []string) int {
	language := x.entries[c.entry].language
	matches := func(tag string) bool { return language == "" || analysis.SameLanguage(language, tag) }
	if at := slices.IndexFunc(preferred, matches); at >= 0 {
		return at
	}
	return len(preferred)
}

// orderByLanguage sorts Likely candidates first, by language preference, and otherwise by score. If
// the top one is in a preferred language, entries in other languages are dropped, since they are
// mostly its translations.
func (x *Index) orderByLanguage(found []candidate, preferred []string) []candidate {
	rank := func(c candidate) int {
		if c.confidence() < Likely {
			return len(preferred)
		}
		return x.languageRank(&c, preferred)
	}

	slices.SortFunc(found, func(a, b candidate) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), byScore(a, b)) })
	if len(found) == 0 || rank(found[0]) == len(preferred) {
		return found
	}

	first := x.entries[found[0].entry].language
	return slices.DeleteFunc(found, func(c candidate) bool {
		language := x.entries[c.entry].language
		return first != "" && language != "" && !analysis.SameLanguage(language, first)
	})
}
