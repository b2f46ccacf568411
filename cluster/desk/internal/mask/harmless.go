// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strconv"
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// Building blocks of the patterns below.
const (
	yearPattern = `(?:1\d|20)\d\d`
	dayPattern  = `(?:[12]\d|3[01]|0?[1-9])` // or month
	datePattern = `(?:` + yearPattern + `[-/.]` + dayPattern + `[-/.]` + dayPattern + `|` + dayPattern + `(?:[-/]|\. ?)` + dayPattern + `(?:[-/]|\. ?)` + yearPattern + `)`
	timePattern = `(?:[01]?\d|2[0-4])[.:][0-5]\d`
)

// birthWords matches words that ask for or introduce a date of birth, in the supported languages.
var birthWords = lazyregexp.New(`(?i)\b(?:born(?:[^\w-]|$)|birth|d\.?o\.?b\b|geboren|geburt|geb\.|naissance|née? le|nac(?:í|id|imiento)|nasci|doğum|doğdum)|` +
	`народж|народи[вл]|ميلاد|ولدت|生日|出生`)

// personalPrefix matches text that marks the following number as personal, whatever its format.
var personalPrefix = lazyregexp.New(`(?i)(?:\b(?:(?:tele|cell)?phone|tel|tel[eé]fono?|mobile?|cell|handy|fax|whatsapp|(?:call|ring|text|reach) (?:me|us)|card|barcode|` +
	`id|account|student|ausweis|matrikel\w*)\b[^\d\n,;]{0,12}|(?:\+\d|\b0\d\d)\d*[ ()/.-]*(?:\d+[ ()/.-]*)?)$`)

var dates = lazyregexp.New(`\b` + datePattern + `(?:-` + datePattern + `)?`)

// harmlessNumbers lists patterns of long numbers that are not personal data. If a pattern has a capture
// group, that group is the number.
var harmlessNumbers = []struct {
	pattern  lazyregexp.Regexp
	notAfter lazyregexp.Regexp              // must not match the preceding text
	check    func(number, text string) bool // optional further validation
}{
	{doiPattern, nil, nil},
	{lazyregexp.New(`(?i)\b(?:ISBN|ISSN|ISMN|PMID|PMC|OCLC|LCCN|arXiv)(?:-1[03])?[ :#]*(\d[\d.-]{5,16}[\dX])\b`), nil, nil},
	{lazyregexp.New(`\b97[89](?:[ -]?\d){10}\b`), personalPrefix, nil}, // ISBN
	{lazyregexp.New(`\b\d(?:[ -]?\d){7,8}[ -]?[\dXx]\b|\b\d{4}-\d{3}[\dXx]\b`), personalPrefix, isISBNOrISSN},
	{dates, nil, nil},
	{lazyregexp.New(`\b` + timePattern + ` ?- ?` + timePattern + `\b|\b\d\d?:[0-5]\d(?::[0-5]\d)?\b`), nil, nil},
	{lazyregexp.New(`\b[A-Z]{1,3} ?\d{1,4}(?:\.\d{1,4})? ?\.[A-Z]\d{1,5}(?: ?\.?[A-Z]\d{1,5})?\b`), nil, nil}, // Library of Congress
	{lazyregexp.New(`\b\d{3}\.\d+(?:/\d+)*`), personalPrefix, isDewey},
	{lazyregexp.New(`(?i)\b(?:pp?|pages?|p[aá]g\w*|S|Seiten?)\.? ?(\d{1,5} ?- ?\d{1,5})\b`), nil, isPageRange},
	{lazyregexp.New(`\b\d{1,4} ?\(\d{1,4}\)[,:] ?(?:\d{1,5}-\d{1,5}\b)?`), personalPrefix, nil}, // volume (issue), pages
	{lazyregexp.New(`\b(?:1\d{3}|9\d\d) ?- ?1\d{3}\b`), personalPrefix, isPageRange},            // pages: no local number begins with 1
	{lazyregexp.New(`\(` + yearPattern + `\)|\b` + yearPattern + `(?:(?: ?[-/] ?| )` + yearPattern + `)+\b`), personalPrefix, isYears},
}

