// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/stafftext"
	"refdesk/gateway/xmpp/xmpptest"
)

// disconnect ends a client's connection without a word and waits until the desk knows.
func (h *testDesk) disconnect(s *staffClient) {
	h.t.Helper()
	s.Conn.Close()
	h.waitUntil(func(r desk.Reader) bool {
		return len(r.Sessions(s.name)) == 0
	})
}

// waitUntil waits for the desk's state to fulfil cond.
func (h *testDesk) waitUntil(cond func(desk.Reader) bool) {
	h.t.Helper()
	for ok := false; !ok; {
		changed := h.Changed()
		_ = h.View(h.ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
			ok = cond(r)
			return nil
		})
		if !ok {
			<-changed
		}
	}
}

// position is how far an account's clients are known to have come.
func (h *testDesk) position(account string) (n uint64) {
	h.t.Helper()
	h.waitUntil(func(r desk.Reader) (ok bool) {
		n = r.ReadPosition(account)
		return true
	})
	return n
}

func TestOfflineMessagesHaveDelay(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ben := h.online("ben", 1)
	p := h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "1")
	h.confirm(ana, ana.receive(c1, "Hello?"))
	h.disconnect(ana)

	h.say(p, 1, "Are you still there?")
	ben.write("ana@desk.example", "Your chat is waiting.")
	ben.sync()
	again := h.reconnect("ana", 1)
	var got []string
	for len(got) < 2 {
		el := again.Skip(xmpp.NSClient, "message")
		body := xmpp.Body(el)
		if el.Child(xmpp.NSDelay, "delay") == nil {
			t.Errorf("without its time: %s", el)
		}
		got = append(got, body)
	}
	if diff := cmp.Diff([]string{"Ida: Are you still there?", "Your chat is waiting."}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	again.write(c1, "Yes, here I am.")
	again.sync()
	h.assertTranscript(p, "Hello?", "Are you still there?", "Yes, here I am.")
}

// A client without stream management changes networks while its old connection still looks open:
// what was written there and never read comes again, and once only when it was read.
func TestUnacknowledgedMessageIsRedelivered(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.sync()
	ana.Mute = true
	h.say(p, 1, "Are you still there?")
	ana.receive(c1, "Are you still there?") // by the socket, not by the person: the ping behind it has no answer
	again := h.reconnect("ana", 0)
	if el := again.receive(c1, "Are you still there?"); el.Child(xmpp.NSDelay, "delay") == nil {
		t.Errorf("without its time: %s", el)
	}

	h.say(p, 1, "Hello?!")
	h.confirm(again, again.receive(c1, "Hello?!"))
	third := h.device("ana", "phone", 0)
	h.say(p, 1, "The end")
	if got := xmpp.Body(third.Skip(xmpp.NSClient, "message")); got != "Ida: The end" {
		t.Errorf("%q came again", got)
	}
}

// A client's connection breaks, and it comes back to the same node: it gets what it missed with its
// time, and is rung again.
func TestReconnectedClientMissesNothing(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.Send("<enable xmlns='urn:xmpp:sm:3' resume='true'/>")
	id := ana.Skip(xmpp.NSSM, "enabled").Attr("id")
	ana.Conn.Close()
	lost := func(want bool) {
		t.Helper()
		h.waitUntil(func(r desk.Reader) bool {
			all := r.Sessions("ana")
			return len(all) == 1 && all[0].Lost == want
		})
	}
	lost(true)
	said := h.say(p, 1, "Are you still there?")
	m := h.routers[0].member("ana")
	testenv.Eventually(t, "the line waits for the client", func() (queued bool) {
		m.await(h.ctx, func(context.Context) { queued = m.seq >= said.Seq })
		return queued
	})

	again := h.resume(0, id)
	if el := again.Next(); !el.Is(xmpp.NSSM, "resumed") {
		t.Fatalf("got %s", el)
	}
	back := &staffClient{Client: again, t: t, name: "ana"}
	if el := back.receive(c1, "Are you still there?"); el.Child(xmpp.NSDelay, "delay") == nil {
		t.Errorf("without its time: %s", el)
	}
	lost(false)
	back.write(c1, "Yes.")
	back.sync()
	h.assertTranscript(p, "Hello?", "Are you still there?", "Yes.")
	h.openChat("p2", "Is it raining?")
	back.receive(bot, xmpptest.Ring(2))
}

