// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestRedactionEmptiesSentQueueNotification(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.subscribeToQueue()
	d.connect("ana")
	d.as("ana", &desk.SetDuty{On: true})

	var chat uint64
	d.must(testenv.Poll(func() error { // until the department's calendar is open
		result, err := d.node.ReplicatedStore().Do(t.Context(), desk.Request{Actor: desk.PatronActor("mia"), Command: &desk.OpenChat{
			ID: d.newID(), Department: department, Question: "Zanzibar loan", Email: "mia@patron.test", Node: d.cfg.Cluster.ID,
		}})
		chat = result.Chat
		return err
	}))
	d.as("ana", &desk.ClaimChat{Chat: chat})
	d.as("ana", &desk.OpenTicket{Chat: chat, For: desk.ForDepartment})

	var page string
	testenv.Eventually(t, "the notification is sent", func() bool {
		for _, m := range recordsOf[desk.MailOut](d) {
			if len(m.Tickets) > 0 && m.State == desk.OutSent {
				page = fmt.Sprint("/outbox/", m.ID)
			}
		}
		return page != ""
	})
	d.waitOnStaffPage(page, "Zanzibar")

	d.as("admin", &desk.RedactChatMessage{Chat: chat, Word: "Zanzibar"})
	d.waitOnStaffPage(page, "This copy was deleted")
	testenv.Eventually(t, "no record has the word", func() bool { return !strings.Contains(strings.ToLower(d.storedText()), "zanzibar") })
}
