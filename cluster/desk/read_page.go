// SPDX-License-Identifier: Apache-2.0

package desk

import "slices"

// PageRequest requests a page of a list. From is the Before or After of another page; "" means the
// beginning of the list.
type PageRequest struct {
	From  string
	Back  bool // the page before From, instead of the one after it
	Limit int  // 0 = 50
}

// Page is a page of a list. Before and After are where the neighbouring pages start, "" at either
// end of the list. A page can be shorter than its limit although the list goes on, because only a
// limited number of records is read for it.
type Page[T any] struct {
	Rows          []T
	Before, After string
}

// maxSkipped limits how many non-matching records are read for one page.
const maxSkipped = 500

// listing is a paginated list that merges sorted ranges of a table.
type listing[T any, P recordPointer[T]] struct {
	ranges  []Range
	sortKey func(P) string // compared bytewise; descending if the ranges are Desc
	keySize int            // length of a valid sort key in bytes; 0 = any
	// after returns Range.After for resuming a range after a sort key. It may seek too early, since
	// earlier records are skipped. If nil, the range's prefix plus the sort key is used.
	after       func(run Range, sortKey string) string
	keep        func(P) bool // reports whether a record belongs to the list
	extra       []P          // additional records, from outside the ranges
	noSkipLimit bool         // ignore maxSkipped
}

// tableListing returns the list of all records of a table, sorted by key.
func tableListing[T any, P recordPointer[T]](desc bool, keep func(P) bool) *listing[T, P] {
	return &listing[T, P]{ranges: []Range{{Desc: desc}}, sortKey: func(x P) string { return string(x.key()) }, keep: keep}
}

// page reads a page of the list. A page that would start after the end of the list is the last
// page; one before the beginning is the first.
func (l *listing[T, P]) page(src ReadTx, p PageRequest) Page[P] {
	if p.Limit <= 0 {
		p.Limit = 50
	}
	if l.keySize != 0 && len(p.From) != l.keySize {
		p.From = ""
		p.Back = false
	}

	rows, next := l.read(src, p.From, p.Back, p.Limit)
	switch {
	case p.From == "" && !p.Back:
		return Page[P]{Rows: rows, After: next}
	case p.Back && next == "" && len(rows) < p.Limit:
		return l.page(src, PageRequest{Limit: p.Limit})
	case !p.Back && next == "" && len(rows) == 0:
		rows, next = l.read(src, "", true, p.Limit)
		slices.Reverse(rows)
		return Page[P]{Rows: rows, Before: next}
	}

	first := p.From
	if len(rows) > 0 && first != "" {
		first = l.sortKey(rows[0])
	}
	if p.Back {
		slices.Reverse(rows)
		return Page[P]{Rows: rows, Before: next, After: first}
	}

	return Page[P]{Rows: rows, Before: first, After: next}
}

// read returns the records after the sort key from (before it, if back is set), nearest first. next
// is the key to resume from, or "" at the end.
func (l *listing[T, P]) read(src ReadTx, from string, back bool, limit int) (out []P, next string) {
	var cursors []*rangeCursor[T, P]
	for _, run := range l.ranges {
		run.Desc = run.Desc != back
		cursors = append(cursors, &rangeCursor[T, P]{list: l, keyRange: run, last: from, batchSize: (limit+1)/len(l.ranges) + 2})
	}

	if len(l.extra) > 0 && len(cursors) > 0 {
		cursors = append(cursors, l.extraCursor(from, cursors[0].keyRange.Desc))
	}

	skipped, seen := 0, from
	for {
		var first *rangeCursor[T, P]
		for _, x := range cursors {
			x.fill(src)
			if len(x.rows) > 0 && (first == nil || x.before(l.sortKey(x.rows[0]), l.sortKey(first.rows[0]))) {
				first = x
			}
		}

		if first == nil {
			return out, ""
		}

		row := first.rows[0]
		first.rows = first.rows[1:]
		ok := l.keep == nil || l.keep(row)
		switch {
		case ok && len(out) == limit:
			return out, l.sortKey(out[limit-1])
		case ok:
			out = append(out, row)
		default:
			skipped++
		}

		seen = l.sortKey(row)
		if skipped == maxSkipped && !l.noSkipLimit {
			return out, seen
		}
	}
}

// extraCursor returns a cursor over the listing's additional records.
func (l *listing[T, P]) extraCursor(from string, desc bool) *rangeCursor[T, P] {
	x := &rangeCursor[T, P]{list: l, keyRange: Range{Desc: desc}, last: from, done: true}
	x.rows = slices.DeleteFunc(slices.Clone(l.extra), func(r P) bool { return !x.afterLast(r) })
	slices.SortFunc(x.rows, func(a, b P) int {
		if x.before(l.sortKey(a), l.sortKey(b)) {
			return -1
		}
		return 1
	})

	return x
}

// rangeCursor is a buffered cursor over one range of a listing.
type rangeCursor[T any, P recordPointer[T]] struct {
	list      *listing[T, P]
	keyRange  Range
	rows      []P
	last      string // sort key of the last record read
	batchSize int    // how many records to read next
	done      bool
}

// before reports whether sort key a precedes b in the cursor's direction.
func (x *rangeCursor[T, P]) before(a, b string) bool {
	return (x.keyRange.Desc && a > b) || (!x.keyRange.Desc && a < b)
}

// afterLast reports whether a record comes after the last one that was read.
func (x *rangeCursor[T, P]) afterLast(r P) bool {
	return x.last == "" || x.before(x.last, x.list.sortKey(r))
}

// fill reads more records if none are left.
func (x *rangeCursor[T, P]) fill(src ReadTx) {
	for len(x.rows) == 0 && !x.done {
		if x.last != "" {
			x.keyRange.After = x.keyRange.Prefix + x.last
			if x.list.after != nil {
				x.keyRange.After = x.list.after(x.keyRange, x.last)
			}
		}

		x.keyRange.Limit = x.batchSize
		found := scan[T, P](src, x.keyRange)
		x.done = len(found) < x.batchSize
		x.batchSize *= 2
		x.rows = slices.DeleteFunc(found, func(r P) bool { return !x.afterLast(r) })
		if len(x.rows) > 0 {
			x.last = x.list.sortKey(x.rows[len(x.rows)-1])
		}
	}
}