// resume signs ana in again and asks for her earlier stream.
func (h *testDesk) resume(node int, id string) *xmpptest.Client {
	h.t.Helper()
	c := h.connect(node)
	c.Open()
	c.StartTLS(h.client)
	c.Open()
	c.Plain("ana", password)
	c.Restart()
	c.Send("<resume xmlns='urn:xmpp:sm:3' previd='" + id + "' h='0'/>")
	return c
}

// reconnect signs in and sends presence without reading what comes.
func (h *testDesk) reconnect(name string, node int) *staffClient {
	h.t.Helper()
	s := h.signIn(name, node)
	s.Send("<presence/>")
	return s
}

// A second client rings for what is ringing, although the desk rings only at the first.
func TestSecondClientIsRung(t *testing.T) {
	h := newTestDesk(t, 1)
	pc := h.online("ana", 0)
	h.openChat("p1", "Hello?")
	pc.receive(bot, xmpptest.Ring(1))
	phone := h.connect(0)
	phone.Login(h.client, "ana", password, "phone")
	s := &staffClient{Client: phone, t: t, name: "ana"}
	s.Send("<presence/>")
	s.receive(bot, xmpptest.Ring(1))
}

func TestNegativePriorityGetsNoMessages(t *testing.T) {
	h := newTestDesk(t, 1)
	ben := h.online("ben", 0)
	ana := h.signIn("ana", 0)
	ana.Send("<presence><priority>-1</priority></presence>")
	ana.sync()
	h.openChat("p1", "Hello?")
	ben.receive(bot, xmpptest.Ring(1))
	ana.Send("<iq type='get' id='last'><ping xmlns='urn:xmpp:ping'/></iq>")

	for {
		el := ana.Next()
		if el.Local == "message" {
			t.Fatalf("got %s", el)
		}
		if el.Attr("id") == "last" {
			return
		}
	}
}

// The stream breaks midway. On another node, the client learns how much was handled and resends the
// rest.
func TestResumeOnAnotherNodeCausesNoDuplicates(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, p := h.claimedChat()
	ana.Send("<enable xmlns='urn:xmpp:sm:3' resume='true'/>")
	id := ana.Skip(xmpp.NSSM, "enabled").Attr("id")
	ana.Send("<message type='chat' id='a' to='" + c1 + "'><body>one</body></message>" +
		"<message type='chat' id='b' to='" + c1 + "'><body>two</body></message><r xmlns='urn:xmpp:sm:3'/>")
	for ana.Skip(xmpp.NSSM, "a").Attr("h") != "2" {
	}
	ana.Conn.Close()

	again := h.resume(1, id)
	failed := again.Skip(xmpp.NSSM, "failed")
	if failed.Attr("h") != "2" {
		t.Errorf("handled: %s", failed)
	}
	again.Bind("pc")
	if again.JID != "ana@desk.example/pc" {
		t.Errorf("the dead session kept its resource: %s", again.JID)
	}
	s := &staffClient{Client: again, t: t, name: "ana"}
	s.Send("<message type='chat' id='c' to='" + c1 + "'><body>three</body></message>")
	s.sync()
	h.assertTranscript(p, "Hello?", "one", "two", "three")
}

// A client without stream management sends its message again after a broken connection, with the same id.
func TestMessageResentAfterReconnectIsDeduplicated(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	line := "<message type='chat' id='same' to='" + c1 + "'><body>one</body></message>"
	ana.Send(line)
	ana.sync()
	h.disconnect(ana)
	again := h.online("ana", 0)
	again.Send(line)
	again.sync()
	h.assertTranscript(p, "Hello?", "one")
}

