// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

// Whoever follows by what is kept in memory gets every event once and in order, or is sent to the
// database.
func TestEventCache(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		start := desk.Cursor{Epoch: 3, Seq: uint64(rapid.IntRange(0, 50).Draw(t, "start"))}
		var r eventCache
		if _, _, ok := r.after(desk.TopicAll(), start, 10); ok {
			t.Fatal("it answers before it knows anything")
		}

		r.reset(start)
		seq := start.Seq
		at := start
		var all, got []uint64

		for range rapid.IntRange(1, 60).Draw(t, "steps") {
			var events []desk.Event
			for range rapid.IntRange(0, 300).Draw(t, "events") {
				seq += uint64(rapid.SampledFrom([]int{1, 1, 1, 13}).Draw(t, "gap")) // an import reserves some
				events = append(events, desk.Event{Seq: seq})
				all = append(all, seq)
			}

			r.add(events)
			for reads := rapid.IntRange(0, 3).Draw(t, "reads"); reads > 0; reads-- {
				b, full, ok := r.after(desk.TopicAll(), at, 100)
				if !ok {
					if len(all)-len(got) <= minCachedEvents {
						t.Fatalf("%d events are too many for it", len(all)-len(got))
					}
					got, at = append([]uint64(nil), all...), desk.Cursor{Epoch: 3, Seq: seq} // as from the database
					continue
				}

				for _, e := range b.Events {
					got = append(got, e.Seq)
				}

				at = b.Cursor
				if !full && at.Seq != seq {
					t.Fatalf("it ends at %d, not at %d", at.Seq, seq)
				}
			}
		}

		for i := range got {
			if got[i] != all[i] {
				t.Fatalf("event %d is %d, not %d", i, got[i], all[i])
			}
		}
	})
}
