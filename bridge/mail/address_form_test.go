// SPDX-License-Identifier: Apache-2.0

package mail

import (
	"math/rand/v2"
	netmail "net/mail"
	"testing"

	"refdesk/bridge/mail/mimeparse"
	"refdesk/cluster/desk"
)

// Any printable local part survives parsing, storing and composing.
func TestQuotedLocalPartsRoundTrip(t *testing.T) {
	const alphabet = ` ()<>[]:;@\,"` + "ax.'/+{20}"
	random := rand.New(rand.NewPCG(1, 2))

	for range 300 {
		local := make([]byte, 1+random.IntN(8))
		for i := range local {
			local[i] = alphabet[random.IntN(len(alphabet))]
		}

		from := parse(t, "From: Ann <"+mimeparse.QuoteString(string(local))+"@straße.example>\n\nx").FromAddress()
		stored := mimeparse.StoredAddress(from.Addr)
		if !desk.ValidEmail(stored) {
			t.Fatalf("%q: got %q, want an address that the desk accepts", local, stored)
		}

		d := testDraft()
		d.To = []mimeparse.Address{{Addr: stored}}
		raw, err := Compose(d)
		if err != nil {
			t.Fatal(err)
		}

		got, err := netmail.ParseAddress(parse(t, string(raw)).Header.Raw("To"))
		if want := string(local) + "@xn--strae-oqa.example"; err != nil || got.Address != want {
			t.Fatalf("got %v, %v, want %q", got, err, want)
		}
	}
}
