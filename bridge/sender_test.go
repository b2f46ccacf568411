// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"refdesk/bridge/smtpclient"
	"refdesk/bridge/webhook/target"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/testenv"
)

func took(id string) step {
	return step{ask: true, took: true, r: smtpclient.Result{QueueID: id}}
}

func failing(k smtpclient.Kind, why string) step {
	return step{err: &smtpclient.Error{Kind: k, Why: why}}
}

func TestSentMail(t *testing.T) {
	r := newRig(t)
	s := r.script(took("4B3F"))
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.run()
	r.waitForState(ticket, 2, desk.OutSent)
	m := r.desk.Mails(ticket)[0]
	if got := s.all(); len(got) != 1 || !slices.Equal(got[0].To, []string{"alice@patron.test"}) || got[0].From != "help@desk.test" || !bytes.Equal(got[0].Body, m.Body) {
		t.Errorf("sent %+v", got)
	}
	if m.QueueID != "4B3F" || m.SentAt == 0 || m.LastError != "" {
		t.Errorf("the mail is %+v", m)
	}
}

func TestAnswersAreHeld(t *testing.T) {
	r := newRig(t)
	r.desk.Admin(&desk.SetSetting{Setting: desk.Setting{Name: "clock.mail_hold", Value: "1h"}})
	s := r.script()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	first := r.answer(ticket, "No.")
	second := r.answer(ticket, "Yes.")
	r.run()
	r.waitForState(ticket, first, desk.OutQueued)
	r.waitForState(ticket, second, desk.OutQueued)
	r.waitForState(ticket, 2, desk.OutSent)
	r.desk.Staff("ana", &desk.UndoReply{Ticket: ticket, Entry: first})
	r.desk.Advance(2 * time.Hour)
	r.waitForState(ticket, second, desk.OutSent)
	if got := s.all(); len(got) != 2 || r.entry(ticket, first).Mail != desk.OutUndone {
		t.Errorf("%d mails went out, want 2: what was taken back doesn't", len(got))
	}
}

