// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"bytes"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestEmailedAnswerQuotesEveryQuestion(t *testing.T) {
	d := newChatMailDesk(t)
	p := d.ask(studentAddress, "Are you open on Sunday?")
	p.greet("ana")
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Kind: desk.NoteMessage, Text: "A regular."})
	p.write("And can I bring my dog Quenby? See https://dogs.example/rules")
	p.leave()
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Text: "No, sorry."})
	p.closeChat()

	d.advance(2 * time.Minute)
	sent := d.nextMail(desk.MailAnswer, "No, sorry.", "> Are you open on Sunday?\n> And can I bring my dog Quenby? See [link]")
	d.assertOmits(sent.Text, "regular", "Hello")
	d.assertShows(d.staffPage("/tickets/2", nil), "Are you open on Sunday?\nAnd can I bring my dog Quenby? See [link]")

	d.awaitReplies(studentAddress + " sent")
	d.as("admin", &desk.RedactChatMessage{Chat: p.chat, Word: "Quenby"})
	for _, m := range recordsOf[desk.MailOut](d.agingDesk) {
		if bytes.Contains(m.Body, []byte("Quenby")) {
			t.Errorf("got a stored email with the redacted word:\n%s", m.Body)
		}
	}

	reply := d.replyQuoting(sent)
	d.assertOmits(reply.Text+reply.Trimmed, "Quenby")
	if !reply.OriginalGone && !reply.MayRepeat {
		t.Errorf("got a reply that quotes the redacted word, and is neither cleaned nor flagged: %+v", reply)
	}
}

func TestTicketOfChatShowsTheRealQuestion(t *testing.T) {
	d := newChatMailDesk(t)
	d.typeInClient("desk", "!status", "chat")
	p := d.ask(studentAddress, "hi", "Do you have the tithe maps?")
	p.greet("ana")

	d.typeInClient("c1", "!ticket Maps", "is now ticket 2")
	d.typeInClient("desk", "!history 2", "Chat 1:", "Do you have the tithe maps?")
	d.as("ana", &desk.ReplyTicket{Ticket: 2, Text: "Yes."})
	d.nextMail(desk.MailAnswer, "> hi\n> Do you have the tithe maps?")
}
