// SPDX-License-Identifier: Apache-2.0

package htmltext

import "golang.org/x/net/html"

const (
	maxNesting   = 16      // lists and quotations within each other
	maxTableArea = 1 << 20 // bytes of all tables once their rows and cells are padded
)

// expandsTooMuch reports whether the converted document would be far larger than its source.
func expandsTooMuch(root *html.Node) bool {
	area := 0
	for n := range root.Descendants() {
		if n.Type == html.ElementNode && n.Data == "table" {
			area += tableArea(n)
		}
	}
	return area > maxTableArea || nesting(root) > maxNesting
}

// nesting returns the greatest number of lists and quotations around any node below n.
func nesting(n *html.Node) (depth int) {
	for child := range n.ChildNodes() {
		depth = max(depth, nesting(child))
	}
	if n.Type == html.ElementNode && (n.Data == "ul" || n.Data == "ol" || n.Data == "blockquote") {
		depth++
	}
	return depth
}

// tableArea estimates the size of a table in which every row has all columns at their full width.
func tableArea(table *html.Node) int {
	var rows, column, rowWidth int
	widths := map[int]int{}

	parts, _ := tableParts(table)
	for _, n := range parts {
		if n.Data == "tr" {
			rows++
			column = 0
		}
		if !isCell(n) {
			continue
		}

		width := len(" | ")
		for child := range n.Descendants() {
			width += len(child.Data) + len(attr(child, "href")) + len(attr(child, "src")) + len(attr(child, "alt")) + len(attr(child, "title"))
		}
		for range span(n, "colspan") {
			rowWidth += max(0, width-widths[column])
			widths[column] = max(widths[column], width)
			column++
		}
	}
	return rows * rowWidth
}
