// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"fmt"
	"strings"
	"testing"

	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

// phone is ben's client. It uses stream management, and skips offline storage as mobile clients do.
type phone struct {
	*xmpptest.Client
	bodies string
}

func startPhone(t *testing.T, lib *xmpptest.Library, resource string) *phone {
	t.Helper()
	p := &phone{Client: xmpptest.Dial(t, lib.Clients, xmpptest.LibraryDomain)}
	p.Login(lib.Trust(), "ben", lib.Login("ben").Password, resource)
	p.Send("<enable xmlns='urn:xmpp:sm:3' resume='true'/>" +
		"<iq type='set' id='mam'><query xmlns='urn:xmpp:mam:2'/></iq>" +
		"<iq type='set' id='purge'><offline xmlns='http://jabber.org/protocol/offline'><purge/></offline></iq>")
	p.Roundtrip("synced")
	p.Send("<presence/>")
	return p
}

// read reads up to a message that contains part.
func (p *phone) read(part string) {
	p.T.Helper()
	for {
		msg := p.Skip(xmpp.NSClient, "message")
		p.bodies += xmpp.Body(msg) + "\n"
		if strings.Contains(xmpp.Body(msg), part) {
			return
		}
	}
}

// assertCount checks how often the phone has received part, once the desk has handled its presence.
func (p *phone) assertCount(part string, want int) {
	p.T.Helper()
	p.Send(xmpptest.Message(bot, xmpp.NewID(), "!status"))
	p.read("You have 1 chat")
	if got := strings.Count(p.bodies, part); got != want {
		p.T.Errorf("got %q %d times, want %d, in:\n%s", part, got, want, p.bodies)
	}
}

// isDelivered reports whether the server has confirmed the patron's last message in chat 1.
func isDelivered(r desk.Reader, account string) (bool, error) {
	chat, err := r.Chat(1)
	return err == nil && r.ReadPosition(account) >= chat.PatronSeq, err
}

func TestReturningPhoneOnProsody(t *testing.T) {
	t.Parallel()
	returningPhone(t, xmpptest.StartProsody(t, []string{"ben"}, xmpptest.Documented(t, "lua", 0), ""))
}

func TestReturningPhoneOnEjabberd(t *testing.T) {
	t.Parallel()
	returningPhone(t, xmpptest.StartEjabberd(t, []string{"ben"}, xmpptest.Documented(t, "yaml", 0)))
}

func returningPhone(t *testing.T, lib *xmpptest.Library) {
	h := newLinked(t, lib)
	h.disableSlots("ben")
	ben := startPhone(t, lib, "phone")
	ben.Roundtrip("online")
	h.startNode("n0", h.Store, soleLeader{})
	for asked := false; !asked; {
		asked = ben.Next().Attr("type") == xmpp.Subscribe
	}
	ben.Send("<presence type='subscribed' to='" + bot + "'/>")
	h.awaitAvailability("ben", desk.Available)

	noor := desk.PatronActor("noor")
	h.do(noor, &desk.OpenChat{ID: "noor", Department: "reference", Question: "Is it in?", Node: "n0"})
	ben.Send(xmpptest.Message(bot, "m1", "1"))
	ben.read("waited")

	for _, tc := range []struct {
		text, resource string
		noticed        bool // the server sees the connection end
	}{
		{"I need it by three", "phone", true},
		{"Or by four", "phone", false},
		{"Five at the latest", "phone2", true},
	} {
		if tc.noticed {
			ben.Conn.Close()
		}
		h.postAsPatron(noor, tc.text)
		h.await("the server has the message", func(r desk.Reader) (bool, error) { return isDelivered(r, "ben") })

		ben = startPhone(t, lib, tc.resource)
		ben.read("!history")
		h.postAsPatron(noor, "Hello? "+xmpp.NewID())
		ben.read("Hello?")
		ben.assertCount("!history", 1)

		ben.Send(xmpptest.Message(c1, xmpp.NewID(), "!history"))
		ben.read(tc.text)
	}
}

