// SPDX-License-Identifier: Apache-2.0

package console

import (
	"strings"
	"testing"

	"refdesk/cluster/desk"
)

func TestTypoHintsInTicket(t *testing.T) {
	w := newScriptRunner(t)
	w.s.openChat("Mia", desk.OpenChat{Department: "reference", Question: "How do I renew?"})
	ticket := w.s.mustDo(staff("sally"), &desk.OpenTicket{
		Department: "reference",
		Subject:    "Old maps",
		Email:      "mia@example.org",
	}).Ticket

	for body, want := range map[string]string{
		"1":     "Not added to the draft: chat 1 is waiting.\nClaim it: !claim 1",
		"/quit": "Not added to the draft: commands start with !, not /.",
	} {
		if got := handle(t, w.c, Input{Actor: staff("sally"), Conversation: Conversation{Ticket: ticket}, Body: body}).ForXMPP(); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want prefix %q", body, got, want)
		}
	}
}
