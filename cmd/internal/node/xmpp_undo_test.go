// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestUndoRemovesOnlyTheMessageJustSent(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newAwayDesk(t)
	d.connect("ana")
	p := d.newPatron(openWork)
	p.openChat()
	d.as("ana", &desk.ClaimChat{Chat: p.chat})

	say := func(c *xmpptest.Client, id, body, want string) {
		t.Helper()
		c.Send(xmpptest.Message(fmt.Sprintf("c%d@%s", p.chat, d.cfg.ChatDomain()), id, body))
		for got := ""; !strings.Contains(got, want); {
			got = xmpp.Body(c.Skip(xmpp.NSClient, "message"))
			t.Logf("%s: got %q, want %q", body, got, want)
		}
		c.Roundtrip("after-" + id)
	}

	pc := d.connectXMPP("ana")
	phone := d.connectXMPP("ana")
	defer phone.Conn.Close()
	say(pc, "m1", "The letter is on its way.", "")
	say(pc, "purple1", "!undo", `it: "The letter is on its way."`)

	say(pc, "m2", "First.", "")
	say(phone, "u2", "!undo", "on the same device")

	say(pc, "m3", "Second.", "")
	pc.Conn.Close()
	pc = d.connectXMPP("ana")
	defer pc.Conn.Close()
	say(pc, "u3", "!undo", "!redact last")

	say(pc, "m4", "Third.", "")
	say(pc, "purple1", "!undo", "not run again")

	// The Undo buttons of the Chats page submit a bare !undo.
	for _, text := range []string{"!join", "Fourth.", "!undo"} {
		d.staffPage(fmt.Sprintf("/chats/%d/say", p.chat), url.Values{"key": {d.newID()}, "text": {text}})
	}

	all, err := desk.Read(t.Context(), d.node.ReplicatedStore(), desk.StaffActor("ana", ""), func(r desk.Reader) ([]*desk.ChatMessage, error) {
		return r.ChatMessages(p.chat, 0, 0)
	})
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for _, m := range all {
		if m.From == desk.FromStaff && !m.Removed() {
			got = append(got, m.Text)
		}
	}
	if want := []string{"First.", "Second.", "Third.", "Fourth."}; !slices.Equal(got, want) {
		t.Errorf("got the messages %q, want %q", got, want)
	}
}
