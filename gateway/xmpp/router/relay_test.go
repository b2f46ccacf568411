// SPDX-License-Identifier: Apache-2.0

package router

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	"mellium.im/xmpp/stanza"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
)

const ping = "<ping xmlns='urn:xmpp:ping'/>"

// expectRequest reads up to a request with this id.
func (s *staffClient) expectRequest(id string) *element.Element {
	s.t.Helper()
	for {
		if el := s.Next(); xmpp.IsRequest(el) && el.Attr("id") == id {
			return el
		}
	}
}

func iqOf(kind, to, id, payload string) string {
	return "<iq type='" + kind + "' to='" + to + "' id='" + id + "'>" + payload + "</iq>"
}

// Staff's clients ask each other by full address, on one node as on two: the question comes as it
// was asked, and so does the answer, each from whom it is.
func TestIQBetweenClients(t *testing.T) {
	for node := range 2 {
		t.Run(fmt.Sprint("with one on node ", node), func(t *testing.T) {
			h := newTestDesk(t, 2)
			ana := h.signIn("ana", 0)
			ben := h.signIn("ben", node)
			for i, tc := range []struct{ kind, question, answer, payload string }{
				{"get", ping, "result", ""},
				{"get", "<query xmlns='jabber:iq:version'/>", "result", "<query xmlns='jabber:iq:version'><name>Gäjim &amp; Co</name></query>"},
				{"set", "<jingle xmlns='urn:xmpp:jingle:1' sid='a'><x/>text</jingle>", "error", "<error type='cancel'><feature-not-implemented xmlns='urn:ietf:params:xml:ns:xmpp-stanzas'/></error>"},
			} {
				id := fmt.Sprint("q", i)
				ana.Send(iqOf(tc.kind, ben.JID, id, tc.question))
				ana.sync() // nothing waits for the answer
				q := ben.expectRequest(id)
				if q.Attr("from") != ana.JID || q.Attr("to") != ben.JID || q.Attr("type") != tc.kind || q.First().String() != parse(t, tc.question).String() {
					t.Errorf("the question came as %s", q)
				}

				ben.Send(iqOf(tc.answer, ana.JID, id, tc.payload))
				a := ana.expectResponse(id)
				if a.Attr("from") != ben.JID || a.Attr("to") != ana.JID || a.Attr("type") != tc.answer {
					t.Errorf("the answer came as %s", a)
				}
				if tc.answer == "result" && a.First().String() != parse(t, tc.payload).String() {
					t.Errorf("the answer holds %s, want %s", a.First(), tc.payload)
				}
			}

			// An answer that nobody waits for goes nowhere.
			ben.Send(iqOf("result", ana.JID, "q0", ""))
			ben.sync()
		})
	}
}

