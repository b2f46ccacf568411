// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bytes"
	"html"
	"regexp"
	"strings"

	"github.com/microcosm-cc/bluemonday"

	"refdesk/cluster/lib/safelink"
)

// linkSchemes are the URL schemes that a link may have.
var linkSchemes = []string{"http", "https", "mailto", "tel"}

var policy = newPolicy()

// newPolicy allows text markup, uploaded images and links. IDs, classes, styles and forms are removed.
func newPolicy() *bluemonday.Policy {
	p := bluemonday.NewPolicy()
	p.AllowElements("p", "br", "hr", "h2", "h3", "h4", "strong", "em", "del", "code", "pre", "blockquote", "ul", "li")
	p.AllowElements("table", "thead", "tbody", "tr", "th", "td")
	p.AllowAttrs("start").Matching(bluemonday.Integer).OnElements("ol")
	p.AllowElements("ol")
	p.AllowAttrs("href").OnElements("a")
	p.AllowAttrs("src").Matching(regexp.MustCompile(`^` + picturePath + `[A-Za-z0-9_-]+$`)).OnElements("img")
	p.AllowAttrs("alt").OnElements("img")
	p.AllowURLSchemes(linkSchemes...)
	p.AllowRelativeURLs(true)
	p.RequireParseableURLs(true)
	p.RequireNoReferrerOnLinks(true)
	p.AddTargetBlankToFullyQualifiedLinks(true)
	return p
}

// HTML converts untrusted Markdown to sanitised HTML, without its own tags. Uploaded images are loaded
// from the host at the URL files. External images become links, since loading them would reveal the
// reader to a third party.
func HTML(source, files string) string {
	var buf bytes.Buffer
	doc, parsed := parse(source)
	if doc == nil || standard.Renderer().Render(&buf, parsed, doc) != nil {
		return "<p>" + strings.ReplaceAll(html.EscapeString(safelink.Unwrap(source)), "\n", "<br>\n") + "</p>"
	}

	// Text cannot contain this prefix, because its < is escaped.
	const img = `<img src="`
	return strings.ReplaceAll(policy.Sanitize(buf.String()), img+picturePath, img+html.EscapeString(files)+picturePath)
}
