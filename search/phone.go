// SPDX-License-Identifier: Apache-2.0

package search

import (
	"strings"
	"unicode"

	"refdesk/cluster/desk/lazyregexp"
	"refdesk/search/analysis"
)

// Lengths of phone numbers, in digits.
const (
	localDigits    = 7 // without an area code, as in 555-0143
	maxPhoneDigits = 13
)

// phoneDigits returns the digits of a text that is written like a phone number, or else "".
func phoneDigits(text string) string {
	var digits strings.Builder
	for _, r := range text {
		switch {
		case unicode.IsDigit(r):
			digits.WriteRune(analysis.WesternDigit(r))
		case !unicode.In(r, unicode.Pd, unicode.Zs) && !strings.ContainsRune("+()./", r):
			return ""
		}
	}
	return digits.String()
}

// localForms returns the endings of a phone number that could be dialled without an area code.
func localForms(digits string) (forms []string) {
	for n := localDigits - 1; n <= localDigits+1 && n < len(digits); n++ {
		forms = append(forms, digits[len(digits)-n:])
	}
	return forms
}

// indexedNumbers is like analysis.Numbers, but also lists a phone number under its local form.
func indexedNumbers(text string) []analysis.Number {
	numbers := analysis.Numbers(text)
	for _, n := range numbers {
		digits := phoneDigits(text[n.Start:n.End])
		isISBN13 := n.Term == digits
		if isISBN13 || len(digits) <= localDigits || len(digits) > maxPhoneDigits {
			continue
		}
		if term, ok := numberTerm(digits[len(digits)-localDigits:]); ok {
			numbers = append(numbers, analysis.Number{Term: term, Start: n.Start, End: n.End})
		}
	}
	return numbers
}

// spacedPhoneFilter matches a patron: filter whose number has spaces or parentheses, but no quotes.
var spacedPhoneFilter = lazyregexp.New(
	`(?i)\b(patron:)((?:\+?\d{1,5} |(?:\+\d{1,3} ?)?\(\d{2,5}\) ?)\d+(?:[ .-]\d+)*)([ )]|$)`)

// quotePhoneFilters makes patron:(202) 555-0143 one filter.
func quotePhoneFilters(text string) string {
	return spacedPhoneFilter().ReplaceAllString(text, `$1"$2"$3`)
}
