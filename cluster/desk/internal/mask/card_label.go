// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"

	"refdesk/cluster/desk/lazyregexp"
)

// Some catalogue IDs and library cards have the format of a payment card. Alma's holdings, item and
// portfolio IDs begin like a Mastercard, and one in ten has a valid check digit by chance.

// Building blocks of libraryLabel. A space stands for an optional separator, as in "mms_id" and "MMSID".
const (
	idWords = `(?:ids?|pids?|identifiers?|numbers?|num|nos?\.?|nr\.?|n[°º]|key|barcodes?|nummer|#)`

	// These need one of the idWords, because "for the item 4111…" may well be a payment.
	recordWords = `catalog(?:ue)?|katalog|record|bib|biblio|bibliographic|title|item|copy|holdings?|portfolio|collection|service|` +
		`representation|instance|request|loan|accession|control|system|doc|document|network|nz|iz|` +
		`alma|primo|aleph|koha|sierra|folio|polaris|evergreen|voyager|symphony|worldcat|` +
		`library(?: account)?|patron|borrower|reader|user|primary`

	recordIDNames = `mms|pid|hrid|tcn|oclc|ocn|ppn|catkey|barcodes?|strichcode|code barres?|c[oó]digo de barras`

	libraryCardNames = `library(?:['’]s)? (?:e )?cards?|(?:bibliotheks|bücherei|leser?|benutzer)(?:ausweis|karten?)|` +
		`carte de (?:la )?biblioth[eè]que|(?:tarjeta|carn[eé]t?|cart[aã]o) d[ea] (?:la )?biblioteca|kütüphane kart\pL*(?: numara\pL*)?|` +
		`(?:читацьк|бібліотечн)\pL+ (?:квит|карт)\pL+|بطاقة المكتبة`

	unspacedNames = `(?:借[书書]|借[阅閱]|[读讀]者|[图圖][书書][馆館]?)[证證卡][号號]?[码碼]?[是为為]?`

	// labelGap is what may stand between a label and its number: punctuation that ends no sentence or
	// clause, a verb such as "is", and one line break.
	labelPunctuation = `[\pZ\t\r:：=#№?*_"'“”„«»‘’()\[\]|>\x60\p{Pd}]*`
	labelGap         = labelPunctuation + `(?:(?:is|was|ist|lautet|est|es|é)` + labelPunctuation + `)?(?:\n` + labelPunctuation + `)?`
)

func labelPattern(pattern string) lazyregexp.Regexp {
	return lazyregexp.New(`(?i)` + strings.ReplaceAll(pattern, " ", `[\pZ_-]?`))
}

var (
	// libraryLabel matches text that ends with the label of a catalogue ID or library card.
	libraryLabel = labelPattern(`(?:(?:^|[^\pL\pN])((?:(?:` + recordWords + `) ` + idWords + `|` + recordIDNames + `|` + libraryCardNames + `)` +
		`(?: ` + idWords + `){0,2})|(` + unspacedNames + `))` + labelGap + `$`)

	// otherCard matches text that turns the label after it into another card's, as in "credit card barcode".
	otherCard = labelPattern(`(?:card|karte|carte|tarjeta|visa|amex|credit|debit)(?:['’]?s)? $`)

	// paymentDetails matches a security code, or a payment card's expiry date such as "exp 04/28". A library
	// card's expiry date has a day.
	paymentDetails = lazyregexp.New(`(?i)\b(?:cv[vc]2?|csc|security code)\b|^\W*(?:exp\pL*\W*(?:date\W*)?)?(?:0?[1-9]|1[0-2])/\d\d(?:[^\d/]|$)`)
)

// maxLabelLen is how many bytes before a number are searched for its label.
const maxLabelLen = 120

// startsWithPaymentDetails reports whether the text after a number shows it to be a payment card, whatever
// its label.
func startsWithPaymentDetails(text string) bool {
	const maxDistance = 40

	return paymentDetails().MatchString(text[:min(len(text), maxDistance)])
}

// endsWithLibraryLabel reports whether a number that follows text is a catalogue ID or a library card.
func endsWithLibraryLabel(text string) bool {
	text = text[max(0, len(text)-maxLabelLen):]
	m := libraryLabel().FindStringSubmatchIndex(text)
	return m != nil && !otherCard().MatchString(text[:max(m[2], m[4])])
}
