// SPDX-License-Identifier: Apache-2.0

package danger

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"sync"
)

// pattern is a regular expression that is only compiled and run for texts that could match. Every message of a patron is read, on every
// node, and running all the phrases on it would cost more than storing it.
type pattern struct {
	clues    []string // every match contains one of these
	compiled func() *regexp.Regexp
}

// newPattern panics if expr is no regular expression, as regexp.MustCompile does.
func newPattern(expr string) pattern {
	tree, err := syntax.Parse(expr, syntax.Perl)
	if err != nil {
		panic(err)
	}
	return pattern{clues(tree), compileLater(expr)}
}

func compileLater(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}

// clues returns strings of which every match of re contains one, the longer the better. The empty string does for any expression.
func clues(re *syntax.Regexp) []string {
	switch {
	case re.Op == syntax.OpLiteral && re.Flags&syntax.FoldCase == 0:
		return []string{string(re.Rune)}
	case re.Op == syntax.OpAlternate:
		var all []string
		for _, sub := range re.Sub {
			all = append(all, clues(sub)...)
		}
		return all
	case re.Op == syntax.OpConcat:
		best := []string{""}
		for _, sub := range re.Sub {
			if c := clues(sub); shortest(c) > shortest(best) {
				best = c
			}
		}
		return best
	}
	return []string{""}
}

func shortest(all []string) int {
	return len(slices.MinFunc(all, func(a, b string) int { return len(a) - len(b) }))
}

// anyPattern matches a text if one of its patterns does.
type anyPattern []pattern

func (all anyPattern) match(text string) bool {
	contained := func(clue string) bool { return strings.Contains(text, clue) }
	return slices.ContainsFunc(all, func(p pattern) bool { return slices.ContainsFunc(p.clues, contained) && p.compiled().MatchString(text) })
}
