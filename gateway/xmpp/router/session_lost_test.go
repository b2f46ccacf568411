// SPDX-License-Identifier: Apache-2.0

package router

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
	"refdesk/gateway/format/xmpp"
)

// bodiesSoFar returns the unread messages that the client has been sent and that contain part.
func (s *staffClient) bodiesSoFar(part string) (out []string) {
	s.t.Helper()
	s.ask("", "get", "<query xmlns='jabber:iq:roster'/>")
	for _, el := range s.early {
		if body := xmpp.Body(el); strings.Contains(body, part) {
			out = append(out, body)
		}
	}
	s.early = nil
	return out
}

// appear signs in and sends presence, leaving all messages unread.
func (h *testDesk) appear(name, resource string, node int) *staffClient {
	h.t.Helper()
	c := h.connect(node)
	c.Login(h.client, name, password, resource)
	c.Send("<presence/>")
	return &staffClient{Client: c, t: h.t, name: name}
}

func TestLostSessionReportsLastMessage(t *testing.T) {
	stay := func(*testDesk, *staffClient) {}
	signOff := func(h *testDesk, s *staffClient) {
		s.Send("</stream:stream>")
		h.waitUntil(func(r desk.Reader) bool { return len(r.Sessions("ana")) == 0 })
	}

	for name, tc := range map[string]struct {
		end      func(*testDesk, *staffClient)
		resource string
		node     int
		want     int
	}{
		"connection lost": {(*testDesk).disconnect, "other", 1, 1},
		"loss unnoticed":  {stay, "pc", 1, 1},
		"signed off":      {signOff, "pc", 0, 0},
		"second device":   {stay, "phone", 1, 0},
	} {
		t.Run(name, func(t *testing.T) {
			h := newTestDesk(t, 2)
			ana, _ := h.claimedChat()
			ana.write(c1, "One moment.")
			ana.write(c1, "!note secret")
			ana.sync()
			tc.end(h, ana)

			again := h.appear("ana", tc.resource, tc.node)
			if tc.want > 0 {
				again.receive(c1, "The last message that Ida received is from you: \"One moment.\"")
			}
			if got := again.bodiesSoFar("interrupted"); len(got) > 0 {
				t.Errorf("got %q, want only %d notices", got, tc.want)
			}
		})
	}
}

// A client need not request its roster, and a roster item can change before it sends presence.
func TestLossIsReportedAfterEarlyRosterChange(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, _ := h.claimedChat()
	h.disconnect(ana)

	again := &staffClient{Client: h.connect(1), t: t, name: "ana"}
	again.Login(h.client, "ana", password, "other")
	m, err := h.routers[1].acquireMember(h.ctx, "ana")
	if err != nil {
		t.Fatal(err)
	}
	defer h.routers[1].releaseMember(m)
	m.await(h.ctx, m.refreshPermanent)

	again.Send("<presence/>")
	again.receive(c1, "interrupted")
}

func TestLossIsReportedOnce(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, _ := h.claimedChat()
	for range 2 {
		h.disconnect(ana)
		ana = h.appear("ana", "phone", 0)
		ana.receive(c1, "interrupted")
	}

	ana.Send("</stream:stream>")
	h.waitUntil(func(r desk.Reader) bool { return len(r.Sessions("ana")) == 0 })
	if got := h.appear("ana", "phone", 0).bodiesSoFar("interrupted"); len(got) > 0 {
		t.Errorf("got %q again, want nothing", got)
	}
}

func TestSleepingPhoneHasLostNothing(t *testing.T) {
	h := newTestDesk(t, 1)
	if err := errors.Join(
		h.Admin(&desk.RaiseLevel{Level: desk.Level}),
		h.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.XMPPPushSetting, Value: desk.SettingOn}}),
		h.Admin(&desk.SetSetting{Setting: desk.Setting{Name: desk.PushDomainsSetting, Value: "push.example"}}),
	); err != nil {
		t.Fatal(err)
	}

	ana, _ := h.claimedChat()
	reconnectAfter := func(states ...string) {
		for _, state := range states {
			ana.Send("<" + state + " xmlns='" + xmpp.NSCSI + "'/>")
		}
		ana.sync()
		h.disconnect(ana)
		ana = h.appear("ana", "pc", 0)
	}

	reconnectAfter("inactive") // an idle desktop client
	ana.receive(c1, "interrupted")

	session := h.routers[0].member("ana").allClients()[0].s.ID()
	h.do(desk.NodeActor("n0"), &desk.SetPushDevice{Session: session, Domain: "push.example", Sealed: []byte("x")})
	reconnectAfter("inactive")
	if got := ana.bodiesSoFar("interrupted"); len(got) > 0 {
		t.Errorf("got %q on waking, want nothing", got)
	}

	reconnectAfter("inactive", "active")
	ana.receive(c1, "interrupted")
}

func TestLossNoticedAfterReconnecting(t *testing.T) {
	h := newTestDesk(t, 2)
	ana, _ := h.claimedChat()
	if err := h.Advance(time.Second); err != nil {
		t.Fatal(err)
	}

	again := h.device("ana", "other", 1)
	again.write(c1, "Anything else?")
	again.sync()

	ana.Conn.Close()
	again.receive(c1, `The first message that Ida received from you is: "Anything else?"`)
}

func TestUncommittedAckPreventsRedelivery(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, patron := h.claimedChat()
	seq := h.say(patron, 1, "Only once").Seq
	ana.receive(c1, "Only once")

	// Acknowledge the message, and take the position out of the batch as a slow commit would.
	r := h.routers[0]
	r.Acked(r.member("ana").allClients()[0].s, []any{delivery{chat: 1, seq: seq}})
	r.positions.mu.Lock()
	clear(r.positions.pending)
	r.positions.mu.Unlock()

	if got := h.appear("ana", "phone", 0).bodiesSoFar("Only once"); len(got) > 0 {
		t.Errorf("got %q again, want nothing", got)
	}
}

func TestPatronIsNamedAfterDeskMessage(t *testing.T) {
	h := newTestDesk(t, 1)
	ana, patron := h.claimedChat()
	var got []string
	say := func(text string) {
		h.say(patron, 1, text)
		got = append(got, xmpp.Body(ana.receive(c1, text)))
	}

	say("first")
	say("second")
	ana.write(c1, "!help")
	ana.receive(c1, "Type to write to the patron")
	say("third")
	ana.write(c1, "!help")
	ana.write(c1, "Yes.")
	ana.sync()
	say("fourth")

	if want := []string{"Ida: first", "second", "Ida: third", "fourth"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
