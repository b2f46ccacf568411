// SPDX-License-Identifier: Apache-2.0

package htmltext

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"refdesk/cluster/desk"
	"refdesk/cluster/desk/lazyregexp"
	"refdesk/gateway/format/htmlparse"
)

// maxHTML limits the input that is parsed. A longer text could not be stored.
const maxHTML = 16 * desk.MaxBody

const tooComplex = "the HTML is too large or complex, so its formatting and links were removed"

// document is parsed HTML, reduced to the elements that both text and Markdown can express.
type document struct {
	root      *html.Node
	base      *url.URL // resolves relative links; may be nil
	warnings  []string
	spanBytes int // size of the cells repeated for colspan and rowspan so far
}

// lineMarkup matches the tags that show that the newlines in a source are insignificant.
var lineMarkup = lazyregexp.New(`(?i)<(?:p|br|div|li|tr|pre|script|style|textarea|video|audio|object)[\s/>]`)

// parse returns nil if source exceeds a limit. pageURL is where it was published, or "".
func parse(source, pageURL string) *document {
	if len(source) > maxHTML {
		return nil
	}

	keepNewlines := !lineMarkup().MatchString(source)
	source = rewrite(source, func(tag string) string { return tag }, func(text string) string {
		text = html.EscapeString(unescape(text))
		if keepNewlines {
			return strings.ReplaceAll(text, "\n", "<br>")
		}
		return text
	})

	root, err := htmlparse.Parse(source, html.ParseOptionEnableScripting(false))
	if err != nil {
		return nil
	}

	d := &document{root: root}
	if base, err := url.Parse(pageURL); err == nil && base.Host != "" {
		d.base = base
	}
	d.simplify(root)
	return d
}

func (d *document) warn(format string, args ...any) {
	d.warnings = append(d.warnings, fmt.Sprintf(format, args...))
}

var (
	struckStyle = lazyregexp.New(`(?i):[^;:]*line-through`)
	hiddenStyle = lazyregexp.New(`(?i)display\s*:\s*none|visibility\s*:\s*hidden`)
	raisedStyle = lazyregexp.New(`(?i)vertical-align\s*:\s*(sup|sub)`)
)

// simplify rewrites the descendants of parent, innermost first.
func (d *document) simplify(parent *html.Node) {
	for _, n := range slices.Collect(parent.ChildNodes()) {
		if n.Type != html.ElementNode {
			continue
		}
		if d.discard(n) {
			parent.RemoveChild(n)
			continue
		}

		d.simplify(n)
		style := attr(n, "style")
		if m := raisedStyle().FindStringSubmatch(style); m != nil && n.Data == "span" {
			rename(n, strings.ToLower(m[1]))
		}
		d.simplifyElement(n)
		if struckStyle().MatchString(style) && n.Data != "del" {
			strikeOut(n)
		}
	}
}

// discard reports whether an element cannot be imported, and warns if a reader could miss it.
func (d *document) discard(n *html.Node) bool {
	switch n.Data {
	case "style":
		if css := textOf(n); struckStyle().MatchString(css) || hiddenStyle().MatchString(css) {
			d.warn("a style sheet that strikes out or hides text was removed; check that the text is still correct")
		}
		return true
	case "template":
		return true
	case "script":
		d.warn("a script or embedded widget was removed («%.80s»)", cmp.Or(attr(n, "src"), unescape(textOf(n))))
		return true
	case "input", "select", "textarea", "svg", "canvas", "math", "title":
		d.warn("an HTML %s element was removed («%s»)", n.Data, cmp.Or(textOf(n), attr(n, "value"), attr(n, "placeholder")))
		return true
	}

	hidden := hiddenStyle().MatchString(attr(n, "style")) ||
		slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "hidden" })
	if hidden && textOf(n) != "" {
		d.warn("hidden text was removed («%.200s»)", textOf(n))
	}
	return hidden
}

