// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
)

// Purple drives a signed-in libpurple client (Pidgin or Finch) over D-Bus.
type Purple struct {
	tb      testing.TB
	name    string
	dir     string // of its configuration and logs
	bus     dbusObject
	account string // libpurple's account ID
	login   Login
}

// StartPidgin signs in on a desktop of its own, over STARTTLS, checking the server's certificate,
// and waits until it is online. It stops when the test ends.
func StartPidgin(tb testing.TB, login Login) *Purple {
	tb.Helper()
	path := requireProgram(tb, "pidgin")
	d := openDesktop(tb, login)
	p := newPurple(d.folder, login, "pidgin", "gtk-gaim")
	d.run(path, "--config", p.dir)
	p.await(d.tool)
	return p
}

// StartFinch is like StartPidgin, for the terminal client Finch.
func StartFinch(tb testing.TB, login Login) *Purple {
	tb.Helper()
	path := requireProgram(tb, "finch", "dbus-daemon", "gdbus", "unshare")
	home := newFolder(tb)
	p := newPurple(home, login, "finch", "gnt-purple")

	bus := home.file("bus")
	conf := home.write("bus.conf", fmt.Sprintf(sessionBus, bus))
	daemon := testenv.Command("dbus-daemon", "--nofork", "--config-file", conf)
	startBackground(tb, daemon, endGrace)
	waitUntil(tb, func() bool { return exists(bus) }, func() string { return "no session bus" })

	env := []string{"HOME=" + home.dir, "DBUS_SESSION_BUS_ADDRESS=unix:path=" + bus}
	openTerminal(tb, env, append([]string{"unshare"}, withTrustStore(home.writeTrustStore(login), []string{path, "-c", p.dir})...))
	p.await(func(program string, args ...string) (string, error) {
		cmd := testenv.Command(program, args...)
		cmd.Env = append(env, "PATH=/usr/bin:/bin", "LC_ALL=C.UTF-8")
		return output(cmd)
	})
	return p
}

// newPurple writes the files that a client needs in its home before the first start. name is also
// the XMPP resource, ui is the program that the account's settings are for.
func newPurple(home folder, login Login, name, ui string) *Purple {
	home.tb.Helper()
	host, port := login.hostPort(home.tb)
	home.write("purple/accounts.xml", fmt.Sprintf(`<?xml version='1.0' encoding='UTF-8' ?>
<account version='1.0'><account>
<protocol>prpl-jabber</protocol><name>%s/%s</name><password>%s</password>
<settings>
<setting name='connect_server' type='string'>%s</setting>
<setting name='port' type='int'>%s</setting>
<setting name='connection_security' type='string'>require_tls</setting>
</settings>
<settings ui='%s'><setting name='auto-login' type='bool'>1</setting></settings>
</account></account>
`, Quote(login.JID), name, Quote(login.Password), host, port, ui))

	home.write("purple/prefs.xml", `<?xml version='1.0' encoding='UTF-8' ?>
<pref version='1' name='/'><pref name='purple'><pref name='logging'>
<pref name='log_ims' type='bool' value='1'/><pref name='log_chats' type='bool' value='1'/><pref name='format' type='string' value='html'/>
</pref></pref></pref>
`)
	return &Purple{tb: home.tb, name: name, dir: home.file("purple"), login: login}
}

// await waits until a client that was started is online.
func (p *Purple) await(run func(name string, args ...string) (string, error)) {
	p.tb.Helper()
	p.bus = dbusObject{
		tb:    p.tb,
		run:   run,
		name:  "im.pidgin.purple.PurpleService",
		path:  "/im/pidgin/purple/PurpleObject",
		iface: "im.pidgin.purple.PurpleInterface",
	}

	p.waitUntil(func() bool {
		out, err := p.bus.try("PurpleAccountsGetAllActive")
		p.account = digits.FindString(out)
		return err == nil && p.account != ""
	}, "has no account")
	p.waitOnline()
}

// waitUntil polls cond, and fails the test after Timeout.
func (p *Purple) waitUntil(cond func() bool, failure string) {
	p.tb.Helper()
	waitUntil(p.tb, cond, func() string { return p.name + " " + failure })
}

func (p *Purple) waitOnline() {
	p.tb.Helper()
	p.waitUntil(func() bool { return p.number("PurpleAccountIsConnected", p.account) == "1" }, "is not signed in")
}

// number calls a method that returns a number.
func (p *Purple) number(method string, args ...string) string {
	p.tb.Helper()
	return digits.FindString(p.bus.call(method, args...))
}

// Say sends one message to a bare JID, or to a joined room.
func (p *Purple) Say(jid, text string) {
	p.tb.Helper()
	text = variant(strings.ReplaceAll(html.EscapeString(text), "\n", "<br>"))
	if room := p.room(jid); room != "0" {
		p.bus.call("PurpleConvChatSend", p.number("PurpleConversationGetChatData", room), text)
		return
	}
	window := p.number("PurpleConversationNew", "1", p.account, variant(jid)) // reuses an open conversation
	p.bus.call("PurpleConvImSend", p.number("PurpleConversationGetImData", window), text)
}

// room returns libpurple's conversation ID for a room, or "0".
func (p *Purple) room(jid string) string {
	p.tb.Helper()
	return p.number("PurpleFindConversationWithAccount", "2", variant(jid), p.account)
}

// Join joins a room under the nick that the room gives.
func (p *Purple) Join(room, _ string) {
	p.tb.Helper()
	p.bus.call("PurpleGotProtocolHandlerUri", variant("xmpp:"+room+"?join"))
	p.waitUntil(func() bool { return p.room(room) != "0" }, "is not in "+room)
}

// Back reconnects without waiting for libpurple's backoff.
func (p *Purple) Back() {
	p.tb.Helper()
	p.waitUntil(func() bool { return p.number("PurpleAccountIsConnected", p.account) == "0" }, "takes itself for connected")
	if p.number("PurpleAccountIsConnecting", p.account) == "0" {
		p.bus.call("PurpleAccountConnect", p.account)
	}
	p.waitOnline()
}

var (
	// purpleReceived matches the log prefix of an incoming message.
	purpleReceived = regexp.MustCompile(`^<span style="color: #A82F2F"><span style="font-size: smaller">[^<]*</span> <b>.*?</b></span> `)
	purpleMarkup   = regexp.MustCompile(`<[^>]*>`)
)

// Received returns the messages from a contact or room.
func (p *Purple) Received(jid string) []string {
	p.tb.Helper()
	var got []string
	logs := filepath.Join(p.dir, "logs/jabber", p.login.JID)
	text := readLogs(p.tb, filepath.Join(logs, jid, "*.html"), filepath.Join(logs, jid+".chat", "*.html"))
	for l := range strings.Lines(text) {
		if head := purpleReceived.FindString(l); head != "" && strings.HasSuffix(l, "<br>\n") {
			text := strings.ReplaceAll(strings.TrimSuffix(l[len(head):], "<br>\n"), "<br/>", "\n")
			got = append(got, html.UnescapeString(purpleMarkup.ReplaceAllString(text, "")))
		}
	}

	return got
}
