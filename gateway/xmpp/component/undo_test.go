// SPDX-License-Identifier: Apache-2.0

package component_test

import (
	"testing"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

// A library's own server gives all of an account's devices one session, and shows each answer on all of them.
func TestUndoKeepsDevicesApartOnProsody(t *testing.T) {
	t.Parallel()
	lib := xmpptest.StartProsody(t, []string{"ben"}, xmpptest.Documented(t, "lua", 0), "")
	h := startLinked(t, lib)
	h.disableSlots("ben")
	pc := startPhone(t, lib, "pc")
	pc.Send("<presence type='subscribed' to='" + bot + "'/>")
	h.awaitAvailability("ben", desk.Available)
	tablet := startPhone(t, lib, "tablet")

	h.do(desk.PatronActor("ida"), &desk.OpenChat{ID: "ida", Department: "reference", Question: "How do I renew?", Node: "n0", Name: "Ida"})
	pc.read("How do I renew?")
	pc.Send(xmpptest.Message(bot, xmpp.NewID(), "1"))
	pc.read("Chat 1 is yours")

	pc.Send(xmpptest.Message(c1, xmpp.NewID(), "Upstairs."))
	h.awaitPatronMessage("Upstairs.")
	tablet.Send(xmpptest.Message(c1, xmpp.NewID(), "!undo"))
	tablet.read("on the same device")

	pc.Send(xmpptest.Message(c1, xmpp.NewID(), "The letter is on its way."))
	pc.Send(xmpptest.Message(c1, "undo", "!undo"))
	pc.read(`Removed from the chat with Ida, who may have seen it: "The letter is on its way."`)

	pc.Send(xmpptest.Message(c1, xmpp.NewID(), "On the left."))
	pc.Send(xmpptest.Message(c1, "undo", "!undo"))
	pc.read("arrived twice")
	h.awaitPatronMessage("Upstairs.")
	h.awaitPatronMessage("On the left.")
}
