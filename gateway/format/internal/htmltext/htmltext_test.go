// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	"pgregory.net/rapid"

	"refdesk/gateway/format/sheet"
)

func TestText(t *testing.T) {
	for source, want := range map[string]string{
		"What does <!-- mean?":                                      "What does <!-- mean?",
		"Is <A Far Shore> in, and x<b or y>z?":                      "Is <A Far Shore> in, and x<b or y>z?",
		"<p>Send <title> and <a number> to <me@b.example></p>":      "Send <title> and <a number> to <me@b.example>",
		"<p>Try <b>cat*</b> &amp; a_b</p>\n<p>1. x &lt; 2<br>y</p>": "Try cat* & a_b\n\n1. x < 2\ny",
		"<p>https://a.example/?a=1&copy=2&amp;b=3</p>":              "https://a.example/?a=1&copy=2&b=3",
		`<a href="https://a.example/b_c">Guide</a>`:                 "Guide (https://a.example/b_c)",
		`<a href="mailto:a@b.example?subject=x">a@b.example</a>`:    "a@b.example",
		`<ol start="4"><li><p>Open</p><li>Close</ol>`:               "4. Open\n5. Close",
		`<ol><li>Open<li value="6">Pay<li>Close</ol>`:               "1. Open\n6. Pay\n7. Close",
		"<table><tr><td>A<td><td>x<tr><td>B<td>x<td></table>":       "A | | x\nB | x |",
		"<s>9</s> 7 m<sup>2</sup>, 3<sup>rd</sup>\n2<sup>n</sup>":   "~~9~~ 7 m², 3rd\n2^(n)",
	} {
		if got, warnings := Text(source); got != want || len(warnings) > 0 {
			t.Errorf("%s: got %q, %q, want %q", source, got, warnings, want)
		}
	}
}

func TestMarkdown(t *testing.T) {
	for _, tc := range []struct{ source, page, want, warning string }{
		{source: "Type <your PIN> or `<br>`", want: "Type <your PIN> or `<br>`"},
		{source: `<span style="text-decoration: line-through">9</span> H<sub>2</sub>O`, want: "~~9~~ H₂O"},
		{source: `<video title="Tour"><source src="//v.example/1"></video>`, want: "[Tour](https://v.example/1)"},
		{source: `<p>https://a.example/b_c.</p>`, want: `[https://a.example/b\_c](https://a.example/b_c).`},
		{source: `<a href="/form">Form</a>`, page: "https://old.example/faq/1", want: "[Form](https://old.example/form)"},
		{source: `<ol><li>a<li>b<li value="6">c<li>d</ol>`, want: "1. a\n2. b\n\n<!--THE END-->\n\n6. c\n7. d"},
		{source: `<ol reversed><li>a<li>b</ol>`, want: "2. a\n\n<!--THE END-->\n\n1. b"},
		{source: `<ol type="a"><li>a</ol>`, want: "1. a", warning: "renumbered"},
		{source: "<b><ul><li>Maps<li>Books</ul></b>", want: "- Maps\n- Books"},
		{source: `<a href="/form">Form</a>`, want: "Form", warning: "«/form»"},
		{source: "&#60;p&#62;A &#60;b&#62;map&#60;/b&#62;&#60;/p&#62;", want: "A **map**"},
		{source: "&lt;p&gt; starts a paragraph", want: "&lt;p&gt; starts a paragraph"},
		{source: `<oembed title="Tour" url="https://v.example/1"></oembed>`, want: "[Tour](https://v.example/1)"},
		{source: `<object title="Tour"><param name="movie" value="//v.example/1"></object>`, want: "[Tour](https://v.example/1)"},
		{source: `<p>See<x-player id="1"></x-player></p>`, want: "See", warning: "x-player"},
		{source: `Food<i class="fa fa-ban"></i>Water<span aria-label="allowed"></span>`, want: "Food ✗ Water allowed"},
		{source: `<style>.old{text-decoration:line-through}</style><p class="old">Free</p>`, want: "Free", warning: "style sheet"},
		{source: `<p>Ask.</p><p hidden>Code 12</p>`, want: "Ask.", warning: "Code 12"},
		{
			source: `<table><tr><th>A<th>B<tr><td rowspan=2>x<td><ul><li>1<li>2</ul><tr><td>y<br>z</table>`,
			want:   "| A | B    |\n|---|------|\n| x | 1; 2 |\n| x | y z  |",
		},
		{source: "| a | b |\n|:-|-:|\n| 1<br>2 | 3 |", want: "| a | b |\n|:-|-:|\n| 1<br>2 | 3 |"},
		{source: "**Hours**<BR/>9-5\n\n- Maps", want: "**Hours**<BR/>9-5\n\n- Maps"},
		{source: "a|b\n-|-\n<p>c</p>", want: "a|b -|-\n\nc", warning: "Markdown table"},
		{source: "- a<br>b\n\n<!--THE END-->\n\n- c", want: "- a<br>b\n\n<!--THE END-->\n\n- c"},
		{source: "<p>a</p><!--THE END--><p>b</p>", want: "a\n\nb"},
		{source: "one\ntwo<br>three", want: "one two  \nthree"},
		{source: `Wow!<a href="https://a.example">Q&amp;A</a>`, want: `Wow\![Q&A](https://a.example)`},
		{source: "<p>请在<em>Nature</em>上查找</p>", want: "请在*Nature*上查找"},
		{source: "これは<em>重要</em>です", want: "これは*重要*です"},
		{source: "ที่<em>Nature</em>", want: "ที่*Nature*"},
		{source: "コピー<em>Nature</em>", want: "コピーNature", warning: "italic"},
		{source: "un<em>real</em>", want: "unreal", warning: "italic"},
		{source: strings.Repeat("<div>", 600) + "deep</div>", want: "deep", warning: tooComplex},
	} {
		got, warnings := Markdown(tc.source, tc.page)
		all := strings.Join(warnings, "\n")
		if got != tc.want || !strings.Contains(all, tc.warning) || (all == "") != (tc.warning == "") {
			t.Errorf("%.80s: got %q, %q, want %q, %q", tc.source, got, all, tc.want, tc.warning)
		}
	}
}

