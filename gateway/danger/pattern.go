// SPDX-License-Identifier: Apache-2.0

package danger

import (
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"sync"
)

// pattern is a lazily compiled regular expression with a substring prefilter. Every node checks
// every patron message, and running all the expressions would cost more than storing the message.
type pattern struct {
	literals []string // every match contains one of these
	compiled func() *regexp.Regexp
}

// newPattern parses expr. Like regexp.MustCompile, it panics if expr is invalid.
func newPattern(expr string) pattern {
	tree, err := syntax.Parse(expr, syntax.Perl)
	if err != nil {
		panic(err)
	}
	return pattern{requiredLiterals(tree), lazyRegexp(expr)}
}

func lazyRegexp(expr string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(expr) })
}

// requiredLiterals returns strings such that every match of re contains at least one, preferring
// long ones. It falls back to the empty string, which every text contains.
func requiredLiterals(re *syntax.Regexp) []string {
	switch {
	case re.Op == syntax.OpLiteral && re.Flags&syntax.FoldCase == 0:
		return []string{string(re.Rune)}
	case re.Op == syntax.OpAlternate:
		var all []string
		for _, sub := range re.Sub {
			all = append(all, requiredLiterals(sub)...)
		}
		return all
	case re.Op == syntax.OpConcat:
		best := []string{""}
		for _, sub := range re.Sub {
			if c := requiredLiterals(sub); minLen(c) > minLen(best) {
				best = c
			}
		}
		return best
	}
	return []string{""}
}

func minLen(all []string) int {
	return len(slices.MinFunc(all, func(a, b string) int { return len(a) - len(b) }))
}

// anyPattern matches a text if one of its patterns does.
type anyPattern []pattern

func (all anyPattern) match(text string) bool {
	contained := func(literal string) bool { return strings.Contains(text, literal) }
	return slices.ContainsFunc(all, func(p pattern) bool {
		return slices.ContainsFunc(p.literals, contained) && p.compiled().MatchString(text)
	})
}
