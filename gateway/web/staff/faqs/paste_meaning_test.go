// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/net/html"

	"refdesk/gateway/format/markdown"
	"refdesk/gateway/web/staff/internal/stafftest"
)

// pastedText pastes into the emptied field, and returns its text.
func pastedText(s *stafftest.Screen, field, source, plain string) string {
	s.T.Helper()
	s.Run(fmt.Sprintf(`$(%q).value = "", $(%[1]q).focus()`, field))
	if !paste(s, source, plain) {
		return plain
	}
	return s.Text(fmt.Sprintf(`$(%q).value`, field))
}

var breakAtTag = regexp.MustCompile(`\n(<[^/])|(>)\n|\n$`)

// pastedAnswer pastes into an empty answer, and returns its HTML with only the line breaks in code.
func pastedAnswer(s *stafftest.Screen, source, plain string) string {
	s.T.Helper()
	page := markdown.HTML(pastedText(s, "#answer", source, plain), "")
	return strings.ReplaceAll(breakAtTag.ReplaceAllString(page, "$1$2"), ` rel="noreferrer noopener" target="_blank"`, "")
}

func TestBrowserPastedNumbersAndComments(t *testing.T) {
	t.Parallel()
	const (
		mark = `<span class=MsoCommentReference><a class=msocomanchor href="#_msocom_1">[AL1]</a>` +
			`<span style="mso-special-character:comment">&nbsp;</span></span>`
		body = `<p class=MsoCommentText>Pay <span class=MsoCommentReference>by card</span>`
	)
	cases := []struct{ html, plain, want string }{
		{`$0.10<sup>1</sup> a page`, "$0.101 a page", "$0.10¹ a page"},
		{`H<sub>2</sub>O, 10<sup>−<span>12</span></sup> m`, "H2O, 10−12 m", "H₂O, 10⁻¹² m"},
		{`5<span style="vertical-align:super"><sup>2</sup></span>`, "52", "5²"},
		{`5<span style="vertical-align:super"><sup>1,2 </sup></span>each`, "51,2 each", "5^(1,2) each"},
		{`5<sup><span class="sr-only">Footnote </span>3</sup>`, "5Footnote 3", "5³"},
		{`3<sup>rd</sup> floor<sup>[1]</sup> <sub>Since 2020</sub>`, "3rd floor[1] Since 2020", "3rd floor[1] Since 2020"},

		{body + `.</p><ul><li>Ask</ul>`, "Pay by card.\nAsk", "Pay by card.\n\n- Ask"},
		{body + mark + `.</p><div style="mso-element:comment"><p class=MsoCommentText>Secret</p></div>`, "", "Pay by card."},
		{body + `<a href="#m_1__msocom_1">[AL1]</a>.</p><div class="gmail-msocomtxt"><p>Secret</p></div>`, "", "Pay by card."},
		{
			body + `<span class=x_MsoCommentReference>[AL1]</span>.</p>` +
				`<p class=x_MsoCommentText><a href="#x__msoanchor_1">[AL1]</a>Secret</p><p class=x_MsoCommentText>More</p>`,
			"Pay by card[AL1].\n[AL1]Secret\nMore", "Pay by card.",
		},
	}

	l := stafftest.NewLive(t)
	s := openFAQEditor(t, l)
	assertPastes := func(field string) {
		t.Helper()
		for _, tc := range cases {
			if got := pastedText(s, field, tc.html, tc.plain); got != tc.want {
				t.Errorf("%s into %s: got %q, want %q", tc.html, field, got, tc.want)
			}
		}
	}

	assertPastes("#answer")
	s.Run(`$("#answer").value = ""`)
	s.Open(stafftest.TicketURL(l.OpenTicket("How?", "leo@patron.example")) + "?write=reply")
	assertPastes("#text")

	const table = `<table><tr><td><p>Room</p><td><p>m<sup>2</sup></p><tr hidden><td>Safe<td>2<tr><td><p>&nbsp;</p><td><p>20</p></table>`
	if got, want := pastedText(s, "#text", table, "Room\tm2\n\t20"), "Room\tm²\n\t20"; got != want {
		t.Errorf("a table in a reply: got %q, want %q", got, want)
	}
}