// Every visible word is in the result or in a warning, and is not joined to its neighbour.
func TestVisibleWordsSurvive(t *testing.T) {
	leaves := []string{
		"$", "<$ $>", "&lt;$&gt;", "$<br>$", "$|$", "[$]", "<code>$</code>", "<pre>$\n$</pre>",
		"<code>$|$</code>", `<kbd>$\|$</kbd>`, `<a href="https://a.example/?a|b" title="c|d">$</a>`, `<img src="//a.example" alt="$|$">`,
		`<a href="/x">$</a>`, `<a href="https://a.example">$</a>`, `<img src="x.png" alt="$">`,
		`<iframe src="https://v.example" title="$"></iframe>`, "<textarea>$</textarea>", "<select><option>$</option></select>",
	}
	containers := []string{
		"@ @", "<p>@</p><p>@</p>", "<h2>$</h2>@", "<h2>@</h2>", "<b>@</b>", "<s>@</s>", "<sup>@</sup>", "<blockquote>@</blockquote>",
		`<a href="https://a.example"><ul><li>$</li><li>$</li></ul></a>`,
		"<ul><li>@</li><li>@</li></ul>", "<dl><dt>@</dt><dd>@</dd></dl>", "<details><summary>@</summary>@</details>",
		"<table><caption>$</caption><tr><th>@</th></tr><tr><td>@</td><td colspan=2>@</td></tr></table>",
		"<table><thead><tr><th>$</th></tr><tr><th>$</th></tr></thead><tfoot><tr><td>@</td></tr></tfoot></table>",
	}
	slot := regexp.MustCompile(`[$@]`)
	renderer := goldmark.New(goldmark.WithExtensions(extension.Table, extension.Strikethrough))

	rapid.Check(t, func(t *rapid.T) {
		var words []string
		var expand func(template string, depth int) string
		expand = func(template string, depth int) string {
			return slot.ReplaceAllStringFunc(template, func(kind string) string {
				if kind == "$" {
					words = append(words, fmt.Sprint("w", len(words)))
					return words[len(words)-1]
				}

				choices := leaves
				if depth > 0 {
					choices = slices.Concat(containers, leaves[:2])
				}
				return expand(rapid.SampledFrom(choices).Draw(t, "part"), depth-1)
			})
		}
		source := expand("<div>@</div>", 3)

		assertWords := func(result string, warnings []string) {
			got := sheet.Words(result + " " + strings.Join(warnings, " "))
			for _, word := range words {
				if !slices.Contains(got, word) {
					t.Fatalf("%s\ngot %q, want the word %s", source, result, word)
				}
			}
		}
		assertWords(Text(source))
		assertWords(Lines(source))

		markdown, warnings := Markdown(source, "")
		var page strings.Builder
		if err := renderer.Convert([]byte(markdown), &page); err != nil {
			t.Fatal(err)
		}
		assertWords(page.String(), warnings)
	})
}

func FuzzConvert(f *testing.F) {
	f.Add(`<s><table><tr><td rowspan=9>a<br>b<td><embed src=x></table></s> <c d>`)
	f.Fuzz(func(t *testing.T, source string) {
		if text, _ := Text(source); strings.ContainsAny(text, "\x00\x1b") {
			t.Errorf("got %q, want no control characters", text)
		}
		if got, _ := Markdown(source, ""); !IsHTML(source) && got != source {
			t.Errorf("got %q, want %q", got, source)
		}
	})
}
