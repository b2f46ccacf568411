// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/cmd/internal/test/demotest"
	"refdesk/gateway/xmpp/xmpptest"
	"refdesk/gateway/xmpp/xmpptest/converse"
)

// client is a row of the table: a program that staff use, and how to start it.
type client struct {
	name    string
	version func() string
	start   func(testing.TB, xmpptest.Login) xmpptest.Staff

	server    func(testing.TB) *xmpptest.Library // the library's own, which has the account; nil is the desk's
	listener  func(demotest.Desk) string         // the listener that it uses; nil is that for STARTTLS
	managed   bool                               // it has stream management (XEP-0198)
	forgetful bool                               // in spite of that it doesn't send again what was under way
	usual     bool                               // it has its shift in every run of the tests
	browser   bool                               // it connects to the library's server over a WebSocket
	second    bool                               // it comes online while a chat rings on another device of the same person
}

// allClients returns the rows in their order.
func allClients() []client {
	return slices.Concat(textClients, browserClients, libraryClients, desktopClients, elsewhereClients)
}

var textClients = []client{
	{name: "Profanity", version: debian("profanity"), start: on(xmpptest.StartProfanity), managed: true, forgetful: true},
	{name: "mcabber", version: debian("mcabber"), start: on(xmpptest.StartMcabber), usual: true},
	{name: "poezio", version: debian("poezio"), start: on(xmpptest.StartPoezio)},
	{name: "finch", version: debian("finch"), start: on(xmpptest.StartFinch)},
	{name: "go-sendxmpp", version: debian("go-sendxmpp"), start: on(xmpptest.StartSendxmpp)},
}

var browserClients = []client{
	{name: "Converse.js", version: npm("converse.js"), start: on(converse.Start), listener: plainWeb, managed: true},
}

var libraryClients = []client{
	{name: "slixmpp", version: debian("python3-slixmpp"), start: on(xmpptest.StartSlixmpp), managed: true, forgetful: true, usual: true},
	{name: "nbxmpp", version: debian("python3-nbxmpp"), start: on(xmpptest.StartNbxmpp), managed: true},
	{name: "@xmpp/client, STARTTLS", version: npm("@xmpp/client"), start: on(xmpptest.StartXMPPJS), managed: true},
	{name: "@xmpp/client, direct TLS", version: npm("@xmpp/client"), start: on(xmpptest.StartXMPPJSDirect), listener: directTLS, managed: true},
	{name: "@xmpp/client, WebSocket", version: npm("@xmpp/client"), start: on(xmpptest.StartXMPPJSWeb), listener: web, managed: true},
	{name: "strophe.js", version: npm("strophe.js"), start: on(xmpptest.StartStrophe), listener: web, managed: true},
	{name: "stanza", version: npm("stanza"), start: on(xmpptest.StartStanza), listener: web, managed: true},
}

// elsewhereClients sign in at the library's own XMPP server, which is linked to the desk.
var elsewhereClients = []client{
	{name: "slixmpp, account on Prosody", version: debian("prosody"), start: on(xmpptest.StartSlixmpp), server: prosody, managed: true, forgetful: true},
	{name: "nbxmpp, account on Prosody", version: debian("prosody"), start: on(xmpptest.StartNbxmpp), server: prosody, managed: true},
	{name: "slixmpp, account on ejabberd", version: debian("ejabberd"), start: on(xmpptest.StartSlixmpp), server: ejabberd, managed: true, forgetful: true},
	{name: "nbxmpp, account on ejabberd", version: debian("ejabberd"), start: on(xmpptest.StartNbxmpp), server: ejabberd, managed: true},
	{name: "Converse.js, account on Prosody", version: debian("prosody"), start: on(converse.Start), server: prosody, browser: true, managed: true},
	{name: "slixmpp, second device, account on Prosody", version: debian("prosody"), start: on(xmpptest.StartSlixmpp), server: prosody, managed: true, forgetful: true, second: true},
	{name: "Converse.js, second device, account on Prosody", version: debian("prosody"), start: on(converse.Start), server: prosody, browser: true, managed: true, second: true},
	{name: "slixmpp, second device, account on ejabberd", version: debian("ejabberd"), start: on(xmpptest.StartSlixmpp), server: ejabberd, managed: true, forgetful: true, second: true},
	{name: "nbxmpp, second device, account on ejabberd", version: debian("ejabberd"), start: on(xmpptest.StartNbxmpp), server: ejabberd, managed: true, second: true},
}

func prosody(t testing.TB) *xmpptest.Library {
	return xmpptest.StartProsody(t, elsewhereStaff, xmpptest.Documented(t, "lua", 0), "")
}

func ejabberd(t testing.TB) *xmpptest.Library {
	return xmpptest.StartEjabberd(t, elsewhereStaff, xmpptest.Documented(t, "yaml", 0))
}

// elsewhereStaff maps people at the desk to their accounts on the library's server.
var elsewhereStaff = []string{"ana"}

// on is a starter of package xmpptest.
func on[S xmpptest.Staff](start func(testing.TB, xmpptest.Login) S) func(testing.TB, xmpptest.Login) xmpptest.Staff {
	return func(t testing.TB, l xmpptest.Login) xmpptest.Staff { return start(t, l) }
}

func directTLS(d demotest.Desk) string { return d.XMPPS }

func plainWeb(d demotest.Desk) string { return strings.TrimPrefix(d.HTTP, "http://") }

func web(d demotest.Desk) string { return strings.TrimPrefix(d.HTTPS, "https://") }

var upstream = regexp.MustCompile(`^(?:\d+:)?([0-9.]*[0-9])`)

// debian returns a function that returns the version of an installed package, without Debian's additions.
func debian(name string) func() string {
	return func() string {
		out, err := testenv.Command("dpkg-query", "-W", "-f", "${Version}", name).Output()
		if m := upstream.FindSubmatch(out); err == nil && m != nil {
			return string(m[1])
		}
		return "?"
	}
}

// npm returns a function that returns the version of an installed package for the clients of xmpptest.
func npm(name string) func() string {
	return func() string {
		var got struct{ Version string }
		text, err := os.ReadFile(filepath.Join("../../../../gateway/xmpp/xmpptest/testdata/npm/node_modules", name, "package.json"))
		if err != nil || json.Unmarshal(text, &got) != nil {
			return "?"
		}
		return got.Version
	}
}
