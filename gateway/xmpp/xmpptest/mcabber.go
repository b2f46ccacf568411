// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"strings"
	"testing"
)

// Mcabber drives a signed-in Mcabber in its own terminal.
type Mcabber struct {
	*Terminal
	home folder
}

// StartMcabber signs in over STARTTLS, checking the server's certificate, and waits until it is
// online. It stops when the test ends.
func StartMcabber(tb testing.TB, login Login) *Mcabber {
	tb.Helper()
	path := requireProgram(tb, "mcabber")
	host, port := login.hostPort(tb)
	m := &Mcabber{home: newFolder(tb)}
	text := fmt.Sprintf("set jid = %s\nset password = %s\nset server = %s\nset port = %s\nset resource = mcabber\n"+
		"set disable_random_resource = 1\nset tls = 1\nset ssl_ca = %s\nset logging = 1\nset logging_dir = %s\nset load_logs = 0\n"+
		"set log_muc_conf = 1\nset beep_on_message = 0\n", login.JID, login.Password, host, port, login.CA, m.home.mkdir("histo"))

	m.Terminal = openTerminal(tb, []string{"HOME=" + m.home.dir}, []string{path, "-f", m.home.write("mcabberrc", text)})
	m.WaitScreen("Your status has been set: [_>o]")
	return m
}

// Say sends one message to a bare JID.
func (m *Mcabber) Say(jid, text string) {
	m.tb.Helper()
	m.Type("/say_to " + jid + " " + text)
}

// Join joins a room.
func (m *Mcabber) Join(room, nick string) {
	m.tb.Helper()
	m.Type("/room join " + room + ` "` + nick + `"`)
}

// Back reconnects immediately; mcabber would otherwise wait a minute.
func (m *Mcabber) Back() {
	m.tb.Helper()
	m.Type("/connect")
}

// Received returns the history entries from a bare JID. See parseCountedLog for the format.
func (m *Mcabber) Received(jid string) []string {
	m.tb.Helper()
	return parseCountedLog(readLogs(m.tb, m.home.file("histo/"+jid)))
}

// WaitMessage waits for a message from a bare JID that contains part.
func (m *Mcabber) WaitMessage(jid, part string) {
	m.tb.Helper()
	waitText(m.tb, part, func() string { return strings.Join(m.Received(jid), "\n") })
}
