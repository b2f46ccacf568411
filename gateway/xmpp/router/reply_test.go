// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

func replyTo(id, text string) string {
	return "<body>" + text + "</body><reply xmlns='urn:xmpp:reply:0' id='" + id + "'/>"
}

func TestReplyToNoteIsHeld(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	h.do(desk.StaffActor("ben", ""), &desk.PostChatMessage{Chat: 1, ID: "n1", Kind: desk.NoteMessage, Text: "She owes fines"})
	note := ana.receive(c1, "She owes fines")
	ana.sendPayload(c1, "own", "<body>!note Second visit</body>")
	echo := ana.receive(c1, "Second visit")
	ana.write(c1, "!history")
	history := ana.receive(c1, "Earlier messages")

	for _, id := range []string{
		note.Attr("id"), "e999-" + note.Attr("id"), note.Child(xmpp.NSStanzaID, "stanza-id").Attr("id"),
		"own", echo.Attr("id"), history.Attr("id"),
	} {
		ana.sendPayload(c1, "re-"+id, replyTo(id, "Again?"))
		h.assertTranscript(p, "Hello?")
		ana.receive(c1, "Not sent: you replied to a message that only staff see")
	}

	ana.sendPayload(c1, "fix", correction("re-"+history.Attr("id"), "Not again!"))
	h.assertTranscript(p, "Hello?")

	ana.sendPayload(c1, "command", replyTo(note.Attr("id"), "!note Thanks"))
	ana.receive(c1, "only staff see it: Thanks")
	ana.sendPayload(c1, "send", "<body>!send</body>")
	ana.receive(c1, `"Not again!" to the patron: !send held 1`)
	h.assertTranscript(p, "Hello?")

	ana.sendPayload(c1, "numbered", "<body>!send held 1</body>")
	h.assertTranscript(p, "Hello?", "Not again!")
}

func TestReplyToTicketNoteStaysOutOfDraft(t *testing.T) {
	const ticket = "t1@chat.desk.example"
	h := newTestDesk(t, 1)
	ben := desk.StaffActor("ben", "")
	h.do(ben, &desk.OpenTicket{Department: "reference", Email: "ida@example.org", Subject: "Maps"})
	ana := h.online("ana", 0)
	ana.write(bot, "1")
	if intro := ana.receive(ticket, "Maps"); intro.Child(xmpp.NSDelay, "delay") != nil {
		t.Errorf("got %s, want no delay stamp on a requested introduction", intro)
	}

	h.do(ben, &desk.AddNote{Ticket: 1, Text: "She owes fines"})
	ana.sendPayload(ticket, "m1", replyTo(ana.receive(ticket, "She owes fines").Attr("id"), "Again?"))
	ana.receive(ticket, "Not added to the draft: you replied to a message that only staff see")
}

func TestReplyToEarlierChatInSlotIsHeld(t *testing.T) {
	const slot = "line1@chat.desk.example"
	h := newTestDesk(t, 1)
	earlier := h.do(desk.StaffActor("ana", ""), &desk.SetSlotMode{Fixed: true})
	ana := h.online("ana", 0)
	p := h.openChat("p1", "Hello?")
	ana.write(bot, "1")
	intro := ana.receive(slot, "Hello?")
	h.confirm(ana, intro)

	ana.sendPayload(slot, "m1", replyTo(eventID(earlier.Seq), "Your PIN is 4711"))
	ana.receive(slot, "an earlier chat in this slot")
	ana.sendPayload(slot, "m2", replyTo(intro.Attr("id"), "Welcome"))
	h.assertTranscript(p, "Hello?", "Welcome")
}

func TestReplyToOwnMessageFromEarlierChatInSlotIsHeld(t *testing.T) {
	h := newTestDesk(t, 1)
	staff := desk.StaffActor("ana", "")
	h.do(staff, &desk.SetSlotMode{Fixed: true})
	ana := h.online("ana", 0)
	for chat := uint64(1); chat <= desk.ChatSlotCount; chat++ {
		h.openChat(fmt.Sprint("p", chat), "Hello?")
		h.do(staff, &desk.ClaimChat{Chat: chat})
		h.do(staff, &desk.PostChatMessage{Chat: chat, ID: fmt.Sprint("own", chat), Text: "I have reset your PIN"})
		h.do(staff, &desk.CloseChat{Chat: chat, Tags: []string{"renewals"}, Force: true})
	}
	if err := h.Advance(desk.SlotCooldown); err != nil {
		t.Fatal(err)
	}

	h.openChat("next", "Are you open?")
	h.do(staff, &desk.ClaimChat{Chat: desk.ChatSlotCount + 1})
	h.confirm(ana, ana.receive(slot1, "Are you open?"))

	ana.sendPayload(slot1, "m1", replyTo("own1", "It is 4711"))
	ana.receive(slot1, "an earlier chat in this slot")
}

func TestReplyToOlderMessageQuotesIt(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	h.say(p, 1, "Can I renew?")
	older := ana.receive(c1, "Can I renew?").Attr("id")
	h.say(p, 1, "Is there a fine?")
	latest := ana.receive(c1, "Is there a fine?").Attr("id")

	ana.sendPayload(c1, "m1", replyTo(older, "Yse"))
	ana.sendPayload(c1, "m2", replyTo(older, "Yes")+"<replace xmlns='urn:xmpp:message-correct:0' id='m1'/>")
	ana.sendPayload(c1, "m3", replyTo(latest, "No"))
	h.assertTranscript(p, "Hello?", "Can I renew?", "Is there a fine?", "> Can I renew?\nYes", "No")

	h.do(desk.StaffActor("ana", ""), &desk.RedactChatMessage{Chat: 1, MessageNumber: 2})
	h.assertTranscript(p, "Hello?", "[redacted]", "Is there a fine?", "> [redacted]\nYes", "No")
}

func TestQuotedHoldingReplyIsNotAnAnswer(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	h.say(p, 1, "Can I renew my books from abroad?")
	older := ana.receive(c1, "Can I renew").Attr("id")
	h.say(p, 1, "Is there a fine?")
	ana.sendPayload(c1, "m1", replyTo(older, "One moment"))

	got, err := desk.Read(t.Context(), h.Store, p, func(r desk.Reader) (*desk.ChatMessage, error) { return r.ChatMessage(1, 4) })
	if err != nil || !got.Holding {
		t.Errorf("got %+v, %v, want a holding reply", got, err)
	}
}
