// SPDX-License-Identifier: Apache-2.0

package search

import (
	"container/heap"
	"encoding/base64"
	"encoding/binary"
	"math"
)

// Order is the order of results.
type Order uint8

// Sort orders. Ties are broken by time and then by ID, both descending.
const (
	ByRelevance Order = iota
	ByDate
)

// resultHeap yields documents in result order, sorting only as many as are consumed.
type resultHeap struct {
	snap  *snapshot
	order Order
	docs  []scoredDoc
}

func newResultHeap(r *snapshot, order Order, all []scoredDoc) *resultHeap {
	q := &resultHeap{r, order, all}
	heap.Init(q)
	return q
}

func (h *resultHeap) Len() int           { return len(h.docs) }
func (h *resultHeap) Less(i, j int) bool { return h.before(&h.docs[i], &h.docs[j]) }
func (h *resultHeap) Swap(i, j int)      { h.docs[i], h.docs[j] = h.docs[j], h.docs[i] }
func (h *resultHeap) Push(x any)         { h.docs = append(h.docs, x.(scoredDoc)) }

// Pop implements heap.Interface.
func (h *resultHeap) Pop() any {
	last := h.docs[len(h.docs)-1]
	h.docs = h.docs[:len(h.docs)-1]
	return last
}

// drain pops and yields the documents in order.
func (h *resultHeap) drain(yield func(scoredDoc) bool) {
	for len(h.docs) > 0 {
		f := h.docs[0]
		last := len(h.docs) - 1
		h.docs[0] = h.docs[last]
		h.docs = h.docs[:last] // heap.Pop would allocate
		heap.Fix(h, 0)
		if !yield(f) {
			return
		}
	}
}

func (h *resultHeap) before(a, b *scoredDoc) bool {
	if h.order == ByRelevance && a.score != b.score {
		return a.score > b.score
	}
	if a.time != b.time {
		return a.time > b.time
	}
	return h.id(a) > h.id(b)
}

func (h *resultHeap) id(f *scoredDoc) string { return h.snap.segments[f.segment].id(f.doc) }

// after reports whether f sorts after the cursor.
func (h *resultHeap) after(f *scoredDoc, c *pageCursor) bool {
	if h.order == ByRelevance && f.score != c.score {
		return f.score < c.score
	}
	if f.time != c.time {
		return f.time < c.time
	}
	return h.id(f) < c.id
}

// pageCursor is the sort key of the last document on a page. Unlike an offset, it stays valid when
// documents are added.
type pageCursor struct {
	score float64
	time  int64
	id    string
}

// String encodes the cursor as an opaque token.
func (c pageCursor) String() string {
	b := binary.BigEndian.AppendUint64(nil, math.Float64bits(c.score))
	b = binary.BigEndian.AppendUint64(b, uint64(c.time))
	return base64.RawURLEncoding.EncodeToString(append(b, c.id...))
}

// parsePageCursor decodes a token from String. It returns nil, meaning the first page, if s is
// invalid.
func parsePageCursor(s string) *pageCursor {
	b, err := base64.RawURLEncoding.DecodeString(s)
	if err != nil || len(b) < 16 || len(b) > 16+maxIDLength {
		return nil
	}

	c := pageCursor{
		score: math.Float64frombits(binary.BigEndian.Uint64(b)),
		time:  int64(binary.BigEndian.Uint64(b[8:])),
		id:    string(b[16:]),
	}
	if math.IsNaN(c.score) {
		return nil
	}
	return &c
}
