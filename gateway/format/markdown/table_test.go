// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestSurplusPipesStayText(t *testing.T) {
	for row, want := range map[string]string{
		"| `cat | dog` | either |":         "<td><code>cat | dog</code></td>\n<td>either</td>",
		"cat|dog | either":                 "<td>cat|dog</td>\n<td>either</td>",
		"| [c](https://a.test/?d|e) | f |": `href="https://a.test/?d%7Ce"`,
		"| c | d | e |":                    "<td>c</td>\n<td>d | e</td>",
		"| ` | ` | |":                      "<td>`</td>\n<td>`</td>",
	} {
		if got := HTML("a|b\n-|-\n"+row, ""); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want it to contain %q", row, got, want)
		}
	}
}

func TestTableKeepsItsWords(t *testing.T) {
	piece := rapid.SampledFrom([]string{"word", "|", " | ", `\|`, "`word|word` ", " ", "\n"})
	rapid.Check(t, func(t *rapid.T) {
		source := "a|b\n-|-\n" + strings.Join(rapid.SliceOfN(piece, 1, 15).Draw(t, "rows"), "")
		for _, got := range []string{HTML(source, ""), Text(source, "")} {
			if strings.Count(got, "word") != strings.Count(source, "word") || strings.Contains(got, "!") {
				t.Fatalf("%q reads %q, want the same words", source, got)
			}
		}
	})
}
