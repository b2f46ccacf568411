// SPDX-License-Identifier: Apache-2.0

package markdown

import "strings"

// style is a set of character styles.
type style uint8

const (
	struck style = 1 << iota
	bold
	italic
	monospace
)

// pictureRune is the character of a picture.
const pictureRune = '\ufffc'

// char is a character or a picture, with its formatting.
type char struct {
	r       rune
	style   style
	href    string // target of a link that has words of its own
	address string // the whole bare address that it is part of, if that is a link
	picture string // file ID
	alt     string
}

type line []char

func (l line) text() string {
	var out strings.Builder
	for _, c := range l {
		out.WriteRune(c.r)
	}
	return out.String()
}

// run returns the number of leading characters that match.
func (l line) run(matches func(char) bool) int {
	for i, c := range l {
		if !matches(c) {
			return i
		}
	}
	return len(l)
}

func plainLine(text string) (l line) {
	for _, r := range text {
		l = append(l, char{r: r})
	}
	return l
}

// block is an element that the sanitiser allows. Paragraphs, headings, code blocks and cells have lines,
// and the others have children.
type block struct {
	tag      string
	start    int // first number of an ol
	lines    []line
	children []*block
}

// headingMarkers has the Markdown for each heading. The renderer lowers headings by one level.
var headingMarkers = map[string]string{"h2": "# ", "h3": "## ", "h4": "### "}

// flatten returns the lines of blocks, with an empty line between paragraphs.
func flatten(blocks []*block) (lines []line) {
	for i, b := range blocks {
		if separatesParagraphs(blocks, i) {
			lines = append(lines, nil)
		}
		lines = append(lines, b.lines...)
		lines = append(lines, flatten(b.children)...)
	}
	return lines
}

// separatesParagraphs reports whether blocks[i] is a paragraph that follows another.
func separatesParagraphs(blocks []*block, i int) bool {
	return i > 0 && blocks[i].tag == "p" && blocks[i-1].tag == "p"
}
