// SPDX-License-Identifier: Apache-2.0

package markdown

import (
	"slices"
	"unicode"
)

const (
	noBreakSpace = '\u00a0'
	tabWidth     = 4

	// A single space before a line, and two between sentences, are not meant as layout.
	minIndent = 2
	minGap    = 3
)

// normalizeSpaces gives a line the spaces that its readers see. In a typed line, indents and wide gaps
// become no-break spaces, which the renderer keeps. A space has only the formatting of both its
// neighbours, because no span can begin or end with one.
func normalizeSpaces(l line, typed bool) (out line) {
	for len(l) > 0 {
		n := l.run(isBlank)
		if n == len(l) {
			break
		}

		var before char
		if len(out) > 0 {
			before = out[len(out)-1]
		}
		after := l[n]

		for _, space := range visibleSpaces(l[:n], len(out) == 0, typed) {
			space.style = before.style & after.style & (space.style | ^monospace)
			space.address = ""
			if space.href != before.href || space.href != after.href {
				space.href = ""
			}
			out = append(out, space)
		}
		out = append(out, after)
		l = l[n+1:]
	}
	return out
}

func isBlank(c char) bool { return unicode.IsSpace(c.r) || unicode.IsControl(c.r) }

// visibleSpaces collapses a run of whitespace as a browser does, unless it was typed as layout.
func visibleSpaces(run line, startsLine, typed bool) (out line) {
	width := 0
	for _, c := range run {
		width++
		if c.r == '\t' {
			width += tabWidth - 1
		}
	}
	isLayout := typed && (width >= minGap || startsLine && width >= minIndent)

	for i, c := range run {
		collapsible := c.r <= unicode.MaxASCII || unicode.IsControl(c.r)
		count := 1
		if c.r == '\t' {
			count = tabWidth
		}

		switch {
		case !collapsible:
			out = append(out, c)
		case isLayout:
			c.r = noBreakSpace
			out = append(out, slices.Repeat(line{c}, count)...)
			if i == len(run)-1 && !startsLine {
				out[len(out)-1].r = ' ' // the line can still wrap here
			}
		case len(out) == 0 && startsLine, len(out) > 0 && out[len(out)-1].r == ' ':
		default:
			c.r = ' '
			out = append(out, c)
		}
	}
	return out
}
