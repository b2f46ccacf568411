// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

// These match a word that is joined to a name. An apostrophe after a name begins a suffix instead.
var (
	joinedBefore = lazyregexp.New(`\pL[\pL\pM]*[-‐‑'’]$`)
	joinedAfter  = lazyregexp.New(`^[-‐‑](\pL[\pL\pM]*)`)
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

	if word := joinedBefore().FindString(name.before(text)); isNamePart(word) {
		name.from -= len(word)
	}
	if m := joinedAfter().FindStringSubmatch(name.after(text)); m != nil && isNamePart(m[1]) {
		name.to += len(m[0])
	}
	return name
}

// These match digits that are joined to a number, as in a price, a date or a shelf mark.
var (
	joinedDigitsBefore = lazyregexp.New(`(\d+[-‐‑.,:/])+$`)
	joinedDigitsAfter  = lazyregexp.New(`^([-‐‑.,:/]\d+)+`)
)

// unmistakableCardLen is the length from which a card number is no part of another number by chance.
const unmistakableCardLen = 8

func isShortCard(card string) bool {
	return len(strings.Join(runWords(card), "")) < unmistakableCardLen
}

var paragraphBreak = lazyregexp.New(`\n[\s\p{Zs}]*\n`)

// isSplitCard reports whether a match of a short card number may be two numbers, as in "pages 730-419".
// Hyphens are expected where the card number itself has separators.
func (p Person) isSplitCard(match string) bool {
	regrouped := strings.ContainsFunc(match, unicode.IsPunct) && !slices.Equal(runWords(match), runWords(p.Card))
	return isShortCard(match) && !strings.ContainsFunc(match, unicode.IsLetter) && (regrouped || paragraphBreak().MatchString(match))
}

// compoundNumber extends a short card number by the digits that are joined to it: 4821 to 4821.5.
func compoundNumber(text string, card span) span {
	if !isShortCard(card.of(text)) {
		return card
	}

	before := joinedDigitsBefore().FindString(card.before(text))
	after := joinedDigitsAfter().FindString(card.after(text))
	return span{card.from - len(before), card.to + len(after)}
}

// findNameAndCard returns the matches to remove, and the doubtful ones with any longer name or number
// around them.
func (p Person) findNameAndCard(text string) (whole, longer []span) {
	add := func(match, extended span, doubtful bool) {
		if p.WholeName && (doubtful || extended != match) {
			longer = append(longer, extended)
		} else {
			whole = append(whole, match)
		}
	}

	for _, s := range findTerms(text, Person{Card: p.Card}.numberTerms()) {
		add(s, compoundNumber(text, s), p.isSplitCard(s.of(text)))
	}

	names := p.findName(text)
	if len(names) == 0 {
		return whole, longer
	}

	var others []span
	for name := range strings.Lines(p.Others) {
		others = append(others, Person{Name: name, Inverted: p.Inverted}.findName(text)...)
	}
	for _, s := range names {
		extended := compoundName(text, s)
		if i := slices.IndexFunc(others, func(o span) bool { return o != s && o.from <= s.from && s.to <= o.to }); i >= 0 {
			extended = others[i]
		}
		add(s, extended, paragraphBreak().MatchString(s.of(text)) || p.mayBeTwoClauses(text, s))
	}
	return whole, longer
}

// LongerName returns a longer or doubtful name or number in a text that Redact keeps, or "".
func (p Person) LongerName(text string) string {
	if _, longer := p.findNameAndCard(text); len(longer) > 0 {
		return strings.Join(strings.Fields(longer[0].of(text)), " ")
	}
	return ""
}

// IsPartOf reports whether another name, in any order, has the person's name and further words.
func (p Person) IsPartOf(name string) bool {
	if len(runWords(name)) <= len(runWords(p.Name)) {
		return false
	}
	return slices.ContainsFunc(p.termsInEachOrder(name), func(t searchTerm) bool {
		return len(p.findName(strings.Join(t.chunks, " "))) > 0
	})
}
