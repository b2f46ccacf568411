// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"cmp"
	"html"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"refdesk/cluster/lib/richtext"
)

func TestSearchSyntaxSurvives(t *testing.T) {
	for _, source := range []string{
		"wom*n OR behavio*r", "An asterisk (*) as in educat*.", `Type "*" after "nurs*"`, "*.pdf or scan*", "5~10 or 15~20",
		"librar*, educat*", "p*ediatric* AND colo*r*", "Mc*Donald OR Smi*", "2*3*4", "12**, 34**",
	} {
		if got := Text(source, ""); got != source {
			t.Errorf("got %q, want %q", got, source)
		}
	}
}

func TestWildcardsSurviveFormatting(t *testing.T) {
	term := rapid.SampledFrom([]string{"comput*", "wom*n", "p*ediatric*", "AND", "(nurs*)", `"child*"`, "a *.pdf", "5~10", "*Emma* b"})
	mark := rapid.SampledFrom([]string{"**", "***", "__", "_", "~~", ""})

	rapid.Check(t, func(t *rapid.T) {
		var sources, texts []string
		for range rapid.IntRange(1, 3).Draw(t, "spans") {
			search := "try " + strings.Join(rapid.SliceOfN(term, 1, 4).Draw(t, "terms"), " ")
			delimiter := mark.Draw(t, "mark")
			sources = append(sources, delimiter+search+delimiter)
			texts = append(texts, strings.ReplaceAll(search, "*Emma*", "Emma"))
		}

		source := strings.Join(sources, " or ")
		if got, want := visibleWords(HTML(source, "")), strings.Fields(strings.Join(texts, " or ")); !slices.Equal(got, want) {
			t.Fatalf("%s reads %q, want %q", source, got, want)
		}
	})
}

func TestBareURLs(t *testing.T) {
	const base = "https://cat.test/"
	for _, tc := range []struct{ source, path, text string }{
		{"@C__Rb1__Sharps__O", "C__Rb1__Sharps__O", ""},
		{"@(SICI)49:8<693::AID-X4>3.0.CO;2-0", "(SICI)49:8%3C693::AID-X4%3E3.0.CO;2-0", ""},
		{"See “@?f=a|b&p=2”.", "?f=a%7Cb&p=2", ""},
		{"*Try* @?q=nurs*", "?q=nurs*", "Try @?q=nurs*"},
		{"**See @a.**", "a", "See @a."},
		{"<@a>", "a", "@a"},
		{"&lt;@a\\_b&gt;", "a_b", "<@a_b>"},
		{"a|b\n-|-\n@x|@y", "y", "a | b\n@x | @y"},
		{"[it](@C__R__S), *12*(3)", "C__R__S", "it (@C__R__S), 12(3)"},
	} {
		source := strings.ReplaceAll(tc.source, "@", base)
		if got := html.UnescapeString(HTML(source, "")); !strings.Contains(got, `href="`+base+tc.path+`"`) {
			t.Errorf("HTML of %q = %s, want a link to %s", source, got, tc.path)
		}
		if got, want := Text(source, ""), strings.ReplaceAll(cmp.Or(tc.text, tc.source), "@", base); got != want {
			t.Errorf("text of %q = %q, want %q", source, got, want)
		}
	}
}

func TestFromCell(t *testing.T) {
	for _, tc := range []struct {
		cell, want string
		doubtful   bool
	}{
		{`Add \\print01\colour or C:\_new\*.pdf.`, `Add \\print01\colour or C:\_new\*.pdf.`, false},
		{"**Add** `\\\\a\\b` or cat\\*", `Add \\a\b or cat*`, false},
		{"* one\n* two", "- one\n- two", false},
		{"*Harps/ AND tun*", "Harps/ AND tun", true},
		{"# of loans: 5", "of loans: 5", true},
		{"See https://www.youtube.com/embed/a_1?start=4.", "See https://www.youtube.com/embed/a_1?start=4 (https://www.youtube.com/watch?v=a_1&t=4).", false},
		{"*See* https://www.youtube.com/embed/a", "See https://www.youtube.com/embed/a (https://www.youtube.com/watch?v=a)", true},
	} {
		source, doubtful := FromCell(tc.cell)
		if got := Text(source, ""); got != tc.want || doubtful != tc.doubtful {
			t.Errorf("%q: got %q, doubtful %t; want %q, %t", tc.cell, got, doubtful, tc.want, tc.doubtful)
		}
	}
}

func TestMessageReadsTheSameAsFAQ(t *testing.T) {
	piece := rapid.SampledFrom([]string{
		"a", "b_c", " ", "\n", "\n\n", "*", "_", `\`, "`", "~", "#", "- ", "+", "=", "1. ", "3) ", ">", "<b>", "[", "]", "(", ")", ":",
		"|", "&lt;", "!", " https://cat.test/a__b__?q=c* ",
	})

	rapid.Check(t, func(t *rapid.T) {
		message := strings.Join(rapid.SliceOfN(piece, 1, 15).Draw(t, "pieces"), "")
		source := richtext.Markdown(richtext.Message{Text: message, Formatted: false})
		if got := Text(source, ""); !slices.Equal(strings.Fields(got), strings.Fields(message)) {
			t.Fatalf("%q reads %q, want %q", source, got, message)
		}
	})
}

func FuzzText(f *testing.F) {
	f.Add("> 1. **https://a.test/*b** \\\\c\\d\n\n|http://|[e](/f)|\n|-|-|")
	f.Fuzz(func(t *testing.T, cell string) {
		source, _ := FromCell(cell)
		if got := Text(source, "https://desk.test/faq/a"); utf8.ValidString(cell) && !utf8.ValidString(got) {
			t.Errorf("%q becomes invalid UTF-8: %q", cell, got)
		}
	})
}
