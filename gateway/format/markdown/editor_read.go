// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/cluster/lib/safelink"
	"refdesk/gateway/format/htmlparse"
)

// maxListStart is the largest number that CommonMark allows in a list marker.
const maxListStart = 999_999_999

var (
	tagStyles = map[string]style{
		"b": bold, "strong": bold, "i": italic, "em": italic, "del": struck, "s": struck, "code": monospace,
	}
	pictureURL = lazyregexp.New(picturePath + `([A-Za-z0-9_-]+)$`)
)

// blockReader reduces HTML to what an answer can hold. It ignores all other tags and attributes.
type blockReader struct {
	typed   bool              // the HTML is the editor's, not the renderer's
	targets map[string]string // cache for target
}

// readSource returns the blocks that a source renders as, or none if that is too complex to read.
func readSource(source string) []*block {
	blocks, _ := blockReader{}.read(HTML(source, ""))
	return blocks
}

func readEditorHTML(page string) ([]*block, error) {
	return blockReader{typed: true, targets: map[string]string{}}.read(page)
}

func (r blockReader) read(page string) ([]*block, error) {
	root, err := htmlparse.Parse(page)
	if err != nil {
		return nil, err
	}

	for n := range root.Descendants() {
		if r.typed && n.Type == html.TextNode {
			n.Data = safelink.Unwrap(n.Data) // as the renderer will
		}
	}
	return r.children(root), nil
}

func (r blockReader) children(parent *html.Node) []*block {
	f := flow{blockReader: r}
	f.visit(parent, char{})
	f.endLine()
	return f.blocks
}

// flow collects the content of one container. It joins consecutive lines into a paragraph.
type flow struct {
	blockReader
	blocks    []*block
	paragraph *block // the one that the next line joins
	line      line
}

// endLine adds the current line to the paragraph, and reports whether it had any content.
func (f *flow) endLine() bool {
	l := normalizeSpaces(f.line, f.typed)
	f.line = nil
	if len(l) == 0 {
		return false
	}

	if f.paragraph == nil {
		f.paragraph = &block{tag: "p"}
		f.blocks = append(f.blocks, f.paragraph)
	}
	f.paragraph.lines = append(f.paragraph.lines, l)
	return true
}

// breakLine ends the current line, and also the paragraph if that line looks empty.
func (f *flow) breakLine() {
	if !f.endLine() {
		f.paragraph = nil
	}
}

func (f *flow) endParagraph() {
	f.endLine()
	f.paragraph = nil
}

// visit reads the children of a node. format is the formatting that they inherit.
func (f *flow) visit(parent *html.Node, format char) {
	for n := range parent.ChildNodes() {
		switch n.Type {
		case html.TextNode:
			for _, format.r = range n.Data {
				f.line = append(f.line, format)
			}
		case html.ElementNode:
			f.element(n, format)
		}
	}
}

func (f *flow) element(n *html.Node, format char) {
	switch n.Data {
	case "head", "script", "style", "template":
	case "br":
		f.breakLine()
	case "img":
		if m := pictureURL().FindStringSubmatch(attribute(n, "src")); m != nil {
			alt := strings.Join(strings.Fields(attribute(n, "alt")), " ")
			f.line = append(f.line, char{r: pictureRune, href: format.href, picture: m[1], alt: alt})
		}
	case "div":
		f.endLine()
		f.visit(n, format)
		if len(f.line) > 0 {
			f.breakLine()
		}
	case "p":
		f.endParagraph()
		f.visit(n, format)
		f.endParagraph()
	case "h2", "h3", "h4", "ul", "ol", "table", "pre", "blockquote", "hr":
		f.endParagraph()
		f.blocks = append(f.blocks, f.block(n)...)
	case "a":
		f.visit(n, f.linked(n, format))
	default:
		format.style |= tagStyles[n.Data]
		f.visit(n, format)
	}
}

