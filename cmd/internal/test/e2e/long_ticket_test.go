// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/xmpp/xmpptest"
	"refdesk/gateway/xmpp/xmpptest/converse"
)

// Converse drops messages that closely follow the first one from a JID.
func TestAssignedTicketInConverse(t *testing.T) {
	testenv.Integration(t)
	wantedClients(t, func(c client) bool { return c.name == "Converse.js" })
	t.Parallel()
	site := testenv.FreeAddr(t)
	r := start(t, 1, "--set", "http.sites=http://"+site)
	r.WaitReady(0)

	login := r.Login("ana", 0)
	login.Addr = plainWeb(r.Desk)
	login.Site = site
	ana := &shift{runningDemo: r, staff: converse.Start(t, login)}
	bot := "desk@" + r.ChatDomain
	ticket := "t1@" + r.ChatDomain

	phone := xmpptest.StartSlixmpp(t, r.Login("ana", 0))
	lena := xmpptest.StartSlixmpp(t, r.Login("lena", 0))
	lena.Say(bot, "!ticket #reference ida@example.org Could you scan the parish map?")
	for _, end := range []string{"First", "Second"} {
		lena.Say(ticket, "!note "+strings.Repeat("atlas ", 500)+end)
	}
	lena.Say(bot, "!assign 1 ana")
	for _, part := range []string{"has assigned you", "First", "Second", "!send"} {
		ana.reads(ticket, part)
	}
	phone.WaitMessage(ticket, "(continued)")

	ana.staff.Say(ticket, "Yes, it is in")
	ana.reads(ticket, "Draft to")
	ana.staff.Say(ticket, "!close other")
	ana.reads(bot, "You have an unsent draft")
}
