// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"fmt"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/bridge/mail/internal/mailtext"
)

// Page is a message rendered as safe HTML. It is rebuilt from an allowlist of tags, keeps only
// text, link targets and structure, and loads no remote content.
type Page struct {
	HTML   string
	Remote int // number of remote images omitted
}

// maxPage is the output size in bytes at which rendering stops.
const maxPage = 4 << 20

// SafeHTML renders the message as safe HTML. picture maps a Content-ID to the inline image's URL, or to
// "" if there is no such image.
func (m *Message) SafeHTML(picture func(id string) string) Page {
	if strings.TrimSpace(m.HTML) == "" || !m.HTMLWhole {
		return Page{HTML: `<div class="as-typed">` + html.EscapeString(m.Text) + "</div>"}
	}
	w := &pageWriter{picture: picture}
	w.run(m.HTML)
	return Page{w.b.String(), w.remote}
}

// RemotePictures counts the images that the message would load from the web.
func (m *Message) RemotePictures() (count uint64) {
	for t := range tokens(m.HTML) {
		if t.DataAtom == atom.Img && strings.HasPrefix(linkTarget(attr(t, "src")), "http") {
			count++
		}
	}
	return count
}

// pageWriter translates untrusted HTML to allowlisted tags.
type pageWriter struct {
	b       strings.Builder
	picture func(string) string
	remote  int
	skip    int // nesting depth of hidden elements
	stack   []pageElement
}

// pageElement is an open input element.
type pageElement struct {
	name     atom.Atom
	tag      string // output tag, if any
	skip     bool
	struck   bool   // its items or cells are struck out
	styleEnd string // end tags of the styles within tag
}

// allowedTags maps input elements to output tags. Headings become divs, so that they stay out of
// the surrounding page's outline.
var allowedTags = map[atom.Atom]string{
	atom.P: `div class="para"`, atom.Div: "div", atom.Center: "div", atom.Section: "div", atom.Article: "div", atom.Header: "div", atom.Footer: "div", atom.Address: "div",
	atom.H1: `div class="para loud"`, atom.H2: `div class="para loud"`, atom.H3: `div class="para loud"`, atom.H4: `div class="para loud"`,
	atom.B: "strong", atom.Strong: "strong", atom.I: "em", atom.Em: "em", atom.U: "u", atom.S: "s", atom.Strike: "s", atom.Del: "s", atom.Sub: "sub", atom.Sup: "sup",
	atom.Code: "code", atom.Pre: "pre", atom.Blockquote: "blockquote", atom.Ul: "ul", atom.Ol: "ol", atom.Li: "li",
	atom.Table: "table", atom.Tr: "tr", atom.Td: "td", atom.Th: "td",
}

// requiredParents lists the valid parents of list and table tags.
var requiredParents = map[string]string{"li": "ul ol", "tr": "table", "td": "tr"}

func (w *pageWriter) run(s string) {
	for t := range tokens(s) {
		switch t.Type {
		case html.TextToken:
			w.write(html.EscapeString(mailtext.Clean(t.Data)))
		case html.StartTagToken, html.SelfClosingTagToken:
			w.start(t)
		case html.EndTagToken:
			w.end(t.DataAtom)
		}
		if w.b.Len() >= maxPage {
			break
		}
	}
	w.close(0)
}

// write adds to the page, unless it is within an element that isn't shown.
func (w *pageWriter) write(s string) {
	if w.skip == 0 {
		w.b.WriteString(s)
	}
}

func (w *pageWriter) start(t html.Token) {
	switch t.DataAtom {
	case atom.Br, atom.Hr:
		w.write("<" + t.DataAtom.String() + ">")
		return
	case atom.Img:
		w.image(t)
		return
	case atom.Input:
		w.write(checkboxMark(t))
	}

	childless := slices.Contains(emptyElements, t.DataAtom) || t.Type == html.SelfClosingTagToken
	if t.DataAtom == 0 || childless || len(w.stack) >= maxDepth {
		return
	}
	if i := impliedEnd(t.DataAtom, len(w.stack), func(i int) string { return w.stack[i].name.String() }); i >= 0 {
		w.close(i)
	}

	e := pageElement{name: t.DataAtom, skip: isHidden(t)}
	switch {
	case e.skip || w.skip > 0:
	case t.DataAtom == atom.A:
		inLink := slices.ContainsFunc(w.stack, func(e pageElement) bool { return e.tag == "a" })
		if to := linkTarget(attr(t, "href")); to != "" && !inLink {
			e.tag = "a"
			fmt.Fprintf(&w.b, `<a href="%s" target="_blank" rel="noopener noreferrer">`, html.EscapeString(to))
		}
	case allowedTags[t.DataAtom] != "":
		w.open(&e, allowedTags[t.DataAtom]+structureAttributes(t))
	}
	if !e.skip && w.skip == 0 {
		w.style(&e, t)
	}

	if e.skip {
		w.skip++
	}
	w.stack = append(w.stack, e)
}