// The kind of SMTP failure decides whether to retry the message, mark the address as failed or pause
// the account.
func TestDeliveryFailures(t *testing.T) {
	t.Run("later: it is tried again after a while", func(t *testing.T) {
		r := newRig(t)
		s := r.script(failing(smtpclient.TemporaryFailure, "450 greylisted"))
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		began := r.desk.Now()
		r.run()
		r.waitForState(ticket, 2, desk.OutDeferred)
		if m := r.desk.Mails(ticket)[0]; m.Tries != 1 || m.LastError != "450 greylisted" || m.NotBefore.Std().Before(began.Add(20*time.Second)) {
			t.Errorf("the mail is %+v", m)
		}

		r.desk.Advance(time.Minute)
		r.waitForState(ticket, 2, desk.OutSent)
		if s.calls() != 2 {
			t.Errorf("%d tries, want 2", s.calls())
		}
	})

	t.Run("later, for three days: staff are told", func(t *testing.T) {
		r := newRig(t)
		full := failing(smtpclient.TemporaryFailure, "450 full")
		r.script(full, full, full)
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		n := r.answer(ticket, "Yes.")
		r.run()
		r.waitForState(ticket, n, desk.OutDeferred)
		r.desk.Advance(73 * time.Hour)
		r.waitForState(ticket, 2, desk.OutFailed)
		r.waitForState(ticket, n, desk.OutFailed)
		assertEntry(t, r, ticket, "mail-failed", "450 full")
	})

	t.Run("never: staff are told, the address is noted", func(t *testing.T) {
		r := newRig(t)
		r.script(step{err: &smtpclient.Error{Kind: smtpclient.PermanentFailure, Why: "550 5.1.1 no such user", Hard: true}})
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		r.run()
		r.waitForState(ticket, 2, desk.OutFailed)
		assertEntry(t, r, ticket, "mail-failed", "no such user")
		if ticket := r.desk.Tickets()[0]; !slices.Contains(ticket.Failed, "alice@patron.test") {
			t.Errorf("failed addresses %q", ticket.Failed)
		}
	})

	t.Run("some refused: the others have it", func(t *testing.T) {
		r := newRig(t)
		r.script(took("q0"), step{
			ask:  true,
			took: true,
			r:    smtpclient.Result{QueueID: "q1", Refused: []smtpclient.Refusal{{Address: "bob@patron.test", Why: "550 unknown"}}},
		})

		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		r.run()
		r.waitForState(ticket, 2, desk.OutSent)
		n := r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Yes", Cc: []string{"bob@patron.test"}}).Entry
		r.waitForState(ticket, n, desk.OutSent)
		assertEntry(t, r, ticket, "mail-failed", "bob@patron.test")
	})

	t.Run("some busy: only they get it again", func(t *testing.T) {
		r := newRig(t)
		s := r.script(took("q0"), step{
			ask:  true,
			took: true,
			r:    smtpclient.Result{QueueID: "q1", Later: []smtpclient.Refusal{{Address: "bob@patron.test", Why: "450 busy"}}},
		})

		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		r.run()
		r.waitForState(ticket, 2, desk.OutSent)
		n := r.desk.Staff("ana", &desk.ReplyTicket{Ticket: ticket, Text: "Yes", Cc: []string{"bob@patron.test"}}).Entry
		r.waitForState(ticket, n, desk.OutDeferred)
		r.desk.Advance(time.Hour)
		r.waitForState(ticket, n, desk.OutSent)
		if got := s.all(); !slices.Equal(got[len(got)-1].To, []string{"bob@patron.test"}) {
			t.Errorf("the last one went to %q", got[len(got)-1].To)
		}
	})

	t.Run("the account: no mail is at fault, all go when it heals", func(t *testing.T) {
		r := newRig(t)
		s := r.script(slices.Repeat([]step{failing(smtpclient.AccountFailure, "connection refused")}, 100)...)
		one := r.desk.Ask("Alice", "alice@patron.test", "?")
		two := r.desk.Ask("Bob", "bob@patron.test", "?")
		r.run()
		r.waitForState(one, 2, desk.OutDeferred)
		if now := r.sendProblem(); now.reason != "connection refused" || now.permanent {
			t.Errorf("the trouble is %+v", now)
		}

		s.heal()
		r.desk.Advance(time.Minute)
		r.waitForState(one, 2, desk.OutSent)
		r.waitForState(two, 2, desk.OutSent)
		if m := r.desk.Mails(one)[0]; m.Tries != 0 || len(s.all()) != 2 {
			t.Errorf("%d tries, %d sent", m.Tries, len(s.all()))
		}
		if now := r.sendProblem(); now.reason != "" {
			t.Errorf("the trouble is %+v", now)
		}
	})

	t.Run("a wrong password: a long rest, unless a new one comes", func(t *testing.T) {
		r := newRig(t)
		refusal := step{err: &smtpclient.Error{Kind: smtpclient.AccountFailure, Why: "535 no", Lasting: true}}
		s := &scripted{steps: []step{refusal, refusal}} // the long pause follows the second
		r.useTransport(s)
		ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
		r.run()
		r.waitForState(ticket, 2, desk.OutDeferred)
		testenv.Eventually(t, "the password is refused again", func() bool { return s.calls() == 2 })
		r.desk.Advance(time.Minute)
		other := r.desk.Ask("Bob", "bob@patron.test", "?") // wakes the sender
		r.waitForState(other, 2, desk.OutQueued)
		if now := r.sendProblem(); !now.permanent || s.calls() != 2 {
			t.Errorf("the trouble is %+v after %d tries", now, s.calls())
		}

		r.cfg.Account.Password = "new"
		if err := r.b.Reconfigure(t.Context(), r.cfg.LocalConfig); err != nil {
			t.Fatal(err)
		}
		r.waitForState(ticket, 2, desk.OutSent)
	})

	t.Run("the desk's own address: nothing is sent round", func(t *testing.T) {
		r := newRig(t)
		s := r.script()
		ticket := r.desk.Ask("Alice", "reference@desk.test", "?")
		r.run()
		r.waitForState(ticket, 2, desk.OutFailed)
		if s.calls() != 0 {
			t.Errorf("%d mails went out", s.calls())
		}
	})
}

