// SPDX-License-Identifier: Apache-2.0

package ticketops

import (
	"strings"
	"testing"
)

var addressLists = []string{
	"it@u.test, jo@u.test",
	"it@u.test ;jo@u.test;",
	"<it@u.test>,mailto:jo@u.test.",
	`IT Help <it@u.test>, "Doe, Jo" <jo@u.test>`,
	"Desk, Service <it@u.test>; Doe, Jo <jo@u.test>",
	"it@u.test,\u00a0李明 <jo@u.test>",
}

func TestAddressListsAreReadAlike(t *testing.T) {
	const want = "it@u.test jo@u.test"
	for _, list := range addressLists {
		if got := strings.Join(SplitAddresses(list), " "); got != want {
			t.Errorf("SplitAddresses(%q) = %q, want %q", list, got, want)
		}
		if got, message := CutAddresses(list + " Can you help?"); strings.Join(got, " ") != want || message != "Can you help?" {
			t.Errorf("CutAddresses(%q) = %q, %q, want %q and the message", list, got, message, want)
		}
	}
}

func TestCutAddressesLeavesTheMessage(t *testing.T) {
	for text, want := range map[string]string{
		"it@u.test jo@u.test":                  "it@u.test jo@u.test|",
		"it@u.test jo@u.test cannot sign in":   "it@u.test|jo@u.test cannot sign in",
		"it@u.test\njo@u.test":                 "it@u.test|jo@u.test",
		"it@u.test, please ask Jo <jo@u.test>": "it@u.test|please ask Jo <jo@u.test>",
		"@ben look":                            "|@ben look",
	} {
		addresses, message := CutAddresses(text)
		if got := strings.Join(addresses, " ") + "|" + message; got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func FuzzCutAddresses(f *testing.F) {
	for _, list := range addressLists {
		f.Add(list + " Hello")
	}

	f.Fuzz(func(t *testing.T, text string) {
		addresses, message := CutAddresses(text)
		if !strings.HasSuffix(strings.TrimSpace(text), message) {
			t.Errorf("got message %q, want the end of %q", message, text)
		}
		for _, address := range addresses {
			if address == "" || strings.ContainsAny(address, ",; \n") {
				t.Errorf("got address %q, want one word", address)
			}
		}
	})
}