// Without a quorum the ack does not advance. Once there is one again, the message is stored once.
func TestNoAckWithoutQuorum(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.Send("<enable xmlns='urn:xmpp:sm:3'/>")
	ana.Skip(xmpp.NSSM, "enabled")
	h.Refuse(&desk.Error{Code: desk.NoQuorum})
	ana.Send("<message type='chat' id='a' to='" + c1 + "'><body>one</body></message><r xmlns='urn:xmpp:sm:3'/>")
	if a := ana.Skip(xmpp.NSSM, "a"); a.Attr("h") != "0" {
		t.Errorf("acknowledged before the commit: %s", a)
	}

	h.Refuse(nil)
	for ana.Skip(xmpp.NSSM, "a").Attr("h") != "1" {
	}
	h.assertTranscript(p, "Hello?", "one")
}

func TestDisablingAccountEndsStream(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	h.do(desk.Actor{Kind: desk.AdminKind, ID: "x"}, &desk.DisableStaff{Account: "ana"})
	ana.ExpectStreamError("not-authorized")
}

func TestCarbonsOfSentMessages(t *testing.T) {
	h := newTestDesk(t, 1)
	pc := h.online("ana", 0)
	c := h.connect(0)
	c.Login(h.client, "ana", password, "phone")
	phone := &staffClient{Client: c, t: t, name: "ana"}
	phone.Send("<presence/>")
	phone.ask("", "set", "<enable xmlns='urn:xmpp:carbons:2'/>")
	h.openChat("p1", "Hello?")
	pc.receive(bot, xmpptest.Ring(1))
	pc.write(bot, "1")
	pc.receive(c1, "Hello?")
	pc.write(c1, "!note he has the blue card")
	pc.Send("<message type='chat' to='" + c1 + "' id='p'><body>psst</body><private xmlns='urn:xmpp:carbons:2'/></message>")
	pc.write(c1, "Good morning.")

	for {
		sent := phone.Skip(xmpp.NSClient, "message").Child(xmpp.NSCarbons, "sent")
		if sent == nil {
			continue
		}

		body := xmpp.Body(sent.Child(xmpp.NSForward, "forwarded").Child(xmpp.NSClient, "message"))
		if body != "Good morning." {
			t.Errorf("carbon of %q", body)
		}
		return
	}
}

func TestRingsBeyondTheLimitAreBundled(t *testing.T) {
	h := newTestDesk(t, 1)
	h.routers[0].cfg.Rings = 2
	ana := h.online("ana", 0)
	for _, id := range []string{"p1", "p2", "p3", "p4"} {
		h.openChat(id, "Hello?")
	}

	ana.receive(bot, xmpptest.Ring(1))
	ana.receive(bot, xmpptest.Ring(2))
	ana.receive(bot, "Too many chats are waiting")
	ana.sync()
	if err := h.Advance(ringSummaryInterval); err != nil {
		t.Fatal(err)
	}
	ana.receive(bot, "Too many chats are waiting")
}

func TestDangerRingsBeyondTheLimit(t *testing.T) {
	h := newTestDesk(t, 1)
	h.routers[0].cfg.Rings = 1
	ana := h.online("ana", 0)
	h.openChat("p1", "Hello?")
	h.openChat("p2", "I want to end my life.")

	ana.receive(bot, xmpptest.Ring(1))
	ana.receive(bot, "May be in danger: Ida asks")
}

