// SPDX-License-Identifier: Apache-2.0

package config

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Problem is one validation error in a configuration.
type Problem struct {
	File string // or an environment variable; "" for --set
	Line int    // 1-based; 0 if the key is not in the file
	Key  string // dotted key; "" for most syntax errors
	Text string // how to fix it

	Unknown bool // there is no such key

	invalidValue bool // the effective value, after overrides, failed validation
}

// Error returns FILE:LINE: KEY: TEXT, without the parts that are unknown.
func (p Problem) Error() string {
	var b strings.Builder
	if p.File != "" {
		b.WriteString(p.File)
		if p.Line > 0 {
			fmt.Fprintf(&b, ":%d", p.Line)
		}
		b.WriteString(": ")
	}

	if p.Key != "" {
		b.WriteString(p.Key + ": ")
	}
	return b.String() + p.Text
}

// Problems lists all validation errors, in file order.
type Problems []Problem

// Error returns one line for each problem.
func (ps Problems) Error() string {
	lines := make([]string, len(ps))
	for i, p := range ps {
		lines[i] = p.Error()
	}
	return strings.Join(lines, "\n")
}

// Err returns the problems as an error, nil if there are none.
func (ps Problems) Err() error {
	if len(ps) == 0 {
		return nil
	}
	return ps
}

func (ps Problems) sorted() Problems {
	slices.SortStableFunc(ps, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Key, b.Key))
	})
	return ps
}

// ClosestName returns the name most similar to a misspelled one, or "" if none is close.
func ClosestName(misspelled string, names []string) string {
	best := len(misspelled)/2 + 1
	name := ""
	for _, n := range names {
		if len(misspelled) > 2*len(n) { // cannot be close
			continue
		}
		if d := editDistance(misspelled, n); d < best {
			best = d
			name = n
		}
	}
	return name
}

// editDistance counts the insertions, deletions, substitutions and adjacent transpositions of bytes
// that turn a into b.
func editDistance(a, b string) int {
	var before, previous []int // the last two rows
	for i := range len(a) + 1 {
		row := make([]int, len(b)+1)
		for j := range row {
			switch {
			case i == 0 || j == 0:
				row[j] = i + j
			case a[i-1] == b[j-1]:
				row[j] = previous[j-1]
			default:
				row[j] = 1 + min(previous[j-1], previous[j], row[j-1])
			}

			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}

		before = previous
		previous = row
	}
	return previous[len(b)]
}
