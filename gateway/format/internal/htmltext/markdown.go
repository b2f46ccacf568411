// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"strings"

	"github.com/JohannesKaufmann/html-to-markdown/v2/converter"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/base"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/commonmark"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/strikethrough"
	"github.com/JohannesKaufmann/html-to-markdown/v2/plugin/table"
	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/richtext"
)

// maxBrackets bounds the conversion time: the converter rescans the remaining text at every "[".
const maxBrackets = 300

// Markdown converts HTML to Markdown, and returns other text unchanged. Relative links are resolved
// against pageURL, which may be empty.
func Markdown(source, pageURL string) (markdown string, warnings []string) {
	source = unwrap(source)
	if !IsHTML(source) || isMarkdownWithBreaks(source) {
		return source, nil
	}

	d := parse(source, pageURL)
	if d == nil || strings.Count(source, "[") > maxBrackets || expandsTooMuch(d.root) {
		return stripTags(source), []string{tooComplex}
	}

	if delimiterRow().MatchString(source) && !strings.Contains(source, "<pre") {
		d.warn("a Markdown table was imported as text, because the answer also has HTML other than <br>")
	}

	splitLists(d.root)
	separateBlocks(d.root)
	linkify(d.root)
	normalizeSpans(d.root, nil)
	d.fitEmphasis(d.root)
	normalizeSpans(d.root, nil)

	conv := converter.NewConverter(converter.WithPlugins(
		base.NewBasePlugin(),
		commonmark.NewCommonmarkPlugin(),
		strikethrough.NewStrikethroughPlugin(),
		table.NewTablePlugin(table.WithSpanCellBehavior(table.SpanBehaviorMirror)),
	))
	registerEscapes(conv)
	if touchesAsterisk(d.root) {
		conv.Register.UnEscaper(escapeAsterisk, converter.PriorityStandard)
	}

	out, err := conv.ConvertNode(d.root)
	if err != nil {
		return stripTags(source), []string{tooComplex}
	}

	return strings.TrimSpace(string(out)), d.warnings
}

// separateBlocks removes the formatting around lists and other blocks. The converter would
// otherwise flatten them and join their words. It reports whether parent contains a block.
func separateBlocks(parent *html.Node) (hasBlock bool) {
	for n := range parent.ChildNodes() {
		if n.Type == html.ElementNode && (separateBlocks(n) || blockElements[n.Data]) {
			hasBlock = true
		}
	}
	if !hasBlock {
		return false
	}

	switch parent.Data {
	case "del":
		rename(parent, "div")
		strikeOut(parent)
	case "b", "strong", "i", "em", "h1", "h2", "h3", "h4", "h5", "h6":
		rename(parent, "div")
	case "a":
		(&cellJoiner{}).join(parent)
		return false
	}
	return true
}

var bareAddress = lazyregexp.New(richtext.URLPattern + `|[\w.+-]+@[\w.-]+\.\w+`)

// escapedInAddress lists the characters of an address that Markdown escapes.
const escapedInAddress = "_*~[|<"

// linkify turns bare URLs and email addresses into links if Markdown's escapes would break them.
func linkify(parent *html.Node) {
	for n := range parent.ChildNodes() {
		if n.Type != html.TextNode {
			if n.Data != "a" && n.Data != "code" && n.Data != "pre" {
				linkify(n)
			}
			continue
		}

		if !strings.ContainsAny(n.Data, escapedInAddress) { // saves the slow search
			continue
		}

		end := 0
		for _, m := range bareAddress().FindAllStringIndex(n.Data, maxBrackets) {
			address := n.Data[m[0]:m[1]]
			if !strings.ContainsAny(address, escapedInAddress) {
				continue
			}

			link := &html.Node{Type: html.ElementNode}
			rename(link, "a")
			setText(link, address)
			if !strings.Contains(address, "://") {
				address = "mailto:" + address
			}
			setAttr(link, "href", address)

			parent.InsertBefore(textNode(n.Data[end:m[0]]), n)
			parent.InsertBefore(link, n)
			end = m[1]
		}
		n.Data = n.Data[end:]
	}
}
