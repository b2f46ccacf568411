// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/xmpp/xmpptest"
)

// sayToBot sends messages from a new connection, and returns what arrives up to the text want.
func (d *monitoredDesk) sayToBot(id, want string, bodies ...string) string {
	c := d.connectXMPP("admin")
	for i, body := range bodies {
		c.Send(xmpptest.Message("desk@"+d.cfg.ChatDomain(), fmt.Sprint(id, i), body))
	}
	return readUntil(c, want)
}

func TestCommandResentAfterRestart(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)

	const create = "!ticket #" + department + " kim@patron.test Atlases"
	d.sayToBot("purple5c1e07a", "created ticket", create)
	d.restart()
	d.sayToBot("purple5c1e07a", "was not run again", create)

	if got := d.sayToBot("list", "Open one", "!tickets all"); !strings.Contains(got, "1 ticket") {
		t.Errorf("got %q, want one ticket", got)
	}
}

func TestMissedChatIsPickedDismissedAndRestored(t *testing.T) {
	testenv.SkipIfShort(t)
	t.Parallel()
	d := newMonitoredDesk(t)
	d.connect("ana")

	patron := desk.PatronActor(strings.Repeat("a", 64))
	chat := d.do(patron, &desk.OpenChat{ID: "q", Department: department, Name: "Mia", Question: "Any maps?"}).Chat
	d.do(patron, &desk.LeaveChat{Chat: chat})

	d.sayToBot("pick", fmt.Sprintf("Missed chat %d, Mia", chat), "!missed", fmt.Sprint("!", chat))
	d.sayToBot("undo", "is back under Missed chats", fmt.Sprintf("!dismiss %d a test", chat), "!undo")
}
