// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

const notRunAgain = "was not run again"

// signInManaged signs in ana with stream management, as Pidgin does: without resumption.
func (h *testDesk) signInManaged(resource string) *staffClient {
	h.t.Helper()
	c := h.connect(0)
	c.Login(h.client, "ana", password, resource)
	c.Send("<enable xmlns='urn:xmpp:sm:3'/>")
	c.Skip("urn:xmpp:sm:3", "enabled")
	return &staffClient{Client: c, t: h.t, name: "ana"}
}

// awaitSessions waits until ana has n sessions.
func (h *testDesk) awaitSessions(n int) {
	h.t.Helper()
	h.waitUntil(func(r desk.Reader) bool { return len(r.Sessions("ana")) == n })
}

const (
	draftTicket = "t1@chat." + domain
	draftLines  = 3
	lineRemoved = "Last line removed"
)

// startDraft gives ana a draft in ticket 1, from a session that stays connected.
func (h *testDesk) startDraft() {
	h.t.Helper()
	ana := h.online("ana", 0)
	ana.write(bot, "ticket #reference tia@example.org Fines")
	for range draftLines {
		ana.write(draftTicket, "Some text.")
		ana.receive(draftTicket, "Draft")
	}
}

// countRemoved returns the number of lines that were removed from that draft.
func (h *testDesk) countRemoved() int {
	h.t.Helper()
	d, err := desk.Read(h.ctx, h.Store, desk.StaffActor("ana", ""), func(r desk.Reader) (*desk.Draft, error) { return r.Draft(1) })
	if err != nil {
		h.t.Fatal(err)
	}
	return draftLines - len(d.Lines)
}

func TestResentCommand(t *testing.T) {
	undo := xmpptest.Message(draftTicket, "n1", "!undo")
	cut := func(h *testDesk, s *staffClient) {
		s.Conn.Close()
		h.awaitSessions(1)
	}
	signOff := func(h *testDesk, s *staffClient) {
		s.Send("</stream:stream>")
		h.awaitSessions(1)
	}

	for name, tc := range map[string]struct {
		end     func(*testDesk, *staffClient)
		resent  string
		removed int
	}{
		"connection lost": {cut, undo, 1},
		"loss unnoticed":  {func(*testDesk, *staffClient) {}, undo, 1},
		"lost twice": {func(h *testDesk, s *staffClient) {
			cut(h, s)
			s = h.signInManaged("second")
			s.Send(undo)
			s.receive(draftTicket, notRunAgain)
			cut(h, s)
		}, undo, 1},
		"signed off": {signOff, undo, 2},
		"next session signed off": {func(h *testDesk, s *staffClient) {
			cut(h, s)
			signOff(h, h.signInManaged("second"))
		}, undo, 2},
		"expired": {func(h *testDesk, s *staffClient) {
			cut(h, s)
			if err := h.Advance(11 * time.Minute); err != nil {
				h.t.Fatal(err)
			}
		}, undo, 2},
		"other ID":              {cut, xmpptest.Message(draftTicket, "n2", "!undo"), 2},
		"other text":            {cut, xmpptest.Message(draftTicket, "n1", "!Undo"), 2},
		"twice in next session": {cut, undo + undo, 2},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, 1)
			h.startDraft()
			first := h.signInManaged("first")
			first.Send(undo)
			answer := strings.TrimPrefix(xmpp.Body(first.receive(draftTicket, lineRemoved)), "[Desk] ")
			tc.end(h, first)

			next := h.signInManaged("next")
			next.Send(tc.resent)
			notices := next.bodiesSoFar(notRunAgain)
			if got := h.countRemoved(); got != tc.removed {
				t.Errorf("got %d removed lines, want %d", got, tc.removed)
			}
			if tc.removed == 1 && (len(notices) != 1 || !strings.HasSuffix(notices[0], answer)) {
				t.Errorf("got notices %q, want one that repeats %q", notices, answer)
			}
		})
	}
}

