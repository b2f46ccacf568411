// SPDX-License-Identifier: Apache-2.0

package danger

import (
	"regexp/syntax"
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// pattern is a lazily compiled regular expression with a substring prefilter. Every node checks
// every patron message, and running all the expressions would cost more than storing the message.
type pattern struct {
	literals []string  // every match contains one of these
	pairs    []pairSet // of each literal
	compiled lazyregexp.Regexp
}

// newPattern parses expr. Like regexp.MustCompile, it panics if expr is invalid.
func newPattern(expr string) pattern {
	tree, err := syntax.Parse(expr, syntax.Perl)
	if err != nil {
		panic(err)
	}

	p := pattern{literals: requiredLiterals(tree), compiled: lazyregexp.New(expr)}
	for _, literal := range p.literals {
		p.pairs = append(p.pairs, pairsOf(literal))
	}
	return p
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
	pairs := pairsOf(text)
	for _, p := range all {
		if p.mayMatch(text, pairs) && p.compiled().MatchString(text) {
			return true
		}
	}
	return false
}

func (p pattern) mayMatch(text string, pairs pairSet) bool {
	for i, literalPairs := range p.pairs {
		if pairs.includes(literalPairs) && strings.Contains(text, p.literals[i]) {
			return true
		}
	}
	return false
}

// pairSet is a 128-bit Bloom filter of a string's adjacent byte pairs. It rules out most literals
// without searching the text for them.
type pairSet [2]uint64

func pairsOf(s string) (set pairSet) {
	for i := 1; i < len(s); i++ {
		bit := (s[i-1]*31 + s[i]) % 128
		set[bit/64] |= 1 << (bit % 64)
	}
	return set
}

func (s pairSet) includes(other pairSet) bool { return other[0]&^s[0] == 0 && other[1]&^s[1] == 0 }