func TestBrowserPastedFAQKeepsLayout(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))
	wordItem := func(label, text string) string {
		return `<p style="mso-list:l0 level1 lfo1"><span style="mso-list:Ignore">` + label + `</span>` + text + `</p>`
	}
	const header = "<table><thead><tr><th>A</th><th>B</th></tr></thead><tbody>"

	for _, tc := range []struct{ name, html, plain, want string }{
		{"pre", "<p>Use:</p><pre>  a*\n\n\t<b>b</b> &lt;c&gt;\n</pre>End", "", "<p>Use:</p><pre><code>  a*\n\n\tb &lt;c&gt;\n</code></pre><p>End</p>"},
		{"only pre", "<pre>if a:\n    b</pre>", "if a:\n    b", "<pre><code>if a:\n    b\n</code></pre>"},
		{"Markdown in pre", "<pre>- a\n  - b</pre>", "- a\n  - b", "<ul><li>a<ul><li>b</li></ul></li></ul>"},
		{"Markdown heading in pre", "<pre># a\nb\n c</pre>", "# a\nb\n c", "<h2>a</h2><p>b<br>c</p>"},
		{"words from pre", "<pre> a</pre>", " a", "<p>a</p>"},
		{"pre without layout", `<pre>See <a href="https://a.example">us</a>` + "\nnow</pre>", "", `<p>See <a href="https://a.example">us</a><br>now</p>`},
		{"fence in pre", "<p>a</p><pre>```\n 1. b\n 5. c</pre>", "", "<p>a</p><pre><code>```\n 1. b\n 5. c\n</code></pre>"},
		{"pre in a step", "<ol><li>a<pre>b\n c</pre><li value=5>d</ol>", "", "<ol><li>a<pre><code>b\n c\n</code></pre></li></ol><ol start=\"5\"><li>d</li></ol>"},
		{"pre in a lettered item", "<ol type=a><li><pre>b\n c</pre></ol>", "", "<p>a.</p><pre><code>b\n c\n</code></pre>"},
		{
			"list in a cell", "<table><tr><th>A<th>B<tr><td><ul><li>a<ol start=3><li>b</ol><li>c|d</ul><td><pre> e\n  f*</pre></table>", "",
			header + "<tr><td>• a<br>\u00a0\u00a03. b<br>• c|d</td><td>\u00a0e<br>\u00a0\u00a0f*</td></tr></tbody></table>",
		},
		{
			"merged cells", "<table><tr><th>A<th>B<tr><td colspan=2><ol type=a><li>a<li>b</ol></table>", "",
			header + "<tr><td>a. a<br>b. b</td><td>a. a<br>b. b</td></tr></tbody></table>",
		},
		{"page layout", "<table><tr><td>a<td><tr><td><h2>b</h2><ul><li>c</ul></table>", "", "<p>a</p><h2>b</h2><ul><li>c</li></ul>"},
		{
			"gap", "<ol><li>a<li>b<li value=6>c<li>d</ol>", "",
			`<ol><li>a</li><li>b</li></ol><ol start="6"><li>c</li><li>d</li></ol>`,
		},
		{"sublist from 3", "<ul><li>a<ol start=3><li>b</ol></ul>", "", `<ul><li><p>a</p><ol start="3"><li>b</li></ol></li></ul>`},
		{"gap in Word", wordItem("1.", "a") + wordItem("6.", "b"), "", `<ol><li>a</li></ol><ol start="6"><li>b</li></ol>`},
		{"labels in Word", wordItem("Step 1:", "a") + wordItem("[2]", "b"), "", "<p>Step 1: a<br>[2] b</p>"},
		{"empty item", "<ol><li>a<li><img src=x><li>b</ol>", "", `<ol><li>a</li></ol><ol start="3"><li>b</li></ol>`},
		{"years", "<p>2005. a</p><p>2020. b</p>", "2005. a\n\n2020. b", `<ol start="2005"><li>a</li></ol><ol start="2020"><li>b</li></ol>`},
		{"numbers within a paragraph", "<p>a<br>6. b<br>9. c</p>", "", "<p>a<br>6. b<br>9. c</p>"},
		{"gap in plain text", "", "1. a\n2. b\n6. c\n7. d", `<ol><li>a</li><li>b</li></ol><ol start="6"><li>c</li><li>d</li></ol>`},
		{"gap in Word's plain text", "", "1.\ta\n4.\tb", `<ol><li>a</li></ol><ol start="4"><li>b</li></ol>`},
		{"numbers in indented code", "", "    1. a\n    7. b", "<pre><code>1. a\n7. b\n</code></pre>"},
		{"Markdown that repeats a number", "", "1. a\n1. b\n1. c", "<ol><li>a</li><li>b</li><li>c</li></ol>"},
		{"repeated number in HTML", "<p>1. a</p><p>1. b</p>", "", "<ol><li>a</li></ol><ol><li>b</li></ol>"},
		{
			"videos", `<div>a<iframe src="https://a.example/v" title="Our *tour*"></iframe>b</div><video><source src="https://a.example/w.mp4"></video>`, "a b",
			`<p>a<br><a href="https://a.example/v">Our *tour*</a><br>b<br><a href="https://a.example/w.mp4">https://a.example/w.mp4</a></p>`,
		},
		{
			"invisible frames", `<p><b>a</b><iframe src="https://a.example/t" width=1></iframe><iframe src="https://a.example/t" hidden></iframe>` +
				`<iframe src="about:blank"></iframe></p>`, "a", "<p><strong>a</strong></p>",
		},
		{"letters", "<ol type=a><li>a<li value=5>b</ol>", "", "<p>a. a<br>e. b</p>"},
	} {
		if got := pastedAnswer(s, tc.html, tc.plain); got != tc.want {
			t.Errorf("%s:\n got %q\nwant %q", tc.name, got, tc.want)
		}
	}

	const code = "<pre>a\n b</pre>"
	for before, want := range map[string]string{"x": "x\n\n```\na\n b\n```\n\ny", "```\n": "```\ny"} {
		s.Run(fmt.Sprintf(`$("#answer").value = %q, $("#answer").setSelectionRange(%d, %[2]d)`, before+"y", len(before)))
		paste(s, code, "a\n b") // within a code block, this is left to the browser
		if got := s.Text(`$("#answer").value`); got != want {
			t.Errorf("code after %q: got %q, want %q", before, got, want)
		}
	}
}

