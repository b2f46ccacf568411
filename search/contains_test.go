// SPDX-License-Identifier: Apache-2.0

package search

import (
	"context"
	"testing"
)

func TestContains(t *testing.T) {
	d := open(t)
	d.addMessages("The Xylophones of Willowmere", "nothing else", "Straße")
	ctx := context.Background()
	for _, tc := range []struct {
		rule, word string
		want       bool
	}{
		{"a whole word", "Xylophones", true},
		{"a part of one, in capitals", "LOPHON", true},
		{"two words as they stand in the text", "xylophones of", true},
		{"a letter beyond ASCII", "straße", true},
		{"what nobody wrote", "zither", false},
	} {
		if got, err := d.Contains(ctx, tc.word); err != nil || got != tc.want {
			t.Errorf("%s: got %v, %v, want %v", tc.rule, got, err, tc.want)
		}
	}

	if err := d.Change(ctx, nil, []string{"l1"}, 9); err != nil {
		t.Fatal(err)
	}
	if err := d.Erase(ctx); err != nil {
		t.Fatal(err)
	}
	if got, err := d.Contains(ctx, "xylophones"); err != nil || got {
		t.Errorf("after its erasure: %v, %v", got, err)
	}
}
