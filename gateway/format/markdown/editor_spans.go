// SPDX-License-Identifier: Apache-2.0

package markdown

import "strings"

// inlineSyntax is a notation for the parts of a line.
type inlineSyntax interface {
	text(string) string
	code(string) string
	address(string) string
	picture(id, alt string) string
	styled(s style, inner string) string
	link(href, inner string) string
}

// spanWriter nests the styles and links of a line.
type spanWriter struct {
	syntax inlineSyntax
	open   style // styles of the enclosing spans
	inLink bool
}

// write puts the longest span outermost. A style that starts outside a link never ends within it.
func (w spanWriter) write(l line) string {
	var out strings.Builder
	for len(l) > 0 {
		text, n := w.next(l)
		out.WriteString(text)
		l = l[n:]
	}
	return out.String()
}

// next writes the span at the start of a line, and returns its length.
func (w spanWriter) next(l line) (string, int) {
	first := l[0]
	inner := w

	if s, n := w.longestStyle(l); n > 0 {
		inner.open |= s
		return w.syntax.styled(s, inner.write(l[:n])), n
	}
	if first.href != "" && !w.inLink {
		inner.inLink = true
		n := l.run(func(c char) bool { return c.href == first.href })
		return w.syntax.link(first.href, inner.write(l[:n])), n
	}

	n := l.run(func(c char) bool { return sameFormat(c, first) })
	switch {
	case first.picture != "":
		return w.syntax.picture(first.picture, first.alt), 1
	case first.style&^w.open&^monospace != 0: // a space, after which its style starts again
		return w.syntax.text(l[:1].text()), 1
	case first.style&monospace != 0:
		return w.syntax.code(l[:n].text()), n
	case first.address != "":
		return w.syntax.address(l[:n].text()), n
	}
	return w.syntax.text(l[:n].text()), n
}

// longestStyle returns the style whose span at the start of a line is longest, and its length.
func (w spanWriter) longestStyle(l line) (longest style, length int) {
	if isBlank(l[0]) {
		return 0, 0
	}

	splitsLink := func(n int) bool {
		return !w.inLink && n < len(l) && l[n].href != "" && l[n].href == l[n-1].href
	}
	for _, s := range []style{struck, bold, italic} {
		n := l.run(func(c char) bool { return c.style&^w.open&s != 0 })
		for n > 0 && (splitsLink(n) || isBlank(l[n-1])) {
			n--
		}

		if n > length {
			longest = s
			length = n
		}
	}
	return longest, length
}
