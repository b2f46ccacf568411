// SPDX-License-Identifier: Apache-2.0

package mask

import (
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

func TestBarcodesAreNeverCards(t *testing.T) {
	barcodes := rapid.StringMatching(`(([23]\d{13}|[23] \d{4} \d{5} \d{4}|97[89]\d{10})( \d{1,2})? ){1,5}`)
	rapid.Check(t, func(t *rapid.T) {
		if got, masked := Cards(barcodes.Draw(t, "barcodes")); masked {
			t.Fatalf("got %q, want no mask", got)
		}
	})
}
