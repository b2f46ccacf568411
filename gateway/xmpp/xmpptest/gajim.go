// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"database/sql"
	_ "embed"
	"strconv"
	"strings"
	"testing"
)

//go:embed testdata/gajim_plugin.py
var gajimPlugin string

const gajimManifest = `{"name": "desk", "short_name": "desk", "description": "", "authors": [], "homepage": "", "config_dialog": false,
"version": "1.0", "requirements": ["gajim>=1.4"], "platforms": ["linux"]}`

// Gajim drives a signed-in Gajim on its own desktop.
type Gajim struct {
	*Desktop
	bus  dbusObject
	logs *sql.DB
}

// StartGajim signs in over STARTTLS, checking the server's certificate, and waits until it is
// online. It stops when the test ends.
func StartGajim(tb testing.TB, login Login) *Gajim {
	tb.Helper()
	path := requireProgram(tb, "gajim")
	host, port := login.hostPort(tb)
	number, err := strconv.Atoi(port)
	check(tb, err)

	g := &Gajim{Desktop: openDesktop(tb, login)}
	g.write("gajim/plugins/desk/plugin-manifest.json", gajimManifest)
	g.write("gajim/plugins/desk/__init__.py", gajimPlugin)

	settings := g.database("gajim/settings.sqlite")
	g.exec(settings, "CREATE TABLE settings (name TEXT UNIQUE, settings TEXT)")
	g.exec(settings, "CREATE TABLE account_settings (account TEXT UNIQUE, settings TEXT)")
	g.exec(settings, "PRAGMA user_version=5")
	type fields map[string]any

	for name, value := range map[string]fields{
		"app": {
			"use_keyring": false, "check_for_update": false, "sounds_on": false,
			"autoaway": false, "show_help_start_chat": false,
			"mainwin_width": 1000, "mainwin_height": 700, "workspace_order": []string{"desk"},
		},
		"plugins": {"desk": fields{"active": true}}, "workspaces": {"desk": fields{"name": "Desk"}},
		"soundevents": {}, "status_presets": {}, "proxies": {},
	} {
		g.exec(settings, "INSERT INTO settings VALUES (?, ?)", name, ToJSON(tb, value))
	}

	g.exec(settings, "INSERT INTO account_settings VALUES (?, ?)", "desk", ToJSON(tb, fields{
		"account": fields{
			"active": true, "name": login.user(), "hostname": login.domain(), "password": login.Password,
			"resource": "gajim", "account_label": login.JID,
			"use_custom_host": true, "custom_host": host, "custom_port": number, "custom_type": "START TLS",
		}, "contact": fields{}, "group_chat": fields{},
	}))

	_ = settings.Close()
	g.run(path, "--config-path", g.file("gajim"))
	g.bus = dbusObject{tb, g.tool, "refdesk.Gajim", "/refdesk", "refdesk.Gajim"}
	waitUntil(g.tb, func() bool { out, _ := g.bus.try("Online"); return strings.Contains(out, "true") }, func() string {
		return "Gajim is not signed in: " + g.output.String()
	})

	g.logs = g.database("gajim/logs.db")
	return g
}

// Say sends one message to a bare JID, or to a joined room.
func (g *Gajim) Say(jid, text string) {
	g.tb.Helper()
	g.bus.call("Say", variant(jid), variant(text))
}

// Join joins a room.
func (g *Gajim) Join(room, nick string) {
	g.tb.Helper()
	g.bus.call("Join", variant(room), variant(nick))
}

// SendFile uploads a file and sends its URL to a bare JID.
func (g *Gajim) SendFile(jid, path string) {
	g.tb.Helper()
	g.bus.call("SendFile", variant(jid), variant(g.copyOf(path)))
}

// Received returns the messages from a contact or room.
func (g *Gajim) Received(jid string) []string {
	g.tb.Helper()
	// Kind 2 is a room message, including the echo of one's own. Kind 4 is an incoming chat
	// message.
	return g.queryStrings(g.logs, "SELECT message FROM logs JOIN jids USING (jid_id) WHERE jid = ? AND kind IN (2, 4) ORDER BY time, log_line_id", jid)
}
