// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// maxListIndent is the deepest level of nested lists that is indented further.
const maxListIndent = 8

// list is an open ul or ol element.
type list struct {
	style string // as in ol's type attribute; "" for bullets
	next  int
	step  int
}

func (r *renderer) startList(t html.Token) {
	l := list{next: 1, step: 1}
	if t.DataAtom == atom.Ol {
		l.style = listStyle(t)
	}
	if reversed(t) && len(r.listSizes) > 0 {
		l.step = -1
		l.next = r.listSizes[0]
		r.listSizes = r.listSizes[1:]
	}
	if start, ok := intAttr(t, "start"); ok {
		l.next = start
	}

	r.lists = append(r.lists, l)
}

// startItem sets the marker that the item's first text gets.
func (r *renderer) startItem(t html.Token) {
	if len(r.lists) == 0 {
		r.marker = "- "
		return
	}

	level := len(r.lists) - 1
	l := &r.lists[level]
	if value, ok := intAttr(t, "value"); ok {
		l.next = value
	}

	r.marker = strings.Repeat("  ", min(level, maxListIndent)) + listMarker(l.style, l.next) + " "
	l.next += l.step
}

// listStyle returns an ordered list's numbering: "1", "a", "A", "i" or "I".
func listStyle(t html.Token) string {
	css := strings.ToLower(attr(t, "style"))

	switch kind := attr(t, "type"); {
	case containsAny(css, []string{"lower-alpha", "lower-latin"}):
		return "a"
	case containsAny(css, []string{"upper-alpha", "upper-latin"}):
		return "A"
	case strings.Contains(css, "lower-roman"):
		return "i"
	case strings.Contains(css, "upper-roman"):
		return "I"
	case slices.Contains([]string{"a", "A", "i", "I"}, kind):
		return kind
	}
	return "1"
}

func listMarker(style string, n int) string {
	label := ""
	switch {
	case style == "":
		return "-"
	case style == "1", n < 1, n > 3999:
		label = strconv.Itoa(n)
	case style == "a", style == "A":
		for ; n > 0; n = (n - 1) / 26 {
			label = string(rune('a'+(n-1)%26)) + label
		}
	default:
		numerals := []string{"m", "cm", "d", "cd", "c", "xc", "l", "xl", "x", "ix", "v", "iv", "i"}
		for i, value := range []int{1000, 900, 500, 400, 100, 90, 50, 40, 10, 9, 5, 4, 1} {
			label += strings.Repeat(numerals[i], n/value)
			n %= value
		}
	}

	if style == "A" || style == "I" {
		label = strings.ToUpper(label)
	}
	return label + "."
}

func reversed(t html.Token) bool {
	return t.DataAtom == atom.Ol && slices.ContainsFunc(t.Attr, func(a html.Attribute) bool { return a.Key == "reversed" })
}

// countListItems returns the number of items of each reversed list, which is its first number.
func countListItems(s string) []int {
	if !containsAny(s, []string{"reversed", "REVERSED"}) {
		return nil
	}

	var sizes []int
	var open []int // indexes into sizes; -1 for other lists
	for t := range tokens(s) {
		isList := t.DataAtom == atom.Ol || t.DataAtom == atom.Ul

		switch {
		case t.Type == html.EndTagToken:
			if isList && len(open) > 0 {
				open = open[:len(open)-1]
			}
		case reversed(t):
			open = append(open, len(sizes))
			sizes = append(sizes, 0)
		case isList:
			open = append(open, -1)
		case t.DataAtom == atom.Li && len(open) > 0 && open[len(open)-1] >= 0:
			sizes[open[len(open)-1]]++
		}
	}
	return sizes
}
