// SPDX-License-Identifier: Apache-2.0

package desk_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestPartnerServiceValidation(t *testing.T) {
	s := newTestStore(t)
	set := func(label, link string) desk.Command {
		return s.departmentChange("reference", func(d *desk.Department) {
			d.PartnerLabel = label
			d.PartnerURL = link
		})
	}

	s.do(lena, set("Night Owl", "https://owl.example/chat?library=12#start"))
	s.do(lena, set("", ""))

	for _, label := range []string{"", "two\nlines", strings.Repeat("é", 101)} {
		s.assertRefused(lena, set(label, "https://owl.example"), desk.Invalid)
	}
	for _, link := range []string{
		"", "owl.example", "//owl.example", "/go?to=https://owl.example", "javascript://owl.example/%0Aalert(1)",
		"https://", "https://ana:secret@owl.example", "https://*.owl.example", "https://owl.example/" + strings.Repeat("x", 2000),
	} {
		s.assertRefused(lena, set("Night Owl", link), desk.Invalid)
	}
}
