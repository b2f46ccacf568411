// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestHTMLTextKeepsMeaning(t *testing.T) {
	for _, tc := range []struct{ html, want string }{
		{`at <del>nine </del>ten`, "at ~~nine~~ ten"},
		{`<span style="text-decoration: line-through">a <b>b</b><br>c</span>d`, "~~a b~~\n~~c~~d"},
		{`<style>p{color:red} b.x, .y{text-decoration:line-through}</style><b class=x>a</b> <i class=x>b</i> <i class="z y">c</i>`, "~~a~~ b ~~c~~"},
		{`<input type=radio>post<input type=radio checked>collect<input type=hidden>`, "☐ post ☑ collect"},
		{`<span style="text-line-through:none">kept</span>`, "kept"},
		{`10<sup>3</sup> on the 3<sup>rd</sup>`, "10^3 on the 3rd"},
		{`<ol start=7><li style="text-decoration:line-through">a<li>b<li value=20>c<li></li><li>d</ol>`, "7. ~~a~~\n8. b\n20. c\n22. d"},
		{`<ol type=I start=4><li>a<ol type=a><li>b<li>c</ol><li>d<ul><li>e</ul></ol>`, "IV. a\n  a. b\n  b. c\nV. d\n  - e"},
		{`<ol reversed><li><p>a</p></li><li><p>b</p></li></ol>`, "2. a\n\n1. b"},
		{`x<table><tr><th>Day<th>am<th>pm<tr><td><p>Mon<td><p>&nbsp;<td><p>y<tr><td>Tue<td>y<td></table>z`, "x\n\nDay | am | pm\nMon |  | y\nTue | y |\n\nz"},
		{`<table><tr><td rowspan=2>a<td>b<br>c<td>d<tr><td>e<td>f<tr><td colspan=2>g<td>h`, "a | b / c | d\n| e | f\ng |  | h"},
		{`<table><tr><th>Name:<td>Ann<tr><th>Card:<td>12</table>`, "Name: Ann\nCard: 12"},
		{`<table><tr><td></td><td>a banner</td></tr></table>`, "a banner"},
		{`<table><tr><td>menu<td><table><tr><td>a<td>b</table></table>`, "menu\n\na | b"},
	} {
		if got := htmlText(tc.html); got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.html, got, tc.want)
		}
	}
}

func TestHTMLAlternativeWinsIfPlainTextLosesMeaning(t *testing.T) {
	for html, want := range map[string]string{
		"<strike>nine</strike> ten":                   "~~nine~~ ten",
		"<table><tr><td>a<td>b<tr><td>c<td>d</table>": "a | b\nc | d",
		"<table><tr><td>layout</table>":               "plain",
	} {
		m := parse(t, "Content-Type: multipart/alternative; boundary=b\n\n--b\n\nplain\n--b\nContent-Type: text/html\n\n"+html+"\n--b--\n")
		if got := m.Reply(TrimOptions{}).Text; got != want {
			t.Errorf("%s: got %q, want %q", html, got, want)
		}
	}
}

func TestPageKeepsMeaning(t *testing.T) {
	for _, tc := range []struct{ html, want string }{
		{`<ol start=7 type=a><li value='1" onclick="x'>a<li>b`, `<ol start="7" type="a"><li>a</li><li>b</li></ol>`},
		{`<s style="color:red">a</s>`, `<s><strong>a</strong></s>`},
		{`<table><tr style="text-decoration:line-through"><td colspan=2>a`, `<table><tr><td colspan="2"><s>a</s></td></tr></table>`},
	} {
		m := &Message{HTML: tc.html, HTMLWhole: true}
		if got := m.SafeHTML(shownPicture).HTML; got != tc.want {
			t.Errorf("%s: got %q, want %q", tc.html, got, tc.want)
		}
	}
}

// Whatever the markup, each word appears once and in order.
func TestHTMLTextKeepsEveryWord(t *testing.T) {
	tags := strings.Fields(`table /table tr /tr td td td /td td/colspan=3 td/rowspan=2 ol ol/reversed /ol ul li /li s /s p /p br pre blockquote /blockquote`)
	word := regexp.MustCompile(`w\d+`)
	random := rand.New(rand.NewPCG(3, 4))

	for range 2000 {
		var html strings.Builder
		for i := range 30 {
			fmt.Fprintf(&html, "<%s>", tags[random.IntN(len(tags))])
			if random.IntN(2) == 0 {
				fmt.Fprintf(&html, "w%d ", i)
			}
		}

		got := word.FindAllString(htmlText(html.String()), -1)
		if want := word.FindAllString(html.String(), -1); !slices.Equal(got, want) {
			t.Fatalf("%s: got %v, want %v", &html, got, want)
		}
	}
}
