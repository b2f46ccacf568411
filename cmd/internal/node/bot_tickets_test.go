// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"crypto/tls"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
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
		{"t1", "Downstairs.", "Draft to kim@example.org"},
		{"t1", "On the left.", "Draft, 2 lines"},
		{"t1", "!undo draft.", `It was: "Downstairs.`},
		{"t1", "Upstairs.", "Draft to kim@example.org"},
		{"t1", "!resolve", "no command"},
		{"t1", "!send", `Sending "Upstairs." to kim@example.org`},
		{"t2", "!forward it@example.org Can you check?", "forward 3 of ticket 2"},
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

func TestBotCommandsActOnWhatWasMeant(t *testing.T) {
	d := newAwayDesk(t)
	c := xmpptest.Dial(t, d.cfg.XMPP.Listen, d.cfg.Desk.Domain)
	defer c.Conn.Close()
	c.Login(&tls.Config{InsecureSkipVerify: true}, "ana", adminPassword, "pc")
	c.Send("<presence/>")

	send := func(to, id, payload, want string) {
		t.Helper()
		c.Send("<message type='chat' id='" + id + "' to='" + to + "@chat." + d.cfg.Desk.Domain + "'>" + payload + "</message>")
		for got := ""; !strings.Contains(got, want); {
			got = xmpp.Body(c.Skip(xmpp.NSClient, "message"))
			t.Logf("%s: got %q, want %q", payload, got, want)
		}
	}

	const composing = "<composing xmlns='" + xmpp.NSChatStates + "'/>"
	body := func(text string) string { return "<body>" + text + "</body>" }

	send("desk", "a", body("!ticket #"+department+" kim@example.org Maps"), "created ticket 1")
	send("t1", "b", composing, "")
	send("t1", "c", body("!forward it@example.ogr Can you check?"), "ticket 1. The patron does not see it.\nSubject: Fwd: Maps\nCan you check?\n")
	send("desk", "d", body("!tickets"), "Maps (draft in forward 2)")
	send("t2", "e", body("!undo draft"), `It was: "Can you check?"`)
	d.as("admin", &desk.AddNote{Ticket: 1, Text: "This comes before her reply."})

	send("t1", "g", composing, "")
	send("t1", "h", body("Downstairs.\nOn the left."), "Draft to kim@example.org")
	send("t1", "i", body("!cc kim@example.org"), "now goes to")
	send("t1", "j", body("Upstairs.")+"<replace xmlns='"+xmpp.NSCorrect+"' id='h'/>", "Corrected line 1")
	send("t1", "k", body("!note Her PIN is 4471"), "only staff see it")
	send("t1", "l", "<retract xmlns='"+xmpp.NSRetract+"' id='k'/>", "still in the ticket.\nRemove a note: !redact")
	send("t1", "m", body("!send"), `Sending "Upstairs." to kim@example.org`)
}
