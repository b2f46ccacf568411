// SPDX-License-Identifier: Apache-2.0

package richtext

import (
	"html"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

var (
	presentation = regexp.MustCompile(` (dir|target|rel|title|loading)="[^"<>]*"`)
	allowedTag   = regexp.MustCompile(`</?(p|ul|ol|li|strong|em|br|a)>|<li value="\d+">|<a href="(?i:https?://|mailto:)[^"<>]+">`)
)

func bareHTML(m Message) string { return presentation.ReplaceAllString(HTML(m), "") }

func TestFormattingLeavesOtherTextAsTyped(t *testing.T) {
	for _, text := range []string{
		"wom*n AND behavio*r", `\\print01\queue_a_b\`, "__init__", "# 1 AND #2", "    QA76.9", "> 2010", "* note", "`a`", "---",
		"<b>&amp;", "2 ** 3 ** 4", "[1](a)", "[x](javascript:alert(1))", "007. Bond", "**** 1234", "[picture: a.png]",
		"*phobi*", "my_file_name.pdf", "_draft_.pdf", `\\srv\_old_\a`, "/_a_/b", "_ana_@w.test", "_a_-b@w.test", "a _ b _ c", "___", "_a_b",
		"[picture: _a_ b.png]", "_config.yml or_else",
	} {
		if got, want := bareHTML(Message{Text: text, Formatted: true}), "<p>"+html.EscapeString(text)+"</p>"; got != want {
			t.Errorf("got HTML %q, want %q", got, want)
		}
		if got := Plain(text); got != text {
			t.Errorf("got plain text %q, want %q", got, text)
		}
	}
}

func TestMarkup(t *testing.T) {
	for _, tc := range []struct{ text, html, plain string }{
		{"**a\nb**\n\n**librar***", "<p><strong>a<br>b</strong></p><p><strong>librar*</strong></p>", "a\nb\n\nlibrar*"},
		{"Try:\n3. a\n7. **b**\n- c", `<p>Try:</p><ol><li value="3">a</li><li value="7"><strong>b</strong></li></ol><ul><li>c</li></ul>`, "Try:\n3. a\n7. b\n- c"},
		{"[**Emma**](https://w.test/E_(n))", `<p><a href="https://w.test/E_(n)"><strong>Emma</strong></a></p>`, "Emma <https://w.test/E_(n)>"},
		{"See _Emma_, (_Ça ira!_) and _Emma_’s _a_b_.", "<p>See <em>Emma</em>, (<em>Ça ira!</em>) and <em>Emma</em>’s <em>a_b</em>.</p>", "See Emma, (Ça ira!) and Emma’s a_b."},
		{"_a\nb_ _config _c_", "<p>_a<br>b_ _config <em>c</em></p>", "_a\nb_ _config c"},
		{"_a **b**_ **_c_**", "<p><em>a <strong>b</strong></em> <strong><em>c</em></strong></p>", "a b c"},
		{"[_E_](https://w.test/_a_)", `<p><a href="https://w.test/_a_"><em>E</em></a></p>`, "E <https://w.test/_a_>"},
		{"_see https://w.test/a_ now_", `<p><em>see <a href="https://w.test/a_">https://w.test/a_</a> now</em></p>`, "see https://w.test/a_ now"},
		{"**https://w.test**", `<p><strong><a href="https://w.test">https://w.test</a></strong></p>`, "https://w.test"},
		{"https://w.test/**a**", `<p><a href="https://w.test/**a**">https://w.test/**a**</a></p>`, "https://w.test/**a**"},
	} {
		if got := bareHTML(Message{Text: tc.text, Formatted: true}); got != tc.html {
			t.Errorf("got HTML %q, want %q", got, tc.html)
		}
		if got := Plain(tc.text); got != tc.plain {
			t.Errorf("got plain text %q, want %q", got, tc.plain)
		}
	}
}

func TestItalicsReachMarkdownOnlyIfFormatted(t *testing.T) {
	const text = "_Emma_ by *phobi*"
	for formatted, want := range map[bool]string{true: `_Emma_ by \*phobi\*`, false: `\_Emma\_ by \*phobi\*`} {
		if got := Markdown(Message{Text: text, Formatted: formatted}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestLiteralTextShowsRealHostsAndAttachedPictures(t *testing.T) {
	picture := func(name string) string { return map[string]string{"a[1].png": "/1"}[name] }
	for text, want := range map[string]string{
		"**a** [b](https://w.test)":            `**a** [b](<a href="https://w.test">https://w.test</a>)`,
		"https://library.test@w.test/":         "https://library.test@w.test/",
		"https://w.test/\u202etset":            "https://w.test/\u202etset",
		"https://bücher.test":                  `<a href="https://bücher.test">https://bücher.test</a> (xn--bcher-kva.test)`,
		"[picture: a[1].png] [picture: b.png]": `<a href="/1"><img src="/1" alt="a[1].png"></a> [picture: b.png]`,
	} {
		if got := bareHTML(Message{Text: text, Picture: picture}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func assertSafe(t *testing.T, text string) {
	t.Helper()
	for _, formatted := range []bool{false, true} {
		rest := allowedTag.ReplaceAllString(bareHTML(Message{Text: text, Formatted: formatted}), "")
		if strings.ContainsAny(rest, `<>"`) {
			t.Errorf("%q: got %q, want only allowed tags", text, rest)
		}
	}
	if got, want := strings.Count(Plain(text), "\n"), strings.Count(text, "\n"); got != want {
		t.Errorf("%q: got %d line breaks, want %d", text, got, want)
	}
}

func TestRandomTextIsEscapedAndKept(t *testing.T) {
	pieces := []string{"**", "*", "_", "[", "](", ")", "https://w.test/", "\n", "- ", "2. ", " ", "a", "<i>", `"`, `\`, "&"}
	random := rand.New(rand.NewPCG(1, 2))
	for range 1000 {
		var text strings.Builder
		for range 16 {
			text.WriteString(pieces[random.IntN(len(pieces))])
		}

		want := text.String()
		assertSafe(t, want)
		if got := html.UnescapeString(allowedTag.ReplaceAllString(bareHTML(Message{Text: want}), "")); got != want {
			t.Errorf("got literal text %q, want %q", got, want)
		}
	}
}

func FuzzRender(f *testing.F) {
	f.Add("1. **[a](https://w.test/\")**\n<b>")
	f.Fuzz(func(t *testing.T, text string) { assertSafe(t, text) })
}
