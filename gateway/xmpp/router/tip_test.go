// SPDX-License-Identifier: Apache-2.0

package router

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestWelcomeIsSentOnce(t *testing.T) {
	h := newTestDesk(t, 2)
	for node, want := range []int{1, 0} {
		if got := h.appear("ana", "pc", node).bodiesSoFar("!help"); len(got) != want {
			t.Errorf("node %d: got %q, want %d greetings", node, got, want)
		}
	}
}

func TestEncryptionTipIsSentOncePerDevice(t *testing.T) {
	const legacy, current = "eu.siacs.conversations.axolotl.devicelist", "urn:xmpp:omemo:2:devices"
	h := newTestDesk(t, 2)
	h.claimedChat()

	for i, tc := range []struct {
		resource, to, node, text string
		want                     int
	}{
		{"dino.1", "ben@" + domain, legacy, "Tip:", 0},
		{"dino.2", bot, nodeAvatar, "Tip:", 0},
		{"dino.3", c1, legacy, `"OMEMO by default"`, 1},
		{"dino.4", bot, legacy, "Tip:", 0},
		{"Monal-iOS.1", bot, legacy, `"Enable encryption by default for new chats"`, 1},
		{"unknown", bot, current, "Tip:", 1},
	} {
		s := h.appear("ana", tc.resource, i%2)
		for range 2 {
			s.ask(tc.to, "get", "<pubsub xmlns='http://jabber.org/protocol/pubsub'><items node='"+tc.node+"'/></pubsub>")
		}
		if got := s.bodiesSoFar(tc.text); len(got) != tc.want {
			t.Errorf("%s: got %q, want %d tips", tc.resource, got, tc.want)
		}
	}
}

func TestAwayTipIsSentOnceADayOnDuty(t *testing.T) {
	const away = "<show>away</show>"
	h := newTestDesk(t, 2)

	for i, tc := range []struct {
		name, presence string
		wait           time.Duration
		on             bool
		want           int
	}{
		{"off duty", away, 0, false, 0},
		{"with a status text", away + "<status>Lunch</status>", 0, true, 0},
		{"on duty", away, 0, true, 1},
		{"on the same day", away, time.Hour, true, 0},
		{"on the next day", away, 23 * time.Hour, true, 1},
	} {
		if err := h.Advance(tc.wait); err != nil {
			t.Fatal(err)
		}
		h.do(desk.StaffActor("ana", ""), &desk.SetDuty{On: tc.on})

		s := h.signIn("ana", i%2)
		s.Send("<presence>" + tc.presence + "</presence>")
		if got := s.bodiesSoFar("Chats still ring"); len(got) != tc.want {
			t.Errorf("%s: got %q, want %d tips", tc.name, got, tc.want)
		}
	}
}

func TestReactionToRingOffersTheChat(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))

	ana.Send("<message type='chat' id='r' to='" + bot + "'><body>1</body>" +
		"<reactions xmlns='urn:xmpp:reactions:0' id='x'><reaction>👍</reaction></reactions></message>")
	ana.receive(bot, "Claim chat 1 with Ida: !claim 1")
}
