// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestChatAnsweredByFAQIsNotMissed(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	leave := func(question string, helped bool) uint64 {
		visitor := desk.PatronActor(d.newID())
		chat := d.do(visitor, &desk.OpenChat{ID: "q", Department: department, Question: question}).Chat
		d.do(visitor, &desk.LeaveChat{Chat: chat, Helped: helped})
		return chat
	}
	helped := leave("Tithes?", true)
	leave("Atlases?", false)

	d.waitOnStaffPage("/search?status=missed", "Atlases?")
	if strings.Contains(d.staffPage("/search?status=missed", nil), "Tithes?") {
		t.Error("the Missed filter lists the chat that an FAQ answered")
	}
	d.assertShows(d.staffPage("/search?status=closed", nil), "Tithes?", "Answered by FAQ")
	d.assertShows(d.staffPage(fmt.Sprint("/chats/", helped), nil), "answered by FAQ")
}
