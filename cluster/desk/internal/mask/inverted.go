// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"regexp"
	"strings"
)

// maxInvertedWords is the longest name that is also searched for with the surname first.
const maxInvertedWords = 6

// These match a capitalised word beside a name.
var (
	capitalisedBefore = regexp.MustCompile(`\p{Lu}\p{Ll}[\pL\pM]* $`)
	capitalisedAfter  = regexp.MustCompile(`^ \p{Lu}\p{Ll}[\pL\pM]*`)
)

// termsInEachOrder returns nameTerms for a name and, if p.Inverted is set, for its other orders. The
// comma is required, because James Thomas and Thomas James are different people.
func (p Person) termsInEachOrder(name string) []searchTerm {
	if !p.Inverted {
		return nameTerms(name)
	}
	if surname, given, _ := strings.Cut(name, ","); strings.TrimSpace(surname) != "" && strings.TrimSpace(given) != "" {
		return append(nameTerms(surname+" , "+given), nameTerms(given+" "+surname)...)
	}

	terms := nameTerms(name)
	words := strings.Fields(name)
	for i := 1; i < len(words) && len(words) <= maxInvertedWords; i++ { // the surname can start at any word
		terms = append(terms, nameTerms(strings.Join(words[i:], " ")+" , "+strings.Join(words[:i], " "))...)
	}
	return terms
}

// adjacentNames extends an inverted name that may be parts of two names in a list, as "Byron, Ada" is
// in "George Byron, Ada King".
func adjacentNames(text string, name span) (list span, ok bool) {
	if !strings.Contains(name.of(text), ",") {
		return name, false
	}

	before := capitalisedBefore.FindString(name.before(text))
	after := capitalisedAfter.FindString(name.after(text))
	return span{name.from - len(before), name.to + len(after)}, before != "" && after != ""
}