// linked returns the formatting within a link.
func (r blockReader) linked(a *html.Node, format char) char {
	href := r.target(attribute(a, "href"))
	onlyText := a.FirstChild != nil && a.FirstChild == a.LastChild && a.FirstChild.Type == html.TextNode
	if onlyText && isOwnTarget(a.FirstChild.Data, href) {
		format.address = a.FirstChild.Data
	} else {
		format.href = href
	}
	return format
}

// target returns a URL as the renderer spells it, or "" if that refuses it.
func (r blockReader) target(href string) string {
	if !r.typed {
		return href
	}

	target, known := r.targets[href]
	if !known {
		if lines := flatten(readSource("[x](" + escapeDestination(href) + ")")); len(lines) > 0 {
			target = lines[0][0].href
		}
		r.targets[href] = target
	}
	return target
}

// block reads a block element other than a paragraph. An empty one yields nothing.
func (r blockReader) block(n *html.Node) []*block {
	b := &block{tag: n.Data}
	switch n.Data {
	case "hr":
		return []*block{b}
	case "pre":
		b.lines = codeLines(n)
	case "blockquote":
		b.children = r.children(n)
	case "ul":
		b.children = r.items(n)
	case "ol":
		b.children = r.items(n)
		b.start = listStart(n)
	case "table":
		b.children = r.rows(n)
	default:
		return r.headings(n)
	}

	if len(b.lines)+len(b.children) == 0 {
		return nil
	}
	return []*block{b}
}

// headings returns a heading for each line, since Markdown has no line breaks in one.
func (r blockReader) headings(n *html.Node) (headings []*block) {
	for _, l := range flatten(r.children(n)) {
		if len(l) > 0 {
			headings = append(headings, &block{tag: n.Data, lines: []line{l}})
		}
	}
	return headings
}

// items reads the items of a list. Those that were left empty in the editor are dropped.
func (r blockReader) items(list *html.Node) (items []*block) {
	for n := range list.ChildNodes() {
		if n.Type != html.ElementNode {
			continue
		}
		if content := r.children(n); len(content) > 0 || !r.typed {
			items = append(items, &block{tag: "li", children: content})
		}
	}
	return items
}

func listStart(list *html.Node) int {
	start, err := strconv.Atoi(attribute(list, "start"))
	if err != nil || start < 0 || start > maxListStart {
		return 1
	}
	return start
}

// rows reads the rows of a table, and widens its header to the longest.
func (r blockReader) rows(table *html.Node) (rows []*block) {
	columns := 0
	for section := range table.ChildNodes() {
		for tr := range section.ChildNodes() {
			row := &block{tag: "tr"}
			for cell := range tr.ChildNodes() {
				if cell.Type == html.ElementNode {
					row.children = append(row.children, &block{tag: "td", lines: flatten(r.children(cell))})
				}
			}

			if len(row.children) > 0 {
				rows = append(rows, row)
				columns = max(columns, len(row.children))
			}
		}
	}

	for len(rows) > 0 && len(rows[0].children) < columns {
		rows[0].children = append(rows[0].children, &block{tag: "td"})
	}
	return rows
}

// codeLines returns the lines of a pre, which has either newlines or a div for each line.
func codeLines(pre *html.Node) (lines []line) {
	var text strings.Builder
	for n := range pre.ChildNodes() {
		text.WriteString(textOf(n))
		if n.Type == html.ElementNode && n.Data == "div" {
			text.WriteByte('\n')
		}
	}

	for l := range strings.Lines(strings.TrimRight(text.String(), " \t\n")) {
		lines = append(lines, plainLine(strings.TrimRight(l, " \t\r\n")))
	}
	return lines
}

func attribute(n *html.Node, key string) string {
	if i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key }); i >= 0 {
		return n.Attr[i].Val
	}
	return ""
}

func textOf(n *html.Node) string {
	if n.Type == html.TextNode {
		return n.Data
	}

	var text strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			text.WriteString(d.Data)
		}
	}
	return text.String()
}
