// SPDX-License-Identifier: Apache-2.0

package xmpptest

import (
	"database/sql"
	"strings"
	"testing"
)

// Dino drives a signed-in Dino on its own desktop.
type Dino struct {
	*Desktop
	path     string
	messages *sql.DB
}

// StartDino signs in over STARTTLS, checking the server's certificate, and waits until it is
// online. It stops when the test ends.
func StartDino(tb testing.TB, login Login) *Dino {
	tb.Helper()
	d := &Dino{Desktop: openDesktop(tb, login), path: requireProgram(tb, "dino-im")}
	d.messages = d.database("data/dino/dino.db") // Dino makes the other tables
	d.exec(d.messages, "CREATE TABLE account (id INTEGER PRIMARY KEY AUTOINCREMENT, bare_jid TEXT NOT NULL UNIQUE, resourcepart TEXT, password TEXT, "+
		"alias TEXT, enabled INTEGER, roster_version TEXT, mam_earliest_synced INTEGER)")
	d.exec(d.messages, "INSERT INTO account (bare_jid, resourcepart, password, enabled) VALUES (?, 'dino', ?, 1)", login.JID, login.Password)
	d.env = append(d.env, "GSK_RENDERER=cairo", "RES_OPTIONS=timeout:1 attempts:1")

	// Dino has no server setting: it always connects to port 5222 of the domain.
	ports := map[string]string{"5222": login.Addr}
	if _, port, ok := strings.Cut(login.Web, ":"); ok {
		ports[port] = login.Web
	}

	d.inNetNamespace(ports, func() { d.run(d.path) })
	waitUntil(d.tb, func() bool {
		made := d.queryStrings(d.messages, "SELECT name FROM sqlite_master WHERE name = 'roster'")
		return len(made) > 0 && len(d.queryStrings(d.messages, "SELECT jid FROM roster")) > 0
	}, func() string {
		return "Dino is not signed in: " + d.output.String()
	})
	return d
}

// Say sends a message to an existing conversation or a joined room.
func (d *Dino) Say(jid, text string) {
	d.tb.Helper()
	d.open(jid)
	d.paste(text)
	d.enter("message", jid)
}

// enter presses Enter until table has a new outgoing row for jid.
func (d *Dino) enter(table, jid string) {
	d.tb.Helper()
	d.enterUntilSent(func() []string {
		return d.queryStrings(d.messages, "SELECT bare_jid FROM "+table+" JOIN jid ON jid.id = counterpart_id WHERE bare_jid = ? AND direction = 1", jid)
	}, "Dino sends nothing to "+jid)
}

// open brings a conversation to the front, with the cursor in its field.
func (d *Dino) open(jid string) {
	d.tb.Helper()
	var id []string
	waitUntil(d.tb, func() bool {
		id = d.queryStrings(d.messages, "SELECT CAST(conversation.id AS TEXT) FROM conversation JOIN jid ON jid.id = jid_id WHERE bare_jid = ?", jid)
		return len(id) > 0
	}, func() string { return "Dino has no conversation with " + jid })

	actions := dbusObject{d.tb, d.tool, "im.dino.Dino", "/im/dino/Dino", "org.gtk.Actions"}
	actions.call("Activate", "open-conversation", "[<int32 "+id[0]+">]", "{}")
}

// Join joins a room.
func (d *Dino) Join(room, nick string) {
	d.tb.Helper()
	_, err := d.tool(d.path, "xmpp:"+room+"?join")
	check(d.tb, err)
	d.waitWindow("Join Channel")
	d.key("shift+Tab") // from the account back to the button
	d.key("space")
	d.open(room)
}

// SendFile uploads a file and sends its URL to an existing conversation.
func (d *Dino) SendFile(jid, path string) {
	d.tb.Helper()
	d.open(jid)
	d.key("ctrl+u")
	d.waitWindow("Select file")
	d.key("ctrl+l")
	d.paste(d.copyOf(path))
	d.enter("file_transfer", jid)
}

// Received returns the messages from a contact or room.
func (d *Dino) Received(jid string) []string {
	d.tb.Helper()
	return d.queryStrings(d.messages, "SELECT body FROM message JOIN jid ON jid.id = counterpart_id WHERE bare_jid = ? AND direction = 0 ORDER BY message.id", jid)
}
