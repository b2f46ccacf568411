// SPDX-License-Identifier: Apache-2.0

package richtext

import (
	"html"
	"regexp"
	"strings"
)

const (
	boldMarkup = `\*\*([^\s*](?:[^*]|\*[^*])*\*?)\*\*`
	linkMarkup = `\[([^\[\]\n]+)\]\(((?:(?i:https?)://|mailto:)(?:[^\s()<>]|` + urlGroup + `|` + urlSegment + `)+)\)`
)

var (
	boldPattern = regexp.MustCompile(boldMarkup)

	// markupPattern also consumes bare URLs, whose asterisks and brackets are not markup.
	markupPattern = regexp.MustCompile(boldMarkup + `|` + linkMarkup + `|` + URLPattern)
)

// span is a run of literal text, bold text or a link.
type span struct {
	text string
	bold bool
	url  string
}

func splitSpans(text string) (spans []span) {
	from := 0
	for _, match := range markupPattern.FindAllStringSubmatchIndex(text, -1) {
		group := func(n int) string { return text[max(0, match[2*n]):max(0, match[2*n+1])] }
		marked := span{text: group(1) + group(2), bold: group(1) != "", url: group(3)}

		if _, isLink := checkURL(marked.url); isLink || marked.bold {
			spans = append(spans, span{text: text[from:match[0]]}, marked)
			from = match[1]
		}
	}
	return append(spans, span{text: text[from:]})
}

func (m Message) markupHTML(text string) string {
	var out strings.Builder
	for _, s := range splitSpans(text) {
		switch {
		case s.bold:
			out.WriteString("<strong>" + m.markupHTML(s.text) + "</strong>")
		case s.url != "":
			label := boldPattern.ReplaceAllString(html.EscapeString(s.text), "<strong>$1</strong>")
			out.WriteString(anchor(s.url, ` title="`+html.EscapeString(s.url)+`"`, label))
		default:
			out.WriteString(m.literalHTML(s.text))
		}
	}
	return out.String()
}

func stripMarkup(text string) string {
	var out strings.Builder
	for _, s := range splitSpans(text) {
		target := strings.TrimPrefix(s.url, "mailto:")
		switch {
		case s.bold:
			out.WriteString(stripMarkup(s.text))
		case target != "" && target != s.text:
			out.WriteString(boldPattern.ReplaceAllString(s.text, "$1") + " <" + target + ">")
		default:
			out.WriteString(s.text)
		}
	}
	return out.String()
}
