// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"net"
	"net/netip"
	"strings"
	"testing"
	"time"

	"refdesk/cluster/desk"
)

func TestSourceQuota(t *testing.T) {
	for name, tc := range map[string]struct{ first, second, want string }{
		"same network":    {"198.51.100.7", "198.51.100.8", "451 4.7.1"},
		"another network": {"198.51.100.7", "192.0.2.1", "250"},
		"private relay":   {"10.1.2.3", "10.1.2.3", "250"},
		"the domain's MX": {"203.0.113.1", "203.0.113.1", "250"},
	} {
		t.Run(name, func(t *testing.T) {
			const mailFrom = "MAIL FROM:<alice@patron.test>"
			r := newRig(t)
			r.inbox.cfg.DNS = zone{"MX desk.test": {"mx.desk.test."}, "A mx.desk.test": {"203.0.113.1"}}
			quotas := newSourceQuotas()
			connectAs := func(peer string) *client {
				l := NewListener(r.inbox, false)
				l.quotas = quotas
				l.peer = func(net.Addr) netip.Addr { return netip.MustParseAddr(peer) }
				addr, _ := r.serving(l)
				k := dialTest(t, addr)
				k.say("EHLO mx.patron.test", "250")
				return k
			}

			k := connectAs(tc.first)
			for range sourceBurst - 2 {
				k.say(mailFrom, "250")
				k.say("RSET", "250")
			}

			// A large email costs the last two tokens, even if it is rejected.
			k.say(mailFrom, "250")
			k.say("RCPT TO:<help@desk.test>", "250")
			k.mail(strings.Repeat(strings.Repeat("x", 1023)+"\n", bytesPerToken/1024) + "\r\n")
			k.expect("554")

			k = connectAs(tc.second)
			k.say(mailFrom, tc.want)
			k.say("RSET", "250")
			r.desk.Advance(sourceInterval)
			k.say(mailFrom, "250")
		})
	}
}

func TestExhaustedAcknowledgementBudget(t *testing.T) {
	r := newRig(t)
	assertLimited := func(want bool) {
		t.Helper()
		r.desk.Read(func(rd desk.Reader) error {
			if got := rd.AutomaticMailLimited(desk.TimeOf(r.desk.Now())); got != want {
				t.Errorf("AutomaticMailLimited: got %t, want %t", got, want)
			}
			return nil
		})
	}

	for _, m := range questions("forged", 200) {
		assertLimited(false)
		if _, err := r.inbox.Receive(t.Context(), Envelope{Mailbox: "smtp"}, strings.NewReader(m)); err != nil {
			t.Fatal(err)
		}
	}
	assertLimited(true)

	ticket := r.desk.Ask("Bob", "bob@patron.test", "When do you open?")
	if got := len(r.desk.Entries(ticket)); got != 2 {
		t.Errorf("web form: got %d entries, want the question and its acknowledgement", got)
	}

	r.desk.Advance(time.Hour + time.Minute)
	assertLimited(false)
}
