// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode"
)

// Apply uses Filter, so any difference would make nodes of different releases diverge.
func TestPrefilterChangesNoResult(t *testing.T) {
	words := strings.Fields("Ada ADA K. Müller Mueller Mu\u0308ller Groß GROẞ gross İz iz O’Day o'day 王明 a@x.test 1234567890 \xc3")
	gaps := []string{" ", " ", ", ", "_", ".", ""}
	random := rand.New(rand.NewPCG(1, 2))
	phrase := func(n int) (out string) {
		for range n {
			out += words[random.IntN(len(words))] + gaps[random.IntN(len(gaps))]
		}
		return strings.TrimRight(out, " ,_.")
	}

	for i := range 600 {
		p := Person{Name: phrase(1 + i%3), ExactName: i&1 > 0, Inverted: i&2 > 0, WholeName: i&4 > 0}
		if i&8 > 0 {
			p.Email = "A@x.test"
			p.Card = "12345-67890"
		}

		for _, filter := range []func([]byte) bool{p.filter(), p.nearFilter()} {
			fast := p.prefiltered(filter)
			for n := range 30 {
				text := []byte(phrase(4))
				if n == 0 {
					text = []byte(p.withoutInitials().Name)
				}
				if got, want := fast(text), filter(text); got != want {
					t.Fatalf("%+v in %q: got %t, want %t", p, text, got, want)
				}
			}
		}
	}

	for letter, base := range baseLetters {
		if unicode.ToLower(base) != base {
			t.Errorf("%c folds to %c, want lower case", letter, base)
		}
	}
}
