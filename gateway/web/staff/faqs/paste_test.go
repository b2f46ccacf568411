// SPDX-License-Identifier: Apache-2.0

package faqs_test

import (
	"fmt"
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"refdesk/gateway/web/staff/internal/stafftest"
)

// These imitate the markup of each program's clipboard.
const (
	wordPaste = `<html><head><style>p.MsoNormal {margin:0}</style></head><body>
<h3>Laptop loans<o:p></o:p></h3>
<p class=MsoNormal>Keep one for <span class=msoDel><del cite="mailto:Kim">a day</del></span><ins>six hours</ins>,
<b>not overnight: </b>see <a style='mso-comment-reference:K_1'><i>Terms</i></a><span class=MsoCommentReference><a
class=msocomanchor href="#_msocom_1">[K1]</a></span>.</p>
<p style='mso-list:l2 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>1)<span>&nbsp; </span></span><![endif]>Show a card.</p>
<p style='mso-list:l2 level2 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>§<span>&nbsp; </span></span><![endif]>Or a day pass.</p>
<p style='mso-list:l2 level1 lfo1'><![if !supportLists]><span style='mso-list:Ignore'>2)<span>&nbsp; </span></span><![endif]>Sign.</p>
<p class=MsoNormal><img width=90 src="file:///tmp/clip1.png"></p>
<div style='mso-element:comment-list'><div style='mso-element:comment'><p>Sign.</p></div></div></body></html>`
	wordPlain = "Laptop loans\nKeep one for six hours, not overnight: see Terms.\n1)\tShow a card.\n§\tOr a day pass.\n2)\tSign."

	wordOnlinePaste = `<div><p role="heading" aria-level="1"><span>Lockers</span></p></div>
<div><p style="font-weight:normal"><span style="font-weight:bold"><span>Cl</span><span>osed</span></span><span> at </span><span
class="TrackChangeTextDeletionMarker"><span>nine</span></span><span>ten</span></p></div>
<div><ul><li data-aria-level="1"><p>Small</p></li></ul></div>
<div><ol start="1"><li data-aria-level="2"><p>Pay</p></li></ol></div><div><ol start="2"><li data-aria-level="2"><p>Lock</p></li></ol></div>
<div><ul><li data-aria-level="1"><p>Large</p></li></ul></div>`
	wordOnlinePlain = "Lockers\nClosed at nineten\nSmall\nPay\nLock\nLarge"

	docsPaste = `<b style="font-weight:normal" id="docs-internal-guid-1"><h2><span style="font-weight:700">Theses</span></h2>
<p><span style="font-weight:700;white-space:pre-wrap">Bound </span><span style="font-weight:400;font-style:italic">only</span></p><br>
<p><span style="white-space:pre-wrap">    # of copies: *two*</span></p><p><span>&gt; 300 pages: &lt;b&gt;ask&lt;/b&gt;</span></p><p>+ VAT</p></b>`

	webPaste = `<h2>Fines</h2><h4>Books</h4><p>Now <del>£2</del> £1. <a href="tel:+15550100">Ring <b>us</b></a> or see
<a href="https://a.example/x_y_">https://a.example/x_y_</a></p><img src="/a.png"><img src="/b.png"><img width=1 src="/t.gif">`
)

// paste pastes into the focused field, and reports whether the page took the paste from the browser.
func paste(s *stafftest.Screen, html, plain string) bool {
	s.T.Helper()
	return s.EvalBool(fmt.Sprintf(`window.data = new DataTransfer(), data.setData("text/html", %q), data.setData("text/plain", %q),
		!document.activeElement.dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, cancelable: true}))`, html, plain))
}

func TestBrowserPastedFAQKeepsFormatting(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))

	const word = "<h2>Laptop loans</h2><p>Keep one for six hours, <strong>not overnight:</strong> see <em>Terms</em>.</p>" +
		"<ol><li>Show a card.<ul><li>Or a day pass.</li></ul></li><li>Sign.</li></ol>"
	for _, tc := range []struct{ name, html, plain, want, note string }{
		{"Word", wordPaste, wordPlain, word, "A picture was left out"},
		{"Word without plain text", wordPaste, "", word, "A picture was left out"},
		{
			"Word online", wordOnlinePaste, wordOnlinePlain,
			"<h2>Lockers</h2><p><strong>Closed</strong> at ten</p><ul><li>Small<ol><li>Pay</li><li>Lock</li></ol></li><li>Large</li></ul>", "",
		},
		{
			"Google Docs", docsPaste, "",
			"<h2>Theses</h2><p><strong>Bound</strong> <em>only</em></p><p># of copies: *two*</p>" +
				"<p>&gt; 300 pages: &lt;b&gt;ask&lt;/b&gt;</p><p>+ VAT</p>", "",
		},
		{
			"web page", webPaste, "",
			`<h2>Fines</h2><h3>Books</h3><p>Now <del>£2</del> £1. <a href="tel:+15550100">Ring <strong>us</strong></a> or see ` +
				`<a href="https://a.example/x_y_">https://a.example/x_y_</a></p>`, "2 pictures were left out",
		},
		{"only a deletion", `<span class="TrackChangeTextDeletion">nine</span>`, "nine", "", ""},
	} {
		clearAnswer(s)
		s.Run(`$("#answer-note").textContent = ""`)
		if !paste(s, tc.html, tc.plain) {
			t.Errorf("%s: the paste was left to the browser", tc.name)
		}
		if got := renderedAnswer(s); got != tc.want {
			t.Errorf("%s:\n got %s\nwant %s", tc.name, got, tc.want)
		}
		if got, _, _ := strings.Cut(s.Text(`$("#answer-note").textContent`), " of the paste"); got != tc.note {
			t.Errorf("%s: note = %q, want %q", tc.name, got, tc.note)
		}
	}

	const code = `<div style="font-family: Menlo, monospace; white-space: pre"><div><span style="font-weight: bold">## **A**</span></div></div>`
	if paste(s, code, "## **A**") {
		t.Error("Markdown from a code editor was converted")
	}

	for html, want := range map[string]string{
		"<h2>Fines</h2>":          "<p>aFinesb</p>",
		"<h2>Fines</h2><ul><li>c": "<p>a</p><h2>Fines</h2><ul><li>c</li></ul><p>b</p>",
	} {
		s.TypeIn("#answer", "ab")
		s.Run(`$("#answer").setSelectionRange(1, 1)`)
		paste(s, html, "")
		if got := renderedAnswer(s); got != want {
			t.Errorf("%s within a line: got %s, want %s", html, got, want)
		}
	}
}

