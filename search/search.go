// SPDX-License-Identifier: Apache-2.0

package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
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
	err := x.view(inner, func(r *reading) { res = (&searching{x: x, r: r, opts: opts}).run(q) })
	if ctx.Err() == nil && inner.Err() != nil && errors.Is(err, inner.Err()) {
		err, res.Partial = nil, true
	}
	if err != nil {
		return Result{}, fmt.Errorf("search: %w", err)
	}
	return res, nil
}

// searching is a running search.
type searching struct {
	x     *Index
	r     *reading
	opts  Options
	plan  *plan
	sets  []*matches
	exact []*matches // the same before related words were added, if there were any
	sure  bool       // phrases have been looked for in all documents
}

// run returns as much of the result as is certain when the reading is over.
func (s *searching) run(q query.Query) (res Result) {
	p := s.x.plan(s.r, q)
	s.plan = p.plan
	s.plan.concepts = s.plan.concepts[:min(len(s.plan.concepts), maxConcepts)]
	if len(s.plan.concepts)+len(s.plan.filters)+len(s.plan.not)+len(s.plan.phrases) == 0 {
		return res // nothing, or words without a letter of any script
	}
	relaxed := s.match()
	total := s.countMatches()
	exact := total > 0 && !relaxed
	if s.opts.Related && len(s.plan.phrases) == 0 && (total < fewMatches || relaxed) {
		if exact {
			s.exact = s.sets
		}
		p.addRelated()
		relaxed = s.match()
	}
	if relaxed {
		s.keepClose()
	}
	if len(s.opts.Facets) > 0 && len(s.plan.phrases) > 0 {
		s.verifyAll()
	}
	if s.r.over() {
		return Result{Exact: exact}
	}
	res.Total = s.countMatches()
	res.Exact, res.Relaxed = exact && res.Total > 0, relaxed && res.Total > 0
	res.Corrected, res.Related, res.Facets = s.corrected(), s.related(), s.facets()
	if all := s.rank(); !s.r.over() {
		res.Hits, res.Next = s.page(all)
	}
	return res
}

// What is shown where nothing has all the words: documents with half of them at least, that score half of the best one at least, and
// no more than these.
const maxClose = 20

// keepClose reduces the matches to those.
func (s *searching) keepClose() {
	all := slices.DeleteFunc(s.scored(), func(f found) bool { return 2*int(f.matched) < len(s.plan.concepts) })
	slices.SortFunc(all, func(a, b found) int { return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(b.time, a.time)) })
	for _, m := range s.sets {
		m.set, m.narrowed = roaring.New(), true
	}
	for _, f := range all[:min(len(all), maxClose)] {
		if 2*f.score >= all[0].score {
			s.sets[f.at].set.Add(f.doc)
		}
	}
}

// rank scores the matches, or only lists them if the order is by date.
func (s *searching) rank() (all []found) {
	if s.opts.Order == ByDate || len(s.plan.concepts) == 0 {
		for _, m := range s.sets {
			all = slices.Grow(all, int(m.set.GetCardinality()))
			for it := m.set.Iterator(); it.HasNext(); {
				doc := it.Next()
				all = append(all, found{time: m.cols.times[doc], at: int32(m.at), doc: doc})
			}
		}
		return all
	}
	return s.scored()
}

// scored scores the matches.
func (s *searching) scored() (all []found) {
	mem, _ := s.x.memory.Get().(*scratch)
	if mem == nil {
		mem = &scratch{}
	}
	defer s.x.memory.Put(mem)
	for _, m := range s.sets {
		all = s.r.score(m, s.plan, mem, all)
	}
	s.putExactFirst(all)
	return all
}

// page takes documents off the queue until the page is full, and returns them with the cursor of the next page.
func (s *searching) page(all []found) (hits []Hit, next string) {
	q := newQueue(s.r, s.opts.Order, all)
	from := readPlace(s.opts.After)
	chats := map[uint32]int{} // their place among the hits; -1 on an earlier page
	var last found
	for f := range q.drain {
		chat := s.groupOf(f)
		past := from == nil || q.after(&f, from)
		if !past && chat == 0 || !s.verified(s.r.segs[f.at], f.doc) {
			continue
		}
		if i, known := chats[chat]; known {
			if i >= 0 {
				s.addLine(&hits[i], f)
			}
			continue
		}
		if !past {
			chats[chat] = -1
			continue
		}
		if len(hits) == s.opts.Limit {
			next = place{last.score, last.time, q.id(&last)}.String()
			s.addLinesBelow(hits, q.all, chats)
			break
		}
		h := s.hit(f)
		if chat != 0 {
			chats[chat] = len(hits)
			if h.Kind != Chat {
				h.Lines = []Hit{h}
			}
		}
		hits, last = append(hits, h), f
	}
	for _, h := range hits {
		slices.SortFunc(h.Lines, func(a, b Hit) int { return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.ID, b.ID)) })
	}
	return hits, next
}

// groupOf returns the chat whose documents make one hit with this one; 0 if it stands alone.
func (s *searching) groupOf(f found) uint32 {
	if !s.opts.Group {
		return 0
	}
	return s.r.segs[f.at].cols.chats[f.doc]
}

// addLinesBelow finds further lines of the page's chats among the documents that rank below.
func (s *searching) addLinesBelow(hits []Hit, below []found, chats map[uint32]int) {
	needless := func(f found) bool {
		i, known := chats[s.groupOf(f)]
		return !known || i < 0 || len(hits[i].Lines) >= linesPerChat
	}
	for f := range newQueue(s.r, s.opts.Order, slices.DeleteFunc(below, needless)).drain {
		if !needless(f) && s.verified(s.r.segs[f.at], f.doc) {
			s.addLine(&hits[chats[s.groupOf(f)]], f)
		}
	}
}

// addLine adds a line to the hit of its chat.
func (s *searching) addLine(h *Hit, f found) {
	if len(h.Lines) >= linesPerChat {
		return
	}
	if l := s.hit(f); l.Kind != Chat {
		h.Lines = append(h.Lines, l)
	}
}

// hit loads what is shown of a document.
func (s *searching) hit(f found) Hit {
	sg := s.r.segs[f.at]
	d := sg.stored(f.doc)
	h := Hit{
		ID: sg.id(f.doc), Kind: d.kind, Chat: uint64(sg.cols.chats[f.doc]), Score: f.score,
		Title: excerpt(s.x.langs, s.plan.words, d.title, len(d.title)), Text: excerpt(s.x.langs, s.plan.words, d.text, excerptSize),
	}
	if f.time != 0 {
		h.Time = time.UnixMilli(f.time).UTC()
	}
	return h
}
