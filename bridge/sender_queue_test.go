// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"strings"
	"testing"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/mail/mimeparse"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// manualSender returns a function that advances the clock and runs one pass of a sender.
func (r *rig) manualSender(capture bool) (pass func(time.Duration)) {
	r.cfg.Capture = capture
	r.newBridge()
	s := newSender(r.b, r.desk.BeginTerm().Number)
	r.t.Cleanup(func() { s.shutdown(r.t.Context()) })

	return func(d time.Duration) {
		r.desk.Advance(d)
		s.runOnce(r.t.Context())
	}
}

func (r *rig) assertDelivery(id uint64, want desk.MailState) {
	r.t.Helper()
	r.desk.Read(func(rd desk.Reader) error {
		m, err := rd.MailOut(id)
		if err == nil && m.Delivery() != want {
			r.t.Errorf("message %d: got %s, want %s", id, m.Delivery(), want)
		}
		return err
	})
}

func TestQueuedMailExpiresExceptReplies(t *testing.T) {
	const link, notice, ack, reply = 1, 2, 3, 4
	r := newRig(t)
	pass := r.manualSender(false)
	for _, deadline := range []desk.Time{desk.TimeOf(r.desk.Now().Add(time.Hour)), 0} {
		l := desk.SystemMail{To: "ben@staff.example", Subject: "Hello", Text: "Hello", Deadline: deadline}
		if err := r.b.Queue(t.Context(), l); err != nil {
			t.Fatal(err)
		}
	}
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	r.answer(ticket, "Yes.")
	pass(time.Second)

	r.desk.Before(func(c desk.Command) error {
		t.Errorf("got %s for mail that is waiting already, want no command", desk.CommandName(c))
		return nil
	})
	pass(time.Minute)
	r.desk.Before(nil)

	pass(time.Hour)
	r.assertDelivery(link, desk.OutExpired)
	r.assertDelivery(ack, desk.OutDeferred)
	pass(24 * time.Hour)
	r.assertDelivery(ack, desk.OutExpired)
	r.assertDelivery(notice, desk.OutDeferred)

	server := &scripted{}
	r.useTransport(server)
	pass(10 * 24 * time.Hour)
	r.assertDelivery(notice, desk.OutExpired)
	r.assertDelivery(reply, desk.OutSent)
	if got := len(server.all()); got != 1 {
		t.Errorf("got %d deliveries, want only the reply", got)
	}
	if got := len(r.desk.Entries(ticket)); got != 3 {
		t.Errorf("got %d entries, want 3: expiry adds none", got)
	}
}

func TestCapturedMailGoesOutOnlyIfResent(t *testing.T) {
	r := newRig(t)
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	n := r.answer(ticket, "Yes.")
	r.manualSender(true)(time.Second)

	pass := r.manualSender(false)
	server := &scripted{}
	r.useTransport(server)
	pass(time.Second)
	r.assertDelivery(r.entry(ticket, n).MailID, desk.OutCaptured)

	r.desk.Staff("ana", &desk.ResendEntry{Ticket: ticket, Entry: n})
	pass(time.Second)
	r.assertDelivery(r.entry(ticket, n).MailID, desk.OutSent)
	if got := len(server.all()); got != 1 {
		t.Errorf("got %d deliveries, want only the resent reply", got)
	}
	r.desk.Read(func(rd desk.Reader) error {
		if got := rd.MailFailures(0); got != 1 {
			t.Errorf("got %d failures, want only the captured acknowledgement", got)
		}
		return nil
	})
}

