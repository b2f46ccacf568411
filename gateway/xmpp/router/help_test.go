// SPDX-License-Identifier: Apache-2.0

package router

import (
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

// TestHelpCallRingsUntilAnswered has the one contact not answer, and a colleague on duty
// come instead.
func TestHelpCallRingsUntilAnswered(t *testing.T) {
	h := newTestDesk(t, 2)
	h.contact("lena")
	ana, patron := h.claimedChat()
	lena := h.online("lena", 1)
	ben := h.online("ben", 1)
	ana.write(c1, "!urgent talks of harming herself")
	ana.receive(c1, "The desk is calling Lena to chat 1.")
	lena.receive(bot, `URGENT in chat 1: Ana needs your help. Ida, Reference: "talks of harming herself".`)
	h.awaitHelpReceipt(lena, "lena")
	h.advance(5 * time.Second)
	ana.receive(c1, "Chat 1: the call has reached Lena (XMPP client).")

	h.advance(25 * time.Second)
	ana.receive(c1, "Nobody has answered your call")
	first := ben.receive(bot, "URGENT in chat 1: Ana needs your help. Nobody has answered yet.\nReply 1 to answer")
	dora := h.signIn("dora", 0) // who comes on duty meanwhile is called, too
	dora.Send("<presence/>")
	dora.receive(bot, "URGENT in chat 1: Ana needs your help.")
	h.advance(30 * time.Second)
	again := ben.receive(bot, "URGENT in chat 1: Ana needs your help.")
	if first.Attr("id") == again.Attr("id") {
		t.Error("the call is repeated under the same id")
	}

	ben.write(bot, "1")
	ben.receive(c1, "Hello?")
	ana.receive(c1, "Ben has answered your call for help in chat 1")
	for _, other := range []*staffClient{lena, dora} {
		if el := other.receive(bot, "Ben has answered the call for help in chat 1."); el.Child(xmpp.NSCorrect, "replace") == nil {
			t.Errorf("%s still reads that help is needed: %s", other.name, el)
		}
	}
	h.say(patron, 1, "Is somebody there?")
	ben.receive(c1, "Is somebody there?")
	h.assertTranscript(patron, "Hello?", "Is somebody there?")
}

// TestHelpAnswerIsDeliveredOffline lets Ana lose her connection before Lena answers.
func TestHelpAnswerIsDeliveredOffline(t *testing.T) {
	h := newTestDesk(t, 1)
	h.contact("lena")
	ana, _ := h.claimedChat()
	ana.write(c1, "!urgent")
	ana.receive(c1, "Nobody is available to help in chat 1")
	h.disconnect(ana)
	lena := h.signIn("lena", 0)
	lena.Send("<presence/>")
	lena.receive(bot, "URGENT in chat 1: Ana needs your help.")
	lena.write(bot, "respond")
	lena.receive(bot, "You can read chat 1 now")
	ana = h.signIn("ana", 0)
	ana.Send("<presence/>")
	ana.receive(c1, "Lena has answered your call for help in chat 1")
}

// contact makes an account the contact for urgent chats.
func (h *testDesk) contact(account string) {
	h.t.Helper()
	if err := h.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.UrgentContactsSetting, Value: account}}); err != nil {
		h.t.Fatal(err)
	}
}

func (h *testDesk) advance(d time.Duration) {
	h.t.Helper()
	if err := h.Advance(d); err != nil {
		h.t.Fatal(err)
	}
}

// awaitHelpReceipt waits until the desk knows that a client has the call for help in chat 1.
func (h *testDesk) awaitHelpReceipt(s *staffClient, account string) {
	h.t.Helper()
	for range 5000 {
		s.sync()
		var c desk.HelpCall
		err := h.View(h.ctx, desk.NodeActor("n0"), func(r desk.Reader) (err error) {
			c, err = r.HelpCall(1)
			return err
		})
		if err != nil {
			h.t.Fatal(err)
		}

		for _, x := range c.Reached {
			if x.Staff == account {
				return
			}
		}
	}

	h.t.Fatal("the desk never learns that the call has come")
}
