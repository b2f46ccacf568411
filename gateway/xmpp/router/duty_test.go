// SPDX-License-Identifier: Apache-2.0

package router

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestDutyChangesAreAnnounced(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.signIn("ana", 0)
	ana.Send("<presence/>")
	if el := ana.receive(bot, "You are on"); el.Child(xmpp.NSHints, "no-store") == nil {
		t.Errorf("kept by clients: %s", el)
	}

	ana.write(bot, "off 1h")
	ana.receive(bot, "You are offline for 1 h")
	if err := h.Advance(time.Hour); err != nil {
		t.Fatal(err)
	}

	ana.receive(bot, "You are on")
	if err := h.Advance(presenceInterval); err != nil {
		t.Fatal(err)
	}

	ana.write(bot, "status")
	ana.receive(bot, "You have 0 chats")
}

func TestMissedChatsNoticeOnGoingOnline(t *testing.T) {
	h := newTestDesk(t, 1)
	h.do(desk.NodeActor("n0"), &desk.OpenSession{
		ID:       lenasBoard,
		Account:  "lena",
		FrontEnd: "web",
		Node:     "n0",
		Resource: "board",
	})

	h.do(desk.NodeActor("n0"), &desk.SetShow{ID: lenasBoard, Show: desk.ShowOnline})
	p := h.openChat("p1", "Hello?")
	h.do(p, &desk.LeaveChat{Chat: 1})
	ana := h.signIn("ana", 0)
	ana.Send("<presence/>")
	ana.receive(bot, "1 missed chat needs following up")
}

const lenasBoard = "session-of-lena-0123456789"

func TestRingReceiptByPing(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	h.awaitRingReceipt(ana, "ana")
}

// awaitRingReceipt waits until the receipt is committed. It makes no event, so that the client's own
// requests are what is waited with.
func (h *testDesk) awaitRingReceipt(s *staffClient, account string) {
	h.t.Helper()
	for range 5000 {
		s.sync()
		if h.hasHeard(account) {
			return
		}
	}
	h.t.Fatal("the ring's receipt never came")
}

func (h *testDesk) hasHeard(account string) (ok bool) {
	h.t.Helper()
	err := h.View(h.ctx, desk.NodeActor("n0"), func(r desk.Reader) error {
		c, err := r.Chat(1)
		ok = err == nil && slices.Contains(c.RingAcked, account)
		return err
	})
	if err != nil {
		h.t.Fatal(err)
	}

	return ok
}

func TestRingReceiptByAck(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ana.Send("<enable xmlns='urn:xmpp:sm:3'/>")
	ana.Skip(xmpp.NSSM, "enabled")
	h.openChat("p1", "Hello?")
	n := 0

	for rung := false; !rung; {
		el := ana.Next()
		if el.Space == xmpp.NSSM {
			continue
		}
		n++
		body := xmpp.Body(el)
		rung = strings.Contains(body, xmpptest.Ring(1))
	}

	ana.write(bot, "queue")
	ana.receive(bot, "1 chat waiting")
	if h.hasHeard("ana") {
		t.Error("received before the ack")
	}

	ana.Send("<a xmlns='urn:xmpp:sm:3' h='" + strconv.Itoa(n) + "'/>")
	h.awaitRingReceipt(ana, "ana")
}

func TestTypingBlocksClose(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p := h.claimedChat()
	ana.write(c1, "Good morning.")
	h.routers[0].Typing(1, true)
	ana.write(c1, "!close renewals")
	ana.receive(c1, "Not closed: Ida is still typing.")
	h.say(p, 1, "Thanks")
	ana.receive(c1, "Thanks")
	ana.sync()
	ana.write(c1, "!close renewals")
	ana.receive(c1, "1 is closed")
	ana.write(c1, "!undo")
	ana.receive(c1, "1 is open again")
	h.routers[0].Typing(1, true)
	if err := h.Advance(typingTTL + time.Second); err != nil {
		t.Fatal(err)
	}

	ana.write(c1, "!close renewals")
	ana.receive(c1, "1 is closed")
}

func TestDeclinedRingStops(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)
	ben := h.online("ben", 0)
	h.openChat("p1", "Hello?")
	ana.receive(bot, xmpptest.Ring(1))
	ben.receive(bot, xmpptest.Ring(1))
	ana.write(bot, "decline 1")
	ana.receive(bot, "won't ring for you again")
	if err := h.Advance(21 * time.Second); err != nil {
		t.Fatal(err)
	}

	ben.receive(bot, xmpptest.Ring(1))
	ana.Send("<iq type='get' id='last'><ping xmlns='urn:xmpp:ping'/></iq>")
	for {
		el := ana.Next()
		if body := xmpp.Body(el); el.Local == "message" && body != "" {
			t.Fatalf("got %s", el)
		}
		if el.Attr("id") == "last" {
			return
		}
	}
}

func TestTypingExpires(t *testing.T) {
	now := desk.Time(1_000_000)
	y := newTypingTracker(func() desk.Time { return now })
	for n := range uint64(maxTyping + 5) {
		y.start(n)
	}

	if len(y.at) != maxTyping || !y.active(1) || y.active(maxTyping+1) {
		t.Errorf("%d kept", len(y.at))
	}

	now = now.Add(typingTTL + time.Second)
	if y.active(1) {
		t.Error("a hint outlives its time")
	}

	y.start(5000)
	if len(y.at) != 1 || !y.active(5000) {
		t.Errorf("%d kept", len(y.at))
	}

	y.stop(5000)
	if y.active(5000) {
		t.Error("what was sent is typed still")
	}
}