func TestQueuedMailUsesItsDepartmentsNewAccount(t *testing.T) {
	for _, plus := range []desk.MailTestOutcome{desk.MailTestYes, desk.MailTestNo} {
		r := newRig(t)
		r.cfg.FromName = strings.Repeat("Bücherei, ", 9) + "Nord"
		pass := r.manualSender(false)
		ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
		n := r.answer(ticket, "From: Monday.")
		pass(time.Second)

		for _, id := range []string{"digital", "reference"} {
			r.desk.Admin(&desk.SetMailAccount{Account: desk.MailAccount{
				ID:          id,
				Address:     id + "@library.test",
				Departments: []string{id},
				Server:      "127.0.0.1:9",
				SignIn:      desk.MailPassword,
			}})
			r.desk.Admin(&desk.SetMailTestResult{Result: desk.MailTestResult{Account: id, Plus: plus}})
		}
		r.readAccounts()
		server := r.script()
		pass(time.Second)

		stored, _ := r.parsed(ticket, n)
		sent := mail.Parse(t.Context(), strings.NewReader(string(server.all()[1].Body)))
		from := mimeparse.Address{Name: stored.FromAddress().Name, Addr: "reference@library.test"}
		if got := sent.FromAddress(); got != from {
			t.Errorf("From: got %v, want %v", got, from)
		}
		if sent.Text != stored.Text || sent.MessageID != stored.MessageID {
			t.Errorf("got %s %q, want %s %q", sent.MessageID, sent.Text, stored.MessageID, stored.Text)
		}

		want := ""
		if plus == desk.MailTestYes {
			want = mail.WithTag(from.Addr, r.keysOf(ticket).ReplyTag(ticket))
		}
		if got := sent.Header.Text("Reply-To"); got != want {
			t.Errorf("Reply-To: got %q, want %q", got, want)
		}
	}
}

func TestUndeliverableClearsWhenMailGoesThrough(t *testing.T) {
	for name, address := range map[string]string{"corrected": "alice@patron.test", "works again": "alcie@patron.test"} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			pass := r.manualSender(false)
			rejected := step{err: &smtpclient.Error{Kind: smtpclient.PermanentFailure, Why: "no such user", Hard: true}}
			r.useTransport(&scripted{steps: []step{rejected, rejected}})
			ticket := r.desk.Ask("Alice", "alcie@patron.test", "May I renew?")
			n := r.answer(ticket, "Yes.")
			assertUndeliverable := func(want string) {
				current := r.desk.Tickets()[0]
				r.desk.Read(func(rd desk.Reader) error {
					if got := strings.Join(rd.UndeliverableAddresses(current), " "); got != want {
						t.Errorf("got %q, want %q", got, want)
					}
					return nil
				})
			}
			pass(time.Second)

			r.desk.Staff("ana", &desk.SetTicketRequester{Ticket: ticket, Email: address})
			r.desk.Staff("ana", &desk.ResendEntry{Ticket: ticket, Entry: n})
			assertUndeliverable("alcie@patron.test")

			pass(time.Second)
			assertUndeliverable("")
		})
	}
}

func TestReplySurvivesAccountRemovalWithPostfix(t *testing.T) {
	r := newReal(t)
	account := r.cfg.Account.MailAccount
	account.ID = "help"
	account.Address = "desk@desk.test"
	account.SignIn = desk.MailPassword
	add := func() {
		if err := r.b.SetAccount(t.Context(), boss, account, desk.MailSecrets{Password: "deskpw"}); err != nil {
			t.Fatal(err)
		}
	}
	r.cfg.Account = LocalAccount{}
	r.cfg.Capture = false
	r.newBridge()
	r.run()

	add()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "May I renew?")
	r.waitForState(ticket, 2, desk.OutSent)
	r.waitForMail("alice", 1)

	r.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1m"}})
	n := r.answer(ticket, "Until May.")
	r.waitForState(ticket, n, desk.OutQueued)
	r.desk.Admin(&desk.RemoveMailAccount{ID: account.ID})
	r.readAccounts()
	r.desk.Advance(time.Minute)
	r.waitForState(ticket, n, desk.OutDeferred)

	add()
	r.waitForState(ticket, n, desk.OutSent)
	if m := r.waitForMail("alice", 2); !strings.Contains(m.Text, "Until May.") || m.FromAddress().Addr != account.Address {
		t.Errorf("got %q from %v, want the reply from %s", m.Text, m.From, account.Address)
	}
}