var numberedWord = regexp.MustCompile(`(?:(\d+)\. )?(w\d+)`)

// shownNumbers returns the words of a page that have a number, from their list or as text.
func shownNumbers(n *html.Node) (found []string) {
	next := 1
	for _, a := range n.Attr {
		if a.Key == "start" {
			next, _ = strconv.Atoi(a.Val)
		}
	}

	for child := range n.ChildNodes() {
		if child.Type == html.TextNode {
			for _, m := range numberedWord.FindAllStringSubmatch(child.Data, -1) {
				found = append(found, m[2]+"="+m[1])
			}
		}

		inner := shownNumbers(child)
		if n.Data == "ol" && child.Data == "li" {
			inner[0] += strconv.Itoa(next)
			next++
		}
		found = append(found, inner...)
	}
	return found
}

func TestBrowserPastedListsKeepTheirNumbers(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))
	random := rand.New(rand.NewPCG(3, 4))

	var want []string
	word := func(number string) string {
		name := fmt.Sprint("w", len(want))
		want = append(want, name+"="+number)
		return name
	}

	var blocks func(depth int) string
	blocks = func(depth int) (source string) {
		for range random.IntN(3) + max(0, 1-depth) {
			tag := []string{"ol", "ol", "ul", "p"}[random.IntN(4)]
			if tag == "p" || depth == 3 {
				source += "<p>" + word("") + "</p>"
				continue
			}

			source += "<" + tag + ">"
			number := 0
			for range 1 + random.IntN(3) {
				number = []int{number + 1, number + 1, 1 + random.IntN(11)}[random.IntN(3)]
				shown := ""
				if tag == "ol" {
					shown = strconv.Itoa(number)
				}
				source += fmt.Sprintf("<li value=%d>%s", number, word(shown))
				source += blocks(depth+1) + "</li>"
			}
			source += "</" + tag + ">"
		}
		return source
	}

	restarts := 0
	for range 100 {
		want = nil
		source := blocks(0)
		written := pastedText(s, "#answer", source, "")
		restarts += strings.Count(written, ") ")

		page, err := html.Parse(strings.NewReader(markdown.HTML(written, "")))
		if err != nil {
			t.Fatal(err)
		}
		if got := shownNumbers(page); !slices.Equal(got, want) {
			t.Fatalf("%s became\n%s\n got %q\nwant %q", source, written, got, want)
		}
	}
	if restarts == 0 {
		t.Error("no list had a gap in its numbers")
	}
}
