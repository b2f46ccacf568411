// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"math/rand/v2"
	"strings"
	"testing"
	"unicode"
)

// A plan skips the records that EitherFilter rejects.
func TestEitherFilterAcceptsWhatEachFilterDoes(t *testing.T) {
	p := Person{Name: "Zoë O’Day", Email: "zoe@x.test", Card: "4821-77", Inverted: true, WholeName: true}
	for _, text := range []string{
		"ZOË O'DAY", "zoe o’day", "Zoe\u0308 O'Day", "O'Day, Zoë", "Zo&euml; **O'Day**", "Zo%C3%AB%20O%27Day", "ZOE%40X.TEST",
		"https://x.test/?q=Zoe+O'Day", "Zoe_O'Day", "zoe.o'day", "Zoë K. O'Day", "48.21.77", strings.Repeat("é", 2000) + " Zoë O'Day",
	} {
		data := []byte("\x01\xc3\x00" + text)
		if !p.Filter()(data) && !p.NearFilter()(data) {
			t.Errorf("%.40q: Filter and NearFilter reject it, want one to accept it", text)
		}
		if !p.EitherFilter()(data) {
			t.Errorf("%.40q: EitherFilter rejects it, want it accepted", text)
		}
	}

	if p.EitherFilter()([]byte("Zoë has a day off")) {
		t.Error("EitherFilter accepts an unrelated text, want it rejected")
	}
}

// Apply uses Filter, so any difference would make nodes of different releases diverge.
func TestPrefilterChangesNoResult(t *testing.T) {
	words := strings.Fields("Ada ADA K. Müller Mueller Mu\u0308ller Groß GROẞ gross İz iz O’Day o'day 王明 a@x.test A@X.TEST zoë@x.test ZOË@x.test 1234567890 \xc3")
	gaps := []string{" ", " ", ", ", "_", ".", ""}
	random := rand.New(rand.NewPCG(1, 2))
	phrase := func(n int) (out string) {
		for range n {
			out += words[random.IntN(len(words))] + gaps[random.IntN(len(gaps))]
		}
		return strings.TrimRight(out, " ,_.")
	}

	for i := range 800 {
		p := Person{Name: phrase(i / 16 % 4), ExactName: i&1 > 0, Inverted: i&2 > 0, WholeName: i&4 > 0}
		if i&8 > 0 {
			p.Email = []string{"A@x.test", "Zoë@x.test"}[random.IntN(2)]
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

	// A term's chunks are in lower case before they are folded.
	for r := range unicode.MaxRune {
		if lower := unicode.ToLower(r); lower != r && foldName(string(r)) != foldName(string(lower)) {
			t.Errorf("%c folds to %q, want %q as for %c", r, foldName(string(r)), foldName(string(lower)), lower)
		}
	}

	for letter, base := range baseLetters {
		if unicode.ToLower(base) != base {
			t.Errorf("%c folds to %c, want lower case", letter, base)
		}
	}
}