// hideHarmless overwrites non-personal numbers with letters, preserving byte offsets: identifiers
// of books and journals, call numbers, times, pages, years and, if withDates is set, dates.
// Ambiguous numbers are left as they are.
func hideHarmless(text string, withDates bool) string {
	out := []byte(text)
	for _, h := range harmlessNumbers {
		if h.pattern() == dates() && !withDates {
			continue
		}
		for _, m := range h.pattern().FindAllSubmatchIndex(out, -1) {
			from := m[len(m)-2]
			to := m[len(m)-1]
			before := out[max(0, from-60):from]
			partOfLonger := continuesLeft().Match(before) || continuesRight().Match(out[to:])
			if partOfLonger || (h.notAfter != nil && h.notAfter().Match(before)) {
				continue
			}
			if h.check != nil && !h.check(text[from:to], text[max(0, from-200):min(len(text), to+20)]) {
				continue
			}

			copy(out[from:to], strings.Repeat("x", to-from))
		}
	}

	return string(out)
}

// These match neighbouring text that makes a number part of a longer one.
var (
	continuesLeft  = lazyregexp.New(`(?:\+|\d[-./])$`)
	continuesRight = lazyregexp.New(`^[-./]?\d`)
)

// isISBNOrISSN reports whether number is a valid ISBN-10 or ISSN. One in eleven phone numbers
// passes the checksum too, so the number must also look unlike a phone number, or text must mention
// ISBN or ISSN.
func isISBNOrISSN(number, text string) bool {
	digits := strings.ToUpper(strings.NewReplacer("-", "", " ", "").Replace(number))
	sum := 0
	for i := range digits {
		sum += (len(digits) - i) * min(int(digits[i]-'0'), 10)
	}

	last := len(number) - 1
	noPhone := number[last] > '9' || number[last-1] == '-' || (len(digits) == 8 && digits[0] <= '1')
	return sum%11 == 0 && len(digits) != 9 && (noPhone || bookWords().MatchString(text))
}

var (
	bookWords  = lazyregexp.New(`(?i)IS[BS]N`)
	shelfWords = lazyregexp.New(`(?i:shel[fv]|call n|class ?mark|dewey|signatur|cote)|\d\.[\d/]+ ?(?:[A-Z]{3}\b|[A-Z]\d)`)
)

var issnWithMoreDigits = lazyregexp.New(`(?:^|[^\w/=.-])(0\d{3}-\d{4}(?: \d{2,6})+)\b`)

// findPhonesLikeISSNs returns the phone numbers whose first two groups isISBNOrISSN may take for an
// ISSN, such as 0251-0391 4400.
func findPhonesLikeISSNs(text string) []span {
	return slices.DeleteFunc(findSpans(issnWithMoreDigits(), text), func(number span) bool {
		return continuesRight().MatchString(text[number.to:]) || bookWords().MatchString(number.before(text))
	})
}

// isDewey distinguishes a Dewey class such as 823.912 from phone numbers such as 555.0101 or
// 555.123 4567.
func isDewey(number, text string) bool {
	decimals := len(number) - len("823.")
	return decimals == 5 || decimals == 6 || shelfWords().MatchString(text)
}

// isPageRange reports whether number is an ascending range of fewer than 500 pages.
func isPageRange(number, _ string) bool {
	first, last, _ := strings.Cut(strings.ReplaceAll(number, " ", ""), "-")
	from, _ := strconv.Atoi(first)
	to, _ := strconv.Atoi(last)
	return from < to && to-from < 500
}

// isYears rejects four years in a row, because card numbers are grouped that way.
func isYears(number, _ string) bool { return len(number) != len("2001 2002 2003 2004") }
