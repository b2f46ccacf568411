// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestPatronPagesOfNewDesk(t *testing.T) {
	t.Parallel()
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("department add", desk.Department{
		ID:           "maps",
		Name:         "Maps",
		OutageNotice: "The scanner is broken.",
		PartnerLabel: " Night  Owl ",
		PartnerURL:   " owl.example/chat?back=https://library.example#start ",
	})

	for _, want := range []string{">Night Owl<", `"https://owl.example/chat?back=https://library.example#start"`, "The scanner is broken."} {
		d.awaitPublicText("/form/maps", want)
	}
	d.assertText(d.staffPage("/departments/maps", nil), "Partner service", "The scanner is broken.")

	_, _, privacy := d.fetchPublic("localhost", "/privacy")
	if !strings.Contains(privacy, "also removed from messages") || strings.Contains(privacy, "may still have it") {
		t.Errorf("got %s, want the rule for names without the exception for older messages", privacy)
	}
}