// If the events have expired, the introduction is built from the records.
func TestChatIsIntroducedAfterEventsExpire(t *testing.T) {
	h := newTestDesk(t, 1)
	pc := h.online("ana", 0)
	ben := h.online("ben", 0)
	p := h.openChat("p1", "Hello?")
	pc.receive(bot, xmpptest.Ring(1))
	pc.write(bot, "1")
	h.confirm(pc, pc.receive(c1, "Hello?"))
	pc.Send("<presence type='unavailable'/>")
	pc.sync()
	h.say(p, 1, "Still there?")
	h.do(desk.StaffActor("lena", ""), &desk.SendDirectMessage{To: "ben", Body: "Good night."})
	ben.receive("lena@desk.example", "Good night.") // so far the events were handed out
	if err := h.Advance(8 * 24 * time.Hour); err != nil {
		t.Fatal(err)
	}

	h.do(desk.NodeActor("n0"), &desk.Expire{})
	h.do(desk.NodeActor("n0"), &desk.SetSetting{Setting: desk.Setting{Name: "desk.name", Value: "x"}}) // an event that is kept
	c := h.connect(0)
	c.Login(h.client, "ana", password, "phone")
	phone := &staffClient{Client: c, t: t, name: "ana"}
	phone.Send("<presence/>")
	if el := phone.receive(c1, "Still there?"); el.Child(xmpp.NSDelay, "delay") == nil {
		t.Errorf("without its time: %s", el)
	}
}

// A client that signs off says so. The patron is told immediately, without the grace period for a
// broken connection.
func TestSignOffReleasesChats(t *testing.T) {
	for _, c := range []struct {
		how     string
		leave   func(*staffClient)
		told    bool
		waiting desk.ChatState // ten seconds later
	}{
		{"the connection breaks", func(s *staffClient) { s.Conn.Close() }, false, desk.Claimed},
		{"taken offline", func(s *staffClient) { s.Send("<presence type='unavailable'/></stream:stream>") }, true, desk.Waiting},
	} {
		t.Run(c.how, func(t *testing.T) {
			h := newTestDesk(t, 1)
			ana, _ := h.claimedChat()
			c.leave(ana)
			var chat *desk.Chat

			h.waitUntil(func(r desk.Reader) bool {
				sessions := r.Sessions("ana")
				var err error
				if len(sessions) == 0 {
					chat, err = r.Chat(1)
				}
				return err == nil && chat != nil
			})

			if chat.Owner != "ana" || chat.OwnerLossNotified != c.told {
				t.Errorf("with %q, told: %v", chat.Owner, chat.OwnerLossNotified)
			}
			if err := h.Advance(10 * time.Second); err != nil {
				t.Fatal(err)
			}

			h.waitUntil(func(r desk.Reader) (ok bool) {
				var err error
				chat, err = r.Chat(1)
				return err == nil
			})

			if chat.State != c.waiting {
				t.Errorf("the chat is %s", chat.State)
			}
		})
	}
}

// An account that is gone doesn't hold up the others.
func TestPositionsOfManyAccounts(t *testing.T) {
	h := newTestDesk(t, 1)
	h.claimedChat()
	a := &Router{store: h.Store, node: h.routers[0].node, positions: h.routers[0].positions}

	a.commitPositions(h.ctx, map[string]uint64{"ben": 3, "gone": 3, "lena": 2})
	if ben, lena := h.position("ben"), h.position("lena"); ben != 3 || lena != 2 {
		t.Errorf("got positions %d for ben and %d for lena, want 3 and 2", ben, lena)
	}
}