// assertEntry checks that a ticket has a system entry of the given kind that contains text.
func assertEntry(t *testing.T, r *rig, ticket uint64, what, text string) {
	t.Helper()
	for _, e := range r.desk.Entries(ticket) {
		if e.What == what && strings.Contains(e.Text, text) {
			return
		}
	}
	t.Errorf("no entry %q with %q", what, text)
}

// The leader dies before and after each commit of a send. The next leader always delivers the message,
// and resends identical bytes only if delivery was uncertain.
func TestLeaderDies(t *testing.T) {
	died := &desk.Error{Code: desk.Stopping}
	stored := func(name string) func(desk.Command) bool {
		return func(c desk.Command) bool { return desk.CommandName(c) == name }
	}

	for name, tc := range map[string]struct {
		at    func(desk.Command) bool
		after bool // the command was committed
		sent  int
		twice bool
	}{
		"before the bytes are fixed":    {stored("ComposeMail"), false, 1, false},
		"once the bytes are fixed":      {stored("ComposeMail"), true, 1, false},
		"before the claim":              {stored("ClaimMail"), false, 1, false},
		"once it is claimed":            {stored("ClaimMail"), true, 1, false},
		"before the dot is allowed":     {stored("MailDot"), false, 1, false},
		"once the dot is allowed":       {stored("MailDot"), true, 1, true},
		"before it is known to be sent": {stored("MailSent"), false, 2, true},
		"once it is known to be sent":   {stored("MailSent"), true, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			s := r.script()
			reached := make(chan struct{})
			dead := false

			hook := func(c desk.Command) error {
				dead = dead || tc.at(c)
				if !dead {
					return nil
				}

				select {
				case <-reached:
				default:
					close(reached)
				}
				return died
			}

			if tc.after {
				r.desk.After(hook)
			} else {
				r.desk.Before(hook)
			}

			ask := func() uint64 {
				return r.desk.Ask("Alice", "alice@patron.test", "?")
			}

			ticket := ask()
			end := r.run()
			<-reached
			r.desk.Before(func(desk.Command) error { return died }) // nothing more of this leader gets through
			end()
			r.desk.Before(nil)
			r.desk.After(nil)
			r.newBridge()
			r.b.testTransport = func() smtpclient.Transport { return s }
			r.run()
			r.waitForState(ticket, 2, desk.OutSent)
			got := s.all()
			if len(got) != tc.sent {
				t.Errorf("it went out %d times, want %d", len(got), tc.sent)
			}

			for _, m := range got {
				if !bytes.Equal(m.Body, got[0].Body) {
					t.Error("the second is not the same mail")
				}
			}

			m := r.desk.Mails(ticket)
			if len(m) != 1 || m[0].Resent != tc.twice {
				t.Errorf("%d mails, sent again: %v, want one and %v", len(m), m[0].Resent, tc.twice)
			}
			if tc.twice {
				assertEntry(t, r, ticket, "sent-again", "")
			}
		})
	}
}

// A deposed leader cannot send a message that it claimed in an earlier term.
func TestOldLeaderSendsNothing(t *testing.T) {
	r := newRig(t)
	s := r.script()
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.b.composePending(t.Context())
	m := r.desk.Mails(ticket)[0]

	lead(t, r, func(term desk.Term) {
		old := newSender(r.b, term.Number)
		defer old.shutdown(t.Context())
		if old.claim(t.Context(), m.ID, false) != desk.OutClaimed {
			t.Fatal("not claimed")
		}
		lead(t, r, func(desk.Term) {}) // another is elected
		old.send(t.Context(), routedMail{MailOut: m})
	})

	if n := len(s.all()); n != 0 {
		t.Errorf("the old leader sent %d mails", n)
	}

	r.run()
	r.waitForState(ticket, 2, desk.OutSent)
}

