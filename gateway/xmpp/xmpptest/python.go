// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	_ "embed"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

//go:embed testdata/slixmpp_client.py
var slixmppClient string

//go:embed testdata/nbxmpp_client.py
var nbxmppClient string

// systemPython is the interpreter that can import the distribution's packages.
const systemPython = "/usr/bin/python3"

// Slixmpp drives a signed-in client built on slixmpp.
type Slixmpp struct{ *Scripted }

// StartSlixmpp signs in over STARTTLS, checking the server's certificate, and waits until it is
// online. It stops when the test ends.
func StartSlixmpp(tb testing.TB, login Login) *Slixmpp {
	tb.Helper()
	return &Slixmpp{startPython(tb, "slixmpp", login, "import slixmpp", slixmppClient)}
}

// StartNbxmpp is like StartSlixmpp, for Gajim's library nbxmpp.
func StartNbxmpp(tb testing.TB, login Login) *Scripted {
	tb.Helper()
	return startPython(tb, "nbxmpp", login, "import gi; gi.require_version('Soup', '3.0'); import nbxmpp.client", nbxmppClient)
}

// startPython starts a program that needs the Python package of that name. probe is a statement
// that fails without it.
func startPython(tb testing.TB, name string, login Login, probe, source string) *Scripted {
	tb.Helper()
	testenv.Integration(tb)
	requireInstalled(tb, "python3-"+name, testenv.Command(systemPython, "-c", probe).Run() == nil)
	host, port := login.hostPort(tb)
	script := newFolder(tb).write("client.py", source)
	cmd := testenv.Command(systemPython, script, login.JID, login.Password, host, port, login.CA)
	return startScripted(tb, name, login, cmd)
}

// Enter joins a room and waits for the occupants, the history and the subject. The returned event
// has the client's occupant JID.
func (s *Slixmpp) Enter(room, nick string) Event {
	s.tb.Helper()
	s.Join(room, nick)
	return s.Wait("room", func(e Event) bool { return e.Event == "entered" && strings.HasPrefix(e.JID, room+"/") })
}

// SayInRoom sends a groupchat message.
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

// Archive pages through MAM and returns the messages exchanged with jid, or all messages if jid is
// empty.
func (s *Slixmpp) Archive(jid string) []string {
	s.tb.Helper()
	s.do(map[string]string{"do": "archive", "jid": jid})
	e := s.Wait("archive", func(e Event) bool { return e.Event == "archive" && e.JID == jid })
	if e.Condition != "" {
		s.tb.Errorf("the archive: %s", e.Condition)
	}
	return e.Groups
}

// Ask sends an IQ get with the given payload, and returns the response's text or error condition.
func (s *Slixmpp) Ask(jid, payload string) Event {
	s.tb.Helper()
	id := "ask" + strconv.Itoa(len(s.Events())) // unique, because each response adds an event
	s.do(map[string]string{"do": "ask", "jid": jid, "text": payload, "id": id})
	return s.Wait("answer of "+jid, func(e Event) bool { return e.Event == "answer" && e.ID == id })
}
