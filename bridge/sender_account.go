// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
)

// The bounds of an account's connections.
const (
	// mostConnections is how many mails an account sends at once. One after the other is the rule: only a mail that a server thinks
	// about for long lets others by. Microsoft 365 allows three.
	mostConnections = 3
	longAnswer      = 5 * time.Second // from then on others leave over another connection
	lastWord        = time.Second     // for what is known when the term ends
)

// account is a mail account as the sender of one term uses it. Only the sender's goroutine does.
type account struct {
	*mailAccount
	idle []outbox.Transport
	busy int

	failures    int // in a row
	refusals    int // of them, those that last, such as a wrong password
	pausedUntil time.Time
	lasting     bool
	before      time.Time // when the secret that was refused had been set
}

// savesSent reports whether the desk puts copies of what it sends from an address into the mailbox, because the provider makes none.
func (b *Bridge) savesSent(from string) bool {
	return b.accounts.from(from).found.Copies == desk.MailFactNo
}

// connection makes a connection to the server by which an account sends.
func (a *mailAccount) connection() outbox.Transport {
	switch b := a.of.b; {
	case b.testTransport != nil:
		return b.testTransport()
	case a.Server == "" && b.cfg.Capture:
		return outbox.Capture{}
	}
	return a.way.Connection()
}

// account returns the account that an e-mail leaves by.
func (s *sender) account(m *desk.MailOut) *account {
	by := s.b.accounts.from(m.From)
	a := s.accounts[by]
	if a == nil {
		a = &account{mailAccount: by}
		s.accounts[by] = a
	}
	return a
}

// takes reports whether the account can send one more e-mail now. A new password or sign-in ends a pause at once.
func (a *account) takes() bool {
	repaired := a.lasting && a.changedAt().After(a.before)
	paused := time.Now().Before(a.pausedUntil) && !repaired
	if paused || !a.canSend() {
		return false
	}
	a.pausedUntil = time.Time{}
	return a.busy < mostConnections
}

// rest stops an account for a while. What stopped it happened with a secret of the given time.
func (a *account) rest(d time.Duration, lasting bool, why string, secret time.Time) {
	a.pausedUntil, a.lasting, a.before = time.Now().Add(d), lasting, secret
	a.note(why, lasting)
}

// works notes that an account sends.
func (a *account) works() {
	a.failures, a.refusals = 0, 0
	a.note("", false)
}

// background runs something about a mail that may take long, and then, in the sender's goroutine, the function that it returns.
func (s *sender) background(id uint64, f func() func(context.Context)) {
	s.away[id] = true
	go func() {
		then := f()
		s.back <- func(ctx context.Context) {
			delete(s.away, id)
			then(ctx)
		}
	}()
}

// send sends a claimed mail. When its server takes long to answer, it goes on in the background.
func (s *sender) send(ctx context.Context, m *desk.MailOut) {
	a := s.account(m)
	if report := s.holdBack(a, m); report != nil {
		s.report(ctx, m.ID, report)
		return
	}
	m.From = cmp.Or(a.way.Config.From, m.From) // the accounts may have changed during this pass

	body, err := s.b.body(ctx, m)
	if err != nil {
		s.report(ctx, m.ID, &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.later(m), Why: "the mail can't be read: " + err.Error(), Free: true})
		return
	}
	to, own := s.b.withoutOwn(ctx, m.To)
	if len(to) == 0 {
		s.report(ctx, m.ID, &desk.MailFailed{ID: m.ID, Term: s.term, Why: own[0].Why, Hard: true})
		return
	}
	line, secret := a.line(), a.changedAt()
	out := s.b.envelope(a.mailAccount, m)
	out.To, out.Body = to, body
	s.background(m.ID, func() func(context.Context) {
		result, err := line.Send(ctx, out, outbox.Hooks{
			BeforeData: func(ctx context.Context) error { return s.checkClaim(ctx, m.ID) },
			BeforeDot: func(ctx context.Context) error {
				_, err := s.b.propose(ctx, &desk.MailDot{ID: m.ID, Term: s.term})
				return err
			},
		})
		return func(ctx context.Context) {
			a.busy--
			a.idle = append(a.idle, line)
			result.Refused = append(result.Refused, own...)
			s.settle(ctx, a, m, result, err, secret)
			if err == nil {
				s.saveSent(ctx, m)
				s.b.learnSender(ctx, a.mailAccount, m.From)
			}
		}
	})
	s.await(ctx, m.ID)
}

// line takes a connection that is idle, or a new one.
func (a *account) line() outbox.Transport {
	a.busy++
	if last := len(a.idle) - 1; last >= 0 {
		line := a.idle[last]
		a.idle = slices.Delete(a.idle, last, last+1)
		return line
	}
	return a.connection()
}

// await waits a while for what became of a mail.
func (s *sender) await(ctx context.Context, id uint64) {
	long := time.After(longAnswer)
	for s.away[id] {
		select {
		case then := <-s.back:
			then(ctx)
		case <-long:
			return
		case <-ctx.Done():
			return
		}
	}
}

// envelope says whom a mail is from. Where the desk receives bounces itself, the address tells which mail one is about; a server
// that refuses it gets the plain address.
func (b *Bridge) envelope(a *mailAccount, m *desk.MailOut) outbox.Mail {
	switch only := a.way.Config.EnvelopeFrom; {
	case only != "":
		return outbox.Mail{From: only}
	case b.cfg.Listen != nil:
		return outbox.Mail{From: b.keys.BounceAddress(m.ID, b.cfg.Domain), Plain: m.From}
	}
	return outbox.Mail{From: m.From}
}

// learnSender keeps it if a server takes no other envelope sender than the plain address: a new process needn't try again.
func (b *Bridge) learnSender(ctx context.Context, a *mailAccount, from string) {
	if a.way.Plain.Load() && !a.plain.Load() {
		b.learn(ctx, from, func(v *desk.MailObservations) { v.PlainSender = true })
	}
}

// settle reports what became of a mail that was sent with a secret of the given time.
func (s *sender) settle(ctx context.Context, a *account, m *desk.MailOut, result outbox.Result, err error, secret time.Time) {
	var failed *outbox.Error
	switch {
	case err == nil:
		a.works()
		s.report(ctx, m.ID, s.sent(m, result))
	case s.over || ctx.Err() != nil: // it has ended the conversation; the next leader sees to the mail
	case errors.As(err, &failed):
		s.report(ctx, m.ID, s.failed(a, m, failed, secret))
	case errors.Is(err, &desk.Error{Code: desk.Conflict}):
		s.b.cfg.Log.Info("a mail was taken from this node while it was being sent", "mail", m.ID)
	default:
		// The log couldn't be reached: before the dot nothing has gone, and the claim is still this term's.
		s.b.warn(ctx, "send a mail", err, "mail", m.ID)
		a.rest(pause(0, false), false, err.Error(), secret)
	}
}

// end closes all connections. Mails that are on their way are not waited for: the end of the term has ended their conversations.
// What is known of them by now is still reported, so that the next leader needn't look for them.
func (s *sender) end(ctx context.Context) {
	last, stop := context.WithTimeout(context.WithoutCancel(ctx), lastWord)
	defer stop()
	s.over = true
	for len(s.away) > 0 {
		then := <-s.back
		then(last)
	}
	for _, a := range s.accounts {
		for _, line := range a.idle {
			_ = line.Close() // what it says changes nothing any more
		}
	}
}
