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
type listing[T any, P pointer[T]] struct {
	runs  []Range
	place func(P) string // compared bytewise; descending if the ranges are Desc
	size  int            // length of a valid sort key in bytes; 0 = any
	// after returns Range.After for resuming a range after a sort key. It may seek too early, since
	// earlier records are skipped. If nil, the range's prefix plus the sort key is used.
	after func(run Range, sortKey string) string
	keep  func(P) bool // reports whether a record belongs to the list
	more  []P          // additional records, from outside the ranges
	whole bool         // ignore maxSkipped
}

// table returns the list of all records of a table, sorted by key.
func table[T any, P pointer[T]](desc bool, keep func(P) bool) *listing[T, P] {
	return &listing[T, P]{runs: []Range{{Desc: desc}}, place: func(x P) string { return string(x.key()) }, keep: keep}
}

// part reads a page of the list. A page that would start after the end of the list is the last
// page; one before the beginning is the first.
func (l *listing[T, P]) part(src Source, p PageRequest) Page[P] {
	if p.Limit <= 0 {
		p.Limit = 50
	}
	if l.size != 0 && len(p.From) != l.size {
		p.From = ""
		p.Back = false
	}

	rows, next := l.read(src, p.From, p.Back, p.Limit)
	switch {
	case p.From == "" && !p.Back:
		return Page[P]{Rows: rows, After: next}
	case p.Back && next == "" && len(rows) < p.Limit:
		return l.part(src, PageRequest{Limit: p.Limit})
	case !p.Back && next == "" && len(rows) == 0:
		rows, next = l.read(src, "", true, p.Limit)
		slices.Reverse(rows)
		return Page[P]{Rows: rows, Before: next}
	}

	first := p.From
	if len(rows) > 0 && first != "" {
		first = l.place(rows[0])
	}
	if p.Back {
		slices.Reverse(rows)
		return Page[P]{Rows: rows, Before: next, After: first}
	}

	return Page[P]{Rows: rows, Before: first, After: next}
}

// read returns the records after the sort key from (before it, if back is set), nearest first. next
// is the key to resume from, or "" at the end.
func (l *listing[T, P]) read(src Source, from string, back bool, limit int) (out []P, next string) {
	var cursors []*stretch[T, P]
	for _, run := range l.runs {
		run.Desc = run.Desc != back
		cursors = append(cursors, &stretch[T, P]{list: l, run: run, last: from, size: (limit+1)/len(l.runs) + 2})
	}

	if len(l.more) > 0 && len(cursors) > 0 {
		cursors = append(cursors, l.others(from, cursors[0].run.Desc))
	}

	skipped, seen := 0, from
	for {
		var first *stretch[T, P]
		for _, x := range cursors {
			x.fill(src)
			if len(x.rows) > 0 && (first == nil || x.before(l.place(x.rows[0]), l.place(first.rows[0]))) {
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
			return out, l.place(out[limit-1])
		case ok:
			out = append(out, row)
		default:
			skipped++
		}

		seen = l.place(row)
		if skipped == maxSkipped && !l.whole {
			return out, seen
		}
	}
}

// others returns a cursor over the listing's additional records.
func (l *listing[T, P]) others(from string, desc bool) *stretch[T, P] {
	x := &stretch[T, P]{list: l, run: Range{Desc: desc}, last: from, done: true}
	x.rows = slices.DeleteFunc(slices.Clone(l.more), func(r P) bool { return !x.beyond(r) })
	slices.SortFunc(x.rows, func(a, b P) int {
		if x.before(l.place(a), l.place(b)) {
			return -1
		}
		return 1
	})

	return x
}

// stretch is a buffered cursor over one range of a listing.
type stretch[T any, P pointer[T]] struct {
	list *listing[T, P]
	run  Range
	rows []P
	last string // sort key of the last record read
	size int    // how many records to read next
	done bool
}

// before reports whether sort key a precedes b in the cursor's direction.
func (x *stretch[T, P]) before(a, b string) bool {
	return (x.run.Desc && a > b) || (!x.run.Desc && a < b)
}

// beyond reports whether a record comes after the last one that was read.
func (x *stretch[T, P]) beyond(r P) bool { return x.last == "" || x.before(x.last, x.list.place(r)) }

// fill reads more records if none are left.
func (x *stretch[T, P]) fill(src Source) {
	for len(x.rows) == 0 && !x.done {
		if x.last != "" {
			x.run.After = x.run.Prefix + x.last
			if x.list.after != nil {
				x.run.After = x.list.after(x.run, x.last)
			}
		}

		x.run.Limit = x.size
		found := scan[T, P](src, x.run)
		x.done = len(found) < x.size
		x.size *= 2
		x.rows = slices.DeleteFunc(found, func(r P) bool { return !x.beyond(r) })
		if len(x.rows) > 0 {
			x.last = x.list.place(x.rows[len(x.rows)-1])
		}
	}
}
