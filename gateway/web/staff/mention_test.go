// SPDX-License-Identifier: Apache-2.0

package staff

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/session"
)

func TestMentionNotifiesReadersOnce(t *testing.T) {
	v := newLive(t)
	chat := v.openChat("p1", "Ida", "Hello?")
	v.do("ana", &desk.ClaimChat{Chat: chat})
	ticket := v.openTicket("Lost card", "ida@example.org")
	ben := v.openBoard(v.session("ben"), obj{"show": "online"})
	dora := v.openBoard(v.session("dora"), obj{"show": "online"})
	ben.waitFor("board")
	dora.waitFor("board")

	ana := v.as("ana")
	const note = "@Ben, @dora: is the fine waived?"
	const warning = "Dora can’t read this note"
	for range 2 { // a resubmitted form
		ana.postAndFollow(session.ChatURL(chat)+"/say", "text", "!note "+note, "key", "mention-0123456789").
			assertContains(t, http.StatusOK, warning)
	}
	ana.postAndFollow(ticketURL(ticket)+"/note", "text", note).assertContains(t, http.StatusOK, warning)

	for _, want := range []string{session.ChatURL(chat), ticketURL(ticket)} {
		got := ben.waitFor("message")
		if got["from"] != "ana" || got["link"] != want || strings.Contains(fmt.Sprint(got), "waived") {
			t.Errorf("got %v, want a message from ana that links to %s without quoting the note", got, want)
		}
	}

	v.do("ana", &desk.SendMessage{To: "dora", Body: "Tea?"})
	if got := dora.waitFor("message"); got["text"] != "Tea?" {
		t.Errorf("dora's first message = %v, want no mention", got)
	}
}
