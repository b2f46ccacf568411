// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"testing"

	"refdesk/cluster/desk"
)

func TestChatsPageHoldsRemarkToColleague(t *testing.T) {
	d := newAgingDesk(t)
	d.setUpLibrary()
	otto := d.newSearchUser("otto", desk.RoleOperator, department)
	d.newSearchUser("sam", desk.RoleOperator, department)
	d.connect("otto")

	p := d.newPatron(retained)
	p.openChat()
	chat := fmt.Sprint("/chats/", p.chat)
	otto.page(chat+"/do/claim", url.Values{})

	say := func(text string, wantSent int) {
		t.Helper()
		otto.page(chat+"/say", url.Values{"text": {text}})

		sent := 0
		d.eachRecord(func(record any, _ []byte) {
			if m, ok := record.(*desk.ChatMessage); ok && m.By == "otto" {
				sent++
			}
		})
		if sent != wantSent {
			t.Fatalf("after %q: got %d messages, want %d", text, sent, wantSent)
		}
	}

	say("Sam is our law librarian.", 1)
	say("Sam, can you take my next one?", 1)
	d.assertText(otto.page(chat, nil), "Sam, can you take my next one?", "Discard")
	say("!send", 2)
	say("Sam, are you still there?", 3)
}
