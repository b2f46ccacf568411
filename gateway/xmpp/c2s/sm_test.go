// SPDX-License-Identifier: Apache-2.0

package c2s

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"mellium.im/xmpp/stanza"
	"mellium.im/xmpp/stream"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

const (
	enable        = "<enable xmlns='urn:xmpp:sm:3'/>"
	enableResumed = "<enable xmlns='urn:xmpp:sm:3' resume='true'/>"
	request       = "<r xmlns='urn:xmpp:sm:3'/>"
)

func ack(h int) string { return fmt.Sprintf("<a xmlns='urn:xmpp:sm:3' h='%d'/>", h) }

// expectAck reads the next element, which must be an ack of h.
func expectAck(c *xmpptest.Client, h string) {
	c.T.Helper()
	if a := c.Expect(xmpp.NSSM, "a"); a.Attr("h") != h {
		c.T.Fatalf("got %s, want h=%s", a, h)
	}
}

// gate lets stanzas through one by one.
type gate struct{ entered, pass chan struct{} }

func newGate() gate { return gate{make(chan struct{}, 100), make(chan struct{})} }

func (g gate) stanza(ctx context.Context, _ Stream, el *element.Element, _ uint32) {
	if el.Local != "message" {
		return
	}
	g.entered <- struct{}{}
	select {
	case <-g.pass:
	case <-ctx.Done():
	}
}

func TestAcksCountHandledStanzas(t *testing.T) {
	h := newFakeHandler()
	g := newGate()
	h.stanza = g.stanza
	r := start(t, h, nil)
	c, s := r.login("x")
	c.Send(xmpptest.Message("c1@chat.desk.example", "before", "not counted"))
	<-g.entered
	c.Send(enableResumed)
	en := c.Expect(xmpp.NSSM, "enabled")
	if en.Attr("id") != s.ID() || en.Attr("resume") != "true" || en.Attr("max") != "300" {
		t.Fatalf("enabled: %s", en)
	}

	c.Send(xmpptest.Message("c1@chat.desk.example", "one", "1") + xmpptest.Message("c1@chat.desk.example", "two", "2") + request)
	expectAck(c, "0") // at once, though nothing is finished
	g.pass <- struct{}{}
	<-g.entered
	c.Send(request)
	expectAck(c, "0") // the one before <enable/> does not count
	g.pass <- struct{}{}
	expectAck(c, "1") // unasked
	<-g.entered
	g.pass <- struct{}{}
	expectAck(c, "2")
	c.Send(request + request)
	expectAck(c, "2")
	expectAck(c, "2")
	h.await(t, func() bool { return len(h.stanzas) == 3 })
	if d := cmp.Diff([]string{"before", "one", "two"}, h.stanzas); d != "" {
		t.Errorf("mismatch (-want +got):\n%s", d)
	}

	if d := cmp.Diff([]uint32{0, 1, 2}, h.nums); d != "" {
		t.Errorf("mismatch (-want +got):\n%s", d)
	}
}

func TestAckedTokens(t *testing.T) {
	h := newFakeHandler()
	r := start(t, h, nil)
	c, s := r.login("x")
	msg := func(id string) *element.Element {
		return xmpp.Message(xmpp.Chat, "c1@chat.desk.example", s.JID(), id, "hello")
	}
	c.Send(enable)
	c.Expect(xmpp.NSSM, "enabled")
	s.Send(msg("1"), 1)
	c.Expect(xmpp.NSClient, "message")
	c.Expect(xmpp.NSSM, "r")
	s.Send(xmpp.Presence("", s.Bare(), s.JID()), nil)
	c.Expect(xmpp.NSClient, "presence")
	c.Send(ack(2))
	h.await(t, func() bool { return slices.Equal(h.acked, []any{1}) })

	for i := 2; i <= 5; i++ {
		if err := s.Send(msg("more"), i); err != nil {
			t.Fatal(err)
		}
		c.Skip(xmpp.NSClient, "message")
	}
	c.Send(ack(4)) // 2 and 3
	h.await(t, func() bool { return slices.Equal(h.acked, []any{1, 2, 3}) })
	c.Conn.Close()
	h.await(t, func() bool { return h.ended == 1 })
	if d := cmp.Diff([]any{1, 2, 3}, h.acked); d != "" {
		t.Errorf("mismatch (-want +got):\n%s", d)
	}
	<-s.Done()
	if err := s.Send(msg("late"), 6); err != ErrClosed {
		t.Errorf("send after the end: %v", err)
	}
}

