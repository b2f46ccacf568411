// SPDX-License-Identifier: Apache-2.0

package demotest

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestParseDesk(t *testing.T) {
	const good = `{"http":"http://localhost:1","https":"https://localhost:2","staff":"http://staff.localhost:1","files":"http://files.localhost:1",` +
		`"xmpp":"127.0.0.1:3","xmpps":"127.0.0.1:4","smtp":"127.0.0.1:5","domain":"localhost","chat_domain":"chat.localhost","ca":"/d/ca.pem","dir":"/d",` +
		`"operators":[{"jid":"ana@localhost","password":"p","web_password":"w","role":"operator"},{"jid":"ben@localhost","password":"p","web_password":"w","role":"operator"},` +
		`{"jid":"lena@localhost","password":"p","web_password":"w","role":"lead"}],` +
		`"nodes":[{"id":"n0","http":"http://localhost:1","https":"https://localhost:2","xmpp":"127.0.0.1:3","xmpps":"127.0.0.1:4","smtp":"127.0.0.1:5","pid":7,"start":["refdesk","serve"]}]}`
	d, err := parseDesk([]byte(good+"\n"), 1)
	if err != nil {
		t.Fatal(err)
	}
	if d.Operators[2].Role != "lead" || d.Nodes[0].PID != 7 || !cmp.Equal(d.Nodes[0].Start, []string{"refdesk", "serve"}) {
		t.Errorf("got %+v", d)
	}
	for name, line := range map[string]string{
		"nothing":             "",
		"no JSON":             "ready\n",
		"a key too many":      strings.Replace(good, `"http":`, `"more":1,"http":`, 1),
		"an address as a URL": strings.Replace(good, `"xmpp":"127.0.0.1:3"`, `"xmpp":"http://localhost"`, 1),
		"a URL as an address": strings.Replace(good, `"staff":"http://`, `"staff":"`, 1),
		"a relative path":     strings.Replace(good, `"/d/ca.pem"`, `"ca.pem"`, 1),
		"no password":         strings.Replace(good, `"password":"p"`, `"password":""`, 1),
		"no pid":              strings.Replace(good, `"pid":7`, `"pid":0`, 1),
		"another chat domain": strings.Replace(good, "chat.localhost", "chats.localhost", 1),
	} {
		if _, err := parseDesk([]byte(line), 1); err == nil {
			t.Errorf("%s: no error", name)
		}
	}
	if _, err := parseDesk([]byte(good), 3); err == nil {
		t.Error("one node was taken for three")
	}
}
