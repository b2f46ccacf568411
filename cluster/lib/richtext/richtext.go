// SPDX-License-Identifier: Apache-2.0

// Package richtext renders the text of ticket messages as HTML and as plain text.
//
// URLs become links, and "[picture: NAME]" becomes an image. Formatted text also has **bold**,
// _italics_, [text](url) and lists. This is deliberately not CommonMark, whose emphasis, escapes, code
// blocks and list renumbering would corrupt search strings and network paths.
package richtext

import (
	"fmt"
	"html"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// Message is an untrusted text with its rendering options.
type Message struct {
	Text      string
	Formatted bool

	// Picture returns the URL of an attached image, or "" to leave its placeholder as text. It may be nil.
	Picture func(name string) string
}

const pictureMarkup = `\[picture: ((?:[^\[\]\n]|\[[^\[\]\n]*\])+)\]`

var (
	picturePattern  = lazyregexp.New(pictureMarkup)
	listItemPattern = lazyregexp.New(`^(?:-|([1-9]\d{0,8})\.) +(\S.*)$`)
)

// HTML renders a message as a safe fragment. Formatted text becomes paragraphs and lists. Literal
// text becomes inline content that keeps its newlines.
func HTML(m Message) string {
	if !m.Formatted {
		return m.literalHTML(m.Text)
	}

	var out strings.Builder
	for _, b := range splitBlocks(m.Text) {
		fmt.Fprintf(&out, `<%s dir="auto">`, b.tag)
		if b.tag == "p" {
			out.WriteString(strings.ReplaceAll(m.markupHTML(strings.Join(b.lines, "\n")), "\n", "<br>"))
		} else {
			m.writeItems(&out, b.lines)
		}
		fmt.Fprintf(&out, "</%s>", b.tag)
	}
	return out.String()
}

// Text returns a message as plain text, without the markup of a formatted one.
func Text(text string, formatted bool) string {
	if formatted {
		return Plain(text)
	}
	return text
}

// Plain returns formatted text without its markup. Links become "text <url>".
func Plain(formatted string) string {
	lines := strings.Split(formatted, "\n")
	for _, b := range splitBlocks(formatted) {
		if b.tag == "p" {
			copy(lines[b.start:], strings.Split(stripMarkup(strings.Join(b.lines, "\n")), "\n"))
			continue
		}
		for i, item := range b.lines {
			lines[b.start+i] = stripMarkup(item)
		}
	}
	return strings.Join(lines, "\n")
}

// block is a paragraph or a list.
type block struct {
	tag   string // p, ul or ol
	start int    // index of its first line
	lines []string
}

func splitBlocks(text string) (blocks []block) {
	previous := ""
	for i, line := range strings.Split(text, "\n") {
		tag := blockTag(line)
		switch tag {
		case "":
		case previous:
			last := &blocks[len(blocks)-1]
			last.lines = append(last.lines, line)
		default:
			blocks = append(blocks, block{tag, i, []string{line}})
		}
		previous = tag
	}
	return blocks
}

// blockTag returns the kind of block that a line belongs to, or "" for a blank line.
func blockTag(line string) string {
	item := listItemPattern().FindStringSubmatch(line)
	switch {
	case strings.TrimSpace(line) == "":
		return ""
	case item == nil:
		return "p"
	case item[1] == "":
		return "ul"
	}
	return "ol"
}

// writeItems writes list items. They keep their numbers, because search steps refer to each other.
func (m Message) writeItems(out *strings.Builder, lines []string) {
	for _, line := range lines {
		item := listItemPattern().FindStringSubmatch(line)
		if number := item[1]; number != "" {
			fmt.Fprintf(out, `<li value="%s">`, number)
		} else {
			out.WriteString("<li>")
		}
		out.WriteString(m.markupHTML(item[2]) + "</li>")
	}
}

// literalHTML renders text with pictures and URLs.
func (m Message) literalHTML(text string) string {
	if m.Picture == nil {
		return linkURLs(text)
	}

	var out strings.Builder
	from := 0
	for _, match := range picturePattern().FindAllStringSubmatchIndex(text, -1) {
		name := text[match[2]:match[3]]
		if src := m.Picture(name); src != "" {
			out.WriteString(linkURLs(text[from:match[0]]) + imageHTML(src, name))
			from = match[1]
		}
	}
	return out.String() + linkURLs(text[from:])
}

// imageHTML renders an image. On a page it links to its full size; an email has no style sheet.
func imageHTML(src, name string) string {
	attributes := fmt.Sprintf(`src="%s" alt="%s"`, html.EscapeString(src), html.EscapeString(name))
	if strings.HasPrefix(src, "cid:") {
		return `<img ` + attributes + ` style="max-width:100%">`
	}
	return anchor(src, "", `<img `+attributes+` loading="lazy">`)
}

func linkURLs(text string) string {
	var out strings.Builder
	parts := SplitLinksAndWWW(text)
	for i, part := range parts {
		fragment := html.EscapeString(part.Text)
		if part.Link {
			href := LinkTarget(parts[i-1].Text, part.Text)
			if punycode, ok := checkURL(href); ok {
				fragment = anchor(href, ` dir="ltr"`, fragment)
				if punycode != "" {
					fragment += " (" + html.EscapeString(punycode) + ")"
				}
			}
		}
		out.WriteString(fragment)
	}
	return out.String()
}

// anchor returns a link. attributes and content are HTML.
func anchor(href, attributes, content string) string {
	return fmt.Sprintf(`<a href="%s"%s target="_blank" rel="noopener noreferrer">%s</a>`, html.EscapeString(href), attributes, content)
}
