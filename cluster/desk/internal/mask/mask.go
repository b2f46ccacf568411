// SPDX-License-Identifier: Apache-2.0

// Package mask finds and removes personal data in text, for retention, erasure, redaction and FAQ
// suggestions.
//
// Apply depends on its results, so changing one after a release needs a feature level. The rule that
// it replaces stays, with the prefix Legacy, until desk.Floor reaches that level.
package mask

import "refdesk/cluster/desk/lazyregexp"

// Replacements for removed text.
const (
	Card     = "[card number]"
	Personal = "[masked]"
	Redacted = "[redacted]"
	Erased   = "[erased]"
)

var maskPattern = lazyregexp.New(`\[(?:card number|masked|redacted|erased)\]`)

// hideMasks hides the replacements in a text, so that they aren't taken for names.
func hideMasks(text string) string { return hideSpans(text, findSpans(maskPattern(), text)) }

// personalPattern matches email addresses and possible telephone or card numbers: digits with the usual
// separators.
var personalPattern = lazyregexp.New(`[^\s@<>"(),;:]+@[^\s@<>"(),;:]+\.[^\s@<>"(),;:]+|\+?\p{Nd}(?:[ ().\-/]{0,2}\p{Nd}){6,}`)

// Masker masks the texts of one chat or ticket, in the order in which they were written. The zero
// value knows nothing about the patron.
type Masker struct {
	birthMentioned bool // birth was mentioned, so any later date may be a date of birth
	names          nameSet
	numbers        map[string]bool // digits only
}

// LearnNames adds names, as people or their email clients gave them.
func (m *Masker) LearnNames(names ...string) {
	for _, name := range names {
		m.names.add(name)
	}
}

// LearnContext notes whether a text makes the dates after it personal data.
func (m *Masker) LearnContext(text string) {
	m.birthMentioned = m.birthMentioned || birthWords().MatchString(text)
}

// Mask replaces names, email addresses, personal numbers and the private parts of links.
func (m *Masker) Mask(text string) string {
	return m.replace(text, func(plain string) []span { return append(m.findPersonal(plain), findPhonesLikeISSNs(plain)...) })
}

// replace masks what find returns for the text with plain separators.
func (m *Masker) replace(text string, find func(plain string) []span) string {
	m.LearnContext(text)
	plain := plainSeparators(text)
	return replaceSpans(text, plain.original(find(plain.text), 0), Personal)
}

// findPersonal returns the personal data in a text. Links have their own rules, because their long
// numbers usually identify records.
func (m *Masker) findPersonal(text string) (found []span) {
	links := findLinks(text)
	for _, link := range links {
		decoded := decodeLink(link.of(text))
		found = append(found, decoded.original(m.findInLink(decoded.text), link.from)...)
	}

	prose := hideSpans(text, links)
	if personalPattern().MatchString(prose) {
		prose = hideHarmless(prose, !m.birthMentioned)
		found = append(found, findSpans(personalPattern(), prose)...)
	}
	found = append(found, m.findOwnNumbers(prose)...)

	// Names are classified by their context, which includes the dates that were hidden above.
	prose = hideSpans(text, append(links, findSpans(doiPattern(), text)...))
	return append(found, m.names.findInProse(hideMasks(prose))...)
}
