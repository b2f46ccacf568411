// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"fmt"
	"regexp"
	"strings"
	"time"

	"refdesk/cluster/desk/locale"
)

// quoted formats text as a quote, with a localised attribution line.
func quoted(preferredLocale string, when time.Time, text string) string {
	const limit = 2000
	text = strings.TrimSpace(text)
	if cut := []rune(text); len(cut) > limit {
		text = string(cut[:limit]) + " …"
	}
	tag := locale.Match(preferredLocale) // with the patron's region
	lang := locale.Get(tag)
	return lang.Mail.Fill("answer.quote", "date", lang.Date(tag, when)) + "\n> " + strings.ReplaceAll(text, "\n", "\n> ")
}

// htmlDocument wraps the body of an HTML alternative. The language's direction is set on a div, since
// email clients strip the html and body elements.
func htmlDocument(lang *locale.Language, body string) string {
	const document = `<!DOCTYPE html><html lang="%[1]s"><body>` +
		`<div style="overflow-wrap:anywhere;word-break:break-word" lang="%[1]s" dir="%[2]s">` + // long URLs must wrap
		"\n%[3]s</div></body></html>\n"
	return fmt.Sprintf(document, lang.Tag, lang.Direction, body)
}

// asHTML renders text as paragraphs, each of which detects its own direction. See locale.MessageHTML
// for the arguments.
func asHTML(text string, formatted bool, picture func(name string) string) string {
	if formatted || text == "" {
		return keepSpaces(locale.MessageHTML(text, formatted, picture))
	}

	var b strings.Builder
	for para := range strings.SplitSeq(strings.Trim(text, "\n"), "\n\n") {
		lines := strings.ReplaceAll(locale.MessageHTML(para, false, picture), "\n", "<br>\n")
		b.WriteString(`<p dir="auto">` + lines + "</p>\n")
	}
	return keepSpaces(b.String())
}

// quoteHTML renders an attribution line and the quoted lines below it.
func quoteHTML(quote string) string {
	attribution, text, _ := strings.Cut(quote, "\n> ")
	text = strings.ReplaceAll(text, "\n> ", "\n")
	return asHTML(attribution, false, nil) + `<blockquote type="cite">` + asHTML(text, false, nil) + "</blockquote>\n"
}

var (
	leadingSpace   = regexp.MustCompile(`(<p dir="auto">|<br>\n?) `)
	repeatedSpaces = regexp.MustCompile(`  +`)
)

// keepSpaces stops HTML from collapsing indentation and runs of spaces. It uses no-break spaces, because
// not every email client supports the white-space property.
func keepSpaces(html string) string {
	html = strings.ReplaceAll(html, "\t", "    ")
	html = leadingSpace.ReplaceAllString(html, "$1&nbsp;")
	return repeatedSpaces.ReplaceAllStringFunc(html, func(run string) string {
		return strings.Repeat("&nbsp;", len(run)-1) + " "
	})
}
