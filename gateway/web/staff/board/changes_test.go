// SPDX-License-Identifier: Apache-2.0

//go:build !quick

package board

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// Applying the patch from diffList reproduces the new list after random inserts, deletions, edits and
// moves.
func TestPatches(t *testing.T) {
	rnd := rand.New(rand.NewPCG(1, 2))
	key := func(d *department) string { return d.ID }
	draw := func() (out []*department) {
		for _, n := range rnd.Perm(8)[:rnd.IntN(9)] {
			out = append(out, &department{ID: string(rune('a' + n)), Waiting: rnd.IntN(2)})
		}
		if rnd.IntN(4) > 0 { // most lists keep their order
			slices.SortFunc(out, func(a, b *department) int { return int(a.ID[0]) - int(b.ID[0]) })
		}
		return out
	}

	list := draw()
	for range 2000 {
		next := draw()
		p := diffList(list, next, key)
		if p == nil {
			p = &patch[string, *department]{}
		}

		got := slices.DeleteFunc(slices.Clone(list), func(d *department) bool {
			return slices.Contains(p.Gone, d.ID) || slices.ContainsFunc(p.Put, func(x indexedRow[*department]) bool { return x.Row.ID == d.ID })
		})

		for _, x := range p.Put {
			got = slices.Insert(got, x.At, x.Row)
		}

		if diff := cmp.Diff(next, got); len(next)+len(got) > 0 && diff != "" {
			t.Fatalf("%+v (-want +got):\n%s", p, diff)
		}
		list = next
	}
}

// A diff contains only changed rows, and is nil if only the time has changed.
func TestDiffOmitsUnchangedRows(t *testing.T) {
	one := &row{Chat: 1}
	two := &row{Chat: 2}
	three := &row{Chat: 3}
	old := &board{summary: summary{Now: 1}, Waiting: []*row{one, two, three}}
	same := *old
	same.Now, same.Waiting = 2, []*row{{Chat: 1}, two, three}
	if c := diffBoards(old, &same); c != nil {
		t.Errorf("diff of equal boards = %+v, want nil", c)
	}

	next := same
	next.Waiting, next.Mine = []*row{one, {Chat: 3, Text: "Hello?"}}, []*row{{Chat: 2, Owner: "Ana"}}
	want := &boardChanges{
		summary: next.summary,
		Waiting: &patch[uint64, *row]{Gone: []uint64{2}, Put: []indexedRow[*row]{{1, next.Waiting[1]}}},
		Mine:    &patch[uint64, *row]{Put: []indexedRow[*row]{{0, next.Mine[0]}}},
	}

	if diff := cmp.Diff(want, diffBoards(old, &next), cmp.AllowUnexported(boardChanges{}, summary{}, selfStatus{})); diff != "" {
		t.Errorf("changes (-want +got):\n%s", diff)
	}

	counted := same
	counted.Missed = 1
	if c := diffBoards(old, &counted); c == nil || c.Missed != 1 || c.Waiting != nil {
		t.Errorf("diff after a missed chat = %+v, want only the new count", c)
	}
}
