// SPDX-License-Identifier: Apache-2.0

package router

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/xmpp/xmpptest"
)

func TestRingIDNamesItsChat(t *testing.T) {
	h := newTestDesk(t, 2)
	ana := h.online("ana", 0)
	h.openChat("p1", "Hello?")
	first := ana.receive(bot, xmpptest.Ring(1))

	phone := h.signIn("ana", 1)
	phone.Send("<presence/>")
	repeated := phone.receive(bot, xmpptest.Ring(1))

	h.do(desk.StaffActor("ben", ""), &desk.ClaimChat{Chat: 1})
	corrected := ana.receive(bot, "has been answered")

	for id, want := range map[string]uint64{
		first.Attr("id"): 1, repeated.Attr("id"): 1, corrected.Attr("id"): 1,
		"ring-e17": 0, "ring-234567234567": 0, "rings-17": 0, "call-17-answered": 0, "17-e2": 0, "": 0,
	} {
		if got := rungChat(id); got != want {
			t.Errorf("rungChat(%q) = %d, want %d", id, got, want)
		}
	}
}
