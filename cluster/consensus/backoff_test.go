// SPDX-License-Identifier: Apache-2.0

package consensus

import (
	"testing"
	"time"

	"pgregory.net/rapid"
)

// Whatever is reported and whenever: the timeouts grow only with a new false alarm that follows
// another, by one doubling and to four times their length at most. They shrink only as minutes end,
// and are as usual after two calm ones.
func TestBackoff(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var b backoff
		var newest uint64
		now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
		var last time.Time // of the last false alarm

		t.Repeat(map[string]func(*rapid.T){
			"a term is reported": func(t *rapid.T) {
				term := uint64(max(0, int(newest)+rapid.IntRange(-2, 3).Draw(t, "later")))
				before := b.factor(now)
				news := b.add(term, now)
				after := b.factor(now)
				calm := now.Sub(last)

				switch {
				case news != (term > newest):
					t.Fatalf("term %d after %d is news: %v", term, newest, news)
				case after != before && (!news || after != 2*before):
					t.Fatalf("from %d to %d; news: %v", before, after, news)
				case news && calm < time.Minute && after != min(2*before, 4):
					t.Fatalf("a false alarm %s after the last leads from %d to %d", calm, before, after)
				case news && calm >= 3*time.Minute && after != 1:
					t.Fatalf("a single false alarm leads to %d", after)
				}

				if news {
					newest, last = term, now
				}
			},
			"time passes": func(t *rapid.T) {
				d := time.Duration(rapid.IntRange(0, 200).Draw(t, "seconds")) * time.Second
				before := b.factor(now)
				step := b.untilDecay(now)
				now = now.Add(d)
				if after := b.factor(now); step <= 0 || after > before || (after < before && (d < step || now.Sub(last) < time.Minute)) {
					t.Fatalf("from %d to %d within %s; the next step was due in %s", before, after, d, step)
				}
			},
			"": func(t *rapid.T) {
				if f := b.factor(now); f < 1 || f > 4 || (f > 1 && now.Sub(last) >= 2*time.Minute) {
					t.Fatalf("%d, %s after the last false alarm", f, now.Sub(last))
				}
			},
		})
	})
}
