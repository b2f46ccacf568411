// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"slices"

	"golang.org/x/net/html"
)

// spanStyles maps the elements that Markdown marks with delimiters to their style.
var spanStyles = map[string]string{"b": "strong", "strong": "strong", "i": "em", "em": "em", "del": "del"}

func styleOf(n *html.Node) string {
	if n == nil || n.Type != html.ElementNode {
		return ""
	}
	return spanStyles[n.Data]
}

// normalizeSpans leaves one element for each run of a style within a line, so that each element
// becomes one pair of delimiters. outer lists the styles that already apply.
func normalizeSpans(parent *html.Node, outer []string) {
	for _, n := range slices.Collect(parent.ChildNodes()) {
		style := styleOf(n)
		unstyled := n.Type == html.ElementNode && (n.Data == "span" || n.Data == "font" || n.Data == "u")

		switch {
		case unstyled, isText(n) && n.Data == "", slices.Contains(outer, style), style != "" && n.FirstChild == nil:
			normalizeSpans(n, outer)
			moveChildren(n.FirstChild, parent, n)
			parent.RemoveChild(n)
		case style != "":
			normalizeSpans(n, append(outer, style))
			splitLines(n)
		default:
			normalizeSpans(n, outer)
		}
	}

	for n := range parent.ChildNodes() {
		mergeFollowing(n)
	}
}

// moveChildren moves first and its following siblings to parent, before next, which may be nil.
func moveChildren(first, parent, next *html.Node) {
	for n := first; n != nil; n = first {
		first = n.NextSibling
		n.Parent.RemoveChild(n)
		parent.InsertBefore(n, next)
	}
}

func isLineBreak(n *html.Node) bool { return n.Type == html.ElementNode && n.Data == "br" }

// splitLines replaces a span with one span for each of its lines. A line break within a link in the
// span becomes a space.
func splitLines(span *html.Node) {
	for n := range span.Descendants() {
		if isLineBreak(n) && n.Parent != span {
			n.Type = html.TextNode
			n.Data = " "
		}
	}

	for _, n := range slices.Backward(slices.Collect(span.ChildNodes())) {
		if !isLineBreak(n) {
			continue
		}

		line := &html.Node{Type: html.ElementNode}
		rename(line, span.Data)
		moveChildren(n.NextSibling, line, nil)
		span.Parent.InsertBefore(line, span.NextSibling)
		moveChildren(n, span.Parent, line)
	}
}

// mergeFollowing merges into n the adjacent spans of the same style.
func mergeFollowing(n *html.Node) {
	for styleOf(n) != "" && styleOf(n) == styleOf(n.NextSibling) {
		last := n.LastChild
		moveChildren(n.NextSibling.FirstChild, n, nil)
		n.Parent.RemoveChild(n.NextSibling)
		mergeFollowing(last)
	}
}
