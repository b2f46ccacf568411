// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"refdesk/gateway/format/faqfile"
)

// importAnswer returns the Markdown that an import stores for an HTML answer.
func importAnswer(t rapid.TB, source string) string {
	t.Helper()
	file := "question,answer\nWhy?,\"" + strings.ReplaceAll(source, `"`, `""`) + "\"\n"
	table, err := faqfile.Read(strings.NewReader(file), faqfile.Options{Table: true})
	if err == nil && len(table.FAQs) == 0 && len(visibleWords(source)) == 0 {
		return "" // an FAQ without an answer is skipped
	}
	if err != nil || len(table.FAQs) != 1 {
		t.Fatalf("import %s: got %+v, %v, want one FAQ", source, table, err)
	}
	return table.FAQs[0].Answer
}

func TestFormattingNextToWords(t *testing.T) {
	for source, want := range map[string]string{
		"Our e*Books* are free":  "Our e<em>Books</em> are free",
		"**注意：**请带证件":            "<strong>注意：</strong>请带证件",
		"请读**《红楼梦》**吧":           "请读<strong>《红楼梦》</strong>吧",
		"**Note:**Bring ID":      "<strong>Note:</strong>Bring ID",
		"a|b\n-|-\n9-12<br>1-5|": "<td>9-12<br>\n1-5</td>",
		"one<BR />\ntwo":         "one<br>\ntwo",
		"one\n\n<br>\ntwo":       "two",

		"**comput* AND ethics**": "<strong>comput* AND ethics</strong>",
		"**educat* OR *ology**":  "<strong>educat* OR *ology</strong>",
		"**wom*n:**Try it":       "<strong>wom*n:</strong>Try it",
		"*a **nurs* b** c*":      "<em>a <strong>nurs* b</strong> c</em>",
		"***a**b*c**d**":         "<em><strong>a</strong>b</em>c<strong>d</strong>",
		"***Emma* is lost**":     "<strong><em>Emma</em> is lost</strong>",
		"**nurs* in *Emma***":    "<strong>nurs* in <em>Emma</em></strong>",
		"***Emma* or *Kim***":    "<strong><em>Emma</em> or <em>Kim</em></strong>",

		importAnswer(t, "Nature<em>, 12</em>(3)"):       "Nature, <em>12</em>(3)",
		importAnswer(t, "<b>Note:</b> <i>Who?</i>, no"): "<strong>Note:</strong> <em>Who?</em>, no",
		importAnswer(t, "<i>librar* AND wom*n</i>"):     "<em>librar* AND wom*n</em>",
		importAnswer(t, "これは<em>重要</em>です"):             "これは<em>重要</em>です",
		importAnswer(t, "EUR<s>(9)</s>7"):               "EUR<del>(9)</del>7",
	} {
		if got := HTML(source, ""); !strings.Contains(got, want) {
			t.Errorf("%q: got %q, want it to contain %q", source, got, want)
		}
	}

	if got, want := Text("a|b\n-|-\nMon|9-12<br>1-5", ""), "a | b\nMon | 9-12; 1-5"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

var anyTag = regexp.MustCompile(`<[^>]*>`)

func visibleWords(page string) []string {
	return strings.Fields(html.UnescapeString(anyTag.ReplaceAllString(strings.ReplaceAll(page, "<br>", " "), "")))
}

func TestImportedHTMLKeepsItsWords(t *testing.T) {
	pieces := []string{"e", "Books", " ", "12", ", ", ":", "(", ")", "“", "”", "注意", "：", "wom*n", "librar* ", "*.pdf", "a_b", "£", "&nbsp;", "<br>"}
	pieces = append(pieces, "!", "|", "&amp;amp;", "&amp;#42;", " <code>a|b&amp;lt;</code> c")
	tags := []string{"em", "strong", "s", "span", `a href="https://a.example/"`}

	var generate func(t *rapid.T, depth int) string
	generate = func(t *rapid.T, depth int) (source string) {
		for range rapid.IntRange(1, 4).Draw(t, "parts") {
			if depth == 0 || rapid.Bool().Draw(t, "plain") {
				source += rapid.SampledFrom(pieces).Draw(t, "piece")
				continue
			}
			tag := rapid.SampledFrom(tags).Draw(t, "tag")
			content := generate(t, depth-1)
			if tag[0] == 'a' && (strings.Contains(content, "<a") || len(visibleWords(content)) == 0) {
				continue // a link without a label shows its URL
			}
			source += "<" + tag + ">" + content + "</" + strings.Fields(tag)[0] + ">"
		}
		return source
	}

	formatted := 0
	rapid.Check(t, func(t *rapid.T) {
		source := "<p>" + generate(t, 2) + "</p>"
		if !strings.Contains(source, "<br>") && rapid.Bool().Draw(t, "in a table") {
			source = "<table><tr><th>A <th>B <tr><td>" + source + " <td>last</table>"
		}
		stored := importAnswer(t, source)
		page := HTML(stored, "")
		if got, want := visibleWords(page), visibleWords(source); !slices.Equal(got, want) {
			t.Fatalf("%s is stored as %q and reads %q, want %q", source, stored, got, want)
		}
		formatted += strings.Count(page, "<em>")
	})
	if formatted == 0 {
		t.Error("no source kept its italics")
	}
}

func TestImportedLinksKeepTheirQueries(t *testing.T) {
	piece := rapid.SampledFrom([]string{"url=https://b.example/s?q=a", "/X", "+", "*", "&copy=1", ",", ";", "%2F", "%20", "~", "_", "$", "=", "@"})
	place := rapid.SampledFrom([]string{"<p>@</p>", "<ul><li><b>See @</b></ul>", "<table><tr><td>@<td>b</table>", "Wow!@"})

	rapid.Check(t, func(t *rapid.T) {
		target := "https://a.example/search~S1?" + strings.Join(rapid.SliceOfN(piece, 1, 6).Draw(t, "query"), "")
		link := `<a href="` + html.EscapeString(target) + `">it</a>`
		stored := importAnswer(t, strings.Replace(place.Draw(t, "place"), "@", link, 1))

		if got := html.UnescapeString(HTML(stored, "")); !strings.Contains(got, `href="`+target+`"`) {
			t.Fatalf("got %s, want a link to %s", got, target)
		}
		if got := Text(stored, ""); !strings.Contains(got, target) || strings.Contains(got, "&#") {
			t.Fatalf("got %q, want plain text with %s", got, target)
		}
	})
}