// A phone has slept for ten minutes. The window of its chat says what has become of that, in one
// sentence.
func TestLostChatNotice(t *testing.T) {
	ben := desk.StaffActor("ben", "")
	for name, c := range map[string]struct {
		meanwhile func(h *testDesk, patron desk.Actor)
		want      string
	}{
		"it waits":    {func(*testDesk, desk.Actor) {}, "You were offline, so chat 1 is back in the queue.\nClaim it again: !claim 1"},
		"it is taken": {func(h *testDesk, _ desk.Actor) { h.do(ben, &desk.ClaimChat{Chat: 1}) }, "You were offline, so chat 1 is now assigned to Ben."},
		"it has ended": {func(h *testDesk, _ desk.Actor) {
			h.do(ben, &desk.ClaimChat{Chat: 1})
			h.do(ben, &desk.CloseChat{Chat: 1, Tags: []string{"renewals"}})
		}, "You were offline, so chat 1 went back to the queue and has since ended."},
	} {
		for _, window := range []string{c1, "line1@chat.desk.example"} {
			t.Run(name+" at "+window, func(t *testing.T) {
				h := newTestDesk(t, 1)
				h.do(desk.StaffActor("ana", ""), &desk.SetSlotMode{Fixed: window != c1})
				ana := h.online("ana", 0)
				h.online("ben", 0)
				p := h.openChat("p1", "Hello?")
				ana.receive(bot, xmpptest.Ring(1))
				ana.write(bot, "1")
				h.confirm(ana, ana.receive(window, "Hello?"))
				h.disconnect(ana)
				if err := h.Advance(4 * time.Minute); err != nil {
					t.Fatal(err)
				}

				c.meanwhile(h, p)
				h.do(ben, &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})
				again := h.reconnect("ana", 0)
				var got []string

				for {
					el := again.Skip(xmpp.NSClient, "message")
					body := xmpp.Body(el)
					if body == "Lunch?" {
						break
					}
					if el.Attr("from") == bot && strings.HasPrefix(body, "Nobody has claimed") {
						continue // the router may handle this alert before or after the reconnection
					}
					got = append(got, el.Attr("from")+": "+body)
				}

				if diff := cmp.Diff([]string{window + ": " + stafftext.DeskPrefix + c.want}, got); diff != "" {
					t.Errorf("(-want +got):\n%s", diff)
				}
			})
		}
	}
}

// The advice to reclaim a chat is queued for a sleeping phone. It is corrected when a colleague claims
// the chat.
func TestLostChatAdviceIsCorrected(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	h.online("ben", 0)
	ana.Send("<enable xmlns='urn:xmpp:sm:3' resume='true'/>")
	id := ana.Skip(xmpp.NSSM, "enabled").Attr("id")
	ana.Conn.Close()
	h.waitUntil(func(r desk.Reader) bool {
		all := r.Sessions("ana")
		return len(all) == 1 && all[0].Lost
	})

	if err := h.Advance(4 * time.Minute); err != nil {
		t.Fatal(err)
	}

	back := &staffClient{Client: h.resume(0, id), t: t, name: "ana"}
	advice := back.receive(c1, "Claim it again: !claim 1")
	h.do(desk.StaffActor("ben", ""), &desk.ClaimChat{Chat: 1})
	if el := back.receive(c1, "chat 1 is now assigned to Ben"); el.Child(xmpp.NSCorrect, "replace").Attr("id") != advice.Attr("id") {
		t.Errorf("in place of %s comes %s", advice, el)
	}
}

func TestResumedClientGetsOneRingPerWaitingChat(t *testing.T) {
	h := newTestDesk(t, 1)
	ben := desk.StaffActor("ben", "")
	ana := h.online("ana", 0)
	ana.Send("<enable xmlns='urn:xmpp:sm:3' resume='true'/>")
	id := ana.Skip(xmpp.NSSM, "enabled").Attr("id")

	// The rings are written to the connection, but never acknowledged.
	h.openChat("p1", "First?")
	h.openChat("p2", "Second?")
	ana.receive(bot, "Second?")
	if err := h.Advance(45 * time.Second); err != nil {
		t.Fatal(err)
	}
	h.do(ben, &desk.ClaimChat{Chat: 1})
	ana.receive(bot, "by Ben")
	ana.Conn.Close()
	h.waitUntil(func(r desk.Reader) bool { return r.Sessions("ana")[0].Lost })

	back := h.resume(0, id)
	h.waitUntil(func(r desk.Reader) bool { return !r.Sessions("ana")[0].Lost })
	h.do(ben, &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})

	var rings []string
	for body := ""; body != "Lunch?"; {
		body = xmpp.Body(back.Skip(xmpp.NSClient, "message"))
		if xmpptest.RungChat(body) != "" || strings.Contains(body, "Claim it") {
			rings = append(rings, body)
		}
	}
	if len(rings) != 1 || !strings.Contains(rings[0], "Second?\"\nWaiting 45 s") {
		t.Errorf("got rings %q, want only a current one for chat 2", rings)
	}
}
