// SPDX-License-Identifier: Apache-2.0

package search

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// similarDocs returns documents that each differ from the first in one value that a converter's
// caches depend on.
func similarDocs() (docs []Doc) {
	for i, change := range []func(*Doc){
		func(*Doc) {},
		func(*Doc) {},
		func(d *Doc) { d.Kind = Entry },
		func(d *Doc) { d.Dept = "law" },
		func(d *Doc) { d.Role = "law" },
		func(d *Doc) { d.Staff = []string{"law"} },
		func(d *Doc) { d.Patron = []string{"law"} },
		func(d *Doc) { d.Tags = []string{"law"} },
		func(d *Doc) { d.Tags = []string{"la", "w"} },
		func(d *Doc) { d.Has = []string{"law"} },
		func(d *Doc) { d.Is = []string{"law"} },
		func(d *Doc) { d.keys = []string{"law"} },
		func(d *Doc) { d.Rating = 4 },
		func(d *Doc) { d.Unread = true },
		func(d *Doc) { d.hint.patronText = "Wo ist das Buch, und wann ist es da?" },
		func(d *Doc) { d.hint.patronText = "Je ne trouve pas le livre que vous avez" },
		func(d *Doc) { d.hint.locale = "es" },
		func(d *Doc) { d.Text = "donde estan los libros que renovarian" },
		func(d *Doc) { d.Text = "donde estan los libros que renovarían" },
		func(d *Doc) { d.Text = "renovaciones 图书馆 مكتبة renovaciones" },
		func(d *Doc) { d.Title = "renovaciones" },
	} {
		d := line(fmt.Sprint("l", i), "renovaciones")
		change(&d)
		docs = append(docs, d)
	}
	return docs
}

// frequencies returns the frequency of every term in the index, by "ID field:term".
func (x *testIndex) frequencies() map[string]uint64 {
	x.t.Helper()
	all := map[string]uint64{}
	err := x.view(x.t.Context(), func(snap *snapshot) {
		for _, s := range snap.segments {
			for _, field := range s.data.Fields() {
				for term := range s.terms(field, "") {
					it := s.postings(field, term).Iterator(true, true, false, nil)
					for p, _ := it.Next(); p != nil; p, _ = it.Next() {
						all[s.id(uint32(p.Number()))+" "+field+":"+term] = p.Frequency()
					}
				}
			}
		}
	})
	if err != nil {
		x.t.Fatal(err)
	}
	return all
}

func TestBatchGivesSameTermsAsSingleDocuments(t *testing.T) {
	languages := []string{"en", "de", "es", "fr"}
	batched := open(t, languages...)
	single := open(t, languages...)

	// Concurrent indexes let the race detector see a write to a shared frequency.
	var wg sync.WaitGroup
	wg.Go(func() {
		if err := batched.Change(t.Context(), similarDocs(), nil, 1); err != nil {
			t.Error(err)
		}
	})
	for _, d := range similarDocs() {
		single.add(d)
	}
	wg.Wait()

	if diff := cmp.Diff(single.frequencies(), batched.frequencies()); diff != "" {
		t.Errorf("terms (-single +batched):\n%s", diff)
	}
	for n := range smallFrequencies {
		if got := frequency(n).Frequency(); got != n {
			t.Errorf("shared frequency: got %d, want %d", got, n)
		}
	}
}

func TestTermFrequencies(t *testing.T) {
	x := open(t)
	x.add(line("l1", strings.Repeat("map, ", 300)+"wi-fi wifi, book"), line("l2", "map, book, book"))

	got := x.frequencies()
	for term, want := range map[string]uint64{
		"l1 text:map":     300, // beyond smallFrequencies
		"l1 text:wifi":    1,   // the compound of "wi-fi" does not count again
		"l1 text:book":    1,
		"l1 col:len.text": 304,
		"l2 text:map":     1,
		"l2 text:book":    2,
	} {
		if got[term] != want {
			t.Errorf("frequency of %s: got %d, want %d", term, got[term], want)
		}
	}
}
