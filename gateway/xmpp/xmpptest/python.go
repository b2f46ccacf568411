// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	_ "embed"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/testenv"
)

//go:embed testdata/slixmpp_client.py
var slixmppClient string

//go:embed testdata/nbxmpp_client.py
var nbxmppClient string

// distributionPython is the Python that finds the modules of the distribution's packages.
const distributionPython = "/usr/bin/python3"

// Slixmpp is a client on that library, signed in.
type Slixmpp struct{ *Scripted }

// StartSlixmpp signs in over STARTTLS, checking the server's certificate, and waits until it is online. It ends with the
// test.
func StartSlixmpp(tb testing.TB, login Login) *Slixmpp {
	tb.Helper()
	return &Slixmpp{startPython(tb, "slixmpp", login, "import slixmpp", slixmppClient)}
}

// StartNbxmpp does the same with Gajim's library.
func StartNbxmpp(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startPython(tb, "nbxmpp", login, "import gi; gi.require_version('Soup', '3.0'); import nbxmpp.client", nbxmppClient)
}

// startPython starts a program that needs the Python package of that name. probe is a statement that fails without it.
func startPython(tb testing.TB, name string, login Login, probe, source string) *Scripted {
	tb.Helper()
	testenv.Integration(tb)
	need(tb, "python3-"+name, testenv.Command(distributionPython, "-c", probe).Run() == nil)
	host, port := login.hostPort(tb)
	script := newFolder(tb).write("client.py", source)
	return startScripted(tb, name, login, testenv.Command(distributionPython, script, login.JID, login.Password, host, port, login.CA))
}

// Enter enters a room and waits until the client has received everything that a room sends first: the occupants, the history
// and the subject. The event's JID is the client's own in the room.
func (s *Slixmpp) Enter(room, nick string) Event {
	s.tb.Helper()
	s.Join(room, nick)
	return s.Wait("room", func(e Event) bool { return e.Event == "entered" && strings.HasPrefix(e.JID, room+"/") })
}

// SayInRoom sends a message to all who are in a room.
func (s *Slixmpp) SayInRoom(room, text string) {
	s.tb.Helper()
	s.do(map[string]string{"do": "send", "jid": room, "text": text, "type": "groupchat"})
}

// Show sends presence: "" is available, else "away", "xa", "dnd" or "chat".
func (s *Slixmpp) Show(show, status string) {
	s.tb.Helper()
	s.do(map[string]string{"do": "presence", "type": show, "text": status})
}

// Commands returns the XEP-0050 nodes that a JID offers.
func (s *Slixmpp) Commands(jid string) []string {
	s.tb.Helper()
	s.do(map[string]string{"do": "commands", "jid": jid})
	return s.Wait("list of commands", func(e Event) bool { return e.Event == "commands" && e.JID == jid }).Groups
}

// Archive returns the texts of what passed between the account and a JID, or with everybody for "", page by page from its archive.
func (s *Slixmpp) Archive(jid string) []string {
	s.tb.Helper()
	s.do(map[string]string{"do": "archive", "jid": jid})
	e := s.Wait("archive", func(e Event) bool { return e.Event == "archive" && e.JID == jid })
	if e.Condition != "" {
		s.tb.Errorf("the archive: %s", e.Condition)
	}
	return e.Groups
}

// Ask sends a JID an iq of type "get" with an element and returns the answer: all text in it, or its condition.
func (s *Slixmpp) Ask(jid, payload string) Event {
	s.tb.Helper()
	id := "ask" + strconv.Itoa(len(s.Events())) // the answer to the one before is an event
	s.do(map[string]string{"do": "ask", "jid": jid, "text": payload, "id": id})
	return s.Wait("answer of "+jid, func(e Event) bool { return e.Event == "answer" && e.ID == id })
}
