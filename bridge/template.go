// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"html"
	"strings"
	"time"

	"refdesk/cluster/desk/locale"
)

// quoted is an earlier text with the marks of a quotation, and the line that introduces it.
func quoted(wish string, when time.Time, text string) string {
	const most = 2000
	text = strings.TrimSpace(text)
	if cut := []rune(text); len(cut) > most {
		text = string(cut[:most]) + " …"
	}
	tag := locale.Match(wish) // with the patron's region
	say := locale.Get(tag)
	return say.Mail.Fill("answer.quote", "date", say.Date(tag, when)) + "\n> " + strings.ReplaceAll(text, "\n", "\n> ")
}

// asHTML is the same text for clients that show HTML only. Everything that people wrote is escaped. Each paragraph has the direction of its
// own words. The outermost element that mail programs keep has that of the language.
func asHTML(say *locale.Language, text string) string {
	var b strings.Builder
	fmt.Fprintf(&b, "<!DOCTYPE html><html lang=\"%[1]s\"><body><div lang=\"%[1]s\" dir=\"%[2]s\">\n", say.Tag, say.Direction)
	for para := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		inQuote := false
		b.WriteString(`<p dir="auto">`)
		for i, line := range strings.Split(para, "\n") {
			q, isQuote := strings.CutPrefix(line, ">")
			if isQuote != inQuote {
				b.WriteString(map[bool]string{true: `</p><blockquote type="cite"><p dir="auto">`, false: `</p></blockquote><p dir="auto">`}[isQuote])
			} else if i > 0 {
				b.WriteString("<br>\n")
			}
			inQuote = isQuote
			if isQuote {
				line = strings.TrimPrefix(q, " ")
			}
			b.WriteString(html.EscapeString(line))
		}
		b.WriteString("</p>")
		if inQuote {
			b.WriteString("</blockquote>")
		}
		b.WriteString("\n")
	}
	b.WriteString("</div></body></html>\n")
	return b.String()
}
