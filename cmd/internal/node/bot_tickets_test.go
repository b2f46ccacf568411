// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"strings"
	"testing"

	"refdesk/gateway/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestBotAssignsTicketsAndDiscardsDrafts(t *testing.T) {
	d := newAwayDesk(t)
	c := xmpptest.Dial(t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	defer c.Conn.Close()
	c.Login(&tls.Config{InsecureSkipVerify: true}, "ana", adminPassword, "pc")
	c.Send("<presence/>")

	for _, step := range []struct{ to, body, want string }{
		{"desk", "!ticket #" + department + " kim@example.org Maps", "created ticket 1"},
		{"desk", "!ticket #" + department + " tia@example.org Fines", "created ticket 2"},
		{"t1", "Downstairs.", "line 1"},
		{"t1", "On the left.", "line 2"},
		{"t1", "!undo draft.", "It was: «Downstairs."},
		{"t1", "Upstairs.", "line 1"},
		{"t1", "!resolve", "no command"},
		{"t1", "!send", "Your email to kim@example.org, «Upstairs.»,"},
		{"t2", "!forward it@example.org Can you check?", "Forward 3"},
		{"t3", "!undo draft", "forward 3 was discarded"},
		{"desk", "!assign 1 99 2 admin.", "Ticket 2 is now assigned to"},
		{"desk", "!status", "0 tickets"},
		{"desk", "!off 15m.", "You are offline for"},
	} {
		c.Send("<message type='chat' to='" + step.to + "@chat." + d.cfg.Desk.Domain + "'><body>" + step.body + "</body></message>")
		for got := ""; !strings.Contains(got, step.want); {
			got = xmpp.Body(c.Skip(xmpp.NSClient, "message"))
			t.Logf("%s: got %q, want %q", step.body, got, step.want)
		}
	}
}
