// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// Limits on merged cells, whose content is repeated in each position that they cover.
const (
	maxSpan      = 100
	maxSpanBytes = 256 << 10
)

// simplifyTable puts each cell of a data table on one line, as Markdown requires. A table that only
// serves as layout becomes a series of blocks.
func (d *document) simplifyTable(table *html.Node) {
	parts, nested := tableParts(table)
	cells := slices.DeleteFunc(slices.Clone(parts), func(n *html.Node) bool { return !isCell(n) })
	if nested || len(cells) < 2 || attr(table, "role") == "presentation" {
		for _, n := range append(parts, table) {
			rename(n, "div")
		}
		return
	}

	for _, cell := range cells {
		(&cellJoiner{}).join(cell)
		d.limitSpan(cell)
	}

	// Markdown has no tables inside links.
	for n := range table.Ancestors() {
		if n.Data == "a" {
			d.warn("the link to «%.200s» around a table was removed", attr(n, "href"))
			rename(n, "div")
		}
	}
}

func isCell(n *html.Node) bool {
	return n.Type == html.ElementNode && (n.Data == "td" || n.Data == "th")
}

// tableParts returns a table's own sections, rows and cells, and whether a cell holds a table.
func tableParts(parent *html.Node) (parts []*html.Node, nested bool) {
	for n := range parent.ChildNodes() {
		if n.Type != html.ElementNode {
			continue
		}

		parts = append(parts, n)
		if !isCell(n) && n.Data != "caption" {
			more, inner := tableParts(n)
			parts = append(parts, more...)
			nested = nested || inner
			continue
		}

		for child := range n.Descendants() {
			nested = nested || isCell(child)
		}
	}
	return parts, nested
}

// span returns a cell's colspan or rowspan.
func span(cell *html.Node, key string) int {
	n, _ := strconv.Atoi(attr(cell, key)) // invalid values mean 1
	return min(max(n, 1), maxSpan)
}

func (d *document) limitSpan(cell *html.Node) {
	columns := span(cell, "colspan")
	rows := span(cell, "rowspan")
	if columns*rows > 1 {
		var markup strings.Builder
		_ = html.Render(&markup, cell) // only its size matters
		d.spanBytes += columns * rows * markup.Len()
		if d.spanBytes > maxSpanBytes {
			d.warn("the merged table cell «%.60s» was split; check the table", textOf(cell))
			columns = 1
			rows = 1
		}
	}

	setAttr(cell, "colspan", strconv.Itoa(columns))
	setAttr(cell, "rowspan", strconv.Itoa(rows))
}

// cellJoiner replaces the line breaks in a cell with semicolons, or with spaces within a sentence.
type cellJoiner struct {
	previous string // the last text
	broken   bool   // a line break follows it
}

func (j *cellJoiner) join(parent *html.Node) {
	for n := range parent.ChildNodes() {
		if n.Type == html.TextNode {
			j.text(n)
			continue
		}

		breaks := n.Type == html.ElementNode && (blockElements[n.Data] || n.Data == "br")
		j.broken = j.broken || breaks
		j.join(n)
		if breaks {
			rename(n, "span")
			j.broken = true
		}
	}
}

func (j *cellJoiner) text(n *html.Node) {
	n.Data = whitespace().ReplaceAllString(n.Data, " ")
	text := strings.TrimSpace(n.Data)
	if text == "" {
		return
	}

	if j.broken && j.previous != "" {
		first, _ := utf8.DecodeRuneInString(text)
		separator := "; "
		if unicode.IsLower(first) || strings.TrimRight(j.previous, ".,;:!?") != j.previous {
			separator = " "
		}

		// Keep the separator out of links and emphasis that start the line.
		start := n
		for start.PrevSibling == nil && !isCell(start.Parent) {
			start = start.Parent
		}
		start.Parent.InsertBefore(textNode(separator), start)
	}

	j.previous = text
	j.broken = false
}
