// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"bytes"
	"net/url"
	"strings"

	"github.com/JohannesKaufmann/html-to-markdown/v2/converter"
	"github.com/JohannesKaufmann/html-to-markdown/v2/marker"
	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
)

// literalMark precedes the punctuation of ordinary text until the converter decides whether to escape it.
const literalMark = string(marker.MarkerEscaping)

// registerEscapes corrects the converter where its output would read differently from the HTML.
func registerEscapes(conv *converter.Converter) {
	conv.Register.Renderer(renderBody, converter.PriorityEarly)
	conv.Register.Renderer(renderCell, converter.PriorityEarly)
	conv.Register.TextTransformer(func(_ converter.Context, text string) string {
		return escapeReferences(text)
	}, converter.PriorityEarly)
}

var markPipes = strings.NewReplacer(literalMark+"|", literalMark+"|", "|", literalMark+"|")

// renderCell marks every pipe in a table cell as text. The converter misses those in code and
// attributes, which would end the cell and push the last one out of the row.
func renderCell(ctx converter.Context, w converter.Writer, n *html.Node) converter.RenderStatus {
	if !isCell(n) {
		return converter.RenderTryNext
	}

	var content bytes.Buffer
	ctx.RenderChildNodes(ctx, &content, n)
	_, _ = markPipes.WriteString(w, content.String()) // w is a buffer
	return converter.RenderSuccess
}

// escapeReferences escapes the ampersands that Markdown would read as character references.
func escapeReferences(text string) string {
	return ampersand().ReplaceAllStringFunc(text, func(reference string) string {
		if html.UnescapeString(reference) == reference {
			return reference
		}
		return "&amp;" + reference[1:]
	})
}

// renderBody installs verbatimQueries, for which the converter has no option.
func renderBody(ctx converter.Context, w converter.Writer, n *html.Node) converter.RenderStatus {
	if n.Type != html.ElementNode || n.Data != "body" {
		return converter.RenderTryNext
	}

	ctx.RenderChildNodes(verbatimQueries{ctx}, w, n)
	return converter.RenderSuccess
}

// verbatimQueries stops the converter from re-encoding the queries of web links. Those of proxies and
// catalogues are often not form data, as in login?url=https://a.example/?q=b.
type verbatimQueries struct{ converter.Context }

// WithValue implements converter.Context.
func (c verbatimQueries) WithValue(key, value any) converter.Context {
	return verbatimQueries{c.Context.WithValue(key, value)}
}

// destinationSyntax matches the characters that are not safe in the destination of a Markdown link.
var destinationSyntax = lazyregexp.New("[\\x00-\\x20()<>\\[\\]\\\\\"`|]")

// AssembleAbsoluteURL implements converter.Context.
func (c verbatimQueries) AssembleAbsoluteURL(ctx converter.Context, tag, target string) string {
	page, query, hasQuery := strings.Cut(target, "?")
	if !hasQuery || strings.Contains(page, "#") || !strings.HasPrefix(strings.ToLower(page), "http") {
		return c.Context.AssembleAbsoluteURL(ctx, tag, target)
	}

	query = destinationSyntax().ReplaceAllStringFunc(query, url.PathEscape)
	return c.Context.AssembleAbsoluteURL(ctx, tag, page) + "?" + escapeReferences(query)
}
