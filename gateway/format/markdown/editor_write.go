// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/gateway/format/internal/htmltext"
)

// writeDocument writes blocks as Markdown, with no less escaping than least.
func writeDocument(blocks []*block, least escaping) string {
	return sourceWriter{least}.join(blocks, false, func(b *block, alternate bool) (text string) {
		for _, how := range []escaping{least, max(least, escapeSigns), spellEdges} { // lines can affect each other
			text = sourceWriter{how}.block(b, alternate)
			if len(text) > maxSource || readsAs(text, []*block{b}) {
				return text
			}
		}
		return sourceWriter{max(least, escapeSigns)}.block(b, alternate)
	})
}

// sourceWriter writes blocks as Markdown. Each line gets the least escaping with which it renders
// correctly by itself.
type sourceWriter struct{ least escaping }

// join writes blocks one after the other. A list that follows one of its kind gets the alternate
// marker, which keeps the two apart.
func (sourceWriter) join(blocks []*block, inItem bool, write func(b *block, alternate bool) string) string {
	var out strings.Builder
	alternate := false
	for i, b := range blocks {
		if i > 0 {
			previous := blocks[i-1].tag
			alternate = previous == b.tag && !alternate

			isSublist := inItem && previous == "p" && (b.tag == "ul" || b.tag == "ol" && b.start == 1)
			out.WriteByte('\n')
			if !isSublist {
				out.WriteByte('\n')
			}
		}
		out.WriteString(write(b, alternate))
	}
	return out.String()
}

func (w sourceWriter) block(b *block, alternate bool) string {
	switch b.tag {
	case "hr":
		return "***"
	case "pre":
		return codeBlock(b.lines)
	case "blockquote":
		return prefixLines(w.join(b.children, false, w.block), "> ", "> ")
	case "ul", "ol":
		return w.list(b, alternate)
	case "table":
		return w.table(b)
	}
	return headingMarkers[b.tag] + strings.Join(w.lines(b), "\n")
}

func codeBlock(lines []line) string {
	var text strings.Builder
	for _, l := range lines {
		text.WriteString(l.text() + "\n")
	}

	fence := fenceFor(text.String(), "```")
	return fence + "\n" + text.String() + fence
}

// prefixLines puts first before the first line of a text, and rest before the others.
func prefixLines(text, first, rest string) string {
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		prefix := rest
		if i == 0 {
			prefix = first
		}
		lines[i] = strings.TrimRight(prefix+l, " ")
	}
	return strings.Join(lines, "\n")
}

func (w sourceWriter) list(b *block, alternate bool) string {
	bullet, delimiter := "- ", ". "
	if alternate {
		bullet, delimiter = "+ ", ") "
	}

	items := make([]string, len(b.children))
	for i, item := range b.children {
		marker := bullet
		if b.tag == "ol" {
			marker = strconv.Itoa(b.start+i) + delimiter
		}
		items[i] = prefixLines(w.join(item.children, true, w.block), marker, strings.Repeat(" ", len(marker)))
	}
	return strings.Join(items, "\n")
}

func (w sourceWriter) table(b *block) string {
	var rows []string
	for i, row := range b.children {
		cells := make([]string, len(row.children))
		for n, cell := range row.children {
			cells[n] = strings.Join(w.lines(cell), "<br>")
		}

		rows = append(rows, tableRow(cells...))
		if i == 0 {
			rows = append(rows, "|"+strings.Repeat(" --- |", len(cells)))
		}
	}
	return strings.Join(rows, "\n")
}

func tableRow(cells ...string) string {
	var row strings.Builder
	for _, cell := range cells {
		row.WriteString("| " + strings.ReplaceAll(cell, "|", `\|`) + " ")
	}
	return row.String() + "|"
}

func (w sourceWriter) lines(b *block) []string {
	out := make([]string, len(b.lines))
	for i, l := range b.lines {
		if len(l) > 0 {
			out[i] = w.line(l, lineContext{tag: b.tag, follows: i > 0, precedes: i < len(b.lines)-1})
		}
	}
	return out
}

// line returns the most readable Markdown that renders as l, and links its bare addresses. It gives up
// those links before it gives up styles.
func (w sourceWriter) line(l line, where lineContext) string {
	marked := withAddresses(l)
	inCell := where.tag == "td"
	unlinked := ""
	tried := ""
	for how := w.least; how < dropEmphasis; how++ {
		text := writeLine(marked, how, inCell)
		if text == tried {
			continue
		}
		tried = text

		got := where.render(text)
		switch {
		case !sameLine(got, l) || cutsEmailAddress(got, marked):
		case how == asTyped || sameLine(got, marked):
			return text
		case unlinked == "":
			unlinked = text
		}
	}

	if unlinked != "" {
		return unlinked
	}
	return writeLine(marked, dropEmphasis, inCell)
}

// lineContext is the position of a line, on which the meaning of its signs depends.
type lineContext struct {
	tag               string // of its block
	follows, precedes bool   // another line of that block
}

// render returns what a line of Markdown renders as, or nil if that is not one line of the same block.
func (c lineContext) render(text string) line {
	if htmltext.IsHTML(text) {
		return nil
	}

	lines := []string{text}
	index := 0
	if c.follows {
		lines = slices.Insert(lines, 0, "x")
		index = 1
	}
	if c.precedes {
		lines = append(lines, "x")
	}

	source := headingMarkers[c.tag] + strings.Join(lines, "\n")
	tag := c.tag
	if tag == "td" {
		source = tableRow(strings.Join(lines, "<br>")) + "\n| --- |"
		tag = "table"
	}

	blocks := readSource(source)
	got := flatten(blocks)
	if len(blocks) != 1 || blocks[0].tag != tag || len(got) != len(lines) {
		return nil
	}
	return got[index]
}
