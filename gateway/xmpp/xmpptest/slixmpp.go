// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	_ "embed"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/testenv"
)

//go:embed testdata/slixmpp_client.py
var slixmppClient string

// distributionPython is the Python that finds the modules of the distribution's packages.
const distributionPython = "/usr/bin/python3"

// FindSlixmpp returns the Python that has slixmpp.
func FindSlixmpp() (path string, ok bool) {
	return distributionPython, testenv.Command(distributionPython, "-c", "import slixmpp").Run() == nil
}

// Slixmpp is a client on that library, signed in.
type Slixmpp struct{ *Scripted }

// StartSlixmpp signs in over STARTTLS, checking the server's certificate, and waits until it is online. It ends with the
// test.
func StartSlixmpp(tb testing.TB, login Login) *Slixmpp {
	tb.Helper()
	python := need(tb, "python3-slixmpp", FindSlixmpp)
	s := &Slixmpp{startPython(tb, "slixmpp", login, python, slixmppClient)}
	s.online()
	return s
}

// startPython starts a Python program.
func startPython(tb testing.TB, name string, login Login, python, program string) *Scripted {
	tb.Helper()
	host, port := login.hostPort(tb)
	script := filepath.Join(tb.TempDir(), "client.py")
	if err := os.WriteFile(script, []byte(program), 0o600); err != nil {
		tb.Fatal(err)
	}
	return startScripted(tb, name, login, testenv.Command(python, script, login.JID, login.Password, host, port, login.CA))
}

// Enter enters a room and waits until the client has received everything that a room sends first: the occupants, the history
// and the subject. The event's JID is the client's own in the room.
func (s *Slixmpp) Enter(room, nick string) Event {
	s.tb.Helper()
	s.do(map[string]string{"do": "enter", "jid": room, "text": nick})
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
