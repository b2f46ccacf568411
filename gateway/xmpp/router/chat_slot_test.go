// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

const slot1 = "line1@chat.desk.example"

// A librarian uses chat slots. Text that she was typing for one patron is held if the slot has gone to
// the next.
func TestChatSlots(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ana.write(bot, "mode lines")
	if item := ana.expectPush(slot1); item.Attr("name") != "Line 1" {
		t.Errorf("the slot as a contact: %s", item)
	}
	ana.sync()
	mia := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "1")
	if item := ana.expectPush(slot1); item.Attr("name") != "Line 1: 1 Ida – Reference" {
		t.Errorf("a chat in the slot: %s", item)
	}
	if el := ana.expectPresence(slot1); el.Attr("type") != "" {
		t.Errorf("a chat in the slot: %s", el)
	}
	intro := ana.receive(slot1, "Hello?")
	if body := xmpp.Body(intro); !strings.HasPrefix(body, "[Desk] NEW CHAT ON LINE 1") {
		t.Errorf("the slot begins with %q", body)
	}
	h.confirm(ana, intro)
	h.say(mia, 1, "Is anybody there?")
	h.confirm(ana, ana.receive(slot1, "Is anybody there?"))
	ana.Send("<message type='chat' id='m1' to='" + slot1 + "'><body>We open at 9</body><request xmlns='urn:xmpp:receipts'/></message>" +
		"<message type='chat' id='m2' to='" + slot1 + "'><body>We open at 10</body><replace xmlns='urn:xmpp:message-correct:0' id='m1'/></message>")
	ana.sync()
	h.do(mia, &desk.MarkSeen{Chat: 1, Seq: h.seq()})
	for {
		if el := ana.Skip(xmpp.NSClient, "message"); el.Child(xmpp.NSReceipts, "received") != nil {
			if el.Attr("from") != slot1 {
				t.Errorf("a receipt: %s", el)
			}
			break
		}
	}
	h.routers[0].Typing(1, true)
	for {
		if el := ana.Skip(xmpp.NSClient, "message"); el.Child(xmpp.NSChatStates, "composing") != nil {
			if el.Attr("from") != slot1 {
				t.Errorf("typing: %s", el)
			}
			break
		}
	}

	// Her phone gets the original messages from the archive, and learns which chat is in which slot.
	phone := h.signIn("ana", 1)
	want := []string{"Ida: Is anybody there?", "> We open at 10", "> We open at 10"} // the last is the correction
	for _, with := range [][]string{nil, {"with", slot1}} {
		if got := phone.archive("", with...).texts; len(got) != 4 || !slices.Equal(got[1:], want) {
			t.Errorf("the archive has %q", got)
		}
	}
	if got := phone.archive("", "with", "line2@chat.desk.example").texts; len(got) > 0 {
		t.Errorf("of another slot the archive has %q", got)
	}
	phone.Send("<presence/>")
	phone.receive(slot1, "Line 1 is chat 1 Ida")
	phone.ask("", "set", "<enable xmlns='urn:xmpp:carbons:2'/>")
	ana.write(slot1, "One moment.")
	if el := phone.Skip(xmpp.NSClient, "message").Child(xmpp.NSCarbons, "sent").Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message"); el.Attr("to") != slot1 {
		t.Errorf("a copy of what she wrote: %s", el)
	}

	// The slot stays unused for a while after the chat. Then it is Bea's, and what comes from a device
	// that hasn't heard of her is held.
	ana.write(slot1, "!close! renewals")
	if el := ana.expectPresence(slot1); el.Attr("type") != xmpp.Unavailable {
		t.Errorf("after the close: %s", el)
	}
	for n := uint64(2); n <= 4; n++ {
		h.openChat(fmt.Sprint("p", n), "Me too")
		h.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: n})
	}
	if err := h.Advance(desk.SlotCooldown); err != nil {
		t.Fatal(err)
	}
	ana.receive("line4@chat.desk.example", "Me too")
	ana.sync()
	ana.Mute = true
	bea := h.openChat("p5", "Maps?")
	h.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: 5})
	ana.receive(slot1, "Maps?")
	ana.write(slot1, "Your book is renewed.")
	ana.receive(slot1, "Not sent: this slot has Ida's chat now, number 5. Your text: \"Your book is renewed.\"")
	ana.write(slot1, "!close renewals")
	ana.receive(slot1, "Not done: this slot has Ida's")
	if el := ana.command(slot1, "release"); !strings.Contains(el.String(), "choose this again") {
		t.Errorf("a command from the menu: %s", el)
	}
	h.confirm(phone, phone.receive(slot1, "Maps?"))
	phone.Send("<message type='chat' to='" + slot1 + "'><composing xmlns='http://jabber.org/protocol/chatstates'/></message>")
	phone.sync()
	phone.write(slot1, "On the second floor.")
	phone.sync()
	if diff := cmp.Diff([]string{"Maps?", "On the second floor."}, h.transcript(bea, 5)); diff != "" {
		t.Errorf("the next patron reads (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"Hello?", "Is anybody there?", "We open at 10", "One moment."}, h.transcript(mia, 1)); diff != "" {
		t.Errorf("the first patron reads (-want +got):\n%s", diff)
	}

	// When all slots are taken a chat has its own address. Chats that wait are no contacts here.
	h.openChat("p6", "Me too")
	h.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: 6})
	phone.receive("c6@chat.desk.example", "All your chat slots are in use")
	h.openChat("p7", "And me")
	phone.receive(bot, xmpptest.Ring(7))
	var chats []string
	for item := range phone.ask("", "get", "<query xmlns='jabber:iq:roster'/>").First().Elements() {
		if h.routers[1].domains.IsConversation(item.Attr("jid")) {
			chats = append(chats, item.Attr("name"))
		}
	}
	want = []string{"6 Ida – Reference", "Line 1: 5 Ida – Reference", "Line 2: 2 Ida – Reference", "Line 3: 3 Ida – Reference", "Line 4: 4 Ida – Reference"}
	if diff := cmp.Diff(want, chats); diff != "" {
		t.Errorf("her contacts (-want +got):\n%s", diff)
	}
}

// seq is that of the last event.
func (h *testDesk) seq() (n uint64) {
	h.t.Helper()
	h.waitUntil(func(r desk.Reader) bool {
		n = r.Cursor().Seq
		return true
	})
	return n
}

// command chooses a command at an address.
func (s *staffClient) command(to, node string) interface{ String() string } {
	s.t.Helper()
	return s.ask(to, "set", "<command xmlns='http://jabber.org/protocol/commands' node='"+node+"'/>")
}