// Pidgin signs off when it gives up on a stalled connection, which may still deliver everything.
func TestIdleDeviceForgetsItsAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		r := &Router{ctx: ctx, cfg: Config{Now: time.Now}}
		r.resends.messages = map[deviceKey][]*receivedMessage{{account: "ana"}: {{at: r.now(), response: "Mia: Is my fine paid?"}}}
		go r.expireResends()

		for _, step := range []struct {
			wait time.Duration
			want int
		}{{resendWindow, 1}, {expiryInterval, 0}} {
			time.Sleep(step.wait)
			synctest.Wait()
			r.resends.mu.Lock()
			if got := len(r.resends.messages); got != step.want {
				t.Errorf("after another %v, %d devices are remembered, want %d", step.wait, got, step.want)
			}
			r.resends.mu.Unlock()
		}
	})
}

func TestPidginResendsAfterSignOff(t *testing.T) {
	h := newTestDesk(t, 1)
	h.startDraft()
	undo := xmpptest.Message(draftTicket, "purple5c1e07a2", "!undo")
	first := h.signInManaged("first")
	first.Send(undo)
	first.receive(draftTicket, lineRemoved)
	first.Send("</stream:stream>")
	h.awaitSessions(1)

	next := h.signInManaged("next")
	next.Send(undo)
	notices := next.bodiesSoFar(notRunAgain)
	if got := h.countRemoved(); got != 1 || len(notices) != 1 {
		t.Errorf("got %d removed lines and notices %q, want one of each", got, notices)
	}
}

// runsByID is how often a command runs if another session repeats it, by its stanza ID.
var runsByID = map[string]int{
	"script1":                              2,
	"00000000-0000-0000-0000-000000000000": 2,
	"purple5c1e07a2":                       1,
	"7d0f6c1e-52b4-4c5a-9a0e-3f1b8d2c6e47": 1,
}

func TestCommandWithoutStreamManagement(t *testing.T) {
	for id, want := range runsByID {
		t.Run(id, func(t *testing.T) {
			h := newTestDesk(t, 1)
			h.startDraft()

			for _, resource := range []string{"first", "next"} {
				c := &staffClient{Client: h.connect(0), t: t, name: "ana"}
				c.Login(h.client, "ana", password, resource)
				c.Send(xmpptest.Message(draftTicket, id, "!undo"))
				c.receive(draftTicket, lineRemoved)
				c.Conn.Close()
				h.awaitSessions(1)
			}

			if got := h.countRemoved(); got != want {
				t.Errorf("got %d removed lines, want %d", got, want)
			}
		})
	}
}

func TestConnectedSessionsMayShareIDs(t *testing.T) {
	h := newTestDesk(t, 1)
	h.after = func(time.Duration) <-chan time.Time { return nil }
	h.startDraft()
	undo := xmpptest.Message(draftTicket, "n1", "!undo")
	first := h.signInManaged("first")
	first.Send(undo)
	first.receive(draftTicket, lineRemoved)

	next := h.signInManaged("next")
	next.Send(undo)
	for {
		if el := first.Next(); el.Attr("from") == "ana@"+domain+"/next" && el.Local == "iq" {
			first.Send("<iq type='result' to='" + el.Attr("from") + "' id='" + el.Attr("id") + "'/>")
			break
		}
	}

	next.receive(draftTicket, lineRemoved)
	if got := h.countRemoved(); got != 2 {
		t.Errorf("got %d removed lines, want 2", got)
	}
}

// The messages are resent before the client rejoins the room, and before the desk notices the loss.
func TestResentTextArrivesOnce(t *testing.T) {
	h := newTestDesk(t, 1)
	_, patron := h.claimedChat()
	first := h.signInManaged("first")
	first.enter("Ana", "")
	first.sendToRoom("r1", "<body>Arrived</body>")
	first.Send(xmpptest.Message(c1, "m1", "One moment."))
	first.sync()

	next := h.signInManaged("next")
	next.sendToRoom("r1", "<body>Arrived</body>")
	next.Send(xmpptest.Message(c1, "m1", "One moment."))
	next.sendToRoom("r2", "<body>Was lost</body>")

	want := []string{"Arrived", "Was lost"}
	if got := next.enter("Ana", ""); !slices.Equal(got[:len(got)-1], want) {
		t.Errorf("the room has %q, want %q and the subject", got, want)
	}
	h.assertTranscript(patron, "Hello?", "One moment.")
}

