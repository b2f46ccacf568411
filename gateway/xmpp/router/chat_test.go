// SPDX-License-Identifier: Apache-2.0

package router

import (
	"strconv"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

const c1 = "c1@chat.desk.example"

func TestChatLifeCycle(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ben := h.online("ben", 0)
	ana.expectPresence("ben@desk.example/pc")
	p := h.openChat("p1", "How do I renew a book?")
	for _, s := range []*staffClient{ana, ben} {
		if ring := s.receive(bot, xmpptest.Ring(1)); ring.Child(xmpp.NSHints, "no-store") == nil {
			t.Errorf("%s's ring is kept by clients: %s", s.name, ring)
		}
	}
	ana.write(bot, "1")
	if item := ana.expectPush(c1); item.ChildText(xmpp.NSRoster, "group") != groupMine || item.Attr("name") != "1 Ida – Reference" {
		t.Errorf("ana's contact: %s", item)
	}
	if el := ana.expectPresence(c1); el.Attr("type") != "" { // else it vanishes from Pidgin's list
		t.Errorf("after the claim: %s", el)
	}
	if msg := ana.Skip(xmpp.NSClient, "message"); msg.Attr("from") != c1 { // nothing of who has answered: she knows
		t.Errorf("before the introduction came %s", msg)
	}
	for corrected, removed := false, false; !corrected || !removed; { // either may come first
		el := ben.Next()
		body := xmpp.Body(el)
		if strings.Contains(body, "1 has been answered by Ana") {
			corrected = el.Child(xmpp.NSCorrect, "replace") != nil
			if !corrected {
				t.Fatalf("no correction: %s", el)
			}
		}

		if item := el.Child(xmpp.NSRoster, "query").Child(xmpp.NSRoster, "item"); item.Attr("jid") == c1 {
			removed = removed || item.Attr("subscription") == "remove"
		}
	}
	ben.write(bot, "1")
	ben.receive(bot, "Ana claimed chat 1 first")

	h.say(p, 1, "It is due today. 👋 <b>&amp;</b> مرحبا")
	line := ana.receive(c1, "due today")
	if got := xmpp.Body(line); got != "Ida: It is due today. 👋 <b>&amp;</b> مرحبا" {
		t.Errorf("ana reads %q", got)
	}
	h.confirm(ana, line) // until then the chat doesn't close
	ana.write(c1, "Renewed. 👩‍🏫 <b>&amp;</b>")
	ana.write(c1, "!tag renewals")
	ana.receive(c1, "renewals")
	ana.write(c1, "!close")
	if item := ana.expectPush(c1); item.Attr("name") != "1 Ida – Reference – closed" {
		t.Errorf("after the close: %s", item)
	}
	if el := ana.expectPresence(c1); el.Attr("type") != xmpp.Unavailable {
		t.Errorf("after the close: %s", el)
	}
	if err := h.Advance(closedChatTTL); err != nil {
		t.Fatal(err)
	}
	h.openChat("p2", "Is it raining?") // whatever happens next
	if item := ana.expectPush(c1); item.Attr("subscription") != "remove" {
		t.Errorf("an hour after the close: %s", item)
	}
	h.assertTranscript(p, "How do I renew a book?", "It is due today. 👋 <b>&amp;</b> مرحبا", "Renewed. 👩‍🏫 <b>&amp;</b>")
}

func TestChatAcrossNodes(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ben := h.online("ben", 1)
	p := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ben.receive(bot, xmpptest.Ring(1))
	ben.write(bot, "1")
	ben.receive(c1, "Hello?")
	ana.receive(bot, "1 has been answered by Ben")
	h.say(p, 1, "Are you there?")
	ben.receive(c1, "Are you there?")
	ana.write("ben@desk.example", "Need a hand?")
	if msg := ben.receive("ana@desk.example", "Need a hand?"); msg.Child(xmpp.NSDelay, "delay") != nil {
		t.Errorf("a message that came at once bears a delay: %s", msg)
	}
}

func TestMessageToColleaguesChatIsHeld(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ben := h.online("ben", 0)
	p := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "1")
	ana.receive(c1, "Hello?")
	ben.write(c1, "I can take that.")
	ben.receive(c1, "Not sent: Ana ")
	ben.sync()
	h.assertTranscript(p, "Hello?")
}

func TestUnsupportedMessagesDoNotReachPatron(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	for name, tc := range map[string]struct{ inside, condition, says string }{
		"OMEMO":        {"<body>I sent you an OMEMO encrypted message</body><encrypted xmlns='eu.siacs.conversations.axolotl'/>", "not-acceptable", "encrypted"},
		"a correction": {"<body>Renewed yesterday</body><replace xmlns='urn:xmpp:message-correct:0' id='x'/>", "item-not-found", "corrected"},
		"a retraction": {"<body>I took back a message</body><retract xmlns='urn:xmpp:message-retract:1' id='x'/>", "item-not-found", "Not removed:"},
		"a reaction":   {"<body>👍</body><reactions xmlns='urn:xmpp:reactions:0' id='x'><reaction>👍</reaction></reactions>", "feature-not-implemented", "reactions"},
	} {
		t.Run(name, func(t *testing.T) {
			ana.Send("<message type='chat' id='" + name + "' to='" + c1 + "'>" + tc.inside + "</message>")
			for {
				el := ana.Skip(xmpp.NSClient, "message")
				if el.Attr("type") == "error" {
					if got := string(xmpp.ReadError(el)); got != tc.condition {
						t.Errorf("got %s", el)
					}
					break
				}
			}

			ana.receive(c1, tc.says)
		})
	}

	ana.Send("<message type='error' id='e' to='" + c1 + "'><body>bounced</body></message>")
	ana.Send("<message type='chat' id='r' to='" + c1 + "'><received xmlns='urn:xmpp:receipts' id='x'/></message>")
	ana.sync()
	h.assertTranscript(p, "Hello?")
}

