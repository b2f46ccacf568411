// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"errors"
	"html"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

// typedLines returns the editor's HTML for plain text.
func typedLines(text string) string {
	var page strings.Builder
	for l := range strings.SplitSeq(text, "\n") {
		if l == "" {
			page.WriteString(emptyLineHTML)
		} else {
			page.WriteString("<div>" + html.EscapeString(l) + "</div>")
		}
	}
	return page.String()
}

func TestTypedTextIsEscapedOnlyWhereNeeded(t *testing.T) {
	for typed, want := range map[string]string{
		"Ask for MS_Add_1234 or C# (2*$0.10) [sic] <3":  "",
		"Opened in\n1990. That year\n\n#12 is upstairs": "",
		`The drive is \\files\library`:                  "",
		"Your login is <student number>@uni":            "",
		"# of copies: MS_Add_1_b":                       `\# of copies: MS_Add_1_b`,
		"2005. The wing [sic] opened.":                  `2005\. The wing [sic] opened.`,
		"9–5*\n* except holidays":                       "9–5*\n\\* except holidays",
		"MS_Add_1_b or __A12__":                         `MS_Add_1_b or \_\_A12\_\_`,
		"Floor 1\n------":                               "Floor 1\n\\------",
		"C:\\\nnext":                                    "C:\\\\\nnext",
		"a *b\nc* d":                                    "a \\*b\nc\\* d",
		"Type <b>x</b> or &amp;":                        "Type &lt;b>x&lt;/b> or &amp;amp;",
		"Type <b>\n\nand </b>":                          "Type <b>\n\nand &lt;/b>",
		"   Smith, J.":                                  "\u00a0\u00a0\u00a0Smith, J.",
		" One.  Two.   Three ":                          "One. Two.\u00a0\u00a0 Three",
		"a\n  \nb":                                      "a\n\nb",
		"* See www.library.example/fees_a#late":         `\* See www.library.example/fees_a#late`,
		"*Ask* j_r_smith@library.example":               `\*Ask\* j_r_smith@library.example`,
	} {
		if want == "" {
			want = typed
		}
		if got, exact, _ := FromEditor(typedLines(typed)); got != want || !exact {
			t.Errorf("%q: got %q (exact: %t), want %q", typed, got, exact, want)
		}
	}
}

func TestTypedAddressesKeepTheirLinks(t *testing.T) {
	for typed, want := range map[string]string{
		"* See www.library.example/fees#late": "http://www.library.example/fees#late",
		"* Ask j_r_smith@library.example":     "mailto:j_r_smith@library.example",
		"Write to <ill_desk@library.example>": "mailto:ill_desk@library.example",
		"Email:ill_desk@library.example":      "mailto:ill_desk@library.example",
		"*a* <www.library.example/_a_>":       "http://www.library.example/_a_",
		"*a* https://a.example/x_y_?b=*#c":    "https://a.example/x_y_?b=*#c",
	} {
		source, _, _ := FromEditor(typedLines(typed))
		page := HTML(source, "")
		if strings.Count(page, "<a ") != 1 || !strings.Contains(page, `href="`+want+`"`) {
			t.Errorf("%q became %q: got %s, want one link to %s", typed, source, page, want)
		}
		if got := strings.TrimSpace(html.UnescapeString(anyTag.ReplaceAllString(page, ""))); got != typed {
			t.Errorf("%q became %q, which reads %q", typed, source, got)
		}
	}
}

func TestFromEditorWritesFormatting(t *testing.T) {
	for page, want := range map[string]string{
		"<h2>Fees #</h2><h4>a</h4>":                                                                "# Fees \\#\n\n### a",
		"<div><b>Note: </b>a <i>b</i></div>":                                                       "**Note:** a *b*",
		"<div>un<i>believ</i>able</div>":                                                           "u&#110;_believ_&#97;ble",
		`<div>Go!<a href="/faq/a">[b]]</a></div>`:                                                  `Go\![\[b\]\]](/faq/a)`,
		`<div><a href="javascript:x()">a</a></div>`:                                                "a",
		`<div><a href="https://a.example/(ä b)">c</a>`:                                             `[c](https://a.example/\(%C3%A4%20b\))`,
		`<div><img src="/x/f/A-1" alt="a ]"><img src="https://a.example/b.png"><script>c</script>`: `![a \]](picture:A-1)`,

		"<ul><li>a</li><li><div><br></div></li></ul><ul><li>b</li></ul>":   "- a\n\n+ b",
		`<ol start="9"><li>a</li><li><div>b</div><ul><li>c</li></ul></li>`: "9. a\n10. b\n    - c",
		"<pre><div>  a</div><div><br></div><div>```</div></pre>":           "````\n  a\n\n```\n````",
		"<table><tr><td>a</td></tr><tr><td><div>b|c</div><div># d</div>":   "| a |\n| --- |\n| b\\|c<br># d |",
		"<blockquote><div>a</div><div><br></div><div>b</div></blockquote>": "> a\n>\n> b",
	} {
		if got, exact, _ := FromEditor(page); got != want || !exact {
			t.Errorf("%s: got %q (exact: %t), want %q", page, got, exact, want)
		}
	}
}

