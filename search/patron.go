// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
	"refdesk/search/query"
)

const (
	minNamePart      = 3   // bytes; a shorter part only matches the start of a name, and only after patron:
	maxNameMatches   = 256 // words of names and addresses that one part matches
	maxNameQuerySize = 3   // clauses; a longer query is a sentence, whose capitals do not indicate a name
)

// patronWords returns the words of patrons' names and addresses that start with part or, if anywhere
// is set, contain it. The latter scans all of them.
func (p *planner) patronWords(part string, anywhere bool) []string {
	key := keyTerm("patron", "")
	prefix := key + part
	if anywhere && len(part) >= minNamePart {
		prefix = key
	}

	found := map[string]bool{}
	for _, sg := range p.snap.segments {
		if p.snap.aborted() {
			break
		}
		for term := range sg.terms(keyField, prefix) {
			word := term[len(key):]
			if strings.Contains(word, part) && !strings.Contains(word, " ") && sg.postings(keyField, term) != nil {
				found[word] = true
			}
		}
	}

	if len(found) > maxNameMatches {
		p.truncated = append(p.truncated, part)
	}
	return slices.Sorted(maps.Keys(found))[:min(len(found), maxNameMatches)]
}

// guess expands a word that is not in the index, as a part of a patron's name or as a misspelling.
func (p *planner) guess(c *concept, t analysis.Token, text string) {
	if p.corrections == 0 || len(t.Word) < minNamePart || phoneDigits(t.Word) != "" {
		p.correct(c, t)
		return
	}

	first, _ := utf8.DecodeRuneInString(text[t.Start:])
	short := p.clauses <= maxNameQuerySize
	nameLike := p.clauses == 1 || (short && unicode.IsUpper(first))
	valid := isValidWord(t.Word)
	if !valid || (nameLike && !p.strict) {
		p.addNames(c, p.patronWords(t.Word, false))
	}
	if !nameLike || !c.indexed() { // "Okaf" is not a typo for "okay"
		p.correct(c, t)
	}
	if short && !p.strict && !c.indexed() && (!valid || unicode.IsUpper(first)) {
		p.addNames(c, p.patronWords(t.Word, true))
	}
}

func (p *planner) addNames(c *concept, names []string) {
	for _, name := range names {
		for _, t := range p.tokensIn(p.lang, name) {
			if !c.hasTerm(t.Term) {
				terms := p.lookup(t.Term, t.Script, 1)
				c.terms = append(c.terms, terms...)
				c.names = append(c.names, terms...)
			}
		}
	}
}

// resolvePatronFilters gives each patron: filter the narrowest reading that matches a patron whom the user
// can see: a whole name, separate words, or parts of words. A final star always means parts. The rest of the
// query plays no part: that Ann never asked about printing is no reason to show Anna.
func (s *searcher) resolvePatronFilters(p *planner) {
	filters := slices.Clone(s.plan.filters)
	for _, d := range s.plan.anyOf {
		filters = append(filters, d.filters...)
	}

	s.patronParts = map[query.Filter][][]string{}
	s.wholeNames = map[query.Filter]bool{}
	for _, f := range filters {
		words := analysis.Words(f.Value)
		isPhone := len(words) > 1 && phoneDigits(f.Value) != ""
		if f.Key != query.Patron || isPhone {
			continue
		}

		star := strings.HasSuffix(f.Value, "*")
		if !star && len(words) > 1 && s.seesWholeName(f) {
			s.wholeNames[f] = true
			continue
		}
		if star || (s.opts.Related && !f.Not && !s.seesPatron(f)) {
			for _, word := range words {
				s.patronParts[f] = append(s.patronParts[f], p.patronWords(word, !star))
			}
		}
	}
}

// seesWholeName reports whether f is the whole name of a patron in any conversation that the user may see.
func (s *searcher) seesWholeName(f query.Filter) bool {
	everywhere := *s
	everywhere.wholeNames = map[query.Filter]bool{f: true}
	everywhere.patronParts = nil
	everywhere.opts.Kinds = s.opts.visibleKinds
	everywhere.opts.Depts = append(slices.Clone(s.opts.Depts), s.opts.otherDepts...)
	return everywhere.seesPatron(f)
}

func (s *searcher) seesPatron(f query.Filter) bool {
	return slices.ContainsFunc(s.snap.segments, func(sg *segmentReader) bool {
		m := &matches{segmentReader: sg, set: s.patronDocs(sg, f).Clone()}
		s.applyScope(m)
		return !m.set.IsEmpty()
	})
}

// patronDocs evaluates a patron: filter. An email address or a phone number must match as a whole. The
// words of a name may come in any order, unless it is in wholeNames.
func (s *searcher) patronDocs(sg *segmentReader, f query.Filter) *roaring.Bitmap {
	words := analysis.Words(f.Value)
	phone := phoneDigits(f.Value)
	local, domain, _ := strings.Cut(f.Value, "@")
	isAddress := local != "" && domain != ""

	if s.wholeNames[f] && !isAddress {
		return sg.docsWithValue("patron", nameOrders(words)...)
	}

	var each []*roaring.Bitmap
	for _, alternatives := range s.patronParts[f] {
		each = append(each, sg.docsWithValue("patron", alternatives...))
	}
	if each == nil && !isAddress && phone == "" {
		for _, word := range words {
			each = append(each, sg.docsWithValue("patron", word))
		}
	}

	if each == nil {
		return sg.docsWithValue("patron", strings.Join(words, " "), phone)
	}
	return roaring.FastAnd(each...)
}

// nameOrders returns the rotations of a whole name, because a surname of any length may come first or last.
func nameOrders(words []string) (names []string) {
	for i := range words {
		names = append(names, strings.Join(slices.Concat(words[i:], words[:i]), " "))
	}
	return names
}

// nameParts returns what was matched as a part of a name or address without the user asking for it.
// Like corrections, it considers only the matches.
func (s *searcher) nameParts() (parts []string) {
	for _, m := range s.sets {
		for f := range s.patronParts {
			if !strings.HasSuffix(f.Value, "*") && m.set.Intersects(s.patronDocs(m.segmentReader, f)) {
				parts = append(parts, f.Value)
			}
		}
		for _, c := range s.plan.concepts {
			if len(c.names) > 0 && m.set.Intersects((&concept{terms: c.names}).docs(m.index)) {
				parts = append(parts, c.word)
			}
		}
	}

	slices.Sort(parts)
	return slices.Compact(parts)
}

// namePartRemarks tells the user which words were not matched as typed, but as part of a name.
func namePartRemarks(res Result) (remarks []string) {
	for _, part := range res.NameParts {
		remarks = append(remarks, fmt.Sprintf("Nothing matches “%s” exactly, so it was matched as part of a name or address.", part))
	}
	return remarks
}
