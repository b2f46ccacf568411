// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/cluster/desk"
)

func paddedTable(columns, rows int) string {
	return strings.Repeat("a|", columns) + "\n" + strings.Repeat("-|", columns) + strings.Repeat("\nb", rows)
}

var tooComplex = map[string]string{
	"padded table":       paddedTable(3700, 7500),
	"one row too many":   paddedTable(100, 100),
	"many tables":        strings.Repeat(paddedTable(50, 100)+"\n\n", 70) + "end",
	"quoted table":       "> " + strings.ReplaceAll(paddedTable(200, 200), "\n", "\r\n> "),
	"quotations":         strings.Repeat(">", 1500) + strings.Repeat("<b>\n", 5000) + "end",
	"lists":              strings.Repeat("- 1. ", 6000) + "a",
	"lazy lines":         strings.Repeat(">", 30) + strings.Repeat("a\n", 15000) + "end",
	"emphasis":           strings.Repeat("*a ", 500) + strings.Repeat(" a*", 500),
	"unmatched emphasis": strings.Repeat("*a_ ", 7000) + "end",
	"unclosed links":     strings.Repeat("[a](", 7000),
	"link references":    "[a]: /" + strings.Repeat("x", 15000) + "\n\n" + strings.Repeat(" [a]", 4000),
	"image titles":       "[a]: picture:b '" + strings.Repeat("x", 15000) + "'\n\n" + strings.Repeat(" ![a]", 3000),
}

func TestComplexSourceIsRefusedAndShownAsText(t *testing.T) {
	for name, source := range tooComplex {
		if Check(source) == nil {
			t.Fatalf("%s: Check accepted it", name)
		}
		if got := Text(source, ""); got != source {
			t.Errorf("%s: text = %.60q, want the source", name, got)
		}
		if got := strings.Count(HTML(source, ""), "<"); got != strings.Count(source, "\n")+2 {
			t.Errorf("%s: got %d tags, want only a paragraph with line breaks", name, got)
		}
	}
}

func TestLargeDocumentsAreAccepted(t *testing.T) {
	for _, source := range []string{
		paddedTable(100, 99),
		strings.Repeat("- ", 18) + "a",
		strings.Repeat(">", 36) + "a",
		strings.Repeat("**[A database](https://db.example/a)**\n", 800),
		strings.Repeat("a\n", desk.MaxBody/2),
	} {
		if err := Check(source); err != nil {
			t.Errorf("%.40q: got %v, want it accepted", source, err)
		}
	}
}

// assertBounded repeats each part of a source, and checks the size of both outputs.
func assertBounded(t rapid.TB, count int, parts ...string) (accepted bool) {
	var b strings.Builder
	for _, part := range parts {
		b.WriteString(strings.Repeat(part, min(count, desk.MaxBody/len(parts)/max(1, len(part)))) + "\n")
	}
	source := b.String()

	limit := 40*len(source) + 10*maxCells + 5*maxExpansion
	if got := max(len(HTML(source, "")), len(Text(source, ""))); got > limit {
		t.Fatalf("%d times %q renders as %d bytes, want at most %d", count, parts, got, limit)
	}
	return Check(source) == nil
}

func TestOutputIsBounded(t *testing.T) {
	part := rapid.SampledFrom([]string{"-|", "a\n", "a|", ">", "- ", "1. ", "*a ", " a*", "![", "](a)", "<br>", "\n"})
	outcomes := map[bool]int{}
	rapid.Check(t, func(t *rapid.T) {
		count := rapid.SampledFrom([]int{3, 30, 400}).Draw(t, "count")
		outcomes[assertBounded(t, count, rapid.SliceOfN(part, 3, 4).Draw(t, "parts")...)]++
	})

	if outcomes[true] == 0 || outcomes[false] == 0 {
		t.Errorf("%d sources were accepted and %d refused, want both", outcomes[true], outcomes[false])
	}
}

func FuzzOutputSize(f *testing.F) {
	f.Add(uint16(3000), "a|", "-|", "b\n")
	f.Add(uint16(30), ">", "[a] ", "\n[a]: /b")
	f.Fuzz(func(t *testing.T, count uint16, a, b, c string) { assertBounded(t, int(count), a, b, c) })
}

// BenchmarkWorstCases compares sources of about 30 KB with ordinary prose of that size.
func BenchmarkWorstCases(b *testing.B) {
	run := func(name, source string) {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				HTML(source, "")
			}
		})
	}

	for _, part := range []string{"Renew it in **[your account](/a)**.\n\n", "[a](", "[a](<", "*a_ ", "[", "]", "*http://a.b/_ ", "<br><!--", "[a]\n", "a@", "_a", "[a]: b\n", "*[a](b)"} {
		run(part, strings.Repeat(part, 30_000/len(part)))
	}
	for name, source := range tooComplex {
		run(name, source)
	}
}
