// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"fmt"
	"net/url"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

const threatened = "My husband threatens me and he reads my email."

func TestMessageToPatronInDangerIsNotEmailed(t *testing.T) {
	d := newChatMailDesk(t)
	d.typeInClient("desk", "!status", "chat")
	p := d.ask(studentAddress, threatened)
	for i := range 30 { // the displayed mark goes
		p.as("admin", &desk.PostChatMessage{Chat: p.chat, Kind: desk.NoteMessage, Text: fmt.Sprint("Note ", i)})
	}
	p.greet("ana")
	p.leave()

	d.typeInClient("c1", "", "has left chat 1. Replies are not emailed, because the patron may be in danger")
	d.typeInClient("c1", "The refuge is on Mill Lane.", "was not emailed", "!mail")
	d.typeInClient("c1", "!close loans", "was not emailed, because the patron may be in danger", "listed under Missed chats")
	d.advance(48 * time.Hour)
	d.assertNoMailRequested()
	d.assertShows(d.staffPage("/missed", nil), "husband", "was not emailed", "Create ticket")
	d.assertShows(d.staffPage("/chats/1", nil), "was not emailed")

	d.staffPage("/missed/1/ticket", url.Values{})
	d.assertNoMailRequested()
	d.assertShows(d.staffPage("/tickets/2", nil), "It comes from a confidential chat.", "was not emailed")

	d.as("ana", &desk.ReplyTicket{Ticket: 2, Text: "Your book has arrived."})
	d.assertOmits(d.nextMail(desk.MailAnswer, "Your book has arrived.").Text, "husband", "refuge")
	d.assertOmits(d.staffPage("/tickets/2", nil), "was not emailed")
}

func TestMissedChatInDangerIsNotAcknowledged(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask("", threatened)
	p.inChat("contact", map[string]any{"email": p.contact()})
	p.leave()

	d.assertShows(d.staffPage("/missed", nil), "Answer ticket 2")
	d.assertShows(p.chatStatus(), `"no_email":true`)
	d.assertShows(p.exportPerson(), `"may_be_in_danger": true`)

	p.inChat("contact", map[string]any{"email": p.contact()}) // she asks for a reply
	d.assertOmits(p.chatStatus(), "no_email")
	d.assertNoMailRequested()

	p.inChat("transcript", map[string]any{"email": p.contact()})
	d.nextMail(desk.MailNotice, "You can read your chat")
}

func TestWithheldMessageReopensTicket(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask(studentAddress, "Where is the law section?")
	p.greet("ana")
	d.as("ana", &desk.OpenTicket{Chat: p.chat, Answer: "Upstairs.", State: desk.TicketClosed})
	p.leave()
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "The refuge is on Mill Lane."})
	d.as("ana", &desk.MarkUrgent{Chat: p.chat})
	d.as("admin", &desk.ResolveUrgent{Chat: p.chat})
	p.closeChat()

	d.advance(2 * time.Minute)
	d.awaitReplies(studentAddress + " sent")
	d.assertShows(d.staffPage("/tickets", nil), "law section")
	d.assertShows(d.staffPage("/tickets/2", nil), "was not emailed")
}
