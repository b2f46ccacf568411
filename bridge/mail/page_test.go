// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

func shownPicture(id string) string {
	if id == "shot" {
		return "/pictures/1"
	}
	return ""
}

func TestPage(t *testing.T) {
	for in, want := range map[string]string{
		`<p>I see this:</p><img src="cid:shot" alt="x&quot; onerror=&quot;y"><p>What now?</p>`:      `<div class="para">I see this:</div><img src="/pictures/1" alt="x&#34; onerror=&#34;y"><div class="para">What now?</div>`,
		`<img src="https://evil.example/pixel.gif"><img src="https://b.example/a.png" alt="Logo">`:  `[Logo]`,
		`<script>alert(1)</script><style>p{}</style><p onclick="x()" style="position:fixed">Hi</p>`: `<div class="para">Hi</div>`,
		`<a href="javascript:alert(1)">a</a> <a href=" HTTPS://b.example/?a=1&amp;b=2">b</a>`:       `a <a href="https://b.example/?a=1&amp;b=2" target="_blank" rel="noopener noreferrer">b</a>`,
		`<td>alone</td><table><tr><td>1</td><td>2</table></div></p>`:                                `alone<table><tr><td>1</td><td>2</td></tr></table>`,
		`<div><b>open<i>both`:             `<div><strong>open<em>both</em></strong></div>`,
		`<h1>Big</h1><li>alone<ul><li>in`: `<div class="para loud">Big</div>alone<ul><li>in</li></ul>`,
		`<div style="display: none">preview</div>When?<br><span style="color:red">On Monday.</span>`: `When?<br><strong>On Monday.</strong>`,
		`<form action="https://evil.example"><input name=password><textarea>x</textarea></form>a`:    `a`,
		`<svg><script>1</script></svg><iframe src=x>y</iframe><object data=x>z</object>b`:            `b`,
	} {
		if got := (&Message{HTML: in, HTMLWhole: true}).SafeHTML(shownPicture); got.HTML != want {
			t.Errorf("%s\n got %s\nwant %s", in, got.HTML, want)
		}
	}
	if got := (&Message{Text: "a <b>\n> c"}).SafeHTML(shownPicture); got.HTML != `<div class="as-typed">a &lt;b&gt;`+"\n&gt; c</div>" {
		t.Errorf("a text: %s", got.HTML)
	}
}

// ours is what a page may be made of.
var ours = regexp.MustCompile(`^<(/?(div|strong|em|u|s|sub|sup|code|pre|blockquote|ul|ol|li|table|tr|td|a)|br|hr|div class="(para|para loud|as-typed)"|` +
	`(ol|li|td)( (start|value|colspan|rowspan)="-?\d+"| type="[aAiI]"| reversed)+|` +
	`a href="(https?|mailto):[^"<>]+" target="_blank" rel="noopener noreferrer"|img src="/pictures/1" alt="[^"<>]*")>$`)

func FuzzPage(f *testing.F) {
	f.Add(`<p>a</p><img src=cid:shot alt='"><script>'><a href="http://x/&quot;onclick=y">b</a>`)
	f.Add("<table><tr><td><table><li></tr>\x00<scr\x00ipt>")
	f.Fuzz(func(t *testing.T, in string) {
		p := (&Message{HTML: in, HTMLWhole: true}).SafeHTML(shownPicture)
		open := 0
		z := html.NewTokenizer(strings.NewReader(p.HTML))
		for {
			kind := z.Next()
			if kind == html.ErrorToken {
				if z.Err() != io.EOF {
					t.Errorf("tokenizing the HTML ended with %v, want io.EOF", z.Err())
				}
				break
			}

			raw := string(z.Raw())
			if kind == html.TextToken {
				continue
			}
			if !ours.MatchString(raw) {
				t.Fatalf("%q came through", raw)
			}

			switch {
			case kind == html.EndTagToken:
				open--
			case !strings.HasPrefix(raw, "<br") && !strings.HasPrefix(raw, "<hr") && !strings.HasPrefix(raw, "<img"):
				open++
			}
		}

		if open != 0 && p.HTML != "" {
			t.Errorf("%d elements are open", open)
		}
	})
}
