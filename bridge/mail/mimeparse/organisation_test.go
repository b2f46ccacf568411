// SPDX-License-Identifier: Apache-2.0

package mimeparse

import "testing"

func TestOrganisationalDomain(t *testing.T) {
	for _, c := range []struct {
		domain, from string
		same, signs  bool
	}{
		{"library.example", "www.Library.example", true, true},
		{"www.library.example", "library.example", true, false},
		{"library.ac.uk", "forms.library.ac.uk", true, true},
		{"library.ac.uk", "other.ac.uk", false, false},
		{"ac.uk", "library.ac.uk", false, false},
		{"willow.lib.ny.us", "mail.willow.lib.ny.us", true, true},
		{"willow.lib.ny.us", "harbour.lib.ny.us", false, false},
		{"willow.lib.ny.us", "school.k12.ny.us", false, false},
		{"lib.ny.us", "willow.lib.ny.us", false, false},
		{"willow.on.ca", "shop.on.ca", false, false},
		{"willow.gov.si", "harbour.gov.si", false, false},
		{"gov.si", "harbour.gov.si", false, false},
		{"willow.gov.si", "www.willow.gov.si", true, true},
		{"willow.lib.wv.us", "harbour.lib.wv.us", false, false},
		{"willow.nsw.gov.au", "harbour.nsw.gov.au", false, false},
		{"localhost", "localhost", true, true},
		{"", "library.example", false, false},
	} {
		if got := (Address{Addr: "form@" + c.from}).SameSite(c.domain); got != c.same {
			t.Errorf("%s belongs to %s: %t", c.from, c.domain, got)
		}
		if got := domainAligned(c.domain, c.from); got != c.signs {
			t.Errorf("%s signs for %s: %t", c.domain, c.from, got)
		}
	}
}
