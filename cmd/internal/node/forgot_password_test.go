// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"net/url"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestForgottenPasswordByEmailAddress(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newExchangeDesk(t, onPage)
	for _, p := range []desk.Staff{
		{Account: "ben-admin", Name: "Ben Okoro", Email: ben},
		{Account: "ben-old", Name: "Ben Okoro", Email: ben, Disabled: true},
	} {
		p.Role = desk.RoleOperator
		p.PublicName = "Ben"
		d.as("admin", &desk.SetStaff{Staff: p})
	}

	visitor := &searchUser{desk: d.agingDesk}
	d.assertPhrases("the form", visitor.page("/forgot", nil), "Username or email address")

	// Requests are handled in order, so Ana's email comes last. Ben's second request is within the cooldown.
	for _, typed := range []string{"nobody@uni.example", " Ben@Uni.example ", ben, "ana@" + d.cfg.Desk.Domain} {
		visitor.page("/forgot", url.Values{"username": {typed}})
	}
	d.act(func() {
		testenv.Eventually(t, "Ana's link", func() bool { return len(emailsTo(ana, d.allEmails())) > 0 })
	})

	var texts []string
	for _, m := range emailsTo(ben, d.allEmails()) {
		texts = append(texts, m.Text)
	}
	if got := len(d.allEmails()); got != 3 || len(texts) != 2 {
		t.Fatalf("got %d emails, of which %d to Ben, want 3 and 2\n%s", got, len(texts), d.allEmails())
	}
	d.assertPhrases("Ben's emails", strings.Join(texts, "\n"), "ben-admin", "/link/", without("ben-old"))
}
