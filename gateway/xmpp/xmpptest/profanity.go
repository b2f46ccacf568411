// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// Profanity drives a signed-in Profanity in its own terminal.
type Profanity struct {
	*Terminal
	home  folder
	login Login
}

// StartProfanity signs in over STARTTLS, checking the server's certificate, and waits until it is
// online. It stops when the test ends.
func StartProfanity(tb testing.TB, login Login) *Profanity {
	tb.Helper()
	path := requireProgram(tb, "profanity", "openssl")
	host, port := login.hostPort(tb)
	p := &Profanity{home: newFolder(tb), login: login}

	certs := filepath.Dir(p.home.write("certs/desk.pem", readFile(tb, login.CA)))
	mustRun(tb, testenv.Command("openssl", "rehash", certs)) // 0.13 only finds CAs by their hashed names
	p.home.write("data/profanity/accounts", fmt.Sprintf("[desk]\nenabled=true\njid=%s\nserver=%s\nport=%s\nresource=profanity\npassword=%s\n",
		login.JID, host, port, login.Password))
	p.home.write("config/profanity/profrc", "[connection]\naccount=desk\nreconnect=1\ntls.certpath="+certs+"\n[ui]\nsplash=false\noccupants=false\nroster=true\n"+
		"[notifications]\nmessage=off\n[logging]\nchlog=true\ngrlog=true\n[otr]\nlog=off\n")

	env := []string{"HOME=" + p.home.dir, "XDG_DATA_HOME=" + p.home.file("data"), "XDG_CONFIG_HOME=" + p.home.file("config")}
	p.Terminal = openTerminal(tb, env, []string{path})
	p.WaitScreen("logged in successfully")
	return p
}

// Say sends a message to a bare JID, which focuses its window.
func (p *Profanity) Say(jid, text string) {
	p.tb.Helper()
	p.Type("/win 1") // in a room window, /msg addresses an occupant
	p.Type("/msg " + jid + " " + text)
}

// Join joins a room.
func (p *Profanity) Join(room, nick string) {
	p.tb.Helper()
	p.Type(`/join ` + room + ` nick "` + nick + `"`)
}

// SendFile uploads a file and sends its URL to a bare JID.
func (p *Profanity) SendFile(jid, path string) {
	p.tb.Helper()
	p.Type("/win 1")
	p.Type("/msg " + jid)
	p.Type(`/sendfile "` + path + `"`)
}

// Received returns the log entries from a bare JID, each as "TIME - NAME: text".
func (p *Profanity) Received(jid string) []string {
	return parseTimestampedLog(p.Log(jid), func(entry string) bool { return !strings.HasPrefix(entry, "- me: ") })
}

// Log returns Profanity's verbatim log of the conversation with a bare JID, in both directions.
func (p *Profanity) Log(jid string) string {
	dir := p.home.file("data/profanity/chatlogs/" + strings.ReplaceAll(p.login.JID, "@", "_at_"))
	name := strings.ReplaceAll(jid, "@", "_at_")
	return readLogs(p.tb, filepath.Join(dir, name, "*.log"), filepath.Join(dir, "rooms", name, "*.log"))
}

// WaitMessage waits until the log for a bare JID contains part, and returns the log.
func (p *Profanity) WaitMessage(jid, part string) string {
	p.tb.Helper()
	return waitText(p.tb, part, func() string { return p.Log(jid) })
}
