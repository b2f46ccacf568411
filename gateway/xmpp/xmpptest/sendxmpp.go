// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"os/exec"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// Sendxmpp drives go-sendxmpp, with one listening process and a new login for each message sent.
type Sendxmpp struct {
	tb    testing.TB
	login Login
	out   lockedBuffer // the listener's output, as "TIME JID: text"
}

// StartSendxmpp signs in over STARTTLS, checking the server's certificate, and waits until the
// server has bound its resource. It stops when the test ends.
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

// SendFile uploads a file and sends its URL to a bare JID.
func (s *Sendxmpp) SendFile(jid, path string) {
	s.tb.Helper()
	SendFile(s.tb, s.login, path, jid)
}

// Received returns the messages from a bare JID, each as "TIME JID: text".
func (s *Sendxmpp) Received(jid string) []string {
	return parseTimestampedLog(s.out.String(), func(entry string) bool { return strings.HasPrefix(entry, jid+": ") })
}

// Back starts a new listener. The previous one exits when its connection closes.
func (s *Sendxmpp) Back() {
	s.tb.Helper()
	var stream lockedBuffer
	cmd := sendxmpp(s.tb, s.login, "-l", "-d")
	cmd.Stdout = &s.out
	cmd.Stderr = &stream

	s.tb.Cleanup(func() {
		if s.tb.Failed() {
			s.tb.Logf("go-sendxmpp received:\n%s", stream.String())
		}
	})

	startBackground(s.tb, cmd, endGrace)
	waitText(s.tb, "</jid>", stream.String)
}

// WaitMessage waits until a line with part has been printed and returns all that was printed.
func (s *Sendxmpp) WaitMessage(part string) string {
	s.tb.Helper()
	return waitText(s.tb, part, s.out.String)
}

// SendFile signs in with go-sendxmpp, uploads a file (XEP-0363) and sends its URL to a bare JID.
func SendFile(tb testing.TB, login Login, file, jid string) {
	tb.Helper()
	cmd := sendxmpp(tb, login, "-h", file, jid)
	if login.Proxy != "" {
		cmd.Env = append(cmd.Env, "HTTPS_PROXY="+login.Proxy, "NO_PROXY=127.0.0.1") // the XMPP stream is direct
	}
	mustRun(tb, cmd)
}

// sendxmpp builds a go-sendxmpp command.
func sendxmpp(tb testing.TB, login Login, args ...string) *exec.Cmd {
	tb.Helper()
	path := requireProgram(tb, "go-sendxmpp")
	cmd := testenv.Command(path, append([]string{"-u", login.JID, "-p", login.Password, "-j", login.Addr}, args...)...)
	cmd.Env = []string{"HOME=" + tb.TempDir(), "SSL_CERT_FILE=" + login.CA, "PATH=/usr/bin:/bin"}
	return cmd
}
