// SPDX-License-Identifier: Apache-2.0

package analysis

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestClosest(t *testing.T) {
	counts := map[string]int{
		"ordnance": 1, "ordinate": 90, "borrow": 2, "burrow": 1, "harrow": 50, "préstamo": 1, "funding": 9, "erased": 0, "erasers": 1,
		"книга": 1, "room12": 1,
	}

	v := NewVocabulary(maps.Keys(counts))
	for _, tc := range []struct{ rule, word, want string }{
		{"only the closest", "ordinance", "ordnance"},
		{"the same first letter, then the commonest", "barrow", "borrow burrow harrow"},
		{"as it is written", "prestmao", "préstamo"},
		{"two edits keep the first letter", "lending", ""},
		{"two edits take seven letters", "birriw", ""},
		{"a word without a count is gone", "erasedd", "erasers"},
		{"other alphabets", "кинга", "книга"},
		{"numbers stay", "room13", ""},
	} {
		var got []string
		last := 1.0
		for _, g := range Closest(tc.word, func(w string) int { return counts[w] }, v, v, &Vocabulary{}) {
			if g.Weight <= 0 || g.Weight >= last {
				t.Errorf("%s: weight %v after %v", tc.rule, g.Weight, last)
			}
			got = append(got, g.Word)
			last = g.Weight
		}

		if strings.Join(got, " ") != tc.want {
			t.Errorf("%s: %q gives %q, want %q", tc.rule, tc.word, got, tc.want)
		}
	}
}

func TestPrefilterKeepsAllNearWords(t *testing.T) {
	word := rapid.StringOfN(rapid.RuneFrom([]rune("abcdж3")), 1, 6, -1)
	rapid.Check(t, func(t *rapid.T) {
		words := rapid.SliceOf(word).Draw(t, "words")
		typed := word.Draw(t, "typed")
		edits := rapid.IntRange(1, MaxEdits).Draw(t, "edits")
		within := WithinEdits(typed, edits)
		var got []string
		for _, g := range NewVocabulary(slices.Values(words)).appendNear(nil, typed, edits, within) {
			got = append(got, g.Word)
		}

		if want := slices.DeleteFunc(words, func(w string) bool { _, near := within(w); return !near }); !slices.Equal(got, want) {
			t.Fatalf("got %q, want %q", got, want)
		}
	})
}
