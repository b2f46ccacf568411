// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"regexp"
	"strings"
	"unicode"
)

// These match a word that is joined to a name. An apostrophe after a name begins a suffix instead.
var (
	joinedBefore = regexp.MustCompile(`\pL[\pL\pM]*[-‐‑'’]$`)
	joinedAfter  = regexp.MustCompile(`^[-‐‑](\pL[\pL\pM]*)`)
)

// compoundName extends a name by the joined words that are capitalised as it is: to "Mary-Ann Lee-Smith",
// but not to "Ann Lee-passport.pdf".
func compoundName(text string, name span) span {
	if list, ok := adjacentNames(text, name); ok {
		return list
	}

	capitalised := unicode.IsUpper(firstRune(name.of(text)))
	isNamePart := func(word string) bool {
		return isWordRune(firstRune(word)) && (!capitalised || unicode.IsUpper(firstRune(word)))
	}

	if word := joinedBefore.FindString(name.before(text)); isNamePart(word) {
		name.from -= len(word)
	}
	if m := joinedAfter.FindStringSubmatch(name.after(text)); m != nil && isNamePart(m[1]) {
		name.to += len(m[0])
	}
	return name
}

// LongerName returns the first compound name in a text that Redact keeps, or "".
func (p Person) LongerName(text string) string {
	for _, s := range p.findName(text) {
		if longer := compoundName(text, s); p.WholeName && longer != s {
			return strings.Join(strings.Fields(longer.of(text)), " ")
		}
	}
	return ""
}
