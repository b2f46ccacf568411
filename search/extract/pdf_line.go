// SPDX-License-Identifier: Apache-2.0

package extract

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// run is a string drawn by one text-showing operation.
type run struct {
	from, to float64  // start and end positions along the line
	gap      float64  // minimum distance from the previous run that counts as a space
	glyphs   []string // one element per glyph for right-to-left text, otherwise a single string
}

// maxRuns limits the number of runs buffered for one line.
const maxRuns = 4096

// writeLine writes the runs of a line to out. PDFs draw Hebrew and Arabic in visual order, which is
// converted to logical order.
func writeLine(out *writer, line []run) {
	hasRTL := slices.ContainsFunc(line, func(r run) bool { return slices.ContainsFunc(r.glyphs, rightToLeft) })
	if hasRTL {
		slices.SortStableFunc(line, func(a, b run) int { return cmp.Compare(a.from, b.from) })
	}

	var glyphs []string
	for i, r := range line {
		if i > 0 && math.Abs(r.from-line[i-1].to) > r.gap {
			glyphs = append(glyphs, " ")
		}
		for _, g := range r.glyphs {
			if hasRTL && !rightToLeft(g) {
				glyphs = append(glyphs, strings.Split(g, "")...)
			} else {
				glyphs = append(glyphs, g)
			}
		}
	}

	if !hasRTL {
		out.add(strings.Join(glyphs, ""))
		return
	}

	toLogicalOrder(glyphs)
	out.add(norm.NFKC.String(strings.Join(glyphs, ""))) // NFKC maps presentation forms to plain letters
}

// toLogicalOrder reorders a line's glyphs from visual to logical order. The majority of letters
// determines the base direction. Numbers always run left to right.
func toLogicalOrder(glyphs []string) {
	rtlMajority := 0
	for _, g := range glyphs {
		if rightToLeft(g) {
			rtlMajority++
		} else if leftToRight(g) {
			rtlMajority--
		}
	}

	keepsOrder := func(g string) bool { return leftToRight(g) || strings.ContainsFunc(g, unicode.IsDigit) }
	reverse := func(part []string) {
		slices.Reverse(part)
		forEachSpan(part, keepsOrder, rightToLeft, slices.Reverse)
	}

	if rtlMajority > 0 {
		reverse(glyphs)
	} else {
		forEachSpan(glyphs, rightToLeft, leftToRight, reverse)
	}
}

// forEachSpan calls visit for each maximal span of glyphs whose first and last elements satisfy
// isEdge, and in which none satisfies isBreak.
func forEachSpan(glyphs []string, isEdge, isBreak func(string) bool, visit func([]string)) {
	for from := 0; from < len(glyphs); from++ {
		if !isEdge(glyphs[from]) {
			continue
		}

		last := from
		for i := from; i < len(glyphs) && !isBreak(glyphs[i]); i++ {
			if isEdge(glyphs[i]) {
				last = i
			}
		}

		visit(glyphs[from : last+1])
		from = last
	}
}

func rightToLeft(s string) bool {
	return strings.ContainsFunc(s, func(r rune) bool {
		rtlScript := unicode.In(r, unicode.Hebrew, unicode.Arabic, unicode.Syriac, unicode.Thaana)
		return (unicode.IsLetter(r) && rtlScript) || r == tatweel
	})
}

// tatweel lengthens the stroke between two Arabic letters.
const tatweel = '\u0640'

func leftToRight(s string) bool { return strings.ContainsFunc(s, unicode.IsLetter) && !rightToLeft(s) }

// isVowelMark reports whether a glyph consists of Hebrew or Arabic combining marks, which search
// ignores.
func isVowelMark(s string) bool {
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool {
		return r < '\u0591' || r > '\u06ff' || !unicode.IsMark(r)
	})
}