// lead runs f in a term of its own.
func lead(t *testing.T, r *rig, f func(term desk.Term)) {
	t.Helper()
	over := errors.New("over")
	err := r.desk.Lead(t.Context(), func(_ context.Context, term desk.Term) error {
		f(term)
		return over
	})
	if !errors.Is(err, over) {
		t.Fatal(err)
	}
}

// If the connection drops at the end of DATA and there is no mailbox to check, the message is resent.
func TestUnknownDeliveryOutcome(t *testing.T) {
	r := newRig(t)
	s := r.script(step{ask: true, took: true, err: &smtpclient.Error{Kind: smtpclient.OutcomeUnknown, Why: "EOF"}})
	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.run()
	r.waitForState(ticket, 2, desk.OutSent)
	if got := s.all(); len(got) != 2 || !bytes.Equal(got[0].Body, got[1].Body) || !r.desk.Mails(ticket)[0].Resent {
		t.Errorf("%d mails; want the same one twice, and the record says so", len(got))
	}
}

// If delivery is uncertain and the mailbox is not open yet, the sender polls at a bounded rate and
// resends only after sentSearchTimeout.
func TestUnsureWaitsForTheMailbox(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t)
		r.cfg.Account.Server, r.cfg.Account.IMAP = "127.0.0.1:1", "127.0.0.1:1" // neither is dialled
		r.newBridge()
		s := r.script(step{ask: true, took: true, err: &smtpclient.Error{Kind: smtpclient.OutcomeUnknown, Why: "EOF"}})
		r.desk.Ask("Alice", "alice@patron.test", "?")
		ctx, stop := context.WithCancel(t.Context())
		defer stop()

		const mostClaims = int(sentSearchTimeout/sendInterval) + 3 // one for each look, and those of the two sendings
		claims := 0
		r.desk.After(func(c desk.Command) error {
			switch c.(type) {
			case *desk.ClaimMail:
				claims++
				if claims > mostClaims {
					stop()
				}
			case *desk.MailSent:
				stop()
			}
			return nil
		})

		began := time.Now()
		lead(t, r, func(term desk.Term) { newSender(r.b, term.Number).run(ctx, term.Start) })
		if took := time.Since(began); took < sentSearchTimeout || len(s.all()) != 2 || claims > mostClaims {
			t.Errorf("sent %d times within %s, with %d claims; want twice, %s apart", len(s.all()), took, claims, sentSearchTimeout)
		}
	})
}

// Without a quorum, the MailSent command is retried but the message is not sent again.
func TestReportsAreRetried(t *testing.T) {
	r := newRig(t)
	s := r.script()
	refused := 0
	r.desk.Before(func(c desk.Command) error {
		if _, ok := c.(*desk.MailSent); ok && refused < 2 {
			refused++
			return &desk.Error{Code: desk.NoQuorum}
		}
		return nil
	})

	ticket := r.desk.Ask("Alice", "alice@patron.test", "?")
	r.run()
	r.waitForState(ticket, 2, desk.OutSent)
	if n := len(s.all()); n != 1 || refused != 2 {
		t.Errorf("sent %d times, the report refused %d times", n, refused)
	}
}

func TestBackoff(t *testing.T) {
	last := time.Duration(0)
	for n := range uint64(20) {
		d := backoff(n)
		if d < last*4/5 || d > 66*time.Minute {
			t.Errorf("after try %d: %v, after %v", n, d, last)
		}
		last = d
	}

	if accountBackoff(1, true) < 4*time.Minute || accountBackoff(1, false) > 3*time.Second || accountBackoff(99, false) > 67*time.Second {
		t.Error("the account rests as long as its fault is likely to")
	}
}

