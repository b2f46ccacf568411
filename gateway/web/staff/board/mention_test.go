// SPDX-License-Identifier: Apache-2.0

package board_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/web/staff/internal/stafftest"
	"refdesk/gateway/web/staff/session"
)

func TestMentionNotifiesReadersOnce(t *testing.T) {
	v := stafftest.NewLive(t)
	chat := v.OpenChat("p1", "Ida", "Hello?")
	v.Do("ana", &desk.ClaimChat{Chat: chat})
	ticket := v.OpenTicket("Lost card", "ida@example.org")
	ben := v.OpenBoard(v.Session("ben"), stafftest.Object{"show": "online"})
	dora := v.OpenBoard(v.Session("dora"), stafftest.Object{"show": "online"})
	ben.WaitFor("board")
	dora.WaitFor("board")

	ana := v.As("ana")
	const note = "@Ben, @dora: is the fine waived?"
	const warning = "Dora can’t read this note"
	for range 2 { // a resubmitted form
		ana.PostAndFollow(session.ChatURL(chat)+"/say", "text", "!note "+note, "key", "mention-0123456789").
			AssertContains(t, http.StatusOK, warning)
	}
	ana.PostAndFollow(stafftest.TicketURL(ticket)+"/note", "text", note).AssertContains(t, http.StatusOK, warning)

	for _, want := range []string{session.ChatURL(chat), stafftest.TicketURL(ticket)} {
		got := ben.WaitFor("message")
		if got["from"] != "ana" || got["link"] != want || strings.Contains(fmt.Sprint(got), "waived") {
			t.Errorf("got %v, want a message from ana that links to %s without quoting the note", got, want)
		}
	}

	v.Do("ana", &desk.SendDirectMessage{To: "dora", Body: "Tea?"})
	if got := dora.WaitFor("message"); got["text"] != "Tea?" {
		t.Errorf("dora's first message = %v, want no mention", got)
	}
}
