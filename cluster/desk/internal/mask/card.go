// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"refdesk/cluster/desk/lazyregexp"
)

// Cards masks the numbers that findCards finds, unless they are labelled as a catalogue ID or library
// card. It reports whether it masked any.
func Cards(text string) (string, bool) { return CardsInField("", text) }

// CardsInField is like Cards for the value of a field, whose label counts as preceding it.
func CardsInField(label, text string) (string, bool) {
	cards := slices.DeleteFunc(findCards(text), func(card span) bool {
		before := text[:card.from]
		if label != "" && len(before) < maxLabelLen {
			before = label + ": " + before
		}
		return endsWithLibraryLabel(before) && !startsWithPaymentDetails(text[card.to:])
	})
	return replaceSpans(text, cards, Card), len(cards) > 0
}

// cardGroupings lists the lengths of the digit groups in which card numbers are written, longest first.
var cardGroupings = [][]int{{4, 4, 4, 4, 3}, {4, 4, 4, 4}, {8, 8}, {16}, {4, 6, 5}, {4, 4, 4, 3}, {15}}

var doiPattern = lazyregexp.New(`\b10\.\d{4,9}/[^\s"<>@]+`)

// findCards returns the payment card numbers in a text, except in URLs and DOIs. It knows only the
// common formats, because library barcodes have a Luhn check digit too.
func findCards(text string) []span {
	if len(findCardNumbers(text)) == 0 {
		return nil // the usual case, which needs no search for links
	}
	return findCardNumbers(hideSpans(text, slices.Concat(findLinks(text), findSpans(doiPattern(), text))))
}

func findCardNumbers(text string) (cards []span) {
	groups := digitGroups(text)
	for i := 0; i < len(groups); i++ {
		for _, lengths := range cardGroupings {
			if card, ok := cardAt(text, groups[i:], lengths); ok {
				cards = append(cards, card)
				i += len(lengths) - 1
				break
			}
		}
	}
	return cards
}

// cardAt returns the card number that starts at groups[0] and has groups of the given lengths.
func cardAt(text string, groups []span, lengths []int) (card span, ok bool) {
	if len(groups) < len(lengths) {
		return card, false
	}

	for i, length := range lengths {
		if groups[i].to-groups[i].from != length {
			return card, false
		}
		if i > 0 && !separatesCardGroups(text[groups[i-1].to:groups[i].from]) {
			return card, false
		}
	}

	card = span{groups[0].from, groups[len(lengths)-1].to}
	previous := lastRune(text[:card.from])
	inIdentifier := len(lengths) == 1 && unicode.Is(unicode.Latin, previous)
	digits := Digits(card.of(text))
	return card, previous != '+' && !inIdentifier && hasCommonIssuer(digits) && luhn(digits)
}

func separatesCardGroups(gap string) bool {
	return utf8.RuneCountInString(gap) <= 3 && strings.TrimFunc(gap, IsNumberSeparator) == ""
}

// hasCommonIssuer reports whether a number of 15, 16 or 19 digits belongs to a major card network.
func hasCommonIssuer(n string) bool {
	within := func(low, high string) bool { return n[:len(low)] >= low && n[:len(high)] <= high }

	amex := within("34", "34") || within("37", "37")
	visa := within("4", "4")
	mastercard := within("51", "55") || within("2221", "2720")
	discover := within("6011", "6011") || within("644", "659")
	jcb := within("3528", "3589")
	unionPay := within("62", "62")

	switch len(n) {
	case 15:
		return amex
	case 16:
		return visa || mastercard || discover || jcb || unionPay
	}
	return visa || unionPay
}

func luhn(n string) bool {
	sum := 0
	for i := range n {
		d := int(n[len(n)-1-i] - '0')
		if i%2 == 1 {
			d *= 2
			if d > 9 {
				d -= 9
			}
		}
		sum += d
	}

	return sum%10 == 0
}
