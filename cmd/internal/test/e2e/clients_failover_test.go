// SPDX-License-Identifier: Apache-2.0

package e2e

import (
	"errors"
	"os"
	"strings"
	"testing"

	"refdesk/cluster/lib/testenv"
	"refdesk/gateway/xmpp/xmpptest"
)

// After its node is killed, an XMPP client reconnects to a node that the demo suggests and is told
// which message the patron last received.
func TestLostSessionOnAnotherNode(t *testing.T) {
	testenv.Integration(t)
	slixmpp := client{
		name:  "slixmpp",
		start: func(t testing.TB, l xmpptest.Login) xmpptest.Staff { return xmpptest.StartSlixmpp(t, l) },
	}

	s := startFailoverShift(t, slixmpp)
	s.Kill(2)
	s.Until("the demo says where to reconnect", func() error {
		_, advice, _ := strings.Cut(s.Log.Tail(), "Reconnect to:")
		if !strings.Contains(advice, s.Nodes[1].XMPP) {
			return errors.New(s.Log.Tail())
		}
		return nil
	})

	s.patronSends("Any luck?") // succeeds once there is a leader
	s.WaitReady(1)
	s.staff = slixmpp.start(t, s.runningDemo.Login("ana", 1))
	s.reads(s.chat, "received is from you: \"One moment.\"")
}

// TestGajimFailover loses a reply on its way to a node that then dies. make e2e-desktop runs it.
func TestGajimFailover(t *testing.T) {
	testenv.Integration(t)
	gajim := desktopClients[0]
	if !gajim.wanted(os.Getenv("REFDESK_CLIENTS")) {
		t.Skip("REFDESK_CLIENTS does not name Gajim")
	}

	s := startFailoverShift(t, gajim)
	s.relay.lose()
	s.typeLost()
	s.Kill(2)
	s.relay.to.Store(&s.Nodes[1].XMPP)
	s.relay.hangUp()
	s.reads(s.chat, "received is from you: \"One moment.\"")

	s.patronSends("Any luck?")
	s.reads(s.chat, "Ida of Gajim: Any luck?")
}

// startFailoverShift has ana answer a chat from the last of three nodes.
func startFailoverShift(t *testing.T, c client) *shift {
	t.Helper()
	r := start(t, 3, "--set", "clocks.operator_grace=10m", "--set", "clocks.operator_rering=10m", "--set", "clocks.patron_gone=10m")
	r.WaitReady(2)
	s := &shift{runningDemo: r, client: c, login: r.Login("ana", 2), bot: "desk@" + r.ChatDomain}
	s.relay = newRelay(t, s.login.Addr)
	s.login.Addr = s.relay.Addr().String()

	s.signIn()
	s.reads(s.bot, "!help")
	s.beRung()
	s.claim()
	s.patronSends("It is due today.")
	s.reads(s.chat, "Ida of "+c.name+": It is due today.")
	s.staff.Say(s.chat, "urgent she is in danger")
	s.reads(s.chat, "Not sent")
	s.staffSends("One moment.")
	return s
}