func (d *document) simplifyElement(n *html.Node) {
	switch n.Data {
	case "a":
		d.resolveLink(n, "href")
	case "img":
		d.resolveLink(n, "src")
	case "iframe", "video", "audio", "embed", "object", "oembed":
		d.linkToMedia(n)
	case "s", "strike":
		rename(n, "del")
	case "sup":
		shiftBaseline(n, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻", "^")
	case "sub":
		shiftBaseline(n, "₀₁₂₃₄₅₆₇₈₉₊₋₋", "_")
	case "q":
		surround(n, "“", "”")
	case "button", "label":
		surround(n, " ", " ")
	case "dt", "dd", "summary", "figcaption", "legend", "center", "noscript":
		rename(n, "div")
	case "ol":
		if kind := attr(n, "type"); kind != "" && kind != "1" {
			d.warnRenumbered(n)
		}
	case "table":
		d.simplifyTable(n)
	default:
		if n.FirstChild == nil {
			d.describeEmpty(n)
		}
	}
}

// The classes of ticks and crosses in common icon fonts.
var (
	tickIcon  = lazyregexp.New(`\b(?:fa|bi|glyphicon|icon)-(?:check|ok)\b`)
	crossIcon = lazyregexp.New(`\b(?:fa|bi|glyphicon|icon)-(?:times|xmark|close|remove|ban)\b`)
)

// describeEmpty handles an empty element that a style sheet or script would draw: an icon or a player.
func (d *document) describeEmpty(n *html.Node) {
	label := cmp.Or(attr(n, "aria-label"), attr(n, "title"))
	switch class := attr(n, "class"); {
	case attr(n, "data-oembed-url") != "":
		d.linkToMedia(n)
		return
	case strings.Contains(n.Data, "-"): // a custom element
		d.warn("an embedded %.40s was removed", n.Data)
	case tickIcon().MatchString(class):
		label = cmp.Or(label, "✓")
	case crossIcon().MatchString(class):
		label = cmp.Or(label, "✗")
	}

	if label != "" && (n.Data == "i" || n.Data == "em" || n.Data == "span") {
		rename(n, "span")
		setText(n, " "+label+" ")
	}
}

// resolveLink makes the URL of a link or image absolute. If it can't, only the label remains,
// because a relative URL would point at the desk.
func (d *document) resolveLink(n *html.Node, key string) {
	target := strings.TrimSpace(attr(n, key))
	if absolute := d.absoluteURL(target); absolute != "" {
		setAttr(n, key, absolute)
		if n.Data == "a" && n.FirstChild == nil {
			n.AppendChild(textNode(absolute))
		}
		return
	}

	if target != "" && !strings.HasPrefix(target, "#") {
		d.warn("the link to «%.200s» was removed because it is not a full URL; add it again with https:// and the host", target)
	}
	if alt := attr(n, "alt"); alt != "" {
		n.AppendChild(textNode(" " + alt + " "))
	}
	rename(n, "span")
}

func (d *document) absoluteURL(target string) string {
	lower := strings.ToLower(target)
	for _, prefix := range []string{"http://", "https://", "mailto:", "tel:", "data:image/", desk.PictureScheme} {
		if strings.HasPrefix(lower, prefix) {
			return strings.ReplaceAll(target, " ", "%20")
		}
	}
	if strings.HasPrefix(lower, "//") || strings.HasPrefix(lower, "www.") {
		return "https://" + strings.TrimPrefix(target, "//")
	}

	relative, err := url.Parse(target)
	if err != nil || d.base == nil || relative.Scheme != "" || relative.Path+relative.RawQuery == "" {
		return ""
	}
	return d.base.ResolveReference(relative).String()
}

// linkToMedia replaces an embedded player or page with a link to it.
func (d *document) linkToMedia(n *html.Node) {
	target := cmp.Or(attr(n, "src"), attr(n, "data-src"), attr(n, "data"), attr(n, "url"), attr(n, "data-oembed-url"))
	for child := range n.Descendants() {
		target = cmp.Or(target, attr(child, "src"), attr(child, "href"))
		if name := attr(child, "name"); name == "movie" || name == "src" {
			target = cmp.Or(target, attr(child, "value"))
		}
	}
	if target == "" {
		d.warn("an embedded %s without a URL was removed", n.Data)
	}

	label := cmp.Or(attr(n, "title"), d.absoluteURL(target))
	rename(n, "a")
	setText(n, label)
	n.Attr = []html.Attribute{{Key: "href", Val: target}}
	d.resolveLink(n, "href")

	n.Parent.InsertBefore(textNode(" "), n)
	n.Parent.InsertBefore(textNode(" "), n.NextSibling)
}

// baselineSuffix matches superscripts that mean the same on the baseline: 3rd, 1er, Name®.
var baselineSuffix = lazyregexp.New(`^(?:st|nd|rd|th|e|er|re|ère|ème|o|[ºª®™©*†]*|\[.*\])$`)

// shiftBaseline writes a superscript or subscript with Unicode digits, or else as ^(text).
func shiftBaseline(n *html.Node, shifted, operator string) {
	const plain = "0123456789+-−"

	text := textOf(n)
	switch {
	case baselineSuffix().MatchString(text):
	case strings.Trim(text, plain) != "":
		surround(n, operator+"(", ")")
	default:
		digits := []rune(shifted)
		for _, t := range textNodes(n) {
			t.Data = strings.Map(func(r rune) rune {
				if i := strings.IndexRune(plain, r); i >= 0 {
					return digits[i]
				}
				return r
			}, t.Data)
		}
	}
}

// strikeOut wraps each text in n in a del element, which works for rows and lists too.
func strikeOut(n *html.Node) {
	for _, t := range textNodes(n) {
		if t.Parent.Data != "del" {
			t.AppendChild(textNode(t.Data))
			t.Type = html.ElementNode
			rename(t, "del")
		}
	}
}

func attr(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

func setAttr(n *html.Node, key, value string) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
	n.Attr = append(n.Attr, html.Attribute{Key: key, Val: value})
}

func rename(n *html.Node, name string) {
	n.Data = name
	n.DataAtom = atom.Lookup([]byte(name))
}

func textNode(text string) *html.Node { return &html.Node{Type: html.TextNode, Data: text} }

func setText(n *html.Node, text string) {
	for n.FirstChild != nil {
		n.RemoveChild(n.FirstChild)
	}
	n.AppendChild(textNode(text))
}

func surround(n *html.Node, before, after string) {
	n.InsertBefore(textNode(before), n.FirstChild)
	n.AppendChild(textNode(after))
}

// textNodes returns the non-blank text nodes below n.
func textNodes(n *html.Node) (out []*html.Node) {
	for child := range n.Descendants() {
		if child.Type == html.TextNode && strings.TrimSpace(child.Data) != "" {
			out = append(out, child)
		}
	}
	return out
}

// textOf returns the words below n on one line.
func textOf(n *html.Node) string {
	var words []string
	for _, t := range textNodes(n) {
		words = append(words, strings.Fields(t.Data)...)
	}
	return strings.Join(words, " ")
}
