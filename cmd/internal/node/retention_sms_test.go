// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"strings"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// phoneMarker starts every patron's number, which cannot hold a marker word.
const phoneMarker = "44770090037"

func smsScenarios() []scenario {
	return []scenario{
		{name: "answered text", erasable: true, ticket: desk.TicketPending, run: func(p *patron) {
			p.sendText("+" + phoneMarker + "1")
			p.as("admin", &desk.AddNote{Ticket: p.ticket, Text: "Called +" + phoneMarker + "1"})
			p.as("admin", &desk.ReplyTicket{Ticket: p.ticket, Text: p.text("texted reply")})
			p.as("ben", &desk.SaveDraft{Ticket: p.ticket, Text: p.word("draft")})
		}, afterDelivery: (*patron).resendExpiredText},
		{name: "text and opt-out", erasable: true, ticket: desk.TicketClosed, run: func(p *patron) {
			p.sendText("+" + phoneMarker + "2")
			p.textLibrary("+"+phoneMarker+"2", "STOP", "")
			p.closeTicket()
		}},
		{name: "spam from a sender name", ticket: desk.ListSpam, run: func(p *patron) {
			p.sendText(p.word("sender name"))
			p.as("admin", &desk.MarkSpam{Ticket: p.ticket})
		}},
	}
}

func (p *patron) sendText(from string) {
	p.t.Helper()
	p.ticket = p.textLibrary(from, p.question(), "a picture")
	p.as("admin", &desk.SetTicketRequester{Ticket: p.ticket, Name: p.name})
	if !strings.Contains(p.export("/tickets.json"), from) {
		p.t.Errorf("got an export without %s, want the sender", from)
	}
}

// resendExpiredText resends the reply if the clock moved on by an hour during its undo period.
func (p *patron) resendExpiredText() {
	for _, m := range recordsOf[desk.SMSOut](p.agingDesk) {
		if m.Refusal == desk.FieldSMSExpired {
			p.as("admin", &desk.ResendEntry{Ticket: m.Ref.Ticket, Entry: m.Ref.Entry})
		}
	}
	p.waitForDelivery()
}

// assertPhonesGone checks that no patron's number is left, and no ticket has its hash.
func (d *agingDesk) assertPhonesGone() {
	d.t.Helper()
	for _, t := range recordsOf[desk.Ticket](d) {
		if t.Phone != "" || t.PhoneHash != "" {
			d.t.Fatalf("ticket %d: got number %q and hash %q, want neither", t.Number, t.Phone, t.PhoneHash)
		}
	}

	d.must(testenv.Poll(func() error {
		if places := d.verify(phoneMarker[2:]); len(places) > 0 {
			return fmt.Errorf("got %q for the phone numbers, want nothing", places)
		}
		return nil
	}))
}
