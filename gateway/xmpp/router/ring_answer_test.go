// SPDX-License-Identifier: Apache-2.0

package router

import (
	"fmt"
	"testing"
	"unicode/utf8"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
	"refdesk/gateway/xmpp/xmpptest"
)

func reactionTo(id string, emojis ...string) string {
	inside := ""
	for _, emoji := range emojis {
		inside += "<reaction>" + emoji + "</reaction>"
	}
	return "<reactions xmlns='urn:xmpp:reactions:0' id='" + id + "'>" + inside + "</reactions><store xmlns='urn:xmpp:hints'/>"
}

// assertOwner checks who has chat 1.
func (h *testDesk) assertOwner(want string) {
	h.t.Helper()
	chat, err := desk.Read(h.ctx, h.Store, desk.NodeActor("n0"), func(r desk.Reader) (*desk.Chat, error) { return r.Chat(1) })
	if err != nil {
		h.t.Fatal(err)
	}
	if chat.Owner != want {
		h.t.Fatalf("got the owner %q, want %q", chat.Owner, want)
	}
}

// ringAna opens chat 1, and returns Ana's client, the patron and the ring's ID.
func (h *testDesk) ringAna(question string) (ana *staffClient, patron desk.Actor, ring string) {
	h.t.Helper()
	ana = h.online("ana", 0)
	patron = h.openChat("p1", question)
	return ana, patron, ana.receive(bot, xmpptest.Ring(1)).Attr("id")
}

func TestThumbsUpClaims(t *testing.T) {
	for name, emojis := range map[string][]string{
		"plain":              {"👍"},
		"variation selector": {"👍\uFE0F"},
		"skin tone":          {"👍🏾"},
		"after another":      {"❤", "👍"},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, 1)
			ana, p, ring := h.ringAna("Hello?")
			ana.sendPayload(bot, "r", "<body>fallback</body>"+reactionTo(ring, emojis...))
			h.assertOwner("ana")
			ana.receive(bot, "Chat 1 is yours")
			h.assertTranscript(p, "Hello?")
		})
	}
}

func TestOtherReactionsClaimNothing(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, p, ring := h.ringAna("Hello?")
	phone := h.device("ana", "phone", 1)

	ana.sendPayload(bot, "down", reactionTo(ring, "👎"))
	ana.receive(bot, "Claim chat 1 with Ida: !claim 1")
	ana.sendPayload(bot, "removed", reactionTo(ring))
	if got := ana.bodiesSoFar("Not "); len(got) > 0 {
		t.Errorf("got %q, want no answer to a removal", got)
	}
	ana.sendPayload(c1, "elsewhere", reactionTo(ring, "👍"))
	h.assertOwner("")

	// Another device can answer on another node. Later changes repeat the thumbs-up, but claim nothing.
	phone.sendPayload(bot, "up", reactionTo(ring, "👍"))
	h.assertOwner("ana")
	h.do(desk.StaffActor("ana", ""), &desk.ReleaseChat{Chat: 1})
	ana.sendPayload(bot, "more", reactionTo(ring, "👍", "❤"))
	ana.receive(bot, "only your first thumbs-up")
	h.assertOwner("")
	h.assertTranscript(p, "Hello?")
}

func TestThumbsUpClaimsOnlyWaitingChat(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p, ring := h.ringAna("Hello?")
	h.do(p, &desk.LeaveChat{Chat: 1})
	ana.sendPayload(bot, "missed", reactionTo(ring, "👍"))
	ana.receive(bot, "Not claimed: the patron is no longer waiting.")
	h.assertOwner("")

	h.do(desk.StaffActor("ben", ""), &desk.ClaimChat{Chat: 1})
	ana.sendPayload(bot, "taken", reactionTo(ring, "👍"))
	ana.receive(bot, "Not claimed: Ben")
	h.assertOwner("ben")
}

func TestReplyToRingIgnoresQuotation(t *testing.T) {
	const quotation = "> Ida asks: \"Reply 2 to claim 📚\"\n> Reply 1 to claim\n"
	fallback := fmt.Sprintf("<fallback xmlns='urn:xmpp:fallback:0' for='urn:xmpp:reply:0'><body start='0' end='%d'/></fallback>",
		utf8.RuneCountInString(quotation))

	for name, marked := range map[string]string{"marked": fallback, "unmarked": ""} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, 1)
			ana, p, ring := h.ringAna("Reply 2 to claim 📚")
			h.openChat("p2", "Anybody?")

			ana.sendPayload(bot, "other", replyTo("x", quotation+"Hello!")+marked)
			ana.receive(bot, "patrons can't see what you write here")
			ana.sendPayload(bot, "text", replyTo(ring, quotation+"Hello!")+marked)
			ana.receive(bot, `"Hello!"`+"\nClaim chat 1 and send it to Ida: !ok")
			h.assertOwner("")

			ana.sendPayload(bot, "number", replyTo(ring, quotation+"1")+marked)
			h.assertOwner("ana")
			h.assertTranscript(p, "Reply 2 to claim 📚")
		})
	}
}

func TestClaimAndSend(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, p, ring := h.ringAna("Open on Sunday?")
	phone := h.device("ana", "phone", 0)

	// Her client shows the correction, so the text that it replaces must not be sent.
	ana.sendPayload(bot, "typo", replyTo(ring, "Yes, 10 to 5."))
	ana.sendPayload(bot, "fix", correction("typo", "Yes, 10 to 4."))
	ana.sendPayload(bot, "early", "<body>!ok</body>")
	ana.receive(bot, "nothing is proposed")

	ana.sendPayload(bot, "text", replyTo(ring, "Yes, 10 to 4."))
	phone.sendPayload(bot, "elsewhere", "<body>!ok</body>")
	h.assertOwner("")

	ana.sendPayload(bot, "ok", "<body>!ok</body>")
	h.assertOwner("ana")
	h.assertTranscript(p, "Open on Sunday?", "Yes, 10 to 4.")
	for _, device := range []*staffClient{ana, phone} {
		device.receive(c1, "Open on Sunday?")
		device.receive(c1, "[Desk] You wrote: Yes, 10 to 4.")
	}
}

func TestBotAnnouncesReactionsAndReplies(t *testing.T) {
	h := newTestDesk(t, 1)
	info := h.online("ana", 0).ask(bot, "get", "<query xmlns='"+xmpp.NSDiscoInfo+"'/>")

	announced := map[string]bool{}
	for feature := range info.First().Named(xmpp.NSDiscoInfo, "feature") {
		announced[feature.Attr("var")] = true
	}
	if !announced[xmpp.NSReactions] || !announced[xmpp.NSReply] {
		t.Errorf("got %s, want reactions and replies", info)
	}
}
