// SPDX-License-Identifier: Apache-2.0

package search

import (
	"slices"
	"strings"
	"testing"
)

func TestQueriesKeepSymbolsNumbersAndValidWords(t *testing.T) {
	d := open(t)
	d.addMessages("a primer on C++ please", "studies on vitamin C", "C# or F♯", "C++17 and print+scan", "grade A+",
		"rooms 12 13 14 15 16 18 19 21", "last week", "el pedido", "LGBTQ history")

	for q, want := range map[string]string{
		"C++": "l1 l4", `"C++"`: "l1 l4", "c＋＋?": "l1 l4", `"on C++"`: "l1", "C#": "l3", "f#": "l3", "A+": "l5",
		"C -C++": "l2 l3", `C -"C++"`: "l2 l3", "C++ OR C#": "l1 l3 l4", "C++ C#": "", "print": "l4", "LGBTQ+": "l9",
		"#17": "l4", "17": "l4", "lost": "", "lost*": "", "perdido": "", "lastt week": "l7",
	} {
		found := strings.Fields(d.find(q, Options{Mode: All, Related: true}))
		slices.Sort(found)
		if got := strings.Join(found, " "); got != want {
			t.Errorf("%s: got %q, want %q", q, got, want)
		}
	}
}
