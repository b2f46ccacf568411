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
	File string // "" for --set
	Line int    // 1-based; 0 if the key is not in the file
	Key  string // dotted key; "" for most syntax errors
	Text string // how to fix it

	Unknown bool // there is no such key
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

// nearest returns the name most similar to a misspelled one, or "" if none is close.
func nearest(misspelled string, names []string) string {
	best := len(misspelled)/2 + 1
	name := ""
	for _, n := range names {
		if d := editDistance(misspelled, n); d < best {
			best = d
			name = n
		}
	}
	return name
}

// editDistance returns the Levenshtein distance between a and b, in bytes.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}

	for i := range len(a) {
		prev := row[0]
		row[0] = i + 1
		for j := range len(b) {
			change := prev
			if a[i] != b[j] {
				change++
			}
			prev = row[j+1]
			row[j+1] = min(change, row[j]+1, prev+1)
		}
	}

	return row[len(b)]
}
