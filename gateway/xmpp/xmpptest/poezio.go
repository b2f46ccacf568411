// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"strings"
	"testing"
)

// Poezio drives a signed-in Poezio in its own terminal.
type Poezio struct {
	*Terminal
	home folder
}

// StartPoezio signs in over STARTTLS, checking the server's certificate, and waits until it is
// online. It stops when the test ends.
func StartPoezio(tb testing.TB, login Login) *Poezio {
	tb.Helper()
	path := requireProgram(tb, "poezio")
	host, port := login.hostPort(tb)
	p := &Poezio{home: newUnprivilegedFolder(tb)}
	p.home.write("ca.pem", readFile(tb, login.CA))
	conf := p.home.write("poezio.cfg", fmt.Sprintf("[Poezio]\njid = %s/poezio\npassword = %s\ncustom_host = %s\ncustom_port = %s\nca_cert_path = %s/ca.pem\n"+
		"default_nick = %s\nlog_dir = %[5]s/logs\nopen_all_bookmarks = false\nsynchronise_open_rooms = false\n",
		login.JID, login.Password, host, port, p.home.dir, ownNick))

	p.Terminal = openTerminal(tb, []string{"HOME=" + p.home.dir}, append(asNobody(), path, "-f", conf))
	p.WaitScreen("Authentication success")
	return p
}

// ownNick identifies outgoing messages in the logs.
const ownNick = "myself"

// Say sends one message to a bare JID.
func (p *Poezio) Say(jid, text string) {
	p.tb.Helper()
	p.command("message " + jid)
	p.enter(text)
}

// Join joins a room.
func (p *Poezio) Join(room, nick string) {
	p.tb.Helper()
	p.command(`join "` + room + "/" + nick + `"`)
}

// command types a command. The slash is a separate key press, because only that opens the input
// line on the roster tab.
func (p *Poezio) command(text string) {
	p.tb.Helper()
	p.Press("/")
	p.enter(text)
}

// enter types a line and presses Enter once it is visible. poezio treats input that arrives
// together as a multi-line paste.
func (p *Poezio) enter(text string) {
	p.tb.Helper()
	typed := func() string {
		if lines := strings.Split(p.Screen(), "\n"); len(lines) >= screenLines {
			return lines[screenLines-1]
		}
		return ""
	}

	p.Paste(text)
	end := text[strings.LastIndex(text, " ")+1:]
	waitUntil(p.tb, func() bool { return strings.HasSuffix(typed(), end) },
		func() string { return "poezio has not taken " + text })

	p.Press("Enter")
	waitUntil(p.tb, func() bool { return !strings.HasSuffix(typed(), end) },
		func() string { return "poezio has not sent " + text })
}

// Received returns the log entries from a bare JID, each as "MR TIME 000 <NICK> text".
func (p *Poezio) Received(jid string) []string {
	p.tb.Helper()
	var got []string
	for _, m := range parseCountedLog(readLogs(p.tb, p.home.file("logs/"+jid))) {
		if !strings.Contains(strings.SplitN(m, "  ", 2)[0], "<"+ownNick+">") {
			got = append(got, m)
		}
	}
	return got
}
