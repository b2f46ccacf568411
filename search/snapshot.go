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

// snapshot is a consistent view of all shards for one search. Errors are sticky, as in
// bufio.Scanner: a failed read yields empty data, and view returns the first error.
type snapshot struct {
	ctx      context.Context
	shards   []*scorch.IndexSnapshot
	segments []*segmentReader
	stats    [nFields]fieldStat
	docCount int64 // highest document count of any field; the N in IDF
	err      error

	renamedTags []*renamedTag // for Index.Search; see addRenamedTags
}

// segmentReader reads one segment of a snapshot and caches its dictionaries.
type segmentReader struct {
	snap    *snapshot
	index   int // position in snapshot.segments
	shard   *shard
	data    segment.Segment
	deleted *roaring.Bitmap
	cols    *columns
	dicts   map[string]segment.TermDictionary
}

// view calls f with a snapshot of the index. If it returns an error, f may have seen incomplete
// data.
func (x *Index) view(ctx context.Context, f func(*snapshot)) error {
	g := x.generation()
	g.closeMu.RLock()
	defer g.closeMu.RUnlock()

	if g.closed.Load() { // closed, or replaced by a concurrent Rebuild
		if g == x.generation() {
			return ErrClosed
		}
		return x.view(ctx, f)
	}

	snap := &snapshot{ctx: ctx}
	for _, sh := range g.allShards() {
		snap.add(sh)
	}

	for _, st := range snap.stats {
		snap.docCount = max(snap.docCount, st.docs)
	}

	f(snap)
	for _, s := range snap.shards {
		snap.recordErr(s.Close())
	}
	return snap.err
}

func (sn *snapshot) add(sh *shard) {
	snap, err := sh.snapshot()
	if sn.recordErr(err) {
		return
	}

	sn.shards = append(sn.shards, snap)
	for _, from := range snap.Segments() {
		s := &segmentReader{
			snap:    sn,
			index:   len(sn.segments),
			shard:   sh,
			data:    from.Segment(),
			deleted: from.Deleted(),
			dicts:   map[string]segment.TermDictionary{},
		}

		s.cols = s.columns(from.Id())
		for f, st := range sh.liveStats(s.cols, s.deleted) {
			sn.stats[f].add(st, 1)
		}
		sn.segments = append(sn.segments, s)
	}

	sh.evictColumns(snap.Segments())
}

// recordErr stores err if it is the first error, and reports whether it is non-nil.
func (sn *snapshot) recordErr(err error) bool {
	if err != nil && sn.err == nil {
		sn.err = fmt.Errorf("read the search index: %w", err)
	}
	return err != nil
}

// aborted reports whether a read has failed or the context is done.
func (sn *snapshot) aborted() bool { return sn.recordErr(sn.ctx.Err()) || sn.err != nil }

// dictionary returns the terms of a field, or nil if they can't be read.
func (s *segmentReader) dictionary(field string) segment.TermDictionary {
	if s.dicts[field] == nil {
		if d, err := s.data.Dictionary(field); !s.snap.recordErr(err) {
			s.dicts[field] = d
		}
	}
	return s.dicts[field]
}

// postings returns a term's postings without deleted documents, or nil if there are none.
func (s *segmentReader) postings(field, term string) segment.PostingsList {
	return s.postingsExcept(field, term, s.deleted)
}

func (s *segmentReader) postingsExcept(field, term string, docs *roaring.Bitmap) segment.PostingsList {
	d := s.dictionary(field)
	if d == nil {
		return nil
	}

	l, err := d.PostingsList([]byte(term), docs, nil)
	if s.snap.recordErr(err) || l.Count() == 0 {
		return nil
	}
	return l
}

// terms yields the terms of a field that start with prefix, including those of deleted documents.
func (s *segmentReader) terms(field, prefix string) iter.Seq[string] {
	return func(yield func(string) bool) {
		d := s.dictionary(field)
		if d == nil {
			return
		}

		iterator := d.AutomatonIterator
		if quick, ok := d.(omitCountDictionary); ok {
			iterator = quick.AutomatonIteratorOmitCount
		}

		for it := iterator(nil, []byte(prefix), nil); ; {
			e, err := it.Next()
			if s.snap.recordErr(err) || e == nil || !strings.HasPrefix(e.Term, prefix) || !yield(e.Term) {
				return
			}
		}
	}
}

// omitCountDictionary can list its terms without document counts, which is ten times faster.
type omitCountDictionary interface {
	AutomatonIteratorOmitCount(a segment.Automaton, from, to []byte) segment.DictionaryIterator
}

// bitmapOf returns the documents of a postings list, which may be nil. The caller must not modify
// the result.
func bitmapOf(l segment.PostingsList) *roaring.Bitmap {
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

// liveDocs returns all documents except deleted ones and the tombstone.
func (s *segmentReader) liveDocs() *roaring.Bitmap {
	b := roaring.New()
	b.AddRange(0, s.data.Count())
	if s.deleted != nil {
		b.AndNot(s.deleted)
	}
	b.AndNot(s.docsWithID(tombstone))
	return b
}

// docsWithID returns the documents with the given ID, including deleted ones.
func (s *segmentReader) docsWithID(id string) *roaring.Bitmap {
	b, err := s.data.DocNumbers([]string{id})
	if s.snap.recordErr(err) {
		return roaring.New()
	}
	return b
}

// docsWithValue returns the documents that have any of the values for a filter key. The caller must
// not modify the result.
func (s *segmentReader) docsWithValue(key string, values ...string) *roaring.Bitmap {
	sets := make([]*roaring.Bitmap, len(values))
	for i, v := range values {
		sets[i] = bitmapOf(s.postings(keyField, keyTerm(key, v)))
	}
	return union(sets)
}

// union returns the union of sets. A single set is returned without copying.
func union(sets []*roaring.Bitmap) *roaring.Bitmap {
	if len(sets) == 1 {
		return sets[0]
	}
	return roaring.FastOr(sets...)
}

// countCompletions adds to counts the document frequency of each term of field that starts with
// prefix. It stops scanning a shard once counts has limit entries.
func (sn *snapshot) countCompletions(field, prefix string, counts map[string]uint64, limit int) {
	for _, snap := range sn.shards {
		dict, err := snap.FieldDictPrefix(field, []byte(prefix))
		if sn.recordErr(err) {
			return
		}

		for {
			e, err := dict.Next()
			if sn.recordErr(err) || e == nil {
				break
			}
			counts[e.Term] += e.Count
			if len(counts) >= limit {
				break
			}
		}

		if sn.recordErr(dict.Close()) || sn.aborted() {
			return
		}
	}
}

// stored loads a document's stored fields.
func (s *segmentReader) stored(doc uint32) (out storedDoc) {
	s.snap.recordErr(s.data.VisitStoredFields(uint64(doc), func(field string, _ byte, value []byte, _ []uint64) bool {
		if field == storedField {
			out = unpack(value)
		}
		return true
	}))
	return out
}

// id returns the ID of a document.
func (s *segmentReader) id(doc uint32) string {
	b, err := s.data.DocID(uint64(doc))
	s.snap.recordErr(err)
	return string(b)
}
