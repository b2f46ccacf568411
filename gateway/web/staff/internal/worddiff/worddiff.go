// SPDX-License-Identifier: Apache-2.0

// Package worddiff compares two texts word by word.
package worddiff

import (
	"regexp"
	"slices"
	"strings"
)

// Part is a piece of a comparison: either text that both have, or a change.
type Part struct {
	Same           string
	Removed, Added string
}

// maxEdits bounds the time and memory of a comparison. Texts that differ in more words and spaces
// are shown as one change, between their common start and end.
const maxEdits = 2000

// unspaced lists the scripts that are written without spaces, and so are compared by character.
const unspaced = `\p{Han}\p{Hiragana}\p{Katakana}\p{Thai}\p{Lao}\p{Khmer}\p{Myanmar}`

var token = regexp.MustCompile(`\s+|[` + unspaced + `]\pM*|[^\s` + unspaced + `]+`)

// Compare returns the parts that turn before into after. Changes with only spaces between them are
// joined, so that a rewritten phrase reads as one.
func Compare(before, after string) []Part {
	a := token.FindAllString(before, -1)
	b := token.FindAllString(after, -1)

	var parts []Part
	var i, j int
	for _, m := range matches(a, b) {
		change := Part{Removed: strings.Join(a[i:m.i], ""), Added: strings.Join(b[j:m.j], "")}
		parts = appendChange(parts, change)
		if m.length > 0 {
			parts = append(parts, Part{Same: strings.Join(a[m.i:m.i+m.length], "")})
		}
		i = m.i + m.length
		j = m.j + m.length
	}
	return parts
}

func appendChange(parts []Part, change Part) []Part {
	if change == (Part{}) {
		return parts
	}

	n := len(parts)
	if n < 2 || strings.Trim(parts[n-1].Same, " ") != "" {
		return append(parts, change)
	}

	space := parts[n-1].Same
	parts[n-2].Removed += space + change.Removed
	parts[n-2].Added += space + change.Added
	return parts[:n-1]
}

// match is a run of tokens that starts at a[i] and b[j].
type match struct{ i, j, length int }

// matches returns the runs that a and b have in common, in order and never adjacent. The last one
// ends with both, and may be empty. It uses Myers' O(ND) algorithm.
func matches(a, b []string) []match {
	// paths[d][n] is the furthest run that d edits reach, n of which are removals.
	var paths [][]match
	for d := 0; d <= maxEdits; d++ {
		paths = append(paths, make([]match, d+1))
		for n := range d + 1 {
			var m match
			if d > 0 {
				previous := paths[d-1][predecessor(paths[d-1], n)]
				m.i = previous.i + previous.length
				if predecessor(paths[d-1], n) < n {
					m.i++
				}
				m.j = m.i - n + (d - n)
			}

			for m.i+m.length < len(a) && m.j+m.length < len(b) && a[m.i+m.length] == b[m.j+m.length] {
				m.length++
			}
			paths[d][n] = m
			if m.i+m.length == len(a) && m.j+m.length == len(b) {
				return backtrack(paths, n)
			}
		}
	}
	return commonEnds(a, b)
}

// predecessor returns the index of the path in previous that leads furthest with n removals: n-1 if
// the next edit is a removal, and n if it is an addition.
func predecessor(previous []match, n int) int {
	end := func(m match) int { return m.i + m.length }
	if n == 0 || (n < len(previous) && end(previous[n-1]) < end(previous[n])) {
		return n
	}
	return n - 1
}

// backtrack returns the runs on the path that ends at index n of the last paths.
func backtrack(paths [][]match, n int) []match {
	last := len(paths) - 1
	found := []match{paths[last][n]}
	for d := last - 1; d >= 0; d-- {
		n = predecessor(paths[d], n)
		if m := paths[d][n]; m.length > 0 {
			found = append(found, m)
		}
	}

	slices.Reverse(found)
	return found
}

// commonEnds returns the common prefix and suffix of a and b.
func commonEnds(a, b []string) []match {
	shorter := min(len(a), len(b))
	prefix := 0
	for prefix < shorter && a[prefix] == b[prefix] {
		prefix++
	}

	suffix := 0
	for prefix+suffix < shorter && a[len(a)-1-suffix] == b[len(b)-1-suffix] {
		suffix++
	}
	return []match{{0, 0, prefix}, {len(a) - suffix, len(b) - suffix, suffix}}
}