// Without stream management a client has what was written before a ping that it answered. There is
// one ping at a time.
func TestPingConfirmsDelivery(t *testing.T) {
	h := newFakeHandler()
	r := start(t, h, nil)
	c, s := r.login("x")
	c.Mute = true

	send := func(id string) {
		t.Helper()
		s.Send(xmpp.Message(xmpp.Chat, "c1@chat.desk.example", s.JID(), id, "hello"), id)
		if el := c.Expect(xmpp.NSClient, "message"); el.Attr("id") != id {
			t.Fatalf("got %s", el)
		}
	}

	send("1")
	ping := c.Expect(xmpp.NSClient, "iq")
	send("2")
	send("3")
	h.mu.Lock()
	if len(h.acked) > 0 {
		t.Errorf("%v count as read before the answer", h.acked)
	}
	h.mu.Unlock()
	c.Send(xmpp.Result(ping, nil).String())
	h.await(t, func() bool { return slices.Equal(h.acked, []any{"1"}) })
	ping = c.Expect(xmpp.NSClient, "iq")
	c.Send(xmpp.ErrorReply(ping, &xmpp.StanzaError{Condition: stanza.ServiceUnavailable}).String())
	h.await(t, func() bool { return slices.Equal(h.acked, []any{"1", "2", "3"}) })
	send("4")
	c.Conn.Close()
	h.await(t, func() bool { return h.ended == 1 })
	if d := cmp.Diff([]any{"1", "2", "3"}, h.acked); d != "" {
		t.Errorf("mismatch (-want +got):\n%s", d)
	}
}

// A client whose connection broke goes on where it was: nothing that either side sent is missing,
// and nothing comes twice.
func TestSessionResumption(t *testing.T) {
	h := newFakeHandler()
	g := newGate()
	h.stanza = g.stanza
	r := start(t, h, nil)
	c, s := r.login("x")
	c.Send(enableResumed)
	c.Expect(xmpp.NSSM, "enabled")
	send := func(id string) {
		t.Helper()
		if err := s.Send(xmpp.Message(xmpp.Chat, "c1@chat.desk.example", s.JID(), id, "hello"), id); err != nil {
			t.Fatal(err)
		}
	}
	send("1")
	send("2")
	for c.Skip(xmpp.NSClient, "message").Attr("id") != "2" {
	}
	c.Send(xmpptest.Message("c1@chat.desk.example", "a", "one") + xmpptest.Message("c1@chat.desk.example", "b", "two"))
	<-g.entered
	c.Conn.Close()
	h.await(t, func() bool { return h.lost == 1 })
	send("3")
	s.Send(xmpp.Message(xmpp.Chat, "desk@chat.desk.example", s.JID(), "ring", "It rings").Add(xmpp.Hint("no-store")), nil)

	resume := "<resume xmlns='urn:xmpp:sm:3' h='%d' previd='" + s.ID() + "'/>"
	late := r.at("signed in")
	late.Send(fmt.Sprintf(resume, 9))
	go func() { // both are finished before the client learns how far they came
		g.pass <- struct{}{}
		<-g.entered
		g.pass <- struct{}{}
	}()
	late.ExpectStreamError(stream.UndefinedCondition.Err)
	for i := range 2 { // the second time the old connection looks open
		again := r.at("signed in")
		again.Send(fmt.Sprintf(resume, 1+i))
		if el := again.Expect(xmpp.NSSM, "resumed"); el.Attr("h") != fmt.Sprint(2+i) || el.Attr("previd") != s.ID() {
			t.Fatalf("got %s", el)
		}

		for _, id := range []string{"2", "3"}[i:] {
			if el := again.Skip(xmpp.NSClient, "message"); el.Attr("id") != id {
				t.Fatalf("got %s, want %s", el, id)
			}
		}

		again.Roundtrip(fmt.Sprint("ping", i))
		if i == 1 {
			again.Send(ack(5) + "</stream:stream>") // three messages and two answers
		}
	}
	<-s.Done()
	h.mu.Lock()
	defer h.mu.Unlock()
	if !slices.Equal(h.stanzas, []string{"a", "b", "ping0", "ping1"}) || !slices.Equal(h.acked, []any{"1", "2", "3"}) || h.back != 2 || h.ended != 1 {
		t.Errorf("handled %q, acked %v, back %d times, ended %d times", h.stanzas, h.acked, h.back, h.ended)
	}
}

