// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"bufio"
	"fmt"
	"html"
	"net/url"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"
	extast "github.com/yuin/goldmark/extension/ast"
	htmlrenderer "github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"

	"refdesk/cluster/lib/safelink"
)

// Text converts Markdown to plain text with the words and links of its HTML. A link's URL follows its
// label unless that shows it, and is resolved against page, which may be "". Uploaded images are left
// out. Strikethrough stays marked, because it changes the meaning.
func Text(source, page string) string {
	doc, parsed := parse(source)
	if doc == nil {
		return strings.TrimSpace(safelink.Unwrap(source))
	}

	r := textRenderer{source: parsed}
	if base, err := url.Parse(page); err == nil && base.IsAbs() {
		r.base = base
	}
	return strings.TrimSpace(r.blocks(doc))
}

type textRenderer struct {
	source []byte
	base   *url.URL // nil leaves relative links as they are
}

// blocks renders a node's children, with a blank line between them where the source has one.
func (r textRenderer) blocks(parent ast.Node) string {
	var out strings.Builder
	index := 0
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		block := r.block(n, index)
		index++

		switch {
		case block == "", out.Len() == 0:
		case n.HasBlankPreviousLines():
			out.WriteString("\n\n")
		default:
			out.WriteString("\n")
		}
		out.WriteString(block)
	}
	return out.String()
}

// block renders the child of a container that has the given index.
func (r textRenderer) block(n ast.Node, index int) string {
	switch n.(type) {
	case *ast.Paragraph, *ast.TextBlock, *ast.Heading:
		return strings.TrimSpace(r.inlines(n))
	case *ast.CodeBlock, *ast.FencedCodeBlock:
		return strings.TrimRight(string(n.Lines().Value(r.source)), "\n")
	case *ast.ThematicBreak:
		return "---"
	case *ast.Blockquote:
		return "> " + strings.ReplaceAll(r.blocks(n), "\n", "\n> ")
	case *ast.ListItem:
		marker := "- "
		if list, ok := n.Parent().(*ast.List); ok && list.IsOrdered() {
			marker = fmt.Sprint(list.Start+index, ". ")
		}
		return marker + strings.ReplaceAll(r.blocks(n), "\n", "\n  ")
	case *extast.TableHeader, *extast.TableRow:
		var cells []string
		for cell := n.FirstChild(); cell != nil; cell = cell.NextSibling() {
			cells = append(cells, strings.ReplaceAll(strings.TrimSpace(r.inlines(cell)), "\n", "; "))
		}
		return strings.Join(cells, " | ")
	}
	return r.blocks(n)
}

func (r textRenderer) inlines(parent ast.Node) string {
	var out strings.Builder
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		out.WriteString(r.inline(n))
	}
	return out.String()
}

func (r textRenderer) inline(node ast.Node) string {
	switch n := node.(type) {
	case *ast.Text:
		value := n.Segment.Value(r.source)
		if n.IsRaw() {
			return string(value)
		}
		if n.SoftLineBreak() || n.HardLineBreak() {
			return unescape(value) + "\n"
		}
		return unescape(value)
	case *ast.String:
		return string(n.Value)
	case *ast.AutoLink:
		return string(n.Label(r.source))
	case *ast.Link:
		return r.link(r.inlines(n), unescape(n.Destination))
	case *ast.Image:
		return ""
	case *extast.Strikethrough:
		return "~~" + r.inlines(n) + "~~"
	}
	return r.inlines(node)
}

func (r textRenderer) link(label, target string) string {
	if (label == target && !strings.HasPrefix(target, "tel:")) || "mailto:"+label == target || target == "" {
		return label
	}

	u := parseTarget(target)
	if u == nil {
		return label
	}
	if r.base != nil && !u.IsAbs() {
		u = r.base.ResolveReference(u)
	}

	if u.Scheme == "tel" {
		return phoneText(label, u)
	}
	if decoded, _ := url.PathUnescape(target); label == "" || label == decoded {
		return u.String()
	}
	return addressText(label, u)
}

// parseTarget returns the URL of a link, or nil if a link may not have it.
func parseTarget(target string) *url.URL {
	u, err := url.Parse(string(util.URLEscape([]byte(target), false)))
	if err != nil || (u.IsAbs() && !slices.Contains(linkSchemes, u.Scheme)) {
		return nil
	}
	return u
}

// unescape resolves backslash escapes and character references exactly as the HTML renderer does.
func unescape(source []byte) string {
	var out strings.Builder
	w := bufio.NewWriterSize(&out, len(source)+1)
	htmlrenderer.DefaultWriter.Write(w, source)
	_ = w.Flush() // a strings.Builder cannot fail
	return html.UnescapeString(out.String())
}
