// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestOptedOutChatLeavesNoTextInItsTicket(t *testing.T) {
	testenv.SkipIfShort(t)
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

func TestOptOutReachesMergedSplitAndLaterTickets(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	d.awaitPublicText("/chat/"+department, "by email is kept for 90 days")

	const mia = "mia@patron.test"
	missedChat := func(question string) uint64 {
		visitor := desk.PatronActor(d.newID())
		chat := d.do(visitor, &desk.OpenChat{ID: "q", Department: department, Question: question, NoStore: true}).Chat
		d.do(visitor, &desk.LeaveChat{Chat: chat})
		return chat
	}
	closeAll := func(tickets ...uint64) {
		for _, ticket := range tickets {
			d.as("ana", &desk.SetTicketState{Ticket: ticket, State: desk.TicketClosed, NoAnswer: true})
		}
	}
	split := func(ticket uint64, text string) uint64 {
		return d.as("ana", &desk.SplitTicket{Ticket: ticket, Entry: d.ingest(ticket, mia, text).Entry}).Ticket
	}

	root := d.as("ana", &desk.OpenTicket{Chat: missedChat("Tithes of Quenby?"), Email: mia}).Ticket
	part := d.as("ana", &desk.OpenTicket{Chat: missedChat("Tithes of Quenby again?"), Email: mia}).Ticket
	keptPart := d.ingest(0, mia, "Tithes of Ludlow?").Ticket
	keptRoot := d.ingest(0, mia, "Tithes of Malvern?").Ticket
	d.as("ana", &desk.MergeTickets{Ticket: keptPart, Into: root})
	d.as("ana", &desk.MergeTickets{Ticket: part, Into: keptRoot})
	lookUp := d.as("ana", &desk.ContactPatron{Chat: missedChat("Hello?"), Email: mia, Text: "Tithes of Quenby, you said?"}).Ticket
	closeAll(split(root, "Tithes of Quenby Hall?"), split(keptPart, "Tithes of Norbury?"), root, keptRoot, lookUp)

	d.advance(31 * 24 * time.Hour)
	d.waitForDelivery()
	closeAll(d.ingest(root, mia, "Tithes of Quenby, at last?").Ticket, d.ingest(keptRoot, mia, "Tithes of Oakham?").Ticket)
	const search = "/search?q=tithes&in=tickets"
	d.waitOnStaffPage(search, "Quenby")

	d.advance(91 * 24 * time.Hour)
	for ticket, want := range map[uint64]string{root: "Ludlow", keptRoot: "Malvern"} {
		if page := d.staffPage(fmt.Sprint("/tickets/", ticket), nil); !strings.Contains(page, want) || !strings.Contains(page, "merged") {
			t.Errorf("ticket %d does not show %q and the merge:\n%s", ticket, want, page)
		}
	}
	if strings.Contains(d.storedText(), "quenby") {
		t.Fatal("the text is still stored after the retention period")
	}

	testenv.Eventually(t, "the text to leave the search index", func() bool {
		return !strings.Contains(d.staffPage(search, nil), "Quenby")
	})
	for _, kept := range []string{"Ludlow", "Malvern", "Norbury", "Oakham"} {
		d.waitOnStaffPage(search, kept)
	}
	d.must(d.node.PurgeNow(t.Context()))
	d.must(testenv.Poll(func() error {
		if findings := d.verify("quenby"); len(findings) > 0 {
			return fmt.Errorf("verify found %q", findings)
		}
		return nil
	}))
}

func TestDepartmentWithoutTranscriptsOffersNoneByEmail(t *testing.T) {
	testenv.SkipIfShort(t)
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
