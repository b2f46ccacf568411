// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// unmistakableNearCardLen is the length from which a card number with dots in it, or letters around it,
// is no date, price or shelf mark by chance.
const unmistakableNearCardLen = 10

var (
	middleInitial = lazyregexp.New(`^(?:\pL\.|\p{Lu}[\s_])`)

	// These match text that makes a joined name part of an email address, a URL or a longer name.
	attachedBefore = lazyregexp.New(`(?:[@/]\S*|\p{Lu}[\pL\pM]*[_.])$`)
	attachedAfter  = lazyregexp.New(`^(?:\S*@|_\p{Lu})`)
)

// loosened makes terms accept dots and underscores as separators, and a middle initial in a name.
func loosened(terms []searchTerm) []searchTerm {
	for i, t := range terms {
		terms[i].separator = func(r rune) bool { return r == '.' || r == '_' || t.separator(r) }
		terms[i].initial = t.spaced
	}
	return terms
}

// withoutInitials removes the initials from the name, if at least two words remain.
func (p Person) withoutInitials() Person {
	isInitial := func(word string) bool { return middleInitial().FindString(word) == word }
	if words := slices.DeleteFunc(strings.Fields(p.Name), isInitial); len(words) > 1 {
		p.Name = strings.Join(words, " ")
	}
	return p
}

// nearNames returns the loose matches of the name, including those inside longer words.
func (p Person) nearNames(text string) (found []span) {
	p = p.withoutInitials()
	for _, t := range loosened(p.termsInEachOrder(p.Name)) {
		found = append(found, t.find(text)...)
	}
	if terms := loosened(p.foldedTerms()); len(terms) > 0 && containsTerm(foldPhrase(text), terms) {
		folded := foldText(text)
		for _, t := range terms {
			found = append(found, folded.original(t.find(folded.text), 0)...)
		}
	}
	return found
}

func (p Person) nearCardTerms() []searchTerm { return loosened(Person{Card: p.Card}.numberTerms()) }

// isJoinedName reports whether a loose match is the capitalised name with underscores, as in Ada_Byron.
func (p Person) isJoinedName(match string) bool {
	words := strings.Split(match, "_")
	return len(words) > 1 && len(words) == len(strings.Fields(p.Name)) && !strings.ContainsAny(match, ",. \n") &&
		!isLowerCase(words[0]) && !isLowerCase(words[len(words)-1])
}

// findNearForms returns the loose matches of the name and card number: those that are unmistakable, and
// the others. Both may overlap the results of findNameAndCard.
func (p Person) findNearForms(text string) (sure, doubtful []span) {
	if !p.WholeName {
		return nil, nil
	}

	for _, t := range p.nearCardTerms() {
		for _, s := range t.find(text) {
			switch {
			case unicode.IsDigit(lastRune(s.before(text))) || unicode.IsDigit(firstRune(s.after(text))): // another number
			case len(t.chunks) >= unmistakableNearCardLen:
				sure = append(sure, s)
			default:
				doubtful = append(doubtful, s)
			}
		}
	}

	for _, s := range p.nearNames(text) {
		attached := attachedBefore().MatchString(s.before(text)) || attachedAfter().MatchString(s.after(text))
		switch {
		case splitsWord(text, s.from) || splitsWord(text, s.to):
		case p.isJoinedName(s.of(text)) && !attached && compoundName(text, s) == s:
			sure = append(sure, s)
		default:
			doubtful = append(doubtful, s)
		}
	}
	return sure, doubtful
}

// mayHaveSureForm is the part of Filter for near forms. It rejects doubtful ones, because an erasure
// deletes some records on the filter's result alone.
func (p Person) mayHaveSureForm(text string) bool {
	if utf8.RuneCountInString(p.Card) >= unmistakableNearCardLen && containsTerm(text, p.nearCardTerms()) {
		return true
	}
	return strings.Contains(text, "_") && slices.ContainsFunc(p.nearNames(text), func(s span) bool { return p.isJoinedName(s.of(text)) })
}

// NearFilter is like Filter, for the near forms that Similar lists.
func (p Person) NearFilter() func(data []byte) bool { return p.prefiltered(p.nearFilter()) }

// EitherFilter accepts at least what Filter or NearFilter accepts, for the cost of one of them.
func (p Person) EitherFilter() func(data []byte) bool {
	mentions := p.filter()
	resembles := p.nearFilter()
	return p.alsoDecoded(p.prefiltered(func(data []byte) bool { return mentions(data) || resembles(data) }))
}

func (p Person) nearFilter() func(data []byte) bool {
	card := p.nearCardTerms()
	return func(data []byte) bool {
		text := string(data)
		return p.WholeName && (containsTerm(text, card) || (p.Name != "" && len(p.nearNames(text)) > 0))
	}
}

// Similar returns the names and numbers in a text that Redact keeps, although they may be the person's.
func (p Person) Similar(text string) (out []string) {
	_, kept := p.findNameAndCard(text)
	_, near := p.findNearForms(text)
	if stripMarkup(text) != text {
		shown := readMarkup(text)
		_, longer := p.withoutShortCard().findNameAndCard(shown.text)
		for _, s := range longer {
			kept = append(kept, span{shown.sources[s.from].from, shown.sources[s.to-1].to})
		}
	}
	_, joined := p.findJoinedInLinks(text)
	near = append(near, joined...)

	covered := p.findMentions(text)
	for _, s := range append(kept, near...) {
		if !slices.ContainsFunc(covered, func(c span) bool { return c.from < s.to && s.from < c.to }) {
			covered = append(covered, s)
			out = append(out, strings.Join(strings.Fields(paragraphBreak().ReplaceAllString(s.of(text), " ¶ ")), " "))
		}
	}
	return out
}
