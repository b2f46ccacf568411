// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"strings"
	"testing"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

// expectMessage reads up to a message with this id.
func (s *staffClient) expectMessage(id string) *element.Element {
	s.t.Helper()
	for {
		if el := s.Skip(xmpp.NSClient, "message"); el.Attr("id") == id {
			return el
		}
	}
}

// assertNoneBefore reads up to the message with this id and fails if another one comes before.
func (s *staffClient) assertNoneBefore(id string) {
	s.t.Helper()
	if el := s.Skip(xmpp.NSClient, "message"); el.Attr("id") != id {
		s.t.Errorf("got %s, want %s", el, id)
	}
}

// Colleagues' clients talk to each other as on any server: on one node as on two, everything comes
// as it was written, from the device that wrote it, to those that it is for.
func TestDirectMessagesKeepExtensions(t *testing.T) {
	for node := range 2 {
		t.Run(fmt.Sprint("with one on node ", node), func(t *testing.T) {
			h := newTestDesk(t, 2)
			ana := h.online("ana", 0)
			pc := h.online("ben", node)
			phone := h.device("ben", "phone", node)
			const bare, typing = "ben@" + domain, "<composing xmlns='http://jabber.org/protocol/chatstates'/>"
			whole := func(to, id, payload string, at ...*staffClient) {
				t.Helper()
				msg := "<message xmlns='jabber:client' type='chat' to='" + to + "' id='" + id + "'>" + payload + "</message>"
				ana.Send(msg)
				want := parse(t, msg)
				want.Set("from", ana.JID)

				for _, s := range at {
					got := s.expectMessage(id)
					for _, name := range []string{"from", "to", "type"} {
						if got.Attr(name) != want.Attr(name) {
							t.Errorf("%s is %q", name, got.Attr(name))
						}
					}

					if id := got.Child(xmpp.NSStanzaID, "stanza-id"); id.Attr("by") != bare == (payload != typing) {
						t.Errorf("the archive's id is %s", id)
					}

					got.Remove(xmpp.NSStanzaID, "stanza-id")
					got.Attrs = want.Attrs
					if got.String() != want.String() {
						t.Errorf("%.300s came as %.300s", want, got)
					}
				}
			}
			whole(bare, "m1", "<thread>t</thread><body>Tea &amp; cake?</body><request xmlns='urn:xmpp:receipts'/><markable xmlns='urn:xmpp:chat-markers:0'/>", pc, phone)
			whole(bare, "m2", "<body>Tea?</body><replace xmlns='urn:xmpp:message-correct:0' id='m1'/>", pc, phone)
			whole(bare, "m3", "<encrypted xmlns='eu.siacs.conversations.axolotl'><payload>"+strings.Repeat("QUJD", 10<<10)+"</payload></encrypted>"+
				"<encryption xmlns='urn:xmpp:eme:0' namespace='eu.siacs.conversations.axolotl'/><body>I sent you an OMEMO encrypted message</body>", pc, phone)
			whole(phone.JID, "only", "<body>For your phone alone.</body>", phone)
			whole(phone.JID, "typing", typing, phone)
			whole(bare+"/gone", "m4", "<body>To a client that has gone.</body>", phone)
			pc.assertNoneBefore("m4")

			phone.Send("<message to='" + ana.JID + "' id='r1'><received xmlns='urn:xmpp:receipts' id='m1'/></message>")
			if el := ana.expectMessage("r1"); el.Attr("from") != phone.JID || el.Child(xmpp.NSReceipts, "received") == nil {
				t.Errorf("the receipt came as %s", el)
			}
			ana.write(bare, strings.Repeat("x", desk.MaxStanza))
			if el := ana.Skip(xmpp.NSClient, "message"); xmpp.ReadError(el) != stanza.NotAcceptable {
				t.Errorf("got %.300s", el)
			}
		})
	}
}

// Carbons show one's other devices what passed at one of them, unless it was private.
func TestCarbonsOfColleaguesMessages(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	pc := h.online("ben", 0)
	phone := h.device("ben", "phone", 0)
	pc.ask("", "set", "<enable xmlns='urn:xmpp:carbons:2'/>")

	copied := func(direction, body string) {
		t.Helper()
		el := pc.Skip(xmpp.NSClient, "message")
		msg := el.Child(xmpp.NSCarbons, direction).Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message")
		if got := xmpp.Body(msg); got != body {
			t.Errorf("got %s, want a copy of %q", el, body)
		}
	}

	private := "<message type='chat' to='%s'><body>psst</body><private xmlns='urn:xmpp:carbons:2'/><no-copy xmlns='urn:xmpp:hints'/></message>"
	ana.Send(fmt.Sprintf(private, phone.JID))
	ana.write(phone.JID, "Hello phone")
	copied("received", "Hello phone")
	phone.Send(fmt.Sprintf(private, ana.JID))
	phone.write(ana.JID, "Hello Ana")
	copied("sent", "Hello Ana")
}

// A message to an offline colleague is delivered later, unchanged.
func TestEncryptedMessageWaitsForRecipient(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ana.Send("<message type='chat' to='ben@" + domain + "/phone' id='m1'><encrypted xmlns='urn:xmpp:omemo:2'>QUJD</encrypted></message>")
	ana.sync()
	ben := h.reconnect("ben", 0)
	el := ben.expectMessage("m1")
	if el.Child(xmpp.NSOMEMO2, "encrypted").Content() != "QUJD" || el.Child(xmpp.NSDelay, "delay") == nil || el.Attr("from") != ana.JID {
		t.Errorf("got %s", el)
	}
	if body := xmpp.Body(el); body != "" {
		t.Errorf("it has a body: %q", body)
	}
}

// Colleagues' presence is what their clients say, with the text, the capabilities and the picture's hash.
func TestPresenceKeepsExtensions(t *testing.T) {
	const said = "<show>away</show><status>At the &lt;desk&gt; upstairs</status><priority>5</priority>" +
		"<c xmlns='http://jabber.org/protocol/caps' hash='sha-1' node='https://client.example' ver='QUJD'/>" +
		"<x xmlns='vcard-temp:x:update'><photo>0123</photo></x>"

	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ben := h.signIn("ben", 1)
	check := func(el *element.Element) {
		t.Helper()
		want := parse(t, "<presence xmlns='jabber:client'>"+said+"</presence>")
		if el.Attr("from") != ben.JID || el.Attr("type") != "" {
			t.Errorf("got %s", el)
		}

		el.Attrs = nil
		if el.String() != want.String() {
			t.Errorf("got %s, want %s", el, want)
		}
	}

	ben.Send("<presence>" + said + "</presence>")
	check(ana.expectPresence(ben.JID))
	late := h.signIn("lena", 0)
	late.Send("<presence/>")
	check(late.expectPresence(ben.JID))
	ben.Send("<presence type='unavailable'><status>Gone home</status></presence>")
	if el := ana.expectPresence(ben.JID); el.Attr("type") != xmpp.Unavailable || el.ChildText(xmpp.NSClient, "status") != "Gone home" {
		t.Errorf("got %s", el)
	}
}
