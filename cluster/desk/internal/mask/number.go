// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
)

const digitsOnly = "0123456789"

// Lengths of the numbers that LearnNumbers collects, in digits.
const (
	minUnlabelledNumber = 7
	maxOwnNumber        = 24
)

var (
	groupedNumber = lazyregexp.New(`\d(?:[ ().-]{0,2}\d){4,}`)

	// These match the text before a person's number, and before that of a record.
	ownNumberLabel = lazyregexp.New(`(?i)(?:\b(?:card|(?:my|library|patron|student|user) (?:id|number|barcode)|phone|mobile|` +
		`tarjeta|carte|cartão|kart)\b|ausweis|证号|證號|卡号|卡號)[^\d\n,;?]{0,16}$`)
	recordNumberLabel = lazyregexp.New(`(?i)\b(?:record|item|book|article|guide|bib|mms|jstor|accession|document)\b[^\d\n,;.?]{0,16}$`)

	// recordNumber matches item barcodes and Alma record IDs.
	recordNumber = lazyregexp.New(`^(?:3\d{13}|99\d{10,})$`)
)

// LearnNumbers collects the numbers outside links that may be the patron's own: those labelled as a
// card or phone number, and the long ones that the patron wrote, unless they identify a record.
func (m *Masker) LearnNumbers(text string, byPatron bool) {
	text = plainSeparators(text).text
	if !groupedNumber().MatchString(text) {
		return
	}
	if m.numbers == nil {
		m.numbers = map[string]bool{}
	}

	prose := hideHarmless(hideSpans(text, findLinks(text)), true)
	for _, number := range findSpans(groupedNumber(), prose) {
		digits := Digits(number.of(prose))
		label := number.before(prose)
		isRecord := recordNumberLabel().MatchString(label) || recordNumber().MatchString(digits)
		if ownNumberLabel().MatchString(label) || (byPatron && len(digits) >= minUnlabelledNumber && !isRecord) {
			m.numbers[digits] = true
		}
	}
}

// findOwnNumbers returns the occurrences of the patron's numbers, however their digits are grouped.
func (m *Masker) findOwnNumbers(text string) (found []span) {
	if len(m.numbers) == 0 {
		return nil
	}

	groups := digitGroups(text)
	for i, first := range groups {
		digits := ""
		for j := i; j < len(groups) && len(digits) < maxOwnNumber; j++ {
			if j > i && strings.Trim(text[groups[j-1].to:groups[j].from], " +-.") != "" {
				break
			}

			digits += groups[j].of(text)
			if m.numbers[digits] {
				found = append(found, span{first.from, groups[j].to})
			}
		}
	}
	return found
}

// digitGroups returns the runs of ASCII digits in a text.
func digitGroups(text string) []span {
	var out []span
	for i := 0; i < len(text); i++ {
		if text[i] < '0' || text[i] > '9' {
			continue
		}
		from := i
		for i < len(text) && text[i] >= '0' && text[i] <= '9' {
			i++
		}
		out = append(out, span{from, i})
	}

	return out
}

// Digits extracts the digits of any script from a text, as ASCII. Patrons write "123 456" or
// "it's １２３４５６".
func Digits(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsDigit(r) {
			return -1
		}
		zero := r // Unicode encodes each script's ten digits contiguously
		for unicode.IsDigit(zero - 1) {
			zero--
		}
		return '0' + (r-zero)%10
	}, text)
}

// IsPhoneSeparator reports whether r may group the digits of a phone number.
func IsPhoneSeparator(r rune) bool {
	return unicode.IsSpace(r) || unicode.In(r, unicode.Pd, unicode.Cf) || strings.ContainsRune("()./", r)
}
