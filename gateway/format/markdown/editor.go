// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"errors"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"refdesk/gateway/format/internal/htmltext"
)

// The formatted FAQ editor works on HTML in which each line is a div or a heading, an empty line ends a
// paragraph, and whitespace counts. Both conversions go through a tree of blocks.

// MaxEditorHTML is the size in bytes of the largest HTML that callers may pass to FromEditor. It leaves
// room for the markup of an answer that is mostly table cells.
const MaxEditorHTML = 256 << 10

// ErrTooLong means that the Markdown for the editor's HTML would be too long to render or store.
var ErrTooLong = errors.New("markdown: the answer is too long")

// EditorObstacle is a reason why the formatted editor cannot edit a source.
type EditorObstacle string

// The obstacles.
const (
	NoObstacle       EditorObstacle = ""
	HasHTML          EditorObstacle = "html"       // tags or comments, which the editor would drop
	HasRemotePicture EditorObstacle = "picture"    // a picture on another site, which the editor would save as a link
	HasLinkDetails   EditorObstacle = "link"       // a link's title, or a target that is not rendered
	WouldAlter       EditorObstacle = "formatting" // the round trip changes what readers see
)

// harmlessHTML removes the HTML that the editor can replace: line breaks, and the comment with which
// imports separated lists.
var harmlessHTML = strings.NewReplacer("<br>", " ", "<br/>", " ", "<br />", " ", "<!--THE END-->", "")

// ToEditor converts a source to the editor's HTML. Pictures are loaded from the URL files.
func ToEditor(source, files string) (page string, obstacle EditorObstacle) {
	blocks := readSource(source)
	page = editorHTML(blocks, files)

	switch {
	case htmltext.IsHTML(harmlessHTML.Replace(source)):
		return page, HasHTML
	case len(page) > MaxEditorHTML || !isRenderable(source), len(blocks) == 0 && strings.TrimSpace(source) != "":
		return page, WouldAlter
	case hasRemotePicture(source):
		return page, HasRemotePicture
	case hasLinkDetails(source):
		return page, HasLinkDetails
	}

	if saved, _, err := FromEditor(page); err != nil || !readsAs(saved, blocks) {
		return page, WouldAlter
	}
	return page, NoObstacle
}

// hasRemotePicture reports whether a source has a picture on another site. It renders as a link, and an
// import can no longer copy it once the editor has saved it as one.
func hasRemotePicture(source string) (found bool) {
	ReplaceRemotePictures(source, func(string) string {
		found = true
		return ""
	})
	return found
}

// hasLinkDetails reports whether a renderable source has a link or picture with a title, or a link that
// is rendered as text, such as one to a file: URL. The editor holds only what is rendered.
func hasLinkDetails(source string) bool {
	doc, _ := parse(source)
	return slices.ContainsFunc(nodesOf[ast.Node](doc), func(node ast.Node) bool {
		switch n := node.(type) {
		case *ast.Link:
			return len(n.Title) > 0 || parseTarget(unescape(n.Destination)) == nil
		case *ast.Image:
			return len(n.Title) > 0
		}
		return false
	})
}

// FromEditor converts the editor's HTML, which is untrusted, to Markdown. exact reports whether that
// renders with the same text, styles, links and structure. The error is ErrTooLong or htmlparse.ErrTooComplex.
func FromEditor(page string) (source string, exact bool, err error) {
	blocks, err := readEditorHTML(page)
	if err != nil {
		return "", false, err
	}
	if minSourceSize(blocks, 0) > maxSource { // writing renders each line several times
		return "", false, ErrTooLong
	}

	for _, least := range []escaping{asTyped, escapeSigns} { // blocks can affect each other
		source = writeDocument(blocks, least)
		if !isRenderable(source) {
			return source, false, nil
		}
		if readsAs(source, blocks) {
			return source, true, nil
		}
	}
	return source, false, nil
}

// minSourceSize returns a low estimate of the size of blocks as Markdown, in bytes. depth is the number
// of quotations and list items that enclose them. The Markdown can be far larger than the HTML, since
// each line repeats its indent and its links' targets.
func minSourceSize(blocks []*block, depth int) (size int) {
	for _, b := range blocks {
		size += 2 // a marker or separator
		for _, l := range b.lines {
			size += depth + len(l) + 1
			for i, c := range l {
				if i == 0 || c.href != l[i-1].href {
					size += len(c.href)
				}
			}
		}

		inner := depth
		if b.tag == "blockquote" || b.tag == "li" {
			inner++
		}
		size += minSourceSize(b.children, inner)
	}
	return size
}

func isRenderable(source string) bool {
	doc, _ := parse(source)
	return doc != nil
}

// readsAs reports whether a source renders as the given blocks. It asks the renderer, so that the writer
// needs no copy of its rules.
func readsAs(source string, want []*block) bool {
	return !htmltext.IsHTML(harmlessHTML.Replace(source)) && sameBlocks(readSource(source), want)
}

func sameBlocks(got, want []*block) bool {
	return slices.EqualFunc(got, want, func(g, w *block) bool {
		return g.tag == w.tag && g.start == w.start &&
			slices.EqualFunc(g.lines, w.lines, sameLine) && sameBlocks(g.children, w.children)
	})
}

// sameLine lets the renderer link a bare address that is only text in want.
func sameLine(got, want line) bool {
	return slices.EqualFunc(got, want, func(g, w char) bool {
		if w.address == "" {
			g.address = ""
		}
		return g == w
	})
}
