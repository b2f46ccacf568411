// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"math"

	"github.com/RoaringBitmap/roaring/v2"
	segment "github.com/blevesearch/scorch_segment_api/v2"
)

// Standard BM25 parameters, not tuned to any collection.
const (
	k1         = 1.2
	lengthNorm = 0.75 // BM25's b
)

// scratch holds per-document accumulators for scoring one segment. It is pooled, and must be zeroed
// after use.
type scratch struct {
	score       []float32
	matched     []uint8 // number of concepts matched
	lastConcept []uint8 // 1-based number of the last concept matched
}

func (s *scratch) grow(n uint64) {
	if uint64(len(s.score)) < n {
		s.score = make([]float32, n)
		s.matched = make([]uint8, n)
		s.lastConcept = make([]uint8, n)
	}
}

// add adds the score of one of a concept's terms to a document.
func (s *scratch) add(doc uint32, score float64, conceptNum uint8) {
	s.score[doc] += float32(score)
	if s.lastConcept[doc] != conceptNum {
		s.lastConcept[doc] = conceptNum
		s.matched[doc]++
	}
}

// maxConcepts limits the concepts per query. It must fit in scratch.lastConcept.
const maxConcepts = 64

// scoredDoc is a matching document with its sort keys.
type scoredDoc struct {
	score   float64
	time    int64
	segment int32 // index into snapshot.segments
	doc     uint32

	matched uint8 // number of concepts matched
}

// score appends the scored matches of a segment to out. A score is the sum of BM25 over concepts
// and fields, times √(matched concepts / all concepts). That factor favours covering the whole
// query over repeating part of it.
func (sn *snapshot) score(m *matches, p *plan, mem *scratch, out []scoredDoc) []scoredDoc {
	if m.set.IsEmpty() || sn.aborted() {
		return out
	}

	set := m.set
	if !m.narrowed {
		set = nil
	}

	mem.grow(m.data.Count())
	for i, c := range p.concepts {
		sn.scoreConcept(m, c, c.count, set, uint8(i+1), mem)
	}

	all := float64(len(p.concepts))
	for it := m.set.Iterator(); it.HasNext(); {
		doc := it.Next()
		s := float64(mem.score[doc]) * math.Sqrt(float64(mem.matched[doc])/all)
		out = append(out, scoredDoc{s, m.cols.times[doc], int32(m.index), doc, mem.matched[doc]})

		mem.score[doc] = 0
		mem.matched[doc] = 0
		mem.lastConcept[doc] = 0
	}
	return out
}

// scoreConcept accumulates the score of c for the documents in set, or for all if set is nil.
func (sn *snapshot) scoreConcept(
	m *matches, c *concept, count float64, set *roaring.Bitmap, conceptNum uint8, mem *scratch,
) {
	for _, t := range c.terms {
		sn.scoreTerm(m, t, count, set, conceptNum, mem)
	}
	sn.scoreForms(m, c, count, set, conceptNum, mem)

	for _, synonym := range c.synonyms {
		rest := roaring.And(docsWithAll(synonym, m.index), cmp.Or(set, m.set))
		for it := rest.Clone().Iterator(); it.HasNext(); {
			if doc := it.Next(); mem.lastConcept[doc] == conceptNum {
				rest.Remove(doc) // already scored for this concept
			}
		}

		for _, word := range synonym {
			sn.scoreConcept(m, word, count, rest, conceptNum, mem)
		}
	}
}

// scoreForms scores the documents that lack c's terms by the first of its forms that they contain.
func (sn *snapshot) scoreForms(
	m *matches, c *concept, count float64, set *roaring.Bitmap, conceptNum uint8, mem *scratch,
) {
	if len(c.forms) == 0 {
		return
	}

	rest := roaring.AndNot(cmp.Or(set, m.set), (&concept{terms: c.terms}).docs(m.index))
	for _, t := range c.forms {
		if docs := t.docs(m.index); rest.Intersects(docs) {
			sn.scoreTerm(m, t, count, rest, conceptNum, mem)
			rest.AndNot(docs)
		}
	}
}

// scoreTerm accumulates the BM25 score of one term in one field, for the documents in set, or for
// all if set is nil.
func (sn *snapshot) scoreTerm(
	m *matches, t *term, count float64, set *roaring.Bitmap, conceptNum uint8, mem *scratch,
) {
	if t.tag != nil { // BM25 of one occurrence in a text of average length
		for doc := range roaring.Values(roaring.And(t.docs(m.index), cmp.Or(set, m.set))) {
			mem.add(doc, t.weight*t.idf*count, conceptNum)
		}
		return
	}

	list := t.postings[m.index]
	if list == nil {
		return
	}

	it := list.Iterator(true, false, false, nil)
	if set != nil {
		opt, ok := it.(segment.OptimizablePostingsIterator)
		if !ok {
			return
		}

		if doc, one := opt.DocNum1Hit(); one {
			if !set.Contains(uint32(doc)) {
				return
			}
		} else if have := opt.ActualBitmap(); have == nil {
			return
		} else {
			opt.ReplaceActual(roaring.And(have, set))
		}
	}

	st := sn.stats[t.field]
	lengths := m.cols.lengths[t.field]
	perWord := k1 * lengthNorm * float64(st.docs) / float64(st.length)
	weight := t.weight * t.idf * count * (k1 + 1)

	for n := 1; ; n++ {
		post, err := it.Next()
		if sn.recordErr(err) || post == nil || (n%8192 == 0 && sn.aborted()) {
			return
		}

		doc := post.Number()
		tf := float64(post.Frequency())
		length := 0.0
		if lengths != nil {
			length = float64(lengths[doc])
		}

		mem.add(uint32(doc), weight*tf/(tf+k1*(1-lengthNorm)+perWord*length), conceptNum)
	}
}