// The first authentication failure is retried soon, because a new password can take time to propagate.
// Later failures pause the account for longer.
func TestFirstRefusal(t *testing.T) {
	s := &sender{b: newRig(t).b}
	a := &sendAccount{mailAccount: s.b.accounts.forAddress("")}
	refusal := &smtpclient.Error{Kind: smtpclient.AccountFailure, Why: "535: no", Lasting: true}
	for n, limit := range []time.Duration{10 * time.Second, 10 * time.Minute, 10 * time.Minute} {
		s.failureReport(a, &desk.MailOut{QueuedAt: desk.TimeOf(s.b.cfg.Now())}, refusal, time.Time{})
		if left := time.Until(a.pausedUntil); left > limit || left < limit/20 {
			t.Errorf("after refusal %d the account rests for %s", n+1, left)
		}
	}

	a.changed.Store(1)
	if !a.available() {
		t.Error("a secret that was set since doesn't end the rest")
	}
}

func TestAlert(t *testing.T) {
	r := newRig(t)
	s := &scripted{steps: []step{{took: true}}}
	r.useTransport(s)
	r.b.SetAlerts([]target.Target{
		{Kind: target.Mail, Address: "desk@staff.example"}, {
			Kind:       target.Mail,
			Address:    "digital@staff.example",
			Department: "digital",
		},
	})

	r.b.alertUnclaimed(t.Context(), desk.Event{Kind: desk.AlertRaised, Chat: 57, Department: "reference", N: 60})
	got := s.all()
	if len(got) != 1 || got[0].To[0] != "desk@staff.example" || !strings.Contains(string(got[0].Body), "Chat 57 in Reference has waited for 1 minute") {
		t.Errorf("sent %q", got)
	}

	r.b.SetAlerts(nil)
	r.b.alertUnclaimed(t.Context(), desk.Event{Kind: desk.AlertRaised, Chat: 58, Department: "reference", N: 60})
	if len(s.all()) != 1 {
		t.Error("mailed to nobody")
	}
}

// Backup and node alerts go only to targets that are not limited to a department.
func TestAlertsOfTheDesk(t *testing.T) {
	r := newRig(t)
	s := &scripted{steps: []step{{took: true}, {took: true}}}
	r.useTransport(s)
	r.b.SetAlerts([]target.Target{
		{Kind: target.Mail, Address: "desk@staff.example"}, {
			Kind:       target.Mail,
			Address:    "digital@staff.example",
			Department: "digital",
		},
	})

	node := desk.NodeActor("n1")
	begun, err := r.desk.Do(t.Context(), desk.Request{Actor: node, Command: &desk.BeginBackup{Node: "n1"}})
	if err != nil {
		t.Fatal(err)
	}

	r.b.backupAlert(t.Context())
	if got := s.all(); len(got) != 0 {
		t.Errorf("told while all is well: %q", got)
	}
	if _, err := r.desk.Do(t.Context(), desk.Request{Actor: node, Command: &desk.ReportBackup{Begun: begun.At, Problem: "/backups is full"}}); err != nil {
		t.Fatal(err)
	}

	r.b.backupAlert(t.Context())
	got := s.all()
	if len(got) != 1 || got[0].To[0] != "desk@staff.example" || !strings.Contains(string(got[0].Body), "/backups is full") {
		t.Errorf("sent %q", got)
	}

	r.b.SendClusterAlert(t.Context(), "The desk can't confirm anything", "No majority.", false) // no mail could leave
	r.b.SendClusterAlert(t.Context(), "n2 doesn't answer", "Start it again.", true)
	if got := s.all(); len(got) != 2 || !strings.Contains(string(got[1].Body), "Start it again.") {
		t.Errorf("sent %q", got)
	}
}
