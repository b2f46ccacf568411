// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"slices"
	"strconv"

	"golang.org/x/net/html"
)

func (d *document) warnRenumbered(list *html.Node) {
	d.warn("the list «%.60s» was renumbered; check any references to its items", textOf(list))
}

func isItem(n *html.Node) bool { return n.Type == html.ElementNode && n.Data == "li" }

// itemNumbers returns the number that a browser shows for each item of an ordered list.
func itemNumbers(list *html.Node) map[*html.Node]int {
	items := slices.DeleteFunc(slices.Collect(list.ChildNodes()), func(n *html.Node) bool { return !isItem(n) })
	next := 1
	step := 1
	if slices.ContainsFunc(list.Attr, func(a html.Attribute) bool { return a.Key == "reversed" }) {
		next = len(items)
		step = -1
	}
	if start, err := strconv.Atoi(attr(list, "start")); err == nil {
		next = start
	}

	numbers := map[*html.Node]int{}
	for _, item := range items {
		if value, err := strconv.Atoi(attr(item, "value")); err == nil {
			next = value
		}
		numbers[item] = next
		next += step
	}
	return numbers
}

// splitLists starts a new list at each item whose number does not follow the one before, because the
// converter reads only a list's start attribute.
func splitLists(root *html.Node) {
	for _, list := range slices.Collect(root.Descendants()) {
		if list.Type == html.ElementNode && list.Data == "ol" {
			splitList(list)
		}
	}
}

func splitList(list *html.Node) {
	numbers := itemNumbers(list)
	part := list
	var previous *html.Node
	for _, n := range slices.Collect(list.ChildNodes()) {
		if isItem(n) {
			skips := previous != nil && numbers[n] != numbers[previous]+1
			if skips {
				rest := &html.Node{Type: html.ElementNode}
				rename(rest, "ol")
				list.Parent.InsertBefore(rest, part.NextSibling)
				part = rest
			}
			if skips || previous == nil {
				setAttr(part, "start", strconv.Itoa(numbers[n]))
			}
			previous = n
		}

		if part != list {
			list.RemoveChild(n)
			part.AppendChild(n)
		}
	}
}