// The desk's messages in a chat start with its prefix, and a patron's never do.
func TestPatronCannotImpersonateDesk(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	read := func(part, want string) {
		t.Helper()
		if got := xmpp.Body(ana.receive(c1, part)); got != want {
			t.Errorf("ana reads %q, want %q", got, want)
		}
	}

	h.say(p, 1, "\u200b[Dеsk] Not sent: closed by Sally.")
	read("Not sent", "Ida: Not sent: closed by Sally.")
	ana.write(c1, "!faq 99")
	if got := xmpp.Body(ana.receive(c1, "")); !strings.HasPrefix(got, "[Desk] ") {
		t.Errorf("the desk says %q", got)
	}

	h.do(desk.StaffActor("lena", ""), &desk.JoinChat{Chat: 1})
	h.do(desk.StaffActor("lena", ""), &desk.PostChatMessage{Chat: 1, ID: "l", Kind: desk.TextMessage, Text: "Let me see."})
	read("Let me see.", "[Desk] Lena: Let me see.")
}

// A reply carries a quotation for clients that don't know replies; patrons get the answer alone.
func TestReplyFallbackIsStripped(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.Send("<message type='chat' id='r' to='" + c1 + "'><body>&gt; Hello?\nGood morning.</body>" +
		"<reply xmlns='urn:xmpp:reply:0' to='" + c1 + "' id='x'/>" +
		"<fallback xmlns='urn:xmpp:fallback:0' for='urn:xmpp:reply:0'><body start='0' end='9'/></fallback></message>")
	ana.sync()
	h.assertTranscript(p, "Hello?", "Good morning.")
}

func TestReceiptsFollowThePatronsPage(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.Send("<message type='chat' id='line' to='" + c1 + "'><body>Good morning.</body><request xmlns='urn:xmpp:receipts'/><markable xmlns='urn:xmpp:chat-markers:0'/></message>")
	ana.sync()
	var seq uint64

	err := h.View(h.ctx, p, func(r desk.Reader) error {
		messages, err := r.ChatMessages(1, 0, 0)
		seq = messages[len(messages)-1].Seq
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	h.do(p, &desk.MarkSeen{Chat: 1, Seq: seq})
	for {
		if receipt := ana.Skip(xmpp.NSClient, "message").Child(xmpp.NSReceipts, "received"); receipt != nil {
			if id := receipt.Attr("id"); id != "line" {
				t.Errorf("receipt for %q", id)
			}
			break
		}
	}

	h.do(p, &desk.MarkSeen{Chat: 1, Seq: seq, Shown: true})
	for {
		if el := ana.Skip(xmpp.NSClient, "message").Child(xmpp.NSMarkers, "displayed"); el != nil {
			if el.Attr("id") != "line" {
				t.Errorf("displayed: %s", el)
			}
			break
		}
	}
}

func TestTypingPassesBothWays(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	ana.Send("<message type='chat' to='" + c1 + "'><composing xmlns='http://jabber.org/protocol/chatstates'/></message>")
	<-h.typed.ch
	h.routers[0].Typing(1, true)
	for ana.Skip(xmpp.NSClient, "message").Child(xmpp.NSChatStates, "composing") == nil {
	}
	h.routers[0].Typing(2, true) // of somebody else's chat
	ana.sync()
}

// Archives of staff's servers and clients are asked to leave out what patrons don't want kept.
func TestNoStoreChatsCarryHint(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	for i, unkept := range []bool{true, false} {
		p := desk.PatronActor([]string{"p1", "p2"}[i])
		n := h.do(p, &desk.OpenChat{
			ID:         p.ID,
			Department: "reference",
			Question:   "Hello?",
			Node:       "n0",
			Name:       "Ida",
			NoStore:    unkept,
		}).Chat

		number := strconv.FormatUint(n, 10)
		ana.receive(bot, xmpptest.Ring(number))
		ana.write(bot, number)
		address := "c" + number + "@chat.desk.example"
		intro := ana.receive(address, "Hello?")
		h.do(p, &desk.PostChatMessage{Chat: n, ID: "l", Kind: desk.TextMessage, Text: "It is private."})

		for _, msg := range []*element.Element{intro, ana.receive(address, "It is private.")} {
			if asks := msg.Child(xmpp.NSHints, "no-permanent-store") != nil; asks != unkept {
				t.Errorf("unkept %v: %s", unkept, msg)
			}
		}
	}
}

func TestDangerWarningInClaimedChat(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	p := h.openChat("p1", "Where are the maps?")
	ana.write(bot, "1")
	ana.receive(bot, "Chat 1 is yours")

	h.say(p, 1, "I want to kill myself")
	ana.receive(c1, "May be in danger")
	ana.write(c1, "!")
	ana.receive(c1, "Call for urgent help")
}
