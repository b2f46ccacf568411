// SPDX-License-Identifier: Apache-2.0

package node_test

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func TestAnswerThatLateRequestsOvertakeIsEmailed(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	p := d.newPatron(retained)
	p.openChat()
	p.inChat("contact", map[string]any{"email": "ada@patron.test"})
	d.as("ana", &desk.ClaimChat{Chat: p.chat})
	hello := d.as("ana", &desk.PostChatMessage{Chat: p.chat, Kind: desk.TextMessage, Text: "Hello"}).Seq
	d.as("ana", &desk.PostChatMessage{Chat: p.chat, Kind: desk.TextMessage, Text: "Upstairs."})

	p.inChat("messages", map[string]any{"id": "late", "text": "I have to go", "seen": hello})
	p.inChat("leave", map[string]any{"seen": hello, "sent_since": 1})
	d.advance(2 * time.Minute)
	d.advance(2 * time.Minute) // for Undo send
	d.awaitReplies("ada@patron.test sent")
}

func TestTranscriptLinkIsSentOncePerRequestID(t *testing.T) {
	testenv.SkipIfShort(t)
	d := newAgingDesk(t)
	d.setUpLibrary()
	d.connect("ana")
	p := d.newPatron(retained)
	p.openChat()
	for _, id := range []string{"first", "first", "second"} {
		p.inChat("transcript", map[string]any{"email": "ada@patron.test", "id": id})
	}

	emails := 0
	for _, m := range recordsOf[desk.MailOut](d) {
		if m.Chat == p.chat {
			emails++
		}
	}
	if emails != 2 {
		t.Errorf("got %d emails, want 2", emails)
	}
}
