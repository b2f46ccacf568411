// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"net"
	"strconv"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/component"
	"refdesk/gateway/xmpp/xmpptest"
)

const ana = "ana@" + xmpptest.LibraryDomain

// fakeServer is a component port driven by the test.
type fakeServer struct {
	t      testing.TB
	l      net.Listener
	conn   net.Conn
	rd     *element.Reader
	silent bool   // leaves pings without an answer
	off    string // an address whose device leaves them so
}

func newFakeServer(t testing.TB) *fakeServer {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return &fakeServer{t: t, l: l}
}

// accept accepts the desk's next connection.
func (s *fakeServer) accept() {
	s.t.Helper()
	conn, err := s.l.Accept()
	if err != nil {
		s.t.Fatal(err)
	}

	s.t.Cleanup(func() { conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(xmpptest.Timeout))
	s.conn, s.rd = conn, element.NewReader(conn, element.DefaultLimits())
	if _, _, err := s.rd.Open(); err != nil {
		s.t.Fatal(err)
	}

	s.send("<stream:stream xmlns='jabber:component:accept' xmlns:stream='" + xmpp.NSStream + "' id='x' from='" + xmpptest.ComponentDomain + "'>")
	if el, err := s.rd.Next(); err != nil || el.Local != "handshake" {
		s.t.Fatalf("got %s, %v", el, err)
	}
	s.send("<handshake/>")
}

func (s *fakeServer) send(xml string) {
	s.t.Helper()
	if _, err := s.conn.Write([]byte(xml)); err != nil {
		s.t.Fatal(err)
	}
}

// readUntil reads until a stanza matches, answering pings meanwhile.
func (s *fakeServer) readUntil(what string, is func(*element.Element) bool) *element.Element {
	s.t.Helper()
	var seen []string
	for {
		el, err := s.rd.Next()
		if err != nil {
			s.t.Fatalf("no %s: %v; it sent:\n%s", what, err, strings.Join(seen, "\n"))
		}

		seen = append(seen, el.String())
		if !s.silent && el.Attr("to") != s.off && el.Local == "iq" && el.First().Is(xmpp.NSPing, "ping") {
			s.send("<iq type='result' from='" + el.Attr("to") + "' to='" + el.Attr("from") + "' id='" + el.Attr("id") + "'/>")
		}
		if is(el) {
			return el
		}
	}
}

// expectMessage reads until a message contains part, and checks its no-permanent-store hint.
func (s *fakeServer) expectMessage(to, part string) *element.Element {
	s.t.Helper()
	el := s.readUntil("message with "+part, func(el *element.Element) bool {
		return el.Local == "message" && el.Attr("to") == to && strings.Contains(el.ChildText("jabber:component:accept", "body"), part)
	})
	if el.Child(xmpp.NSHints, "no-permanent-store") == nil {
		s.t.Errorf("the server would archive %s", el)
	}
	return el
}

func (s *fakeServer) sendPresence(from, inner string) {
	s.t.Helper()
	s.send("<presence from='" + from + "' to='" + bot + "'>" + inner + "</presence>")
}

func TestLink(t *testing.T) {
	t.Parallel()
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	h.disableSlots("ana", "ben")
	s.accept()
	s.readUntil("request", func(el *element.Element) bool { return el.Attr("type") == xmpp.Subscribe && el.Attr("to") == ana })

	// The most available device determines the user's presence.
	s.sendPresence(ana+"/pc", "<show>dnd</show>")
	h.awaitAvailability("ana", desk.Away)
	s.sendPresence(ana+"/phone", "")
	h.awaitAvailability("ana", desk.Available)
	s.send("<presence type='unavailable' from='" + ana + "/phone' to='" + bot + "'/>")
	h.awaitAvailability("ana", desk.Away)
	s.sendPresence(ana+"/pc", "")
	h.awaitAvailability("ana", desk.Available)

	// A department is a contact for those who want it.
	const reference = "reference@" + xmpptest.ComponentDomain
	s.send("<presence type='subscribe' from='" + ana + "' to='" + reference + "'/>")
	s.readUntil("department's presence", func(el *element.Element) bool {
		return xmpp.Bare(el.Attr("from")) == reference && strings.Contains(el.ChildText("jabber:component:accept", "status"), "0 waiting")
	})

	// A stanza that the connection did not confirm is resent with the same id.
	ida := desk.PatronActor("ida")
	h.do(ida, &desk.OpenChat{ID: "ida", Department: "reference", Question: "How do I renew?", Node: "n0", Name: "Ida"})
	s.expectMessage(ana, "How do I renew?")
	s.send("<message type='chat' from='" + ana + "/pc' to='" + bot + "' id='take'><body>1</body></message>")
	s.expectMessage(ana, "waited")
	s.readUntil("ping", func(el *element.Element) bool { return el.Local == "iq" })
	s.silent = true
	h.postAsPatron(ida, "The red one.")
	first := s.expectMessage(ana, "The red one.")
	s.conn.Close()
	s.accept()
	s.silent = false
	if again := s.expectMessage(ana, "The red one."); again.Attr("id") != first.Attr("id") || again.Attr("from") != c1 {
		t.Errorf("first %s, then %s", first, again)
	}
	s.readUntil("second request to somebody who hasn't answered", func(el *element.Element) bool {
		return el.Attr("type") == xmpp.Subscribe && el.Attr("to") == "lena@"+xmpptest.LibraryDomain
	})
	s.sendPresence(ana+"/pc", "")

	// Colleagues on the staff pages speak through the bot: a component has no other addresses.
	h.do(desk.StaffActor("ben", ""), &desk.SendDirectMessage{To: "ana", ID: "m", Body: "Lunch?"})
	if el := s.expectMessage(ana, "Ben Okoro writes: Lunch?"); el.Attr("from") != bot {
		t.Errorf("got %s", el)
	}

	// A user without a presence subscription who writes is served, and gets a subscription request.
	s.send("<message type='chat' from='ben@" + xmpptest.LibraryDomain + "/x' to='" + bot + "' id='q'><body>queue</body></message>")
	s.readUntil("request", func(el *element.Element) bool {
		body := el.ChildText("jabber:component:accept", "body")
		return strings.Contains(body, "accept my contact request")
	})
	h.awaitAvailability("ben", desk.Available)

	// A closed chat stays offline, whatever comes from its address later.
	s.send("<message type='chat' from='" + ana + "/pc' to='" + c1 + "' id='close'><body>!close renewals</body></message>")
	s.readUntil("closed chat", func(el *element.Element) bool {
		return xmpp.Bare(el.Attr("from")) == c1 && el.Local == "presence" && el.Attr("type") == xmpp.Unavailable
	})
	s.send("<message type='chat' from='" + ana + "/pc' to='" + c1 + "' id='who'><body>!who</body></message>")
	s.readUntil("answer at the closed chat", func(el *element.Element) bool {
		if xmpp.Bare(el.Attr("from")) == c1 && el.Local == "presence" {
			t.Errorf("after its end came %s", el)
		}
		return xmpp.Bare(el.Attr("from")) == c1 && strings.Contains(el.ChildText("jabber:component:accept", "body"), "Ida")
	})

	// Another address is another person's from then on.
	if err := h.Admin(&desk.SetStaffAddress{Account: "ana", Address: "a.lima@" + xmpptest.LibraryDomain}); err != nil {
		t.Fatal(err)
	}
	s.readUntil("request to the new address", func(el *element.Element) bool {
		return el.Attr("type") == xmpp.Subscribe && el.Attr("to") == "a.lima@"+xmpptest.LibraryDomain
	})
	h.awaitAvailability("ana", desk.Unavailable)
	s.send("<message type='chat' from='" + ana + "/pc' to='" + bot + "' id='old'><body>queue</body></message>")
	s.readUntil("refusal", func(el *element.Element) bool { return el.Attr("id") == "old" && el.Attr("type") == xmpp.TypeError })

	// A message that the desk has not confirmed by the end of its term bounces.
	h.Refuse(&desk.Error{Code: desk.NoQuorum})
	s.send("<message type='chat' from='ben@" + xmpptest.LibraryDomain + "/x' to='" + bot + "' id='late'><body>off</body></message>")
	s.send("<iq type='get' from='eve@" + xmpptest.LibraryDomain + "/x' to='" + bot + "' id='behind'><ping xmlns='urn:xmpp:ping'/></iq>")
	s.readUntil("answer to what came behind it", func(el *element.Element) bool { return el.Attr("id") == "behind" })
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		h.stop()
	}()
	s.readUntil("error", func(el *element.Element) bool { return el.Attr("id") == "late" && el.Attr("type") == xmpp.TypeError })
	s.conn.Close()
	<-ended
	h.Refuse(nil)
}

