// SPDX-License-Identifier: Apache-2.0

package desk

import (
	"slices"
	"strings"

	"refdesk/cluster/desk/internal/mask"
	"refdesk/cluster/desk/lazyregexp"
)

// Lengths of phone numbers, in digits.
const (
	minShortCode   = 3
	minPhoneDigits = 7
	maxPhoneDigits = 15 // E.164
)

// ParsePhone returns a phone number or short code as digits, with a leading plus sign if it is
// international. It never guesses a country.
func ParsePhone(text string) (number string, ok bool) {
	number = strings.Map(func(r rune) rune {
		if mask.IsPhoneSeparator(r) {
			return -1
		}
		return r
	}, strings.Replace(text, "(0)", "", 1))

	if rest, international := strings.CutPrefix(number, "00"); international {
		number = "+" + rest
	}

	digits := PhoneDigits(number)
	if len(digits) < minShortCode || len(digits) > maxPhoneDigits || !onlyOf(digits, digitsOnly) {
		return "", false
	}
	return number, true
}

// PhoneDigits returns a result of ParsePhone without its plus sign.
func PhoneDigits(number string) string { return strings.TrimPrefix(number, "+") }

// isPersonalPhone reports whether s is a parsed number, and neither a short code nor a sender name.
func isPersonalPhone(s string) bool {
	number, _ := ParsePhone(s)
	return number == s && len(PhoneDigits(s)) >= minPhoneDigits
}

// countryCode matches the calling code of an international number. Codes have one to three digits,
// and none is a prefix of another.
var countryCode = lazyregexp.New(`^\+([17]|2[07]|3[0-469]|4[013-9]|5[1-8]|6[0-6]|8[1246]|9[0-58]|\d{3})`)

// PhoneSpellings returns the forms in which a gateway or a person may write a parsed number.
func PhoneSpellings(number string) []string {
	if number == "" {
		return nil
	}

	digits := PhoneDigits(number)
	national := countryCode().ReplaceAllString(number, "")
	if national == number {
		return []string{number}
	}

	all := []string{number, digits, "00" + digits, "0" + national, national}
	return slices.DeleteFunc(all, func(s string) bool { return len(s) < minPhoneDigits })
}

// PersonByContact returns the person with an email address or a phone number.
func PersonByContact(address string) Person {
	if number, ok := ParsePhone(address); ok {
		return Person{Phone: number}
	}
	return Person{Email: address}
}

// HasPhone reports whether text is the person's phone number, in international or national form.
func (p Person) HasPhone(text string) bool {
	if p.Phone == "" {
		return false
	}

	number, _ := ParsePhone(text)
	return slices.Contains(PhoneSpellings(p.Phone), number)
}
