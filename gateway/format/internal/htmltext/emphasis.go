// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// fitEmphasis adjusts the bold and italic spans that Markdown cannot express, whose asterisks would
// show. Punctuation at an edge moves out of the span. If that is not enough, the span loses its
// formatting, with a warning.
func (d *document) fitEmphasis(parent *html.Node) {
	for n := range parent.ChildNodes() {
		d.fitEmphasis(n)
		if !isEmphasis(n) {
			continue
		}

		if first := n.FirstChild; !canOpen(n) && isText(first) {
			rest := strings.TrimLeftFunc(first.Data, isNotWordRune)
			parent.InsertBefore(textNode(strings.TrimSuffix(first.Data, rest)), n)
			first.Data = rest
		}
		if last := n.LastChild; !canClose(n) && isText(last) {
			rest := strings.TrimRightFunc(last.Data, isNotWordRune)
			parent.InsertBefore(textNode(strings.TrimPrefix(last.Data, rest)), n.NextSibling)
			last.Data = rest
		}

		if !canOpen(n) || !canClose(n) || textOf(n) == "" {
			if text := textOf(n); strings.ContainsFunc(text, isWordRune) {
				d.warn("%.40q is no longer bold or italic, because it touches the text next to it", text)
			}
			rename(n, "span")
		}
	}
}

func isText(n *html.Node) bool { return n != nil && n.Type == html.TextNode }

func isItalic(n *html.Node) bool { return styleOf(n) == "em" }

func isEmphasis(n *html.Node) bool { return isItalic(n) || styleOf(n) == "strong" }

func isWordRune(r rune) bool { return unicode.In(r, unicode.L, unicode.N, unicode.M) }

func isNotWordRune(r rune) bool { return !isWordRune(r) }

// canOpen reports whether the delimiter before a span is sure to open it. A single asterisk within a
// word or before closing punctuation is read as a search wildcard.
func canOpen(span *html.Node) bool {
	before := backward.neighbour(span)
	content := textOf(span)
	if isItalic(span) && strings.IndexAny(content, ")].,;:?”’") == 0 {
		return false
	}

	first := forward.edge(span)
	if unicode.IsSpace(before) || unicode.IsSpace(first) {
		return true
	}

	// Without a space before it, the delimiter could close the span around this one.
	for outer := range span.Ancestors() {
		if isEmphasis(outer) {
			return false
		}
	}
	return isWordRune(first) && (!isItalic(span) || !isWordRune(before) || followsUnspacedText(span))
}

// followsUnspacedText reports whether a span comes directly after a script without spaces between
// words, in which the renderer reads no asterisk as a wildcard.
func followsUnspacedText(span *html.Node) bool {
	return !isEmphasis(span.PrevSibling) &&
		unicode.In(backward.neighbour(span), unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai)
}

// canClose reports whether the delimiter after a span is sure to close it.
func canClose(span *html.Node) bool {
	last := backward.edge(span)
	return isWordRune(last) || unicode.IsSpace(last) || !isWordRune(forward.neighbour(span))
}

// A direction is a way to read a document.
type direction struct {
	child, sibling func(*html.Node) *html.Node
	decode         func(string) (rune, int)
}

var (
	forward = direction{
		child:   func(n *html.Node) *html.Node { return n.FirstChild },
		sibling: func(n *html.Node) *html.Node { return n.NextSibling },
		decode:  utf8.DecodeRuneInString,
	}
	backward = direction{
		child:   func(n *html.Node) *html.Node { return n.LastChild },
		sibling: func(n *html.Node) *html.Node { return n.PrevSibling },
		decode:  utf8.DecodeLastRuneInString,
	}
)

// edge returns the first character within n, or 0 if markup comes first.
func (d direction) edge(n *html.Node) rune {
	child := d.child(n)
	if !isText(child) {
		return 0
	}
	r, _ := d.decode(child.Data)
	return r
}

// neighbour returns the next character of text beyond n, or a space at the end of the line. It
// assumes a letter if none is near, so that a run of empty elements does not take quadratic time.
func (d direction) neighbour(n *html.Node) rune {
	const maxSteps = 50

	descend := false
	for range maxSteps {
		switch {
		case descend && d.child(n) != nil:
			n = d.child(n)
		case d.sibling(n) != nil:
			n = d.sibling(n)
			descend = true
		default:
			n = n.Parent
			descend = false
		}

		if isText(n) && n.Data != "" {
			r, _ := d.decode(n.Data)
			return r
		}
		if n == nil || blockElements[n.Data] || isCell(n) || isLineBreak(n) {
			return ' '
		}
	}
	return 'a'
}

// touchesAsterisk reports whether a bold or italic span contains an asterisk or is followed by one.
func touchesAsterisk(parent *html.Node) bool {
	if isEmphasis(parent) {
		return strings.Contains(textOf(parent), "*") || forward.neighbour(parent) == '*'
	}
	for n := range parent.ChildNodes() {
		if touchesAsterisk(n) {
			return true
		}
	}
	return false
}

// escapeAsterisk tells the converter to escape every asterisk. By default it leaves one before a
// space, as in "librar* AND", which would close the span around it.
func escapeAsterisk(text []byte, index int) (width int) {
	if text[index] == '*' {
		return 1
	}
	return -1
}