func TestHandledCountTooHigh(t *testing.T) {
	for name, send := range map[string]string{"too high": enable + ack(1), "not enabled": ack(0)} {
		t.Run(name, func(t *testing.T) {
			r := start(t, newFakeHandler(), nil)
			c, _ := r.login("x")
			c.Send(send)
			e := c.ExpectStreamError(stream.UndefinedCondition.Err)
			if e.Child(xmpp.NSSM, "handled-count-too-high") == nil {
				t.Errorf("got %s", e)
			}
			r.assertLoginWorks()
		})
	}
}

func TestStreamManagementOutOfPlace(t *testing.T) {
	r := start(t, newFakeHandler(), nil)
	c := r.at("signed in")
	unexpected := func() {
		t.Helper()
		if f := c.Expect(xmpp.NSSM, "failed"); f.Child(xmpp.NSStanzas, "unexpected-request") == nil {
			t.Fatalf("got %s", f)
		}
	}

	c.Send(enable) // before bind
	unexpected()
	c.Bind("x")
	c.Send(request) // before enable
	unexpected()
	c.Send("<resume xmlns='urn:xmpp:sm:3' h='0' previd='x'/>")
	unexpected()
	c.Send(enable)
	c.Expect(xmpp.NSSM, "enabled")
	c.Send(enable)
	unexpected()
	c.Send("<a xmlns='urn:xmpp:sm:3' h='nonsense'/>")
	c.ExpectStreamError(stream.BadFormat.Err)
	r.assertLoginWorks()
}

func TestFailedResumeReportsHandledCount(t *testing.T) {
	h := newFakeHandler()
	g := newGate()
	h.stanza = g.stanza
	r := start(t, h, nil)
	c, s := r.login("x")
	h.resume = map[string]uint32{"ana " + s.ID(): 7}
	c.Send(enable + xmpptest.Message("c1@chat.desk.example", "one", "1") + xmpptest.Message("c1@chat.desk.example", "two", "2"))
	<-g.entered

	again := r.at("signed in")
	again.Send("<resume xmlns='urn:xmpp:sm:3' h='0' previd='" + s.ID() + "'/>")
	c.ExpectStreamError(stream.Conflict.Err) // the old stream is over …
	g.pass <- struct{}{}
	f := again.Expect(xmpp.NSSM, "failed")
	if f.Attr("h") != "7" || f.Child(xmpp.NSStanzas, "item-not-found") == nil {
		t.Errorf("got %s", f)
	}
	h.mu.Lock()
	if h.ended != 1 || !slices.Equal(h.stanzas, []string{"one"}) { // … before the answer: "two" is not begun any more
		t.Errorf("ended %d, stanzas %q", h.ended, h.stanzas)
	}
	h.mu.Unlock()
	again.Send("<resume xmlns='urn:xmpp:sm:3' h='0' previd='unknown'/>")
	if f := again.Expect(xmpp.NSSM, "failed"); f.Attr("h") != "" || f.Child(xmpp.NSStanzas, "item-not-found") == nil {
		t.Errorf("got %s", f)
	}
	again.Bind("x")
}

