// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"refdesk/search/query"
)

// Search runs a query.
func (x *Index) Search(ctx context.Context, q query.Query, opts Options) (Result, error) {
	opts = opts.withDefaults()
	inner, cancel := context.WithTimeout(ctx, opts.Timeout)
	defer cancel()

	var res Result
	err := x.view(inner, func(snap *snapshot) {
		s := &searcher{index: x, snap: snap, opts: opts, verification: verificationOf(ForRequest(ctx))}
		res = s.run(q)
		res.Partial = s.outOfTime
	})
	timedOut := ctx.Err() == nil && inner.Err() != nil && errors.Is(err, inner.Err())
	if timedOut {
		err = nil
		res.Partial = true
	}
	if err != nil {
		return Result{}, fmt.Errorf("search: %w", err)
	}

	return res, nil
}

// searcher holds the state of one search.
type searcher struct {
	index *Index
	snap  *snapshot
	opts  Options
	plan  *plan
	sets  []*matches
	exact []*matches // matches before expansion with similar words, if there were any

	verification *verification
	lastRead     tokenizedDoc
	outOfTime    bool // some candidates were left out unverified

	patronParts map[query.Filter][][]string // for each word of a widened filter, the words that it matches
	wholeNames  map[query.Filter]bool       // the patron: filters that are a visible patron's whole name
}

// run executes q. If the search is aborted, it returns only the parts of the result that are
// complete.
func (s *searcher) run(q query.Query) (res Result) {
	if s.opts.messagesOnly {
		s.snap.ignoreDetails()
	} else {
		s.addRenamedTags()
	}

	p := s.index.plan(s.snap, q, !s.opts.Related)
	s.plan = p.plan
	s.resolvePatronFilters(p)
	res.Truncated = slices.Compact(slices.Sorted(slices.Values(p.truncated)))
	res.TooLong = len(s.plan.concepts) > maxConcepts
	s.plan.concepts = s.plan.concepts[:min(len(s.plan.concepts), maxConcepts)]
	if len(s.plan.concepts)+len(s.plan.filters)+len(s.plan.excluded)+len(s.plan.phrases)+len(s.plan.anyOf) == 0 {
		return res // the query has no searchable tokens
	}

	relaxed := s.match()
	total := s.countMatches()
	exact := total > 0 && !relaxed

	var keywords []keyword
	if relaxed {
		keywords = s.keywords(q.String())
	}
	if s.opts.Related && !s.plan.hasPhrases() && (total < relatedThreshold || relaxed) {
		if exact {
			s.exact = s.sets
		}
		p.addRelated(exact)
		relaxed = s.match()

		// Similar words for all of a sentence are no better evidence than its rarest words themselves.
		if !relaxed && len(keywords) >= sentenceWords {
			relaxed = s.computeSets(true)
		}
	}

	if relaxed {
		s.trimRelaxed(keywords)
	}
	if s.snap.aborted() {
		return Result{Exact: exact}
	}

	var candidates []*roaring.Bitmap // of every kind
	for _, m := range s.sets {
		candidates = append(candidates, m.set)
		m.keepKinds(s.opts.shownKinds)
	}

	if all := s.collect(); !s.snap.aborted() {
		res.Hits, res.Next = s.page(all)
	}

	res.Exact = exact && slices.ContainsFunc(candidates, func(set *roaring.Bitmap) bool { return !set.IsEmpty() })
	if len(s.opts.Facets) > 0 && s.plan.hasPhrases() {
		s.verifyAll()
		res.Exact = res.Exact && s.mayMatchPhrases(candidates)
	}

	res.Total = s.countMatches()
	res.NameParts = s.nameParts()
	res.Relaxed = relaxed && res.Total > 0
	res.Corrected = s.corrections()
	res.Related = s.relatedWords()
	res.Facets = s.facets()
	return res
}

// collect lists the matches, scoring them only if the order requires it.
func (s *searcher) collect() (all []scoredDoc) {
	if s.opts.Order == ByDate || len(s.plan.concepts) == 0 {
		var size uint64
		for _, m := range s.sets {
			size += m.set.GetCardinality()
		}

		all = make([]scoredDoc, 0, size)
		for _, m := range s.sets {
			for it := m.set.Iterator(); it.HasNext(); {
				doc := it.Next()
				all = append(all, scoredDoc{time: m.cols.times[doc], segment: int32(m.index), doc: doc})
			}
		}
		return all
	}
	return s.scoreAll()
}

