// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// This file finds the mentions that markup or percent-encoding hides, such as "Ada **Byron**",
// "ada%40example.org" and a URL's "Ada+Byron".

var (
	// Like localPartBefore and domainAfter, these detect that a match is only part of a longer address.
	apostropheBefore = lazyregexp.New(`\pL'$`)
	plusBefore       = lazyregexp.New(`[\pL\d]\+$`)
	hostAfter        = lazyregexp.New(`(?i)^(?:-[a-z\d-]+)?\.[a-z]{2}`)

	extensionAfter = lazyregexp.New(`(?i)^\.(?:html?|json|xml|pdf|csv|txt|vcf|php|aspx?|png|jpe?g)\b`)
	inParameter    = lazyregexp.New(`=\S*$`)
	percentEscape  = lazyregexp.New(`%[[:xdigit:]]{2}`)
)

// findMentions returns the mentions in a text as it is written, as it is shown, and as a URL reads.
func (p Person) findMentions(text string) []span {
	found := p.findWhole(text)
	p = p.withoutShortCard()

	if stripMarkup(text) != text {
		shown := readMarkup(text)
		found = append(p.dropShownInOthers(text, shown, found), shown.original(p.findWhole(shown.text))...)
	}
	if strings.Contains(text, "%") {
		found = append(found, p.findPercentEncoded(text)...)
	}

	joined, _ := p.findJoinedInLinks(text)
	return append(found, joined...)
}

// findWhole is findLiteral without the matches for which endsLocalPart holds.
func (p Person) findWhole(text string) []span {
	return slices.DeleteFunc(p.findLiteral(text), func(s span) bool { return strings.EqualFold(s.of(text), p.Email) && endsLocalPart(text, s) })
}

// endsLocalPart reports whether an address is the end of one such as jo+ada@ or o'brien@. In a URL's
// parameter, a plus stands for a space.
func endsLocalPart(text string, address span) bool {
	before := address.before(text)
	return apostropheBefore().MatchString(before) || (plusBefore().MatchString(before) && !inParameter().MatchString(before))
}

// withoutShortCard drops a card number that decoding could produce by chance, as 4821 from 48*21.
func (p Person) withoutShortCard() Person {
	if isShortCard(p.Card) {
		p.Card = ""
	}
	return p
}

// dropShownInOthers drops the matches that a reader sees within a longer name or address, as in
// jo\_ada@example.org.
func (p Person) dropShownInOthers(text string, shown shownText, matches []span) []span {
	if len(matches) == 0 {
		return nil
	}

	_, longer := Person{Name: p.Name, Others: p.Others, Inverted: p.Inverted, WholeName: p.WholeName}.findNameAndCard(shown.text)
	for _, term := range p.emailTerms() {
		for _, s := range term.find(shown.text) {
			afterEmphasis := strings.ContainsRune("*_~`", lastRune(text[:shown.sources[s.from].from]))
			joined := afterEmphasis && splitsWord(shown.text, s.from)
			if joined || localPartBefore().MatchString(s.before(shown.text)) || endsLocalPart(shown.text, s) {
				longer = append(longer, s)
			}
		}
	}

	hidden := hideSpans(text, shown.original(longer))
	return slices.DeleteFunc(matches, func(s span) bool { return s.of(hidden) != s.of(text) })
}

// findPercentEncoded returns the mentions that appear once percent-encoding is undone.
func (p Person) findPercentEncoded(text string) []span {
	link := decodeLink(text)
	width := func(at int) int { return link.offsets[at+1] - link.offsets[at] }

	found := slices.DeleteFunc(findTerms(link.text, p.emailTerms()), func(s span) bool {
		before := s.before(link.text)
		after := s.after(link.text)

		// A plus that is encoded fewer times than the @ stands for a space.
		atSign := s.from + max(0, strings.Index(s.of(link.text), "@"))
		hasPlus := plusBefore().MatchString(before) && width(s.from-1) >= width(atSign)
		longerHost := hostAfter().MatchString(after) && !extensionAfter().MatchString(after)
		return hasPlus || longerHost || localPartBefore().MatchString(before) || apostropheBefore().MatchString(before)
	})

	p.Email = ""
	found = link.original(append(found, p.findLiteral(link.text)...), 0)

	// The other rules have judged a match unless it, or the character before it, is encoded.
	return slices.DeleteFunc(found, func(s span) bool { return !strings.Contains(text[max(0, s.from-len("%20")):s.to], "%") })
}

// alsoDecoded extends a filter to what findMentions can find.
func (p Person) alsoDecoded(filter func(data []byte) bool) func(data []byte) bool {
	joinedInLinks := p.joinedInLinksFilter()
	return func(data []byte) bool {
		if filter(data) || joinedInLinks(data) {
			return true
		}

		text := string(data)
		if shown := stripMarkup(text); shown != text && filter([]byte(shown)) {
			return true
		}
		return percentEscape().MatchString(text) && filter([]byte(decodeLink(text).text))
	}
}
