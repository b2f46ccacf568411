// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"testing"

	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/format/xmpp/element"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestRefusalsReturnTheBody(t *testing.T) {
	t.Parallel()
	s := newFakeServer(t)
	startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	s.accept()
	s.readUntil("request", func(el *element.Element) bool { return el.Attr("type") == xmpp.Subscribe && el.Attr("to") == ana })
	s.sendPresence(ana+"/pc", "")

	for _, tc := range []struct{ from, kind, to string }{
		{ana + "/pc", "groupchat", c1},
		{"stranger@example.org/pc", "chat", bot},
	} {
		s.send("<message id='x' type='" + tc.kind + "' from='" + tc.from + "' to='" + tc.to + "'><body>Hi</body></message>")
		el := s.readUntil("refusal", func(el *element.Element) bool { return el.Attr("id") == "x" })
		if el.Attr("type") != xmpp.TypeError || el.Attr("to") != tc.from || el.ChildText("jabber:component:accept", "body") != "Hi" {
			t.Errorf("%v: got %s, want an error with the body", tc, el)
		}
	}
}
