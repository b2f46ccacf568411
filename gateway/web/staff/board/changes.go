// SPDX-License-Identifier: Apache-2.0

package board

import "slices"

// boardChanges is the diff between the board last sent to a page and the current one.
type boardChanges struct {
	summary
	Waiting     *patch[uint64, *row]        `json:"waiting,omitempty"`
	Mine        *patch[uint64, *row]        `json:"mine,omitempty"`
	Offered     *patch[uint64, *row]        `json:"offered,omitempty"`
	Others      *patch[uint64, *row]        `json:"others,omitempty"`
	ToTag       *patch[uint64, *row]        `json:"to_tag,omitempty"`
	Colleagues  *patch[string, *colleague]  `json:"colleagues,omitempty"`
	Departments *patch[string, *department] `json:"departments,omitempty"`
}

// patch is the diff of one list. To apply it, remove the rows named in Gone and Put, then insert
// the rows of Put at their indexes, in order.
type patch[K comparable, T any] struct {
	Gone []K             `json:"gone,omitempty"`
	Put  []indexedRow[T] `json:"put,omitempty"`
}

// indexedRow is a row with its zero-based index in the list.
type indexedRow[T any] struct {
	At  int `json:"at"`
	Row T   `json:"row"`
}

// diffBoards returns the changes from old to b, or nil if only the time differs.
func diffBoards(old, b *board) *boardChanges {
	chat := func(r *row) uint64 { return r.Chat }
	c := &boardChanges{
		summary:     b.summary,
		Waiting:     diffList(old.Waiting, b.Waiting, chat),
		Mine:        diffList(old.Mine, b.Mine, chat),
		Offered:     diffList(old.Offered, b.Offered, chat),
		Others:      diffList(old.Others, b.Others, chat),
		ToTag:       diffList(old.ToTag, b.ToTag, chat),
		Colleagues:  diffList(old.Colleagues, b.Colleagues, func(c *colleague) string { return c.Account }),
		Departments: diffList(old.Departments, b.Departments, func(d *department) string { return d.ID }),
	}

	before := old.summary
	before.Now = b.Now
	if *c == (boardChanges{summary: before}) {
		return nil
	}
	return c
}

// diffList returns the patch that turns old into list, or nil if they are equal.
func diffList[K, T comparable](old, list []*T, key func(*T) K) *patch[K, *T] {
	same := func(a, b *T) bool { return a == b || *a == *b }
	if slices.EqualFunc(old, list, same) {
		return nil
	}

	oldIndex := make(map[K]int, len(old))
	for i, x := range old {
		oldIndex[key(x)] = i
	}

	p := &patch[K, *T]{}
	last := -1 // old index of the last unchanged row
	for at, x := range list {
		i, had := oldIndex[key(x)]
		delete(oldIndex, key(x))
		if had && i > last && same(old[i], x) {
			last = i
		} else {
			p.Put = append(p.Put, indexedRow[*T]{at, x})
		}
	}

	for _, x := range old {
		if _, gone := oldIndex[key(x)]; gone {
			p.Gone = append(p.Gone, key(x))
		}
	}
	return p
}
