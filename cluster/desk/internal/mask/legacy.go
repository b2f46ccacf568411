// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"bytes"
	"slices"
	"strings"
	"unicode"
)

// This file holds the rules of earlier feature levels. Replaying an old log entry must give the same
// result on every release, so they never change.

// LegacyNumbers is Masker.Mask before featureMaskSparesNumbers. It masks email addresses and all long
// numbers.
func LegacyNumbers(text string) string { return personalPattern.ReplaceAllString(text, Personal) }

// LegacyMask is Mask before featureMaskNames. Unlike LegacyNumbers, it keeps numbers that are not
// personal data.
func (m *Masker) LegacyMask(text string) string {
	m.LearnContext(text)
	if !personalPattern.MatchString(text) {
		return text
	}
	return replaceSpans(text, findSpans(personalPattern, hideHarmless(text, !m.birthMentioned)), Personal)
}

// LegacyMaskWithNames is Mask before featureMaskPhonesLikeISSNs.
func (m *Masker) LegacyMaskWithNames(text string) string { return m.replace(text, m.findPersonal) }

// LegacyRedact is Redact before featureEraseAlone. Accents must match, and an email address also
// matches within a longer one.
func (p Person) LegacyRedact(text string) (string, bool) {
	found := findTerms(text, slices.Concat(p.emailTerms(), p.numberTerms(), nameTerms(p.Name)))
	return replaceSpans(text, found, Redacted), len(found) > 0
}

// LegacyFilter is Person.Filter before featureEraseAnySpacing.
func LegacyFilter(words []string) func(data []byte) bool {
	return func(data []byte) bool {
		data = bytes.ToLower(data)
		return slices.ContainsFunc(words, func(w string) bool { return bytes.Contains(data, bytes.ToLower([]byte(w))) })
	}
}

// LegacyCommonCards is Cards before featureLabelledNumbers. It ignores labels.
func LegacyCommonCards(text string) (string, bool) {
	cards := findCards(text)
	return replaceSpans(text, cards, Card), len(cards) > 0
}

// LegacyCards is the rule for payment cards before featureCommonCardsOnly.
// It masks 13 to 19 digits with a Luhn check digit (ISO/IEC 7812), in groups
// separated by a space or dash, and reports whether there were any. The first group has at least
// four digits, the others at least three, except the last.
func LegacyCards(text string) (string, bool) {
	groups := digitGroups(text)
	var out strings.Builder
	done := 0
	for i := 0; i < len(groups); i++ {
		last := cardFrom(text, groups, i)
		if last < 0 {
			continue
		}
		out.WriteString(text[done:groups[i].from])
		out.WriteString(Card)
		done = groups[last].to
		i = last
	}

	if done == 0 {
		return text, false
	}

	out.WriteString(text[done:])
	return out.String(), true
}

// cardFrom returns the last group of the longest card number that starts with group i; -1 if there
// is none.
func cardFrom(text string, groups []span, i int) int {
	number, found := "", -1
	if first := groups[i]; first.to-first.from < 4 || (first.from > 0 && text[first.from-1] == '+') {
		return -1
	}

	for j := i; j < len(groups); j++ {
		if j > i {
			before := groups[j-1]
			if gap := text[before.to:groups[j].from]; (gap != " " && gap != "-") || before.to-before.from < 3 {
				break
			}
		}

		number += text[groups[j].from:groups[j].to]
		if len(number) > 19 {
			break
		}
		if hasCardPrefix(number) && luhn(number) {
			found = j
		}
	}

	return found
}

// hasCardPrefix reports whether n has the length and issuer prefix of a payment card number.
func hasCardPrefix(n string) bool {
	switch {
	case len(n) < 13:
		return false
	case len(n) == 14: // Diners Club; all others are barcodes
		return n[0] == '3' && (n[1] == '6' || n[1] == '8' || n[1] == '9' || (n[:3] >= "300" && n[:3] <= "305"))
	case n[0] == '2':
		return len(n) == 16 && n[:4] >= "2221" && n[:4] <= "2720"
	}
	return n[0] >= '3' && n[0] <= '6'
}

// LegacyRedactWord is like RedactWord but matches whole words only: "Ana" does not match "Canada".
func LegacyRedactWord(text, w string) (string, bool) {
	return redactDelimited(text, w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// LegacyFind returns what RedactWord replaces, which is the rule before featureExactRedaction.
func (p Phrase) LegacyFind(text string) (found []Match) {
	for _, s := range (searchTerm{chunks: []string{strings.ToLower(p.Text)}}).find(text) {
		if len(found) == 0 || s.from >= found[len(found)-1].To {
			found = append(found, newMatch(text, s.from, s.to))
		}
	}
	return found
}
