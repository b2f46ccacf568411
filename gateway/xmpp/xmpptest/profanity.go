// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"refdesk/cluster/testenv"
)

// FindProfanity returns the path of Profanity.
func FindProfanity() (path string, ok bool) { return program("profanity") }

// Profanity is the client of that name, signed in, on a screen of its own.
type Profanity struct {
	*Terminal
	home  string
	login Login
}

// StartProfanity signs in over STARTTLS, checking the server's certificate, and waits until it is online. It ends with the test.
func StartProfanity(tb testing.TB, login Login) *Profanity {
	tb.Helper()
	path := need(tb, "profanity", FindProfanity)
	host, port := login.hostPort(tb)
	p := &Profanity{home: tb.TempDir(), login: login}
	authority, err := os.ReadFile(login.CA)
	if err != nil {
		tb.Fatal(err)
	}
	p.write(tb, "certs/desk.pem", string(authority))
	openssl := need(tb, "openssl", func() (string, bool) { return program("openssl") })
	if out, err := testenv.Command(openssl, "rehash", filepath.Join(p.home, "certs")).CombinedOutput(); err != nil { // 0.13 finds authorities by their hashes only
		tb.Fatalf("openssl: %v: %s", err, out)
	}
	p.write(tb, "data/profanity/accounts", fmt.Sprintf("[desk]\nenabled=true\njid=%s\nserver=%s\nport=%s\nresource=profanity\npassword=%s\n",
		login.JID, host, port, login.Password))
	p.write(tb, "config/profanity/profrc", "[connection]\naccount=desk\nreconnect=1\ntls.certpath="+p.home+"/certs\n[ui]\nsplash=false\noccupants=false\nroster=true\n"+
		"[notifications]\nmessage=off\n[logging]\nchlog=true\ngrlog=true\n[otr]\nlog=off\n")
	p.Terminal = openTerminal(tb, []string{"HOME=" + p.home, "XDG_DATA_HOME=" + p.home + "/data", "XDG_CONFIG_HOME=" + p.home + "/config"}, []string{path})
	p.WaitScreen("logged in successfully")
	return p
}

func (p *Profanity) write(tb testing.TB, name, text string) {
	tb.Helper()
	file := filepath.Join(p.home, name)
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		tb.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		tb.Fatal(err)
	}
}

// Say sends one message to a bare JID; the window with it comes to the front.
func (p *Profanity) Say(jid, text string) {
	p.tb.Helper()
	p.Type("/win 1") // in a room's window /msg is for those who are in it
	p.Type("/msg " + jid + " " + text)
}

// Join enters a room.
func (p *Profanity) Join(room, nick string) {
	p.tb.Helper()
	p.Type(`/join ` + room + ` nick "` + nick + `"`)
}

// SendFile uploads a file and sends its address to a bare JID.
func (p *Profanity) SendFile(jid, path string) {
	p.tb.Helper()
	p.Type("/win 1")
	p.Type("/msg " + jid)
	p.Type(`/sendfile "` + path + `"`)
}

// Received returns what came from a bare JID, "TIME - NAME: text" each.
func (p *Profanity) Received(jid string) []string {
	return entries(p.Log(jid), func(said string) bool { return !strings.HasPrefix(said, "- me: ") })
}

// Log returns what Profanity wrote down of the conversation with a bare JID: every line in either direction, as
// "TIME - NAME: text", text byte for byte.
func (p *Profanity) Log(jid string) string {
	dir, name := filepath.Join(p.home, "data/profanity/chatlogs", strings.ReplaceAll(p.login.JID, "@", "_at_")), strings.ReplaceAll(jid, "@", "_at_")
	var all strings.Builder
	files, _ := filepath.Glob(filepath.Join(dir, name, "*.log"))
	rooms, _ := filepath.Glob(filepath.Join(dir, "rooms", name, "*.log"))
	files = append(files, rooms...)
	for _, f := range files {
		b, err := os.ReadFile(f)
		if err != nil {
			p.tb.Fatal(err)
		}
		all.Write(b)
	}
	return all.String()
}

// WaitMessage waits until a message from a bare JID has come whose text contains part, and returns the log so far.
func (p *Profanity) WaitMessage(jid, part string) string {
	p.tb.Helper()
	until(p.tb, func() bool { return strings.Contains(p.Log(jid), part) }, func() string {
		return fmt.Sprintf("no message from %s with %q; so far:\n%s", jid, part, p.Log(jid))
	})
	return p.Log(jid)
}
