// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// maxInvertedWords is the longest name that is also searched for with the surname first.
const maxInvertedWords = 6

// These match a capitalised word beside a name.
var (
	capitalisedBefore = lazyregexp.New(`\p{Lu}\p{Ll}[\pL\pM]* $`)
	capitalisedAfter  = lazyregexp.New(`^ \p{Lu}\p{Ll}[\pL\pM]*`)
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

	before := capitalisedBefore().FindString(name.before(text))
	after := capitalisedAfter().FindString(name.after(text))
	return span{name.from - len(before), name.to + len(after)}, before != "" && after != ""
}

// upperCaseBefore matches a word in capitals before a name.
var upperCaseBefore = lazyregexp.New(`\p{Lu}{2}\s+$`)

// mayBeTwoClauses reports whether capitals fail to mark an inverted match as a name, as in "if it takes
// too long, mark it". A name that was given with a comma matches in any case.
func (p Person) mayBeTwoClauses(text string, name span) bool {
	surname, given, inverted := strings.Cut(name.of(text), ",")
	if !inverted || strings.Contains(p.Name, ",") {
		return false
	}

	allCapitals := given == strings.ToUpper(given) && upperCaseBefore().MatchString(name.before(text))
	return isLowerCase(surname) || isLowerCase(given) || allCapitals
}

// isLowerCase reports whether a text has lower-case letters and no capitals.
func isLowerCase(text string) bool {
	return text == strings.ToLower(text) && text != strings.ToUpper(text)
}
