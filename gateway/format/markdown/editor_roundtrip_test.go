// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"fmt"
	"html"
	"math/rand/v2"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// answerGenerator writes random answers as the editor's HTML, and records their text.
type answerGenerator struct {
	*rand.Rand
	pieces []string
	text   strings.Builder
}

var (
	ordinaryPieces = []string{
		"Renew ", "books ", "كتب ", "请带", "2005. ", "9–5* ", "# of ", "MS_Add_1 ", "wom*n ", "[sic] ", "<card number> ", "a|b ", "Note: ",
		"- ", "> ", "(£2) ", "  ", " www.library.example/a_b#c ", " j_r@library.example ", " https://a.example/x_(y) ", `\\files\scans `,
	}
	signPieces = strings.Split("a,Bc,é,7,请, , ,*,**,_,__,~,~~,`,\\,#,&,&amp;,<,>,<b>,</b>,[,],(,),!,|,-,+,=,:,.,\",1. ,📚", ",")
)

func (g *answerGenerator) line() string {
	var out strings.Builder
	for range 1 + g.IntN(5) {
		piece := g.pieces[g.IntN(len(g.pieces))]
		g.text.WriteString(piece)

		piece = html.EscapeString(piece)
		if g.IntN(12) == 0 {
			piece = `<a href="/faq/a">` + piece + "</a>"
		}
		for _, tag := range []string{"b", "i", "del"} {
			if g.IntN(7) == 0 {
				piece = "<" + tag + ">" + piece + "</" + tag + ">"
			}
		}
		out.WriteString(piece)
	}

	if g.IntN(20) == 0 {
		out.WriteString(`<img src="/f/A1" alt="Floor [1]">`)
	}
	return out.String()
}

func (g *answerGenerator) repeat(tag string, count int, content func() string) string {
	var out strings.Builder
	for range count {
		fmt.Fprintf(&out, "<%s>%s</%[1]s>", tag, content())
	}
	return out.String()
}

func (g *answerGenerator) paragraph() string { return g.repeat("div", 1+g.IntN(3), g.line) }

func (g *answerGenerator) blocks(depth int) string {
	item := func() string { return g.paragraph() + g.blocks(depth+1) }
	row := func() string { return g.repeat("td", 2, g.paragraph) }

	var out strings.Builder
	for range g.IntN(max(1, 5-2*depth)) {
		switch g.IntN(9) {
		case 0:
			out.WriteString(g.repeat("h2", 1, g.line))
		case 1:
			out.WriteString("<ul>" + g.repeat("li", 1+g.IntN(2), item) + "</ul>")
		case 2:
			fmt.Fprintf(&out, `<ol start="%d">%s</ol>`, 1+8*g.IntN(2), g.repeat("li", 1+g.IntN(2), item))
		case 3:
			out.WriteString("<table>" + g.repeat("tr", 2, row) + "</table>")
		case 4:
			out.WriteString(g.repeat("blockquote", 1, item))
		default:
			out.WriteString(emptyLineHTML + g.paragraph())
		}
	}
	return out.String()
}

func withoutSpaces(s string) string { return strings.Join(strings.Fields(s), "") }

func renderedCharacters(source string) string {
	return withoutSpaces(html.UnescapeString(anyTag.ReplaceAllString(HTML(source, ""), "")))
}

func TestGeneratedAnswersSurviveTheRoundTrip(t *testing.T) {
	for name, pieces := range map[string][]string{"words": ordinaryPieces, "signs": signPieces} {
		t.Run(name, func(t *testing.T) {
			var all strings.Builder
			for seed := range uint64(testenv.Size(100, 1000)) {
				g := &answerGenerator{Rand: rand.New(rand.NewPCG(seed, 1)), pieces: pieces}
				page := g.paragraph() + g.blocks(0)

				source, exact, _ := FromEditor(page)
				all.WriteString(source + "\n")
				if got, want := renderedCharacters(source), withoutSpaces(g.text.String()); got != want || !exact {
					t.Fatalf("seed %d: %s became\n%s\nexact: %t\n got %s\nwant %s", seed, page, source, exact, got, want)
				}

				reopened, obstacle := ToEditor(source, "")
				if again, _, _ := FromEditor(reopened); obstacle != NoObstacle || renderedCharacters(again) != renderedCharacters(source) {
					t.Fatalf("seed %d: obstacle %q:\n%s\nwas saved again as\n%s", seed, obstacle, source, again)
				}
			}

			for _, markup := range []string{"\n| --- |", "\n9. ", "\n  - ", "\n> ", "\n# ", "](picture:A1)", "&#", `\*`, "~~"} {
				if !strings.Contains(all.String(), markup) {
					t.Errorf("no answer has %q", markup)
				}
			}
		})
	}
}

func FuzzFromEditor(f *testing.F) {
	f.Add("<div># a <b>b</b>c</div><ol start=2><li>d<table><td>e|<pre>f</pre>")
	f.Add(`<a href="www.a.example"><img src="/f/A" alt="]"></a><h2>*<br>_</h2>`)
	f.Fuzz(func(t *testing.T, page string) {
		source, exact, _ := FromEditor(page)
		text := ""
		blocks, _ := readEditorHTML(page)
		for _, l := range flatten(blocks) {
			for _, c := range l {
				if c.picture == "" {
					text += string(c.r)
				}
			}
		}

		if got, want := renderedCharacters(source), withoutSpaces(text); exact && got != want {
			t.Errorf("%q became %q: got %q, want %q", page, source, got, want)
		}
		ToEditor(page, "")
	})
}