// On the library's server, too, a slot is of use only to devices that know which chat is there.
func TestSlotsOverTheLink(t *testing.T) {
	t.Parallel()
	const slot1 = "line1@" + xmpptest.ComponentDomain
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	s.accept()
	s.sendPresence(ana+"/pc", "")
	s.sendPresence(ana+"/phone", "")
	h.awaitAvailability("ana", desk.Available)
	write := func(device, to, text string) {
		t.Helper()
		s.send("<message type='chat' from='" + ana + "/" + device + "' to='" + to + "' id='" + text + "'><body>" + text + "</body></message>")
	}

	// Staff who have just accepted the desk get slots. They ask one after another, and say why; one is
	// declined.
	for i, answer := range []string{xmpp.Subscribed, xmpp.Unsubscribed, xmpp.Subscribed, xmpp.Subscribed} {
		line := "line" + strconv.Itoa(i+1) + "@" + xmpptest.ComponentDomain
		asks := s.readUntil("request of a line", func(el *element.Element) bool {
			return el.Attr("type") == xmpp.Subscribe && strings.HasPrefix(el.Attr("from"), "line")
		})
		if asks.Attr("from") != line || !strings.Contains(asks.ChildText("jabber:component:accept", "status"), "chats") {
			t.Errorf("%s asks: %s", line, asks)
		}
		s.send("<presence type='" + answer + "' from='" + ana + "' to='" + line + "'/>")
	}
	s.expectMessage(ana, "Line 1, Line 3 and Line 4 are on your contact list now.")
	ida := desk.PatronActor("ida")
	h.do(ida, &desk.OpenChat{ID: "ida", Department: "reference", Question: "How do I renew?", Node: "n0", Name: "Ida"})
	s.expectMessage(ana, "How do I renew?")
	s.off = ana + "/phone"
	write("pc", bot, "1")
	if el := s.expectMessage(ana, "NEW CHAT ON LINE 1"); el.Attr("from") != slot1 {
		t.Errorf("got %s", el)
	}
	s.readUntil("ping to the desk PC", func(el *element.Element) bool { return el.Local == "iq" && el.Attr("to") == ana+"/pc" })
	write("pc", slot1, "Which book?")
	h.awaitPatronMessage("Which book?")
	write("phone", slot1, "It is due on Friday.")
	s.expectMessage(ana, "Not sent: this slot has Ida's chat now")
	s.off = ""
	write("phone", slot1, "!who")
	s.expectMessage(ana, "Not done:")
	s.readUntil("ping to the phone", func(el *element.Element) bool { return el.Local == "iq" && el.Attr("to") == ana+"/phone" })
	write("phone", slot1, "!send")
	h.awaitPatronMessage("It is due on Friday.")
	s.sendPresence(ana+"/tablet", "")
	s.expectMessage(ana+"/tablet", "Line 1 is chat 1 Ida")
	s.readUntil("ping to the tablet", func(el *element.Element) bool { return el.Local == "iq" && el.Attr("to") == ana+"/tablet" })
	write("tablet", slot1, "Shall I renew it?")
	h.awaitPatronMessage("Shall I renew it?")
}

