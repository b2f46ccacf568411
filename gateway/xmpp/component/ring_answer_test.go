// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestRingAnswersOverTheLink(t *testing.T) {
	t.Parallel()
	s := newFakeServer(t)
	h := startLinked(t, &xmpptest.Library{Component: s.l.Addr().String()})
	h.disableSlots("ana")
	s.accept()
	s.sendPresence(ana+"/pc", "")
	s.sendPresence(ana+"/phone", "")
	h.awaitAvailability("ana", desk.Available)

	write := func(device, id, inside string) {
		s.send("<message type='chat' from='" + ana + "/" + device + "' to='" + bot + "' id='" + id + "'>" + inside + "</message>")
	}
	ring := func(patron string, chat int) string {
		h.do(desk.PatronActor(patron), &desk.OpenChat{ID: patron, Department: "reference", Question: "Hello?", Node: "n0"})
		return s.expectMessage(ana, xmpptest.Ring(chat)).Attr("id")
	}

	write("phone", "text", "<body>Good morning!</body><reply xmlns='urn:xmpp:reply:0' id='"+ring("ida", 1)+"'/>")
	s.expectMessage(ana, "Claim chat 1 and send it to the patron: !ok")
	write("pc", "elsewhere", "<body>!ok</body>")
	s.expectMessage(ana, "nothing is proposed")
	write("phone", "ok", "<body>!ok</body>")
	s.expectMessage(ana, "You wrote: Good morning!")
	h.awaitPatronMessage("Good morning!")

	write("pc", "up", "<reactions xmlns='urn:xmpp:reactions:0' id='"+ring("leo", 2)+"'><reaction>👍</reaction></reactions>")
	s.expectMessage(ana, "Chat 2 is yours")
}
