// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"database/sql"
	"fmt"
	"net/url"
	"strings"
	"testing"
)

// Psi drives a signed-in Psi+ on its own desktop.
type Psi struct {
	*Desktop
	bus     dbusObject
	history *sql.DB
	room    string
}

// StartPsi signs in over STARTTLS, checking the server's certificate, and waits until it is online.
// It stops when the test ends.
func StartPsi(tb testing.TB, login Login) *Psi {
	tb.Helper()
	path := requireProgram(tb, "psi-plus")
	host, port := login.hostPort(tb)
	p := &Psi{Desktop: openDesktop(tb, login)}
	var password strings.Builder // Psi+ stores it XORed with the JID
	for i := range login.Password {
		fmt.Fprintf(&password, "%04x", login.Password[i]^login.JID[i%len(login.JID)])
	}

	const profile = "config/psi+/profiles/default/"
	p.write(profile+"accounts.xml", fmt.Sprintf(`<!DOCTYPE accounts>
<accounts version="1.4" xmlns="http://psi-im.org/options"><accounts><a0>
<id type="QString">desk</id><name type="QString">Desk</name><enabled type="bool">true</enabled><auto type="bool">true</auto>
<jid type="QString">%s</jid><password type="QString">%s</password><resource type="QString">psi</resource>
<use-host type="bool">true</use-host><host type="QString">%s</host><port type="int">%s</port><ssl type="QString">yes</ssl>
<allow-plain type="QString">never</allow-plain><log type="bool">true</log><reconn type="bool">true</reconn><enable-sm type="bool">true</enable-sm>
</a0></accounts></accounts>
`, Quote(login.JID), password.String(), host, port))

	p.write(profile+"options.xml", `<!DOCTYPE options>
<options version="1.4" xmlns="http://psi-im.org/options"><options>
<keychain><enabled type="bool">false</enabled></keychain>
<ui><tip><show type="bool">false</show></tip></ui>
</options></options>
`)

	p.run(path)
	p.bus = dbusObject{tb, p.tool, "org.psi-im.Psi", "/Main", "org.psi_im.Psi.Main"}
	p.history = p.database("data/psi+/profiles/default/history/history.db")

	// After signing in, Psi+ requests privacy lists and logs that they are unsupported.
	waitText(tb, "Error in lists receiving", p.output.String)
	return p
}

// open opens an xmpp: URI.
func (p *Psi) open(jid, query string) {
	p.tb.Helper()
	p.bus.call("openURI", variant("xmpp:"+jid+"?"+query))
}

// Say sends one message to a bare JID.
func (p *Psi) Say(jid, text string) {
	p.tb.Helper()
	p.open(jid, "message;type=chat;body="+strings.ReplaceAll(url.QueryEscape(text), "+", "%20"))
	p.enterUntilSent(func() []string { return p.events(jid, outgoing) }, "Psi+ sends nothing to "+jid)
}

// Join joins a room. Its window is in front from then on.
func (p *Psi) Join(room, _ string) {
	p.tb.Helper()
	p.open(room, "join")
	p.waitWindow("Join Groupchat")
	p.key("Return")
	name, _, _ := strings.Cut(room, "@")
	p.waitWindow(strings.ToUpper(name[:1]) + name[1:])
	p.xdotool("getactivewindow", "windowsize", "600", "600")
	p.room = room
}

// Received returns the messages from a bare JID. Psi+ doesn't log rooms, so for the last room
// joined it copies the visible text, which requires that window to have the focus.
func (p *Psi) Received(jid string) []string {
	p.tb.Helper()
	if jid != p.room {
		return p.events(jid, incoming)
	}

	window := strings.TrimSpace(p.xdotool("getactivewindow"))
	p.xdotool("mousemove", "--window", window, "10", "85", "mousedown", "1",
		"mousemove", "--window", window, "450", "480", "mouseup", "1")
	seen, err := p.tool("xclip", "-out", "-selection", "primary")
	if err != nil {
		return nil // nothing can be seen yet
	}
	return strings.Split(seen, "\n[")
}

// Directions in the history.
const (
	outgoing = 1
	incoming = 2
)

// events returns the logged messages to or from jid.
func (p *Psi) events(jid string, direction int) []string {
	p.tb.Helper()
	return p.queryStrings(p.history, "SELECT m_text FROM events JOIN contacts ON contacts.id = contact_id WHERE jid = ? AND direction = ? ORDER BY events.id", jid, direction)
}
