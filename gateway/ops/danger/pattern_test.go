// SPDX-License-Identifier: Apache-2.0

package danger

import (
	"slices"
	"testing"

	"pgregory.net/rapid"
)

// No clue keeps a phrase from a text that it matches.
func TestPrefilterHasNoFalseNegatives(t *testing.T) {
	all := slices.Concat(loadPatterns().alarming, loadPatterns().titleCues, anyPattern{newPattern(`(?i:abc)d?`), newPattern(`(long)*x|(yz){0,2}`)})
	rapid.Check(t, func(t *rapid.T) {
		for _, p := range all {
			if text := rapid.StringMatching(p.compiled().String()).Draw(t, "text"); !(anyPattern{p}).match(text) {
				t.Fatalf("%q has none of %q", text, p.literals)
			}
		}
	})
}

func TestAnOrdinaryQuestionCompilesNothing(t *testing.T) {
	for _, p := range loadPatterns().alarming {
		p.compiled = nil // match would panic
		if (anyPattern{p}).match(normalize("How many books can I borrow, and for how long?")) {
			t.Error("it is alarming")
		}
	}
}

func BenchmarkOrdinaryMessage(b *testing.B) {
	for b.Loop() {
		InText("How many books can I borrow, and for how long?")
	}
}
