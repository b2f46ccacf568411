// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"slices"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/analysis"
	"refdesk/search/meaning"
)

// Limits on the results when no document has all the words.
const (
	maxRelaxedHits  = 20 // chats, and as many tickets; documents if results are not grouped
	maxReservedHits = 10 // of those, for the rarest words
	hitsPerRareWord = 2
)

// sentenceWords is the number of words from which a query is treated as a sentence.
const sentenceWords = 4

// A word is rare if at most rareDocs documents have it, or one in rareShare.
const (
	rareDocs  = 10
	rareShare = 25
)

// keyword describes a concept as it was typed, before similar words are added.
type keyword struct {
	concept *concept
	weight  float64
	rare    []*roaring.Bitmap // by segment, the documents that have it; nil unless it is rare and informative
}

// keywords weighs the concepts of a query by their rarity on this desk and by how informative they are
// in general, since "wondering" can be as rare as "Zotero". The heaviest comes first.
func (s *searcher) keywords(text string) (out []keyword) {
	table := meaning.For(text)
	for i, c := range s.plan.concepts {
		word := c.word
		if len(c.guesses) > 0 {
			word = c.guesses[0].Word
		}

		token := analysis.Token{Word: word}
		informative := min(table.Weight(token), 1)
		docs := s.snap.frequency(c)
		k := keyword{concept: c, weight: informative * idf(docs, s.snap.docCount)}

		isRare := docs > 0 && docs <= max(rareDocs, uint64(s.snap.docCount)/rareShare)
		if isRare && isContent(token, informative) {
			for _, m := range s.sets {
				k.rare = append(k.rare, m.concepts[i])
			}
		}
		out = append(out, k)
	}

	slices.SortStableFunc(out, func(a, b keyword) int { return cmp.Compare(b.weight, a.weight) })
	return out
}

func (k keyword) isRareIn(f scoredDoc) bool {
	return k.rare != nil && k.rare[f.segment].Contains(f.doc)
}

// trimRelaxed ranks the partial matches by the weights of their words, and keeps the best. A match
// needs a rare word or half of all words. The best matches of the rarest words are kept whatever their
// score, so that a frequent question cannot crowd them out. Chats and tickets have separate limits,
// because a word in a subject outscores any message.
func (s *searcher) trimRelaxed(keywords []keyword) {
	for _, k := range keywords {
		k.concept.count *= k.weight
	}

	s.dropStrayNumbers()
	all := slices.DeleteFunc(s.scoreAll(), func(f scoredDoc) bool {
		hasHalf := 2*int(f.matched) >= len(s.plan.concepts)
		return !hasHalf && !slices.ContainsFunc(keywords, func(k keyword) bool { return k.isRareIn(f) })
	})
	slices.SortFunc(all, func(a, b scoredDoc) int {
		return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(b.time, a.time))
	})

	var tickets []*roaring.Bitmap // by segment
	for _, m := range s.sets {
		tickets = append(tickets, m.docsWithValue("kind", string(Ticket), string(Entry)))
	}

	kept := map[hitKey]bool{}
	counts := map[bool]int{} // by whether the hits are tickets
	keep := func(f scoredDoc) bool {
		key := s.hitKey(f)
		isTicket := tickets[f.segment].Contains(f.doc)
		if !kept[key] && counts[isTicket] < maxRelaxedHits {
			kept[key] = true
			counts[isTicket]++
		}
		return kept[key]
	}

	for _, k := range keywords {
		best := map[hitKey]bool{}
		for _, f := range all {
			if k.rare == nil || len(best) == hitsPerRareWord || len(kept) == maxReservedHits {
				break
			}
			if k.isRareIn(f) {
				best[s.hitKey(f)] = true
				keep(f)
			}
		}
	}

	for _, m := range s.sets {
		m.set = roaring.New()
		m.narrowed = true
	}

	for _, f := range all {
		if keep(f) {
			s.sets[f.segment].set.Add(f.doc)
		}
	}
}

// dropStrayNumbers removes the matches that have only a number out of a longer word, such as the 73 of
// QA76.73.
func (s *searcher) dropStrayNumbers() {
	for _, m := range s.sets {
		meaningful := slices.Clone(m.concepts)
		for i, c := range s.plan.concepts {
			if c.attachedTo != nil {
				meaningful[i] = roaring.And(m.concepts[i], c.attachedTo.docs(m.index))
			}
		}

		m.set = roaring.And(m.set, union(meaningful))
		m.narrowed = true
	}
}

// hitKey identifies a hit: a conversation, or a document that is not grouped.
type hitKey struct {
	chat, doc uint32
	segment   int32
}

func (s *searcher) hitKey(f scoredDoc) hitKey {
	if chat := s.groupOf(f); chat != 0 {
		return hitKey{chat: chat}
	}
	return hitKey{doc: f.doc, segment: f.segment}
}
