// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/testenv"
)

func TestOptedOutChatLeavesNoTextInItsTicket(t *testing.T) {
	testenv.Long(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	d.awaitPublicText("/chat/"+department, "by email is kept for 90 days")

	visitor := desk.PatronActor("p1")
	chat := d.do(visitor, &desk.OpenChat{ID: "q", Department: department, Question: "Tithes of Quenby?", NoStore: true}).Chat
	d.do(visitor, &desk.LeaveChat{Chat: chat})
	ticket := d.as("ana", &desk.OpenTicket{Chat: chat, Email: "mia@patron.test"}).Ticket
	d.as("ana", &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
	d.waitForDelivery()
	d.waitOnStaffPage("/search?q=tithes&in=tickets", "Quenby")

	d.advance(91 * 24 * time.Hour)
	if strings.Contains(strings.ToLower(d.storedText()), "quenby") {
		t.Error("the question is still stored after the retention period")
	}
	testenv.Eventually(t, "the question to leave the search index", func() bool {
		return !strings.Contains(d.staffPage("/search?q=tithes&in=tickets", nil), "Quenby")
	})
	d.assertConsistent()
}

func TestDepartmentWithoutTranscriptsOffersNoneByEmail(t *testing.T) {
	testenv.Long(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.admin("department add", desk.Department{ID: "health", Name: "Health", NoStore: true})

	d.awaitPublicText("/chat/health", `"department":"health"`)
	for id, want := range map[string]bool{department: true, "health": false} {
		page, _ := d.send(d.newRequest("/chat/"+id, "", nil))
		if got := strings.Contains(page, `"mail": true`); got != want {
			t.Errorf("%s offers an emailed transcript: got %t, want %t", id, got, want)
		}
	}
}