// A phone that sleeps is rung, but makes nobody available; once it is heard, it does.
func TestSleepingDevice(t *testing.T) {
	t.Parallel()
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()}, func(c *component.Config) { c.AwakeTime = time.Millisecond })
	s.accept()
	s.sendPresence(ana+"/phone", "")
	h.awaitAvailability("ana", desk.Available)
	s.off = ana + "/phone"

	h.do(desk.PatronActor("ida"), &desk.OpenChat{
		ID:         "ida",
		Department: "reference",
		Question:   "How do I renew?",
		Node:       "n0",
		Name:       "Ida",
	})

	s.expectMessage(ana, "How do I renew?")
	ping := s.readUntil("ping to the phone", func(el *element.Element) bool { return el.Local == "iq" && el.Attr("to") == s.off })
	h.awaitAvailability("ana", desk.Away)
	s.send("<iq type='result' from='" + s.off + "' to='" + ping.Attr("from") + "' id='" + ping.Attr("id") + "'/>")
	h.awaitAvailability("ana", desk.Available)
}

func TestUnansweredRingIsNotRepeated(t *testing.T) {
	t.Parallel()
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	s.accept()
	s.off = ana + "/phone"
	s.sendPresence(s.off, "")
	h.awaitAvailability("ana", desk.Available)

	ringsWithin := func(d time.Duration) (rings int) {
		if err := h.Advance(d); err != nil {
			t.Fatal(err)
		}
		h.do(desk.StaffActor("ben", ""), &desk.SendDirectMessage{To: "ana", Body: "Lunch?"})
		s.readUntil("Ben's message", func(el *element.Element) bool {
			rings += strings.Count(el.String(), xmpptest.Ring(1))
			return strings.Contains(el.String(), "Lunch?")
		})
		return rings
	}

	h.do(desk.PatronActor("ida"), &desk.OpenChat{ID: "ida", Department: "reference", Question: "Hello?", Node: "n0"})
	if got := ringsWithin(25 * time.Second); got != 1 {
		t.Errorf("while the phone is silent: got %d rings, want 1", got)
	}

	s.send("<message type='chat' from='" + s.off + "' to='" + bot + "'><body>queue</body></message>")
	s.expectMessage(ana, "1 chat waiting")
	if got := ringsWithin(20 * time.Second); got != 1 {
		t.Errorf("after the phone has written: got %d more rings, want 1", got)
	}
}