// style renders the colour and strike-through of an element that has just been opened. Lists, tables
// and rows can hold no inline tags, so they pass the strike-through on to their children.
func (w *pageWriter) style(e *pageElement, t html.Token) {
	inherited := len(w.stack) > 0 && w.stack[len(w.stack)-1].struck
	struck := inherited || struckOut(t)

	switch t.DataAtom {
	case atom.Ul, atom.Ol, atom.Table, atom.Thead, atom.Tbody, atom.Tfoot, atom.Tr:
		e.struck = struck
		return
	}

	if struck && e.tag != "s" {
		w.b.WriteString("<s>")
		e.styleEnd = "</s>"
	}
	if coloured(t) && e.tag != "strong" { // likely an inline reply
		w.b.WriteString("<strong>")
		e.styleEnd = "</strong>" + e.styleEnd
	}
}

// structureAttributes rebuilds the attributes that number a list or place a cell.
func structureAttributes(t html.Token) string {
	var b strings.Builder
	number := func(name string) {
		if n, ok := intAttr(t, name); ok {
			fmt.Fprintf(&b, ` %s="%d"`, name, n)
		}
	}

	switch t.DataAtom {
	case atom.Ol:
		number("start")
		if style := listStyle(t); style != "1" {
			fmt.Fprintf(&b, ` type="%s"`, style)
		}
		if reversed(t) {
			b.WriteString(" reversed")
		}
	case atom.Li:
		number("value")
	case atom.Td, atom.Th:
		number("colspan")
		number("rowspan")
	}
	return b.String()
}

// open writes a start tag, unless its required parent is missing.
func (w *pageWriter) open(e *pageElement, tag string) {
	name, _, _ := strings.Cut(tag, " ")
	if need := requiredParents[name]; need != "" && !strings.Contains(" "+need+" ", " "+w.parent()+" ") {
		return
	}
	e.tag = name
	w.b.WriteString("<" + tag + ">")
}

// parent returns the innermost open output tag, or "-".
func (w *pageWriter) parent() string {
	for i := len(w.stack) - 1; i >= 0; i-- {
		if w.stack[i].tag != "" {
			return w.stack[i].tag
		}
	}
	return "-"
}

// end handles an end tag, closing any unclosed children. Unmatched end tags are ignored.
func (w *pageWriter) end(name atom.Atom) {
	for i := len(w.stack) - 1; i >= 0 && name != 0; i-- {
		if w.stack[i].name == name {
			w.close(i)
			return
		}
	}
}

func (w *pageWriter) close(to int) {
	for i := len(w.stack) - 1; i >= to; i-- {
		w.b.WriteString(w.stack[i].styleEnd)
		if w.stack[i].tag != "" {
			w.b.WriteString("</" + w.stack[i].tag + ">")
		}
		if w.stack[i].skip {
			w.skip--
		}
	}
	w.stack = w.stack[:to]
}

// image writes an inline image. Remote images are omitted to prevent read tracking.
func (w *pageWriter) image(t html.Token) {
	if w.skip > 0 {
		return
	}

	alt := mailtext.Clip(mailtext.OneLine(attr(t, "alt")), 300)
	if id := pictureID(t); id != "" {
		if at := w.picture(id); at != "" {
			fmt.Fprintf(&w.b, `<img src="%s" alt="%s">`, html.EscapeString(at), html.EscapeString(alt))
			return
		}
	}

	w.remote++
	if alt != "" {
		w.b.WriteString(html.EscapeString("[" + alt + "]"))
	}
}

// isHidden reports whether an element's content must not be displayed.
func isHidden(t html.Token) bool {
	switch t.DataAtom {
	case atom.Iframe, atom.Audio, atom.Video, atom.Canvas:
		return true
	}
	style := strings.ReplaceAll(strings.ToLower(attr(t, "style")), " ", "")
	return slices.Contains(hiddenElements, t.DataAtom) || strings.Contains(style, "display:none")
}
