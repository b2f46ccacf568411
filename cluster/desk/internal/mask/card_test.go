// SPDX-License-Identifier: Apache-2.0

package mask

import (
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestOnlyCommonCardsAreMasked(t *testing.T) {
	mask := func(text string) string { return replaceSpans(text, findCards(text), Card) }
	for _, text := range []string{
		"«4111111111111111», «5500-0000-0000-0004» and «3782 822463 10005»",
		"«4111\u00a01111\u202f1111\u20091111» 12/27",
		"«4111 - 1111 - 1111 - 1111» 123",
		"卡号«6200000000000005» «2223003122003222» «6011111111111117» «3530111333300000»",
		"30569309025904, 4222222222222, 4111111111111112, +4111111111111111, rec4111111111111111",
		"https://find.example/?pid=5500000000000004 «5500000000000004»",
		"find.example/4111111111111111 doi:10.1000/4111111111111111",
	} {
		assertMasks(t, mask, Card, text)
	}
}

func TestLabelledNumbersAreKept(t *testing.T) {
	mask := func(text string) string {
		masked, _ := Cards(text)
		return masked
	}

	for _, label := range []string{
		"MMS ID ", "mms_id=", "MMSID: ", "Holding ID: ", "holdings id ", "Item PID ", "Portfolio ID #", "Collection ID\t", "**Record no.:** ",
		"catalog number ", "The catalogue ID is ", "biblionumber=", "barcode (", "Patron ID - ", "My library card is ", "LIBRARY CARD #",
		"library card number is: ", "Library card barcode ", "Library card:\r\n", "What is your library card number? ", "I lost my card. Item ID ",
		"Bibliotheksausweis-Nr. ", "Büchereiausweisnummer lautet ", "carte de bibliothèque n° ", "carné de la biblioteca: ", "我的借书证号是",
	} {
		assertMasks(t, mask, Card, label+"2223003122003222 and «4111111111111111»")
		assertMasks(t, mask, Card, label+"6011 1111 1111 1117")
	}

	for _, label := range []string{
		"card ", "My card number is ", "cardnumber: ", "Card ID ", "credit card barcode ", "Visa record number ", "student card ", "ID ",
		"the library's credit card ", "pay the library by card ", "I lost my library card. ", "For a new library card, ", "library card fee: ",
		"library card\n\n", "for the item ", "rapid ", "MMS ID 991234 ", "Kreditkartennummer ", "卡号",
	} {
		assertMasks(t, mask, Card, label+"«4111111111111111»")
	}

	for _, details := range []string{" exp 04/28 cvv 123", ", 04/28", " (CVC 123)", " expiry date: 4/28."} {
		assertMasks(t, mask, Card, "the fine on my library card: «4111111111111111»"+details)
	}
	assertMasks(t, mask, Card, "library card 4111111111111111, expires 04/28/2027")
}

func TestLabelKeepsOnlyTheNextNumber(t *testing.T) {
	text := rapid.StringMatching(`((MMS ID|library card|card|is|[ :.\n]|5500000000000004) ?){0,8}`)
	rapid.Check(t, func(t *rapid.T) {
		before := text.Draw(t, "before")
		if got, _ := Cards(before + " pay with 4111111111111111"); !strings.HasSuffix(got, Card) {
			t.Fatalf("got %q, want the last number masked", got)
		}
	})
}

func TestBarcodesAreNeverCards(t *testing.T) {
	barcodes := rapid.StringMatching(`(([23]\d{13}|[23] \d{4} \d{5} \d{4}|97[89]\d{10})( \d{1,2})? ){1,5}`)
	rapid.Check(t, func(t *rapid.T) {
		if got, masked := Cards(barcodes.Draw(t, "barcodes")); masked {
			t.Fatalf("got %q, want no mask", got)
		}
	})
}