func parse(t *testing.T, xml string) *element.Element {
	t.Helper()
	if xml == "" {
		return nil
	}

	el, err := element.Parse([]byte(xml), element.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	return el
}

func TestRelayedIQErrors(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.signIn("ana", 0)
	ben := h.signIn("ben", 1)
	h.do(desk.NodeActor("n1"), &desk.OpenSession{
		ID:       "board-0123456789abcdef",
		Account:  "lena",
		FrontEnd: "web",
		Node:     "n1",
		Resource: "board",
	})
	unavailable := func(what, to string) {
		t.Helper()
		if got := ana.ask(to, "get", ping); xmpp.ReadError(got) != stanza.ServiceUnavailable {
			t.Errorf("%s: got %s, want service-unavailable", what, got)
		}
	}
	unavailable("a resource that isn't there", ben.JID+"x")
	unavailable("somebody on the staff pages", "lena@"+domain+"/board")

	ana.Send(iqOf("get", ben.JID, "twice", ping) + iqOf("get", ben.JID, "twice", ping))
	if got := ana.expectResponse("twice"); xmpp.ReadError(got) != stanza.ServiceUnavailable {
		t.Errorf("the second question with one id: %s", got)
	}
	ben.expectRequest("twice")
	ben.Send("</stream:stream>")
	if got := ana.expectResponse("twice"); xmpp.ReadError(got) != stanza.ServiceUnavailable {
		t.Errorf("somebody who left without an answer: %s", got)
	}

	ben = h.signIn("ben", 1)
	h.fault = func() ([]byte, error) { return nil, errors.New("the node is dead") }
	unavailable("a dead node", ben.JID)
	for _, bad := range []string{"", "<iq", "<message xmlns='jabber:client'/>", "<iq xmlns='jabber:client' type='set' id='x'><x/></iq>"} {
		h.fault = func() ([]byte, error) { return []byte(bad), nil }
		unavailable("a node that answers "+bad, ben.JID)
	}
	h.fault = func() ([]byte, error) { return nil, &desk.Error{Code: desk.Busy} }
	if got := ana.ask(ben.JID, "get", ping); xmpp.ReadError(got) != stanza.ResourceConstraint {
		t.Errorf("a busy node: %s", got)
	}
	h.fault = nil
	if got := ana.ask(ben.JID, "get", "<x xmlns='x'>"+strings.Repeat(">", 100<<10)+"</x>"); xmpp.ReadError(got) != stanza.PolicyViolation {
		t.Errorf("what is too large when it is written out: %.200s", got)
	}
	if err := h.Admin(&desk.DisableStaff{Account: "ben"}); err != nil {
		t.Fatal(err)
	}
	unavailable("somebody who may not sign in any more", ben.JID)
}

// A node believes of another one only what the desk's records say too.
func TestRelayedRequestsAreChecked(t *testing.T) {
	h := newTestDesk(t, 3)
	ana := h.signIn("ana", 0)
	ben := h.signIn("ben", 1)
	lena := h.signIn("lena", 2)
	iq := func(from, to, kind string) string {
		return "<iq xmlns='jabber:client' from='" + from + "' to='" + to + "' type='" + kind + "' id='forged'>" + ping + "</iq>"
	}

	gone, cancel := context.WithCancel(t.Context())
	cancel()
	for name, tc := range map[string]struct{ node, xml string }{
		"from a session of a third node":   {"n0", iq(lena.JID, ben.JID, "get")},
		"from a session of the node asked": {"n1", iq(ben.JID, ben.JID, "get")},
		"from nobody":                      {"n0", iq("", ben.JID, "get")},
		"from a bare address":              {"n0", iq("ana@"+domain, ben.JID, "get")},
		"from another resource":            {"n0", iq(ana.JID+"x", ben.JID, "get")},
		"from another spelling":            {"n0", iq("ANA@"+domain+"/pc", ben.JID, "get")},
		"from another domain":              {"n0", iq("ana@chat."+domain+"/pc", ben.JID, "get")},
		"an answer":                        {"n0", iq(ana.JID, ben.JID, "result")},
		"for a bare address":               {"n0", iq(ana.JID, "ben@"+domain, "get")},
		"for a session elsewhere":          {"n0", iq(ana.JID, lena.JID, "get")},
		"without an id":                    {"n0", strings.Replace(iq(ana.JID, ben.JID, "get"), "id=", "x=", 1)},
		"a message":                        {"n0", "<message xmlns='jabber:client' from='" + ana.JID + "' to='" + ben.JID + "' type='get'><body>x</body></message>"},
		"garbage":                          {"n0", "<iq"},
	} {
		if got := h.routers[1].AnswerIQ(t.Context(), tc.node, RelayedIQ{Stanza: []byte(tc.xml)})(); got != nil {
			t.Errorf("%s: answered %s", name, got)
		}
	}

	if got := h.routers[1].AnswerIQ(gone, "n0", RelayedIQ{Seq: 1 << 40, Stanza: []byte(iq(ana.JID, ben.JID, "get"))})(); got != nil {
		t.Errorf("after an event that never comes: answered %s", got)
	}

	ben.Send(iqOf("get", domain, "end", ping))
	for el := ben.Next(); el.Attr("id") != "end"; el = ben.Next() {
		if el.Attr("id") == "forged" {
			t.Errorf("ben got %s", el)
		}
	}

	for q := range h.routers[1].pending.open.Range {
		t.Errorf("the question %v is still open", q)
	}
}

// Typing and receipts between colleagues pass from node to node; text never comes that way.
func TestMessagesWithoutTextReachOtherNodes(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	ben := h.online("ben", 1)
	message := func(from, payload string) string {
		return "<message xmlns='jabber:client' type='chat' from='" + from + "' to='ben@" + domain + "' id='told'>" + payload + "</message>"
	}

	for _, bad := range []string{
		message(ana.JID, "<body>forged</body>"), message(ben.JID, "<forged xmlns='x'/>"), message("lena@"+domain+"/pc", "<forged xmlns='x'/>"),
		message(ana.JID, "<forged xmlns='x'>"+strings.Repeat("x", MaxBroadcast)+"</forged>"), "<message",
	} {
		h.routers[1].Relayed("n0", []byte(bad))
	}

	ana.Send("<message type='chat' to='ben@" + domain + "'><composing xmlns='" + xmpp.NSChatStates + "'/></message>")
	for {
		el := ben.Next()
		if strings.Contains(el.String(), "forged") {
			t.Fatalf("ben got %s", el)
		}

		if el.Child(xmpp.NSChatStates, "composing") != nil {
			if el.Attr("from") != ana.JID {
				t.Errorf("typing came as %s", el)
			}
			return
		}
	}
}