func TestBrowserPastedReplyHasNoRevisionsOrMarkdown(t *testing.T) {
	t.Parallel()
	l := stafftest.NewLive(t)
	s := stafftest.NewScreen(t, l)
	s.SignIn("lena")
	s.Open(stafftest.TicketURL(l.OpenTicket("How?", "leo@patron.example")) + "?write=reply")

	for _, formatted := range []bool{false, true} {
		for _, tc := range []struct{ html, plain, want string }{
			{wordPaste, wordPlain, "Laptop loans\n\nKeep one for six hours, not overnight: see Terms.\n\n1. Show a card.\n  - Or a day pass.\n2. Sign."},
			{wordOnlinePaste, wordOnlinePlain, "Lockers\n\nClosed at ten\n\n- Small\n  1. Pay\n  2. Lock\n- Large"},
			{webPaste, "", "Fines\n\nBooks\n\nNow £2 £1. Ring us or see https://a.example/x_y_"},
		} {
			s.TypeIn("#text", "")
			s.Run(fmt.Sprintf(`$("#formatted").checked = %t, $("#text").focus()`, formatted))
			paste(s, tc.html, tc.plain)
			if got := s.Text(`$("#text").value`); got != tc.want {
				t.Errorf("formatted = %t: got %q, want %q", formatted, got, tc.want)
			}
		}
	}
}

// However styles overlap with words and punctuation, readers see the pasted characters and no others.
func TestBrowserPastedEmphasisShowsNoMarkers(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))
	pieces := []string{"a", "Bc", "كتب", "请", "7", " ", " ", ": ", ".", "(", ")", `"`, "*", "_", "~", `\`, "#", "`", "&", "<"}
	tags := regexp.MustCompile(`</?(p|strong|em|del)>`)
	random := rand.New(rand.NewPCG(1, 2))

	var source, want []string
	for range 400 {
		markup := "x "
		text := markup
		for range 6 {
			piece := pieces[random.IntN(len(pieces))]
			text += piece

			piece = html.EscapeString(piece)
			for _, tag := range []string{"b", "i", "s"} {
				if random.IntN(3) == 0 {
					piece = "<" + tag + ">" + piece + "</" + tag + ">"
				}
			}
			markup += piece
		}
		source = append(source, "<p>"+markup+"</p>")
		want = append(want, strings.Join(strings.Fields(text), " "))
	}

	const batch = 50
	for i := 0; i < len(source); i += batch {
		clearAnswer(s)
		paste(s, strings.Join(source[i:i+batch], ""), "")
		written := strings.Split(s.Text(`$("#answer").value`), "\n\n")
		for n, paragraph := range strings.SplitN(renderedAnswer(s), "</p>", batch) {
			if got := html.UnescapeString(tags.ReplaceAllString(paragraph, "")); got != want[i+n] {
				t.Errorf("%s became %s: got %q, want %q", source[i+n], written[n], got, want[i+n])
			}
		}
	}
}

func TestBrowserPastedFAQKeepsStructure(t *testing.T) {
	t.Parallel()
	s := openFAQEditor(t, stafftest.NewLive(t))

	for html, want := range map[string]string{
		`<ol><li>A<ol><li>B<li>C</ol><li>\\d\e</ol>`:      "1. A\n   1. B\n   2. C\n2. " + `\\\\d\\e`,
		`<ol start=10><li>A</li><ul><li>B</ul><li>C</ol>`: "10. A\n    - B\n11. C",
		`<ol><li>A<ul><li>B</ul>C<li>D</ol>`:              "1. A\n   - B\n\n   C\n2. D",
		`<ol reversed><li>A<li>B</ol>`:                    "2\\. A\n1\\. B",

		`<table><tr><th>A<th>B<tr><td><td>C|D<br>E</table>F`:                         "| A | B |\n| --- | --- |\n|  | C\\|D<br>E |\n\nF",
		`<table><tr><td rowspan=2>A<td>B<tr hidden><td>x<tr><td colspan=2>C</table>`: "| A | B |\n| --- | --- |\n| C | C |",
	} {
		s.Run(fmt.Sprintf(`window.data = new DataTransfer(), data.setData("text/html", %q), $("#answer").value = "",
			$("#answer").dispatchEvent(new ClipboardEvent("paste", {clipboardData: data, cancelable: true}))`, html))
		if got := s.Text(`$("#answer").value`); got != want {
			t.Errorf("%s: got %q, want %q", html, got, want)
		}
	}
}
