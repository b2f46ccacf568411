// SPDX-License-Identifier: Apache-2.0

package ui

import (
	"html/template"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"refdesk/cluster/desk/locale"
	"refdesk/gateway/format/markdown"
)

// Markdown converts the answer of an FAQ to HTML that is safe to show. The source is untrusted.
// files is the URL of the files host, from which pictures are loaded.
func (p *Pages) Markdown(source, files string) template.HTML {
	return template.HTML(locale.IsolatePhones(markdown.HTML(source, files))) //nolint:gosec // sanitised
}

// Body returns the answer for its page. Tables and code blocks scroll by themselves, so they take the
// focus, which lets a keyboard scroll them.
func (d FAQPage) Body() template.HTML {
	// The sanitiser allows no attributes on these tags, and escapes "<" in text.
	scrollable := strings.NewReplacer(
		"<table>", `<div class="answer-table" tabindex="0" role="group" aria-label="`+html.EscapeString(d.Question)+`"><table>`,
		"</table>", "</table></div>",
		"<pre>", `<pre tabindex="0" dir="auto">`,
	)
	return template.HTML(scrollable.Replace(d.Dir.isolatePhones(string(d.Answer)))) //nolint:gosec // sanitised
}

// PlainText returns the words of a Markdown text on one line. Only strikethrough stays marked,
// because it changes the meaning.
func (p *Pages) PlainText(source string) string {
	var out strings.Builder
	for z := html.NewTokenizer(strings.NewReader(string(p.Markdown(source, "")))); ; {
		switch z.Next() {
		case html.ErrorToken:
			return strings.Join(strings.Fields(out.String()), " ")
		case html.TextToken:
			out.Write(z.Text())
		case html.StartTagToken, html.EndTagToken, html.SelfClosingTagToken:
			name, _ := z.TagName()
			if string(name) == "del" {
				out.WriteString("~~")
			} else if !slices.Contains(inlineTags, string(name)) {
				out.WriteByte(' ')
			}
		}
	}
}

var inlineTags = []string{"a", "strong", "em", "code"}