func TestReturningDeviceIsWarnedOnce(t *testing.T) {
	t.Parallel()
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	h.disableSlots("ana")
	s.accept()
	s.readUntil("request", func(el *element.Element) bool { return el.Attr("type") == xmpp.Subscribe && el.Attr("to") == ana })
	s.sendPresence(ana+"/phone", "")
	h.awaitAvailability("ana", desk.Available)

	readAll := func() (bodies string) {
		s.send(xmpp.Message(xmpp.Chat, ana+"/phone", bot, xmpp.NewID(), "!status").String())
		s.readUntil("status", func(el *element.Element) bool {
			bodies += el.ChildText("jabber:component:accept", "body") + "\n"
			return strings.Contains(bodies, "You have 1 chat")
		})
		return bodies
	}
	noor := desk.PatronActor("noor")
	confirm := func() {
		testenv.Eventually(t, "the server has the message", func() bool {
			readAll()
			ok, _ := desk.Read(t.Context(), h, desk.NodeActor("n0"), func(r desk.Reader) (bool, error) { return isDelivered(r, "ana") })
			return ok
		})
	}
	reconnect := func(meanwhile func(), warnings int, once string) {
		t.Helper()
		s.send("<presence type='unavailable' from='" + ana + "/phone' to='" + bot + "'/>")
		h.awaitAvailability("ana", desk.Unavailable)
		meanwhile()
		s.sendPresence(ana+"/phone", "")

		got := ""
		testenv.Eventually(t, "the phone has "+once, func() bool { // an event may arrive after the answer to !status
			got += readAll()
			return strings.Contains(got, once)
		})
		got += readAll()
		if strings.Count(got, "may not have reached") != warnings || (once != "" && strings.Count(got, once) != 1) {
			t.Errorf("got %q, want %d warnings, and %q once", got, warnings, once)
		}
	}
	nothing := func() {}
	answer := func(text string) {
		confirm()
		h.do(desk.StaffActor("ana", ""), &desk.PostChatMessage{Chat: 1, ID: text, Kind: desk.TextMessage, Text: text})
	}
	assign := func(ticket uint64) func() {
		hash := fmt.Sprintf("%064d", ticket)
		h.do(desk.NodeActor("n0"), &desk.IngestMail{
			Group:      "help",
			Mailbox:    "INBOX",
			Department: "reference",
			From:       fmt.Sprintf("ida%d@example.org", ticket),
			Subject:    "Maps",
			Text:       "Have you got them?",
			Kind:       desk.MailHuman,
			Auth:       desk.AuthPass,
			BodyHash:   hash,
			Blob:       hash,
			DedupeKey:  hash,
		})
		return func() { h.do(desk.StaffActor("lena", ""), &desk.AssignTicket{Ticket: ticket, To: "ana"}) }
	}

	h.do(noor, &desk.OpenChat{ID: "noor", Department: "reference", Question: "Is it in?", Node: "n0"})
	h.do(desk.StaffActor("ana", ""), &desk.ClaimChat{Chat: 1})
	answer("Yes")
	reconnect(nothing, 0, "")
	reconnect(func() { h.postAsPatron(noor, "Where?") }, 0, "Where?")
	answer("Upstairs")

	h.postAsPatron(noor, "I need it by three")
	confirm()
	reconnect(func() { h.postAsPatron(noor, "Hello?") }, 1, "!history")
	answer("Fine")

	assign(2)()
	later := assign(3)
	h.postAsPatron(noor, "Thanks")
	confirm()
	reconnect(later, 2, "in ticket 2 may")
	reconnect(nothing, 0, "")

	h.stop()
	h.startNode("n1", h.Store, soleLeader{})
	s.accept()
	s.readUntil("probe", func(el *element.Element) bool { return el.Attr("type") == xmpp.Probe && el.Attr("to") == ana })
	reconnect(nothing, 0, "")
}