func TestTypedPlayerURLStaysAsTyped(t *testing.T) {
	const player = "https://www.youtube.com/embed/abc"
	for page, want := range map[string]string{
		"<div>See " + player + "?si=1&amp;start=4, or https://a.example/embed/b</div>": "See " + player + "?si=1&start=4, or https://a.example/embed/b",
		"<div><b>www.youtube.com/embed/abc</b></div>":                                  "**www.youtube.com/embed/abc**",
		"<div><code>" + player + "</code></div>":                                       "`" + player + "`",
	} {
		if got, exact, _ := FromEditor(page); got != want || !exact {
			t.Errorf("%s: got %q (exact: %t), want %q", page, got, exact, want)
		}
		if got, obstacle := ToEditor(want, ""); got != page || obstacle != NoObstacle {
			t.Errorf("%q: got %s (obstacle: %q), want %s", want, got, obstacle, page)
		}
	}
}

func TestFromEditorRefusesOnlyWhatIsTooLong(t *testing.T) {
	for name, page := range map[string]string{
		"text":       strings.Repeat("a", maxSource+1),
		"paragraphs": strings.Repeat("<p>#", maxSource/2),
		"indents":    strings.Repeat("<blockquote>", 100) + strings.Repeat("a<br>", 1000),
		"targets":    "<a href=/" + strings.Repeat("a", 1000) + ">" + strings.Repeat("a<br>", 100),
	} {
		if _, _, err := FromEditor(page); !errors.Is(err, ErrTooLong) {
			t.Errorf("%s: got %v, want ErrTooLong", name, err)
		}
	}

	const section = "# Fees\n\n1. See [the form](/faq/form)\n   - a\n\n| a | b |\n| --- | --- |\n| c | d |\n\n"
	longest := strings.Repeat(section, desk.MaxBody/len(section))
	if _, got := ToEditor(longest, ""); got != NoObstacle {
		t.Errorf("the longest answer: obstacle = %q, want none", got)
	}
}

func TestToEditor(t *testing.T) {
	for source, want := range map[string]string{
		"a\nb\n\n# c":                          "<div>a</div><div>b</div><h2>c</h2>",
		"a\n\nb":                               "<div>a</div><div><br></div><div>b</div>",
		"See www.a.example or <b@c.example>":   "<div>See www.a.example or b@c.example</div>",
		"[**a**](/faq/b) ![c](picture:D)":      `<div><b><a href="/faq/b">a</a></b> <img src="/files/f/D" alt="c"></div>`,
		"- a\n\n<!--THE END-->\n\n- b":         "<ul><li><div>a</div></li></ul><div><br></div><ul><li><div>b</div></li></ul>",
		"| a<br>b | |\n| --- | --- |":          "<table><tr><td><div>a</div><div>b</div></td><td><div><br></div></td></tr></table>",
		"Type `<b>x</b>` for <card number>":    "<div>Type <code>&lt;b&gt;x&lt;/b&gt;</code> for &lt;card number&gt;</div>",
		"Call +44 23 8059 2180 عند الحاجة إلى": "<div>Call +44 23 8059 2180 عند الحاجة إلى</div>",
	} {
		if got, obstacle := ToEditor(source, "/files"); got != want || obstacle != NoObstacle {
			t.Errorf("%q: got %s (obstacle: %q), want %s", source, got, obstacle, want)
		}
	}
}

func TestToEditorNamesObstacles(t *testing.T) {
	for source, want := range map[string]EditorObstacle{
		"a <!-- ask Kim -->":                     HasHTML,
		`<iframe src="https://a.example/video">`: HasHTML,
		"1. a\n2.\n3. b":                         WouldAlter,
		"![Map](https://a.example/map.png)":      HasRemotePicture,
		`[a](https://a.example "Catalogue")`:     HasLinkDetails,
		"[a][1]\n\n[1]: /faq/a 'Fees'":           HasLinkDetails,
		`![a](picture:D "Map")`:                  HasLinkDetails,
		"[a](file:///S:/a.doc)":                  HasLinkDetails,
		"[a](ftp://a.example/b)":                 HasLinkDetails,
		"[a](sms:+123)":                          HasLinkDetails,
		"[a](TEL:+123) [b](b@a.example) [c](#top) [d](a.example/100%) [e]()": NoObstacle,
		"ftp://a.example/b":             NoObstacle,
		"See<https://a.example/b.>c":    WouldAlter,
		strings.Repeat(">", 100) + " a": WouldAlter,
	} {
		if _, got := ToEditor(source, ""); got != want {
			t.Errorf("%q: obstacle = %q, want %q", source, got, want)
		}
	}
}
