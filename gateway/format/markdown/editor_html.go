// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"fmt"
	"html"
	"strings"
)

const emptyLineHTML = "<div><br></div>"

// editorHTML writes blocks as the editor's HTML, without whitespace between tags.
func editorHTML(blocks []*block, files string) string {
	w := htmlWriter{spans: spanWriter{syntax: htmlSyntax{files}}}
	w.blocks(blocks)
	return w.out.String()
}

type htmlWriter struct {
	out   strings.Builder
	spans spanWriter
}

func (w *htmlWriter) blocks(blocks []*block) {
	for i, b := range blocks {
		adjacentLists := i > 0 && b.tag == "ul" && blocks[i-1].tag == "ul" // the editor would join them
		if separatesParagraphs(blocks, i) || adjacentLists {
			w.out.WriteString(emptyLineHTML)
		}

		switch {
		case b.tag == "p":
			w.lines("div", b.lines)
		case headingMarkers[b.tag] != "":
			w.lines(b.tag, b.lines)
		case b.tag == "hr":
			w.out.WriteString("<hr>")
		default:
			w.container(b)
		}
	}
}

func (w *htmlWriter) container(b *block) {
	if b.tag == "ol" && b.start != 1 {
		fmt.Fprintf(&w.out, `<ol start="%d">`, b.start)
	} else {
		fmt.Fprintf(&w.out, "<%s>", b.tag)
	}

	// The caret needs a line in each cell, and beside each item's marker.
	isEmpty := len(b.lines)+len(b.children) == 0
	if isEmpty || b.tag == "li" && (b.children[0].tag == "ol" || b.children[0].tag == "ul") {
		w.out.WriteString(emptyLineHTML)
	}

	w.lines("div", b.lines)
	w.blocks(b.children)
	fmt.Fprintf(&w.out, "</%s>", b.tag)
}

func (w *htmlWriter) lines(tag string, lines []line) {
	for _, l := range lines {
		if len(l) == 0 {
			w.out.WriteString(emptyLineHTML)
		} else {
			fmt.Fprintf(&w.out, "<%s>%s</%[1]s>", tag, w.spans.write(l))
		}
	}
}

// htmlSyntax is the inlineSyntax of the editor. files is the URL from which it loads pictures.
type htmlSyntax struct{ files string }

var styleTags = map[style]string{bold: "b", italic: "i", struck: "del"}

func (htmlSyntax) text(text string) string { return html.EscapeString(text) }

func (h htmlSyntax) code(text string) string { return "<code>" + h.text(text) + "</code>" }

// address writes plain text, so that a corrected address cannot keep its old target.
func (h htmlSyntax) address(text string) string { return h.text(text) }

func (h htmlSyntax) picture(id, alt string) string {
	return `<img src="` + h.text(h.files+picturePath+id) + `" alt="` + h.text(alt) + `">`
}

func (htmlSyntax) styled(s style, inner string) string {
	return "<" + styleTags[s] + ">" + inner + "</" + styleTags[s] + ">"
}

func (h htmlSyntax) link(href, inner string) string {
	return `<a href="` + h.text(href) + `">` + inner + "</a>"
}