// scoreAll scores the matches.
func (s *searcher) scoreAll() (all []scoredDoc) {
	mem, _ := s.index.scratchPool.Get().(*scratch)
	if mem == nil {
		mem = &scratch{}
	}
	defer s.index.scratchPool.Put(mem)

	for _, m := range s.sets {
		all = s.snap.score(m, s.plan, mem, all)
	}

	s.boostExact(all)
	s.boostNamed(all)
	return all
}

// page returns the hits after Options.After, up to the limit, and the cursor of the next page.
func (s *searcher) page(all []scoredDoc) (hits []Hit, next string) {
	q := newResultHeap(s.snap, s.opts.Order, s.dropEarlierPages(all))
	chats := map[uint32]int{} // chat → index in hits
	var last scoredDoc

	for f := range q.drain {
		chat := s.groupOf(f)
		if !s.matchesPhrases(s.snap.segments[f.segment], f.doc) {
			continue
		}

		if i, known := chats[chat]; known {
			s.addMessage(&hits[i], f)
			continue
		}

		if len(hits) == s.opts.Limit {
			next = pageCursor{last.score, last.time, q.id(&last)}.String()
			s.addMessagesBelow(hits, q.docs, chats)
			break
		}

		h := s.hit(f)
		if chat != 0 {
			chats[chat] = len(hits)
			if h.Kind != Chat {
				h.Messages = []Hit{h}
			}
		}

		hits = append(hits, h)
		last = f
	}

	for _, h := range hits {
		slices.SortFunc(h.Messages, func(a, b Hit) int { return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.ID, b.ID)) })
	}
	return hits, next
}

// dropEarlierPages removes the documents up to Options.After, and all other documents of the chats
// that those pages showed. It does not sort, so the last page costs no more than the first.
func (s *searcher) dropEarlierPages(all []scoredDoc) []scoredDoc {
	cursor := parsePageCursor(s.opts.After)
	if cursor == nil {
		return all
	}

	order := resultHeap{snap: s.snap, order: s.opts.Order}
	var shown chatSet
	all = slices.DeleteFunc(all, func(f scoredDoc) bool {
		if order.after(&f, cursor) {
			return false
		}
		if chat := s.groupOf(f); chat != 0 && s.matchesPhrases(s.snap.segments[f.segment], f.doc) {
			shown.add(chat)
		}
		return true
	})

	return slices.DeleteFunc(all, func(f scoredDoc) bool { return shown.contains(s.groupOf(f)) })
}

// groupOf returns the chat or ticket number under which f is grouped, or 0 if it is not grouped.
func (s *searcher) groupOf(f scoredDoc) uint32 {
	if !s.opts.Group {
		return 0
	}
	return s.snap.segments[f.segment].cols.chats[f.doc]
}

// addMessagesBelow fills up the Messages of hits from documents that rank below the page.
func (s *searcher) addMessagesBelow(hits []Hit, below []scoredDoc, chats map[uint32]int) {
	needless := func(f scoredDoc) bool {
		i, known := chats[s.groupOf(f)]
		return !known || len(hits[i].Messages) >= messagesPerChat
	}
	for f := range newResultHeap(s.snap, s.opts.Order, slices.DeleteFunc(below, needless)).drain {
		if !needless(f) && s.matchesPhrases(s.snap.segments[f.segment], f.doc) {
			s.addMessage(&hits[chats[s.groupOf(f)]], f)
		}
	}
}

// addMessage adds a message to the hit of its chat.
func (s *searcher) addMessage(h *Hit, f scoredDoc) {
	if len(h.Messages) >= messagesPerChat {
		return
	}

	l := s.hit(f)
	h.Details = append(h.Details, l.Details...)
	if l.Kind != Chat {
		h.Messages = append(h.Messages, l)
	}
}

// hit loads a document and builds its excerpts.
func (s *searcher) hit(f scoredDoc) Hit {
	sg := s.snap.segments[f.segment]
	d := sg.stored(f.doc)
	a := s.index.storedAnalyzer(d)
	h := Hit{
		ID:    sg.id(f.doc),
		Kind:  d.kind,
		Chat:  uint64(sg.cols.chats[f.doc]),
		Score: f.score,
		Title: excerpt(a, s.plan.highlights, d.title, len(d.title)),
		Text:  excerpt(a, s.plan.highlights, strings.ReplaceAll(d.text, fileSeparator, "\n"), excerptSize),

		Role:    d.author.role,
		By:      d.author.account,
		Name:    d.author.name,
		Details: matchingDetails(a, s.plan.highlights, sg.withRenamedTags(f.doc, d.details)),
	}

	if f.time != 0 {
		h.Time = time.UnixMilli(f.time).UTC()
	}
	return h
}
