// SPDX-License-Identifier: Apache-2.0

package manual

import (
	"bytes"
	"fmt"
	"html/template"
	"image/png"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
	markdownhtml "github.com/yuin/goldmark/renderer/html"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/docs"
	"refdesk/gateway/web/staff/internal/topic"
)

const rootURL = "/help"

// endMarker ends the part of a file that Help shows. The index lists the pages for developers
// below it, because they are not embedded.
const endMarker = "<!-- Help omits the rest of this page. -->"

// page is a rendered Markdown file.
type page struct {
	URL, Title string
	Body       template.HTML // without the title
	Contents   []*section    // the second-level sections

	file     string
	sections []*section
}

// section is a heading with the text up to the next heading. It is the unit of search.
type section struct {
	URL, Heading string

	text    string
	weights map[string]float64 // by search term
}

// urlOf returns the URL of a file of the manual.
func urlOf(file string) string {
	if file == "README.md" {
		return rootURL
	}
	return path.Join(rootURL, strings.TrimSuffix(file, ".md"))
}

// loadPages renders all Markdown files, and returns them by URL.
func loadPages(files fs.FS) (map[string]*page, error) {
	pages := map[string]*page{}
	err := fs.WalkDir(files, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(file) != ".md" {
			return err
		}

		source, err := fs.ReadFile(files, file)
		if err != nil {
			return err
		}
		p, err := renderPage(file, source)
		if err != nil {
			return fmt.Errorf("render %s: %w", file, err)
		}
		pages[p.URL] = p
		return nil
	})
	return pages, err
}

// parseMarkdown returns a document's top-level HTML nodes. It allows raw HTML, because the manual
// is compiled in and its tables use <br>.
func parseMarkdown(source []byte) ([]*html.Node, error) {
	tables := extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignNone))
	markdown := goldmark.New(goldmark.WithExtensions(tables), goldmark.WithRendererOptions(markdownhtml.WithUnsafe()))

	var buf bytes.Buffer
	if err := markdown.Convert(source, &buf); err != nil {
		return nil, err
	}
	return html.ParseFragment(&buf, &html.Node{Type: html.ElementNode, Data: "div", DataAtom: atom.Div})
}

func renderPage(file string, source []byte) (*page, error) {
	shown, _, _ := bytes.Cut(source, []byte(endMarker))
	blocks, err := parseMarkdown(shown)
	if err != nil {
		return nil, err
	}

	current := &section{URL: urlOf(file)}
	p := &page{URL: current.URL, file: file, sections: []*section{current}}
	var body strings.Builder
	for _, block := range blocks {
		switch block.DataAtom {
		case atom.H1:
			p.Title = textOf(block)
			continue
		case atom.H2, atom.H3, atom.H4:
			current = p.addSection(block)
		default:
			current.text += textOf(block)
		}

		if block.DataAtom == atom.Table {
			// A wide table scrolls, so the keyboard must be able to reach it.
			block.Attr = append(block.Attr, html.Attribute{Key: "tabindex", Val: "0"})
		}
		for n := range block.Descendants() {
			resolveLink(file, n)
		}
		if err := html.Render(&body, block); err != nil {
			return nil, err
		}
	}

	p.Body = template.HTML(body.String())
	p.index()
	return p, nil
}

// addSection starts a section, and gives its heading a unique ID.
func (p *page) addSection(heading *html.Node) *section {
	text := textOf(heading)
	base := topic.AnchorPrefix + strings.Map(anchorRune, text)
	id := base
	taken := func(s *section) bool { return s.URL == p.URL+"#"+id }
	for n := 1; slices.ContainsFunc(p.sections, taken); n++ {
		id = fmt.Sprintf("%s-%d", base, n)
	}
	heading.Attr = append(heading.Attr, html.Attribute{Key: "id", Val: id})

	s := &section{URL: p.URL + "#" + id, Heading: text}
	p.sections = append(p.sections, s)
	if heading.DataAtom == atom.H2 {
		p.Contents = append(p.Contents, s)
	}
	return s
}

// anchorRune maps a heading to its anchor as GitHub does, so that the same links work in both places.
func anchorRune(r rune) rune {
	switch {
	case r == ' ':
		return '-'
	case r == '-', r == '_', unicode.IsLetter(r), unicode.IsDigit(r):
		return unicode.ToLower(r)
	}
	return -1
}

// resolveLink points a relative link or picture in file at its URL under /help. A link to another
// part of the repository becomes text.
func resolveLink(file string, n *html.Node) {
	i := slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "href" || a.Key == "src" })
	if i < 0 || strings.Contains(n.Attr[i].Val, ":") {
		return
	}

	target, anchor, _ := strings.Cut(n.Attr[i].Val, "#")
	if target != "" {
		file = path.Join(path.Dir(file), target)
	}
	if sourceOnly(file) {
		n.Data = "span"
		n.DataAtom = atom.Span
		n.Attr = []html.Attribute{{Key: "title", Val: path.Join("docs", file) + " in the source code"}}
		return
	}

	if n.DataAtom == atom.Img {
		n.Attr = append(n.Attr, pictureSize(file)...)
	}
	n.Attr[i].Val = urlOf(file)
	if anchor != "" {
		n.Attr[i].Val += "#" + topic.AnchorPrefix + anchor
	}
}

// pictureSize returns a picture's width and height, so that the page does not shift as it loads.
// It returns nil unless file is a PNG of the manual.
func pictureSize(file string) []html.Attribute {
	f, err := docs.Files.Open(file)
	if err != nil {
		return nil
	}
	defer f.Close()

	size, err := png.DecodeConfig(f)
	if err != nil {
		return nil
	}
	return []html.Attribute{{Key: "width", Val: strconv.Itoa(size.Width)}, {Key: "height", Val: strconv.Itoa(size.Height)}}
}

func textOf(n *html.Node) string {
	switch {
	case n.Type == html.TextNode:
		return n.Data
	case n.DataAtom == atom.Br:
		return " "
	}

	var text strings.Builder
	for child := range n.ChildNodes() {
		text.WriteString(textOf(child))
	}
	return text.String()
}

// sourceOnly reports whether a path relative to docs is in the repository but not in Help.
func sourceOnly(file string) bool {
	return strings.HasPrefix(file, "../") || strings.HasPrefix(file, "development/")
}
