// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestClearedChatIsNotHandedOver(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")

	p := d.newPatron(openWork)
	p.call("/chats", map[string]any{"id": d.newID(), "token": p.token, "department": department, "question": "Tithes?"})
	d.as("ana", &desk.ClaimChat{Chat: p.chat})
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "In the Quenby room."})
	p.closeChat()

	path := fmt.Sprint("/handover/", p.chat)
	assertOffer := func(want string) {
		t.Helper()
		if got := p.post(path, "application/json", []byte(`{"site": "http://localhost"}`)); !strings.Contains(got, want) {
			t.Errorf("offer = %s, want %s", got, want)
		}
	}

	assertOffer(`"left":false`)
	p.post(path+"/clear", "application/json", []byte("{}"))
	assertOffer(`"left":true`)
	d.assertShows(d.staffPage(fmt.Sprint("/chats/", p.chat), nil), "In the Quenby room.")
}
