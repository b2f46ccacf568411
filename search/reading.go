// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"fmt"
	"iter"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"
	"github.com/blevesearch/bleve/v2/index/scorch"
	segment "github.com/blevesearch/scorch_segment_api/v2"
)

// reading is a consistent view of the index for one search. Like a bufio.Scanner, it keeps its first error: what can't be read counts as
// empty, and view returns the error.
type reading struct {
	ctx   context.Context
	snaps []*scorch.IndexSnapshot
	segs  []*seg
	stats [nFields]fieldStat
	most  int64 // documents that have the field that most have
	err   error
}

// seg is a segment of a part, with what the search has looked up in it.
type seg struct {
	r     *reading
	at    int // its place among the segments
	part  *part
	data  segment.Segment
	gone  *roaring.Bitmap
	cols  *columns
	dicts map[string]segment.TermDictionary
}

// view calls a function with a consistent view of the index. After an error, what that has found is incomplete.
func (x *Index) view(ctx context.Context, f func(*reading)) error {
	e := x.generation()
	e.use.RLock()
	defer e.use.RUnlock()
	if e.closed.Load() { // shut, or swapped away meanwhile
		if e == x.generation() {
			return ErrClosed
		}
		return x.view(ctx, f)
	}
	r := &reading{ctx: ctx}
	for _, p := range e.all() {
		r.add(p)
	}
	for _, st := range r.stats {
		r.most = max(r.most, st.docs)
	}
	f(r)
	for _, s := range r.snaps {
		r.failed(s.Close())
	}
	return r.err
}

func (r *reading) add(p *part) {
	snap, err := p.snapshot()
	if r.failed(err) {
		return
	}
	r.snaps = append(r.snaps, snap)
	for _, from := range snap.Segments() {
		s := &seg{r: r, at: len(r.segs), part: p, data: from.Segment(), gone: from.Deleted(), dicts: map[string]segment.TermDictionary{}}
		s.cols = s.columns(from.Id())
		for f, st := range p.stats(s.cols, s.gone) {
			r.stats[f].add(st, 1)
		}
		r.segs = append(r.segs, s)
	}
	p.forget(snap.Segments())
}

// failed reports whether there is an error, and keeps it if it is the first.
func (r *reading) failed(err error) bool {
	if err != nil && r.err == nil {
		r.err = fmt.Errorf("read the search index: %w", err)
	}
	return err != nil
}

// over reports whether to give up: something has failed, or the time is up.
func (r *reading) over() bool { return r.failed(r.ctx.Err()) || r.err != nil }

// dictionary returns the terms of a field, or nil if they can't be read.
func (s *seg) dictionary(field string) segment.TermDictionary {
	if s.dicts[field] == nil {
		if d, err := s.data.Dictionary(field); !s.r.failed(err) {
			s.dicts[field] = d
		}
	}
	return s.dicts[field]
}

// list returns the postings of a term in the documents that exist, or nil if there are none.
func (s *seg) list(field, term string) segment.PostingsList { return s.listExcept(field, term, s.gone) }

func (s *seg) listExcept(field, term string, docs *roaring.Bitmap) segment.PostingsList {
	d := s.dictionary(field)
	if d == nil {
		return nil
	}
	l, err := d.PostingsList([]byte(term), docs, nil)
	if s.r.failed(err) || l.Count() == 0 {
		return nil
	}
	return l
}

// terms iterates over the terms of a field that begin with a prefix, those of deleted documents too.
func (s *seg) terms(field, prefix string) iter.Seq[string] {
	return func(yield func(string) bool) {
		d := s.dictionary(field)
		if d == nil {
			return
		}
		iterator := d.AutomatonIterator
		if quick, ok := d.(uncounted); ok {
			iterator = quick.AutomatonIteratorOmitCount
		}
		for it := iterator(nil, []byte(prefix), nil); ; {
			e, err := it.Next()
			if s.r.failed(err) || e == nil || !strings.HasPrefix(e.Term, prefix) || !yield(e.Term) {
				return
			}
		}
	}
}

// uncounted is a dictionary that can list its terms without counting the documents of each, which takes ten times as long.
type uncounted interface {
	AutomatonIteratorOmitCount(a segment.Automaton, from, to []byte) segment.DictionaryIterator
}

// bits returns the documents of a postings list, which may be nil. The caller may not change them.
func bits(l segment.PostingsList) *roaring.Bitmap {
	if l == nil {
		return roaring.New()
	}
	it, ok := l.Iterator(false, false, false, nil).(segment.OptimizablePostingsIterator)
	if !ok {
		return roaring.New()
	}
	if doc, one := it.DocNum1Hit(); one {
		return roaring.BitmapOf(uint32(doc))
	}
	if b := it.ActualBitmap(); b != nil {
		return b
	}
	return roaring.New()
}

// live returns all documents of a segment without its tombstone.
func (s *seg) live() *roaring.Bitmap {
	b := roaring.New()
	b.AddRange(0, s.data.Count())
	if s.gone != nil {
		b.AndNot(s.gone)
	}
	b.AndNot(s.named(tombstone))
	return b
}

// named returns the documents with an ID, deleted ones too.
func (s *seg) named(id string) *roaring.Bitmap {
	b, err := s.data.DocNumbers([]string{id})
	if s.r.failed(err) {
		return roaring.New()
	}
	return b
}

// having returns the documents that have one of some values of a key. The caller may not change them.
func (s *seg) having(key string, values ...string) *roaring.Bitmap {
	sets := make([]*roaring.Bitmap, len(values))
	for i, v := range values {
		sets[i] = bits(s.list(keyField, keyTerm(key, v)))
	}
	return union(sets)
}

// union returns the documents of any of some sets, without copying a single one.
func union(sets []*roaring.Bitmap) *roaring.Bitmap {
	if len(sets) == 1 {
		return sets[0]
	}
	return roaring.FastOr(sets...)
}

// completions counts the documents of the terms of a field that begin with a prefix, until there are so many terms.
func (r *reading) completions(field, prefix string, counts map[string]uint64, most int) {
	for _, snap := range r.snaps {
		dict, err := snap.FieldDictPrefix(field, []byte(prefix))
		if r.failed(err) {
			return
		}
		for {
			e, err := dict.Next()
			if r.failed(err) || e == nil {
				break
			}
			if counts[e.Term] += e.Count; len(counts) >= most {
				break
			}
		}
		if r.failed(dict.Close()) || r.over() {
			return
		}
	}
}

// stored loads what a result shows about a document.
func (s *seg) stored(doc uint32) (out stored) {
	s.r.failed(s.data.VisitStoredFields(uint64(doc), func(field string, _ byte, value []byte, _ []uint64) bool {
		if field == storedField {
			out = unpack(value)
		}
		return true
	}))
	return out
}

// id returns the ID of a document.
func (s *seg) id(doc uint32) string {
	b, err := s.data.DocID(uint64(doc))
	s.r.failed(err)
	return string(b)
}