func TestRefusalsReturnTheBody(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, patron := h.claimedChat()
	h.online("ben", 0).enter("Ben", "")
	dora := h.online("dora", 0)

	assertRefused := func(s *staffClient, kind, to, payload, want string) {
		t.Helper()
		s.Send("<message id='x' type='" + kind + "' to='" + to + "'>" + payload + "</message>")
		if el := s.expectMessage("x"); el.Attr("type") != xmpp.TypeError || xmpp.Body(el) != want {
			t.Errorf("%s to %s: got %s, want an error with the body %q", kind, to, el, want)
		}
	}

	const body = "<body>Hi</body>"
	assertRefused(dora, "groupchat", reference, body, "Hi")
	assertRefused(ana, "chat", reference, body, "Hi")
	assertRefused(ana, "groupchat", reference, "<subject>Hi</subject>", "")
	assertRefused(ana, "groupchat", reference, "<body>!close</body>", "!close")

	ana.enter("Ana", "")
	for _, to := range []string{reference + "/Ben", "bne@" + domain, "kim@example.org", "upload." + domain} {
		assertRefused(ana, "chat", to, body, "Hi")
	}
	for _, to := range []string{c1, "line1@chat." + domain, "t2@chat." + domain, "ben@" + domain} {
		assertRefused(ana, "groupchat", to, body, "Hi")
	}
	assertRefused(ana, "chat", "kim@example.org", "<body>"+strings.Repeat("é", 2000)+"</body>", strings.Repeat("é", 1000))

	// A notice follows these.
	assertRefused(ana, "groupchat", reference, "<body>!close</body>", "")
	assertRefused(ana, "chat", c1, body+"<encrypted xmlns='urn:xmpp:omemo:2'>QUJD</encrypted>", "")
	h.assertTranscript(patron, "Hello?")
}

func TestRefusedPrivateMessageIsMarked(t *testing.T) {
	h := newTestDesk(t, 1)
	h.online("ben", 0).enter("Ben", "")
	ana := h.online("ana", 0)
	ana.enter("Ana", "")

	for to, want := range map[string]bool{reference + "/Ben": true, reference + "/Nobody": true, reference: false} {
		ana.Send(xmpptest.Message(to, "x", "Hi"))
		el := ana.expectMessage("x")
		if got := el.Child(xmpp.NSMUCUser, "x") != nil; el.Attr("type") != xmpp.TypeError || got != want {
			t.Errorf("to %s: got %s, want an error, marked as private: %t", to, el, want)
		}
	}
}

func TestUnknownColleagueIsExplained(t *testing.T) {
	h := newTestDesk(t, 1)
	ana := h.online("ana", 0)

	ana.Send(xmpptest.Message("bne@"+domain, "x", "Hi"))
	const want = "no colleague has this JID"
	if got := ana.expectMessage("x").String(); !strings.Contains(got, want) {
		t.Errorf("got %s, want it to contain %q", got, want)
	}
}

// Another node stands for any that lacks the first one's memory, as after a restart.
func TestCommandResentToAnotherNode(t *testing.T) {
	for id, want := range runsByID {
		t.Run(id, func(t *testing.T) {
			h := newTestDesk(t, 2)
			h.startDraft()

			for node, answer := range []string{lineRemoved, map[int]string{1: notRunAgain, 2: lineRemoved}[want]} {
				c := h.signIn("ana", node)
				c.Send(xmpptest.Message(draftTicket, id, "!undo"))
				c.receive(draftTicket, answer)
				c.Conn.Close()
				h.awaitSessions(1)
			}

			if got := h.countRemoved(); got != want {
				t.Errorf("got %d removed lines, want %d", got, want)
			}
		})
	}
}

func TestResentCommandThatDidNothingStaysUndone(t *testing.T) {
	h := newTestDesk(t, 2)
	h.startDraft()
	ana := h.signIn("ana", 0)
	cancel := xmpptest.Message(draftTicket, "purple5c1e07a2", "!undo send")
	ana.Send(cancel)
	ana.receive(draftTicket, "no email")
	ana.Send(xmpptest.Message(draftTicket, "purple5c1e07a3", "!send"))
	ana.receive(draftTicket, "tia@example.org")

	next := h.signIn("ana", 1)
	next.Send(cancel)
	if got := next.bodiesSoFar(notRunAgain); len(got) != 1 {
		t.Errorf("got the notices %q, want one", got)
	}
}
