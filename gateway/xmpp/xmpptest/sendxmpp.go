// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"os/exec"
	"strings"
	"testing"

	"refdesk/cluster/testenv"
)

// Sendxmpp is somebody who listens with go-sendxmpp, and signs in once more for each message.
type Sendxmpp struct {
	tb    testing.TB
	login Login
	out   lockedBuffer // what the listener has printed: "TIME JID: text" each
}

// StartSendxmpp signs in over STARTTLS, checking the server's certificate, and waits until the server has bound its resource. It ends with
// the test.
func StartSendxmpp(tb testing.TB, login Login) *Sendxmpp {
	tb.Helper()
	s := &Sendxmpp{tb: tb, login: login}
	s.Back()
	return s
}

// Say sends one message to a bare JID.
func (s *Sendxmpp) Say(jid, text string) {
	s.tb.Helper()
	cmd := sendxmpp(s.tb, s.login, jid)
	cmd.Stdin = strings.NewReader(text)
	mustRun(s.tb, cmd)
}

// SendFile uploads a file and sends its address to a bare JID.
func (s *Sendxmpp) SendFile(jid, path string) {
	s.tb.Helper()
	SendFile(s.tb, s.login, path, jid)
}

// Received returns what came from a bare JID, "TIME JID: text" each.
func (s *Sendxmpp) Received(jid string) []string {
	return entries(s.out.String(), func(said string) bool { return strings.HasPrefix(said, jid+": ") })
}

// Back starts a listener; the one before has ended with its connection.
func (s *Sendxmpp) Back() {
	s.tb.Helper()
	var stream lockedBuffer
	cmd := sendxmpp(s.tb, s.login, "-l", "-d")
	cmd.Stdout, cmd.Stderr = &s.out, &stream
	s.tb.Cleanup(func() {
		if s.tb.Failed() {
			s.tb.Logf("go-sendxmpp received:\n%s", stream.String())
		}
	})
	background(s.tb, cmd, endGrace)
	waitText(s.tb, "</jid>", stream.String)
}

// WaitMessage waits until a line with part has been printed and returns all that was printed.
func (s *Sendxmpp) WaitMessage(part string) string {
	s.tb.Helper()
	return waitText(s.tb, part, s.out.String)
}

// SendFile signs in with go-sendxmpp, uploads a file (XEP-0363) and sends its address to a bare JID.
func SendFile(tb testing.TB, login Login, file, jid string) {
	tb.Helper()
	cmd := sendxmpp(tb, login, "-h", file, jid)
	if login.Proxy != "" {
		cmd.Env = append(cmd.Env, "HTTPS_PROXY="+login.Proxy, "NO_PROXY=127.0.0.1") // not for the stream
	}
	mustRun(tb, cmd)
}

// sendxmpp prepares go-sendxmpp.
func sendxmpp(tb testing.TB, login Login, args ...string) *exec.Cmd {
	tb.Helper()
	path := program(tb, "go-sendxmpp")
	cmd := testenv.Command(path, append([]string{"-u", login.JID, "-p", login.Password, "-j", login.Addr}, args...)...)
	cmd.Env = []string{"HOME=" + tb.TempDir(), "SSL_CERT_FILE=" + login.CA, "PATH=/usr/bin:/bin"}
	return cmd
}
