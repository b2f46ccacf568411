// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"net"
	"strings"
	"testing"

	"refdesk/bridge/mailtest"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

// Mail is delivered through a Postfix that restricts users to their own sender address, which it
// enforces at RCPT.
func TestStrictPostfix(t *testing.T) {
	t.Run("the desk owns its address: that one is used", func(t *testing.T) {
		r := newReal(t, mailtest.Owners("{ help@desk.test = desk }"))
		l, err := net.Listen("tcp", "127.0.0.1:0") // so that envelopes name the bounce address
		if err != nil {
			t.Fatal(err)
		}

		r.cfg.Listen = l
		r.newBridge()
		r.run()
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		m := r.waitForMail("alice", 1)
		if path := m.Header.Raw("Return-Path"); !strings.Contains(path, "<help@desk.test>") {
			t.Errorf("the envelope's sender is %s", path)
		}

		r.waitForState(ticket, 2, desk.OutSent)
		if m := r.desk.Mails(ticket)[0]; m.Tries != 0 || len(r.desk.Tickets()[0].Failed) != 0 {
			t.Errorf("the mail is %+v", m)
		}
	})
	t.Run("it owns another: mails wait, and go with that one", func(t *testing.T) {
		r := newReal(t, mailtest.Owners("{ help@desk.test = somebody }", "{ desk@desk.test = desk }"))
		r.run()
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		r.waitForState(ticket, 2, desk.OutDeferred)
		if now := r.sendProblem(); !now.permanent || !strings.Contains(now.reason, "not owned by user") || len(r.desk.Tickets()[0].Failed) != 0 {
			t.Errorf("the trouble is %+v, failed %q", now, r.desk.Tickets()[0].Failed)
		}

		r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{
			Account:  desk.ConfiguredMail,
			Sent:     true,
			Envelope: "desk@desk.test",
		}})

		r.waitForState(ticket, 2, desk.OutSent)
		r.waitForMail("alice", 1)
	})
}

// If the provider keeps no sent copies, the desk appends ticket mail to Sent. It omits notices, which
// can contain private links.
func TestCopiesInSent(t *testing.T) {
	r := newReal(t)
	_, err := r.desk.Do(t.Context(), desk.Request{Actor: desk.NodeActor("n0"), Command: &desk.SetMailTestResult{Result: desk.MailTestResult{
		Account: desk.ConfiguredMail, Sent: true, Arrived: true, Copies: desk.MailTestNo,
	}}})
	if err != nil {
		t.Fatal(err)
	}

	r.startBridge()
	if err := r.b.Queue(t.Context(), desk.SystemMail{To: "bob@patron.test", Subject: "Your place at the desk", Text: "https://desk.test/invite/secret"}); err != nil {
		t.Fatal(err)
	}

	r.waitForMail("bob", 1)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.waitForState(ticket, 2, desk.OutSent)
	testenv.Eventually(t, "a copy is kept", func() bool { return len(r.box.Mails("desk", "Sent")) > 0 })
	_, body := r.parsed(ticket, 2)
	if got := r.box.Mails("desk", "Sent"); len(got) != 1 || strings.ReplaceAll(got[0], "\r\n", "\n") != strings.ReplaceAll(string(body), "\r\n", "\n") {
		t.Errorf("the copies are %q", got)
	}
}

func TestPostfixRequiresQualifiedHello(t *testing.T) {
	for _, domain := range []string{"desk.test", "localhost"} {
		t.Run(domain, func(t *testing.T) {
			r := newReal(t, "smtpd_delay_reject = no", "smtpd_helo_restrictions = reject_non_fqdn_helo_hostname")
			r.cfg.Domain = domain
			r.cfg.Account.Address = "help@desk.test"
			r.newBridge()

			if err := r.b.Send(t.Context(), desk.SystemMail{To: "bob@patron.test", Subject: "Hello", Text: "Hello"}); err != nil {
				t.Errorf("got %v, want the email to be accepted", err)
			}
		})
	}
}
