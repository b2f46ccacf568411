// SPDX-License-Identifier: Apache-2.0

package sms

import (
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestNormalizePhone(t *testing.T) {
	const us, uk, germany = "+12025550100", "+447700900100", "+493023125000"
	for _, c := range []struct{ library, phone, want string }{
		{us, "2025550143", "+12025550143"},
		{us, "12025550143", "+12025550143"},
		{us, "5550143", "5550143"},
		{us, "6592345678", "6592345678"}, // Alabama or Singapore
		{uk, "07700900371", "+447700900371"},
		{uk, "447700900371", "+447700900371"},
		{uk, "12025550143", "+12025550143"},
		{uk, "Bank", "Bank"},
		{germany, "01713920012", "+491713920012"},
		{germany, "33612345678", "+33612345678"},
		{germany, "72345", "72345"},
		{"72345", "2025550143", "2025550143"},
	} {
		if got := normalizePhone(c.phone, c.library); got != c.want {
			t.Errorf("%s texts %s: got %s, want %s", c.phone, c.library, got, c.want)
		}
	}
}

// An opt-out is stored under the form that the gateway reported, so that form must stay an alias.
func FuzzIdentifyKeepsOldHash(f *testing.F) {
	for _, seed := range []string{"07700 900371", "447700900371", "4407400123456", "2025550143", "Bank", ""} {
		f.Add(seed, "+447700900100")
		f.Add(seed, "+12025550100")
	}

	s := &Service{}
	f.Fuzz(func(t *testing.T, from, library string) {
		old := desk.PhoneAlias{Phone: senderOf(from), Hash: s.phoneHash(senderOf(from), library)}
		if number, aliases := s.identify(old.Phone, library); number != old.Phone && !slices.Contains(aliases, old) {
			t.Errorf("%q became %s with aliases %v, want the old form among them", from, number, aliases)
		}
	})
}

func TestOptOutConfirmationUsesPatronsLanguage(t *testing.T) {
	for text, want := range map[string]string{"": "text START", "Guten Tag, wie kann ich meine Bücher verlängern? Ich bin nicht da.": "Sie START"} {
		if got := optOutConfirmation([]*desk.TicketEntry{{Text: text}}); !strings.Contains(got, want) {
			t.Errorf("after %q: got %q, want %q in it", text, got, want)
		}
	}
}
