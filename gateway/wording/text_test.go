// SPDX-License-Identifier: Apache-2.0

package wording

import "testing"

func TestDiffersByOneTypo(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"clsoe", "close", true},
		{"clos", "close", true},
		{"closse", "close", true},
		{"clöse", "close", true},
		{"clase", "close", true},
		{"close", "close", false},
		{"cls", "close", false},
		{"", "close", false},
	} {
		if got := DiffersByOneTypo([]rune(c.a), []rune(c.b)); got != c.want {
			t.Errorf("OneTypo(%q, %q) = %t, want %t", c.a, c.b, got, c.want)
		}
	}
}