func TestResumeRequiresSameAccount(t *testing.T) {
	h := newFakeHandler()
	r := start(t, h, nil)
	_, s := r.login("x")
	c := r.at("encrypted")
	c.Plain("ben", password)
	c.Restart()
	c.Send("<resume xmlns='urn:xmpp:sm:3' h='0' previd='" + s.ID() + "'/>")
	if f := c.Expect(xmpp.NSSM, "failed"); f.Attr("h") != "" {
		t.Errorf("got %s", f)
	}

	if err := s.Send(xmpp.Presence("", s.Bare(), s.JID()), nil); err != nil {
		t.Errorf("ana's session: %v", err)
	}
}

func TestUnacknowledgedIsBounded(t *testing.T) {
	h := newFakeHandler()
	r := start(t, h, func(c *Config) { c.QueueStanzas = 8 })
	c, s := r.login("x")
	c.Send(enable)
	c.Expect(xmpp.NSSM, "enabled")
	p := xmpp.Presence("", s.Bare(), s.JID())

	for range unackedFactor * 8 {
		if err := s.Send(p, nil); err != nil {
			t.Fatal(err)
		}
		c.Expect(xmpp.NSClient, "presence")
	}

	s.Send(p, nil)
	c.ExpectStreamError(stream.PolicyViolation.Err)
	r.assertLoginWorks()
}

func TestResumeTimeoutIsConfigurable(t *testing.T) {
	r := start(t, newFakeHandler(), func(c *Config) {
		c.ResumeTimeout = func() time.Duration { return 20 * time.Minute }
	})

	c, _ := r.login("x")
	c.Send(enableResumed)
	if got := c.Expect(xmpp.NSSM, "enabled").Attr("max"); got != "1200" {
		t.Errorf("got max=%s, want 1200", got)
	}
}

func TestClientStateBeforeBindOrResume(t *testing.T) {
	h := newFakeHandler()
	r := start(t, h, nil)

	c := r.at("signed in")
	c.Send("<active xmlns='urn:xmpp:csi:0'/><inactive xmlns='urn:xmpp:csi:0'/>")
	c.Bind("phone")
	c.Send(enableResumed)
	c.Expect(xmpp.NSSM, "enabled")
	s := h.session(t, 0)
	if !s.Inactive() {
		t.Error("after binding: got an active session, want an inactive one")
	}

	again := r.at("signed in")
	again.Send("<active xmlns='urn:xmpp:csi:0'/><resume xmlns='urn:xmpp:sm:3' h='0' previd='" + s.ID() + "'/>")
	again.Expect(xmpp.NSSM, "resumed")
	if s.Inactive() {
		t.Error("after resuming: got an inactive session, want an active one")
	}
}

func TestResumedStreamStartsActive(t *testing.T) {
	for before, wantInactive := range map[string]bool{"": false, "<inactive xmlns='urn:xmpp:csi:0'/>": true} {
		h := newFakeHandler()
		r := start(t, h, nil)

		c := r.at("signed in")
		c.Send("<inactive xmlns='urn:xmpp:csi:0'/>")
		c.Bind("phone")
		c.Send(enableResumed)
		c.Expect(xmpp.NSSM, "enabled")
		s := h.session(t, 0)

		again := r.at("signed in")
		again.Send(before + "<resume xmlns='urn:xmpp:sm:3' h='0' previd='" + s.ID() + "'/>")
		again.Expect(xmpp.NSSM, "resumed")
		if got := s.Inactive(); got != wantInactive {
			t.Errorf("after %q: inactive = %t, want %t", before, got, wantInactive)
		}
	}
}
