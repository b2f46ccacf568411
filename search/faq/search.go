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
	Language   string  // BCP 47; "" if it can't be told
	Confidence float64 // 0 to 1: how likely it answers
}

// Answer is the result of a search.
type Answer struct {
	Matches []Match
	Terms   map[string]bool // stems to mark in a text
}

// From the first of these confidences on, patrons are shown an entry. From the second on, staff are: they can judge it.
const Likely, Possible = 0.5, 0.2

// Options are the options of a search.
type Options struct {
	Limit    int    // at most so many matches; 0 means 20
	Typing   bool   // the last word isn't finished
	Language string // BCP 47: of the reader, whose FAQs come first unless the question is clearly in another; "" if it isn't known

	Libraries []string // whose FAQs are found beside those for everybody
	Synonyms  analysis.Synonyms
}

// finds reports whether the FAQs of a library may be part of the answer.
func (o *Options) finds(library string) bool {
	return library == "" || slices.Contains(o.Libraries, library)
}

// Search ranks the FAQs for a question.
func (x *Index) Search(text string, o Options) Answer {
	text = desk.CutBytes(text, MaxText)
	l, clear := analysis.GuessLanguage(x.languages, text)
	read := []string{o.Language, x.languages[0].Code}
	if clear {
		read = slices.Insert(read, 0, l.Code)
	}
	a := Answer{Terms: map[string]bool{}}
	var found []candidate
	for i, text := range x.rewordings(l, text, o.Synonyms) {
		q := x.question(l, text, o.Typing && i == 0)
		if len(q.words) > 0 {
			found = append(found, x.judge(q, &o)...)
		}
		for _, w := range q.words {
			for _, t := range w.terms {
				a.Terms[t.text] = a.Terms[t.text] || !w.stop
			}
		}
	}
	slices.SortFunc(found, func(a, b candidate) int { return cmp.Or(cmp.Compare(a.entry, b.entry), byScore(a, b)) })
	found = slices.CompactFunc(found, func(a, b candidate) bool { return a.entry == b.entry })
	// The opening hours come before those of the Law Library, and before their translation into a third language.
	x.giveWay(found, func(c *candidate) bool { return c.evidence[unasked] > 0.7 || x.place(c, read) == len(read) })
	found = x.order(found, read)
	for _, c := range found[:min(len(found), cmp.Or(o.Limit, 20))] {
		a.Matches = append(a.Matches, Match{x.entries[c.entry].id, x.entries[c.entry].language, c.confidence()})
	}
	return a
}

// nearly is the share of the best entry's overlap in topics with which another is about the same.
const nearly = 0.8

// giveWay lets possible answers about the same pass a likely best one, if that is unwanted, and they are wanted and name nothing.
func (x *Index) giveWay(found []candidate, unwanted func(*candidate) bool) {
	slices.SortFunc(found, byScore)
	if len(found) == 0 || found[0].confidence() < Likely || !unwanted(&found[0]) {
		return
	}
	for i := range found {
		c := &found[i]
		same := c.confidence() >= Possible && c.evidence[sameTopics] >= nearly*found[0].evidence[sameTopics]
		if same && !unwanted(c) && x.entries[c.entry].names == nil {
			c.score = found[0].score + c.confidence()
		}
	}
}

// place returns where the language of a candidate stands among those that the reader may know, or their number if it isn't there.
func (x *Index) place(c *candidate, read []string) int {
	language := x.entries[c.entry].language
	if at := slices.IndexFunc(read, func(tag string) bool { return language == "" || analysis.SameLanguage(language, tag) }); at >= 0 {
		return at
	}
	return len(read)
}

// order puts those first that are likely to answer, by the order of the languages that the reader may know, and then the likeliest.
// If the first is in one of these, entries in other languages are left out: they are mostly its translations.
func (x *Index) order(found []candidate, read []string) []candidate {
	rank := func(c candidate) int {
		if c.confidence() < Likely {
			return len(read)
		}
		return x.place(&c, read)
	}
	slices.SortFunc(found, func(a, b candidate) int { return cmp.Or(cmp.Compare(rank(a), rank(b)), byScore(a, b)) })
	if len(found) == 0 || rank(found[0]) == len(read) {
		return found
	}
	first := x.entries[found[0].entry].language
	return slices.DeleteFunc(found, func(c candidate) bool {
		language := x.entries[c.entry].language
		return first != "" && language != "" && !analysis.SameLanguage(language, first)
	})
}
