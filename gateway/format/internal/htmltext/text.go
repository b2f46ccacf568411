// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
)

// Text converts HTML to plain text, with a blank line between paragraphs and each link's URL after
// its label. In other text it only decodes character references.
func Text(source string) (text string, warnings []string) { return render(source, false) }

// Lines is like Text for transcripts, in which HTML messages are embedded in lines of plain text. It
// preserves the source's whitespace, and adds no blank lines.
func Lines(source string) (text string, warnings []string) { return render(source, true) }

func render(source string, verbatim bool) (text string, warnings []string) {
	source = unwrap(source)
	if !IsHTML(source) {
		return tidy(unescape(source)), nil
	}

	d := parse(source, "")
	if d == nil {
		return tidy(stripTags(source)), []string{tooComplex}
	}

	w := &textWriter{document: d, verbatim: verbatim}
	w.children(d.root)
	return tidy(string(w.out)), d.warnings
}

// tidy replaces no-break spaces and control characters, and trims the text.
func tidy(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if r == '\u00a0' || r == 0x7f || (r < ' ' && r != '\n' && r != '\t') {
			return ' '
		}
		return r
	}, text))
}

var whitespace = lazyregexp.New(`[\s\x{a0}]+`)

// textWriter renders a document as plain text.
type textWriter struct {
	*document
	out      []byte
	verbatim bool   // preserve whitespace
	lists    int    // nesting depth
	marker   string // list marker to write before the next text
}

func (w *textWriter) endsWith(suffix string) bool {
	return len(w.out) == 0 || bytes.HasSuffix(w.out, []byte(suffix))
}

func (w *textWriter) write(text string) {
	if !w.verbatim {
		text = whitespace().ReplaceAllString(text, " ")
		if w.endsWith(" ") || w.endsWith("\n") {
			text = strings.TrimLeft(text, " ")
		}
	} else if w.endsWith("\n") {
		text = strings.TrimPrefix(text, "\n")
	}

	if strings.TrimSpace(text) != "" {
		w.out = append(w.out, w.marker...)
		w.marker = ""
	}
	w.out = append(w.out, text...)
}

func (w *textWriter) newline() {
	if !w.verbatim {
		w.out = bytes.TrimRight(w.out, " ")
	}
	if !w.endsWith("\n\n") {
		w.out = append(w.out, '\n')
	}
}

// separate ends the line before or after a block element.
func (w *textWriter) separate(n *html.Node) {
	if !blockElements[n.Data] {
		return
	}
	if !w.endsWith("\n") {
		w.newline()
	}
	if n.Data != "div" && n.Data != "tr" && w.lists == 0 && !w.verbatim {
		w.newline()
	}
}

func (w *textWriter) children(parent *html.Node) {
	for n := range parent.ChildNodes() {
		w.node(n)
	}
}

func (w *textWriter) node(n *html.Node) {
	if n.Type == html.TextNode {
		w.write(n.Data)
	}
	if n.Type != html.ElementNode {
		return
	}

	w.separate(n)
	switch n.Data {
	case "br":
		w.newline()
	case "a":
		w.link(n)
	case "img":
		w.image(n)
	case "del":
		w.write("~~")
		w.children(n)
		w.write("~~")
	case "ul", "ol":
		w.list(n)
	case "tr":
		w.row(n)
	case "pre":
		outer := w.verbatim
		w.verbatim = true
		w.children(n)
		w.verbatim = outer
	default:
		w.children(n)
	}
	w.separate(n)
}

func (w *textWriter) link(n *html.Node) {
	target := strings.TrimPrefix(attr(n, "href"), "tel:")
	if address, ok := strings.CutPrefix(target, "mailto:"); ok {
		target, _, _ = strings.Cut(address, "?")
	}

	label := textOf(n)
	_, bare, _ := strings.Cut(target, "://")
	if label != "" && (label == bare || label+"/" == bare) {
		w.write(target)
		return
	}

	w.children(n)
	if label != target && label+"/" != target {
		w.write(" (" + target + ")")
	}
}

func (w *textWriter) image(n *html.Node) {
	source := attr(n, "src")
	if alt := attr(n, "alt"); alt != "" {
		w.write(" " + alt + " ")
	}

	if strings.HasPrefix(source, "http") {
		w.write(" (" + source + ") ")
	} else {
		w.warn("an embedded image was removed")
	}
}

func (w *textWriter) list(list *html.Node) {
	number, err := strconv.Atoi(attr(list, "start"))
	if err != nil {
		number = 1
	}

	shown := itemNumbers(list)
	renumbered := false

	const maxIndent = 8
	indent := strings.Repeat("  ", min(w.lists, maxIndent))
	w.lists++
	for n := range list.ChildNodes() {
		if isItem(n) {
			w.marker = indent + "- "
			if list.Data == "ol" {
				if !w.verbatim { // a transcript must read the same in every import of its file
					number = shown[n]
				}
				renumbered = renumbered || number != shown[n]
				w.marker = fmt.Sprintf("%s%d. ", indent, number)
			}
			number++
		}
		w.node(n)
	}

	if renumbered {
		w.warnRenumbered(list)
	}
	w.lists--
	w.marker = ""
}

func (w *textWriter) row(row *html.Node) {
	separator := ""
	for cell := range row.ChildNodes() {
		if !isCell(cell) {
			continue
		}
		if span(cell, "rowspan") > 1 {
			w.warn("the table cell «%.60s» spans several rows; check the table", textOf(cell))
		}

		w.write(separator)
		w.children(cell)
		separator = strings.Repeat(" |", span(cell, "colspan")) + " "
	}
}
