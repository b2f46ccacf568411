// SPDX-License-Identifier: Apache-2.0

package richtext

import (
	"html"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

const (
	boldMarkup = `\*\*([^\s*](?:[^*]|\*[^*])*\*?)\*\*`
	linkMarkup = `\[([^\[\]\n]+)\]\(((?:(?i:https?)://|mailto:)(?:[^\s()<>]|` + urlGroup + `|` + urlSegment + `)+)\)`
)

// markupPattern also consumes bare URLs, whose asterisks and brackets are not markup.
var markupPattern = lazyregexp.New(boldMarkup + `|` + linkMarkup + `|` + URLPattern)

// span is a run of literal text, bold text, italics or a link.
type span struct {
	text   string
	bold   bool
	italic bool
	url    string
}

func splitSpans(text string) (spans []span) {
	from := 0
	for _, pair := range findItalics(text) {
		spans = append(spans, splitBoldAndLinks(text[from:pair[0]])...)
		spans = append(spans, span{text: text[pair[0]+1 : pair[1]], italic: true})
		from = pair[1] + 1
	}
	return append(spans, splitBoldAndLinks(text[from:])...)
}

func splitBoldAndLinks(text string) (spans []span) {
	from := 0
	for _, match := range markupPattern().FindAllStringSubmatchIndex(text, -1) {
		group := func(n int) string { return text[max(0, match[2*n]):max(0, match[2*n+1])] }
		marked := span{text: group(1) + group(2), bold: group(1) != "", url: group(3)}

		if _, isLink := checkURL(marked.url); isLink || marked.bold {
			spans = append(spans, span{text: text[from:match[0]]}, marked)
			from = match[1]
		}
	}
	return append(spans, span{text: text[from:]})
}

func (m Message) markupHTML(text string) string { return spansHTML(text, m.literalHTML) }

// spansHTML renders markup, and leaves the text between it to literal.
func spansHTML(text string, literal func(string) string) string {
	var out strings.Builder
	for _, s := range splitSpans(text) {
		switch {
		case s.bold:
			out.WriteString("<strong>" + spansHTML(s.text, literal) + "</strong>")
		case s.italic:
			out.WriteString("<em>" + spansHTML(s.text, literal) + "</em>")
		case s.url != "":
			label := spansHTML(s.text, html.EscapeString)
			out.WriteString(anchor(s.url, ` title="`+html.EscapeString(s.url)+`"`, label))
		default:
			out.WriteString(literal(s.text))
		}
	}
	return out.String()
}

func stripMarkup(text string) string {
	var out strings.Builder
	for _, s := range splitSpans(text) {
		target := strings.TrimPrefix(s.url, "mailto:")
		switch {
		case s.bold, s.italic:
			out.WriteString(stripMarkup(s.text))
		case target != "" && target != s.text:
			out.WriteString(stripMarkup(s.text) + " <" + target + ">")
		default:
			out.WriteString(s.text)
		}
	}
	return out.String()
}
