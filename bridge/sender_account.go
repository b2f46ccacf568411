// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// Limits for an account's SMTP connections.
const (
	// maxConnections matches Microsoft 365's limit. Messages are normally sent sequentially, and
	// more connections are opened only while the server is slow to respond.
	maxConnections  = 3
	slowResponse    = 5 * time.Second // after this, other messages use another connection
	shutdownTimeout = time.Second     // for committing results when the term ends
)

// sendAccount is an account's connection pool and backoff state. Only the sender's goroutine uses
// it.
type sendAccount struct {
	*mailAccount
	idle []smtpclient.Transport
	busy int

	failures         int // consecutive failures
	refusals         int // how many of them were permanent, such as a wrong password
	pausedUntil      time.Time
	permanent        bool
	failedSecretTime time.Time // timestamp of the credentials that failed
}

// savesSent reports whether the desk must save sent messages itself, because the provider does not.
func (b *Bridge) savesSent(from string) bool {
	a := b.accounts.forAddress(from)
	return a.testResult.Copies == desk.MailTestNo || a.Relay != ""
}

// connection returns a new transport for the account.
func (a *mailAccount) connection() smtpclient.Transport {
	switch b := a.owner.b; {
	case b.testTransport != nil:
		return b.testTransport()
	case a.Server == "" && b.cfg.Capture:
		return smtpclient.Capture{}
	}
	return a.route.Connection()
}

// account returns the account that sends m.
func (s *sender) account(m routedMail) *sendAccount {
	by := s.b.senderOf(m)
	a := s.accounts[by]
	if a == nil {
		a = &sendAccount{mailAccount: by}
		s.accounts[by] = a
	}
	return a
}

// available reports whether the account can send another message now. New credentials end a pause.
func (a *sendAccount) available() bool {
	repaired := a.permanent && a.changedAt().After(a.failedSecretTime)
	paused := time.Now().Before(a.pausedUntil) && !repaired
	if paused || !a.canSend() {
		return false
	}
	a.pausedUntil = time.Time{}
	return a.busy < maxConnections
}

// pause suspends sending for d. secretTime is the timestamp of the credentials that were used.
func (a *sendAccount) pause(d time.Duration, lasting bool, why string, secretTime time.Time) {
	a.pausedUntil = time.Now().Add(d)
	a.permanent = lasting
	a.failedSecretTime = secretTime
	a.setSendProblem(why, lasting)
}

// markHealthy resets the account's failure state.
func (a *sendAccount) markHealthy() {
	a.failures = 0
	a.refusals = 0
	a.setSendProblem("", false)
}

// background runs f in a new goroutine, and then runs the callback that f returns in the sender's
// goroutine.
func (s *sender) background(id uint64, f func() func(context.Context)) {
	s.jobs[id] = true
	go func() {
		callback := f()
		s.completions <- func(ctx context.Context) {
			delete(s.jobs, id)
			callback(ctx)
		}
	}()
}

// send sends a claimed message. If the server is slow, the transaction continues in the background.
func (s *sender) send(ctx context.Context, routed routedMail) {
	m := routed.MailOut
	a := s.account(routed)
	if report := s.holdBack(a, m); report != nil {
		s.report(ctx, m.ID, report)
		return
	}
	m.From = cmp.Or(a.route.Config.From, m.From) // the accounts may have changed during this pass

	body, err := s.b.body(ctx, m)
	if desk.IsNotFound(err) {
		s.report(ctx, m.ID, &desk.MailFailed{ID: m.ID, Term: s.term, Why: "the stored message is damaged or missing"})
		return
	}

	var out smtpclient.Mail
	if err == nil {
		out, err = desk.Get(ctx, s.b.store, s.b.node(), func(r desk.Reader) smtpclient.Mail { return s.b.envelope(r, a.mailAccount, m) })
	}
	if err != nil {
		s.report(ctx, m.ID, &desk.MailDeferred{
			ID:        m.ID,
			Term:      s.term,
			At:        s.nextRetry(m),
			Why:       "the message can't be read: " + err.Error(),
			Uncounted: true,
		})
		return
	}

	to, own := s.b.withoutOwn(ctx, m.To)
	if len(to) == 0 {
		s.report(ctx, m.ID, &desk.MailFailed{ID: m.ID, Term: s.term, Why: own[0].Why, Hard: true})
		return
	}

	conn := a.acquire()
	secretTime := a.changedAt()
	out.To = to
	out.Body = body

	s.background(m.ID, func() func(context.Context) {
		result, err := conn.Send(ctx, out, smtpclient.Hooks{
			BeforeData: func(ctx context.Context) error { return s.checkClaim(ctx, m) },
			BeforeDot: func(ctx context.Context) error {
				_, err := s.b.propose(ctx, &desk.MailDataSent{ID: m.ID, Term: s.term})
				return err
			},
		})
		return func(ctx context.Context) {
			a.busy--
			a.idle = append(a.idle, conn)
			result.Refused = append(result.Refused, own...)
			s.handleResult(ctx, a, m, result, err, secretTime)
			if err == nil {
				s.saveSent(ctx, m)
				s.b.recordPlainSender(ctx, a.mailAccount, m.From)
			}
		}
	})

	s.await(ctx, m.ID)
}

// acquire returns an idle connection or a new one.
func (a *sendAccount) acquire() smtpclient.Transport {
	a.busy++
	if last := len(a.idle) - 1; last >= 0 {
		conn := a.idle[last]
		a.idle = slices.Delete(a.idle, last, last+1)
		return conn
	}
	return a.connection()
}

// await waits up to slowResponse for a background job to finish.
func (s *sender) await(ctx context.Context, id uint64) {
	long := time.After(slowResponse)
	for s.jobs[id] {
		select {
		case callback := <-s.completions:
			callback(ctx)
		case <-long:
			return
		case <-ctx.Done():
			return
		}
	}
}

// envelope chooses the envelope sender. If the desk has its own listener, this is a VERP address,
// with the plain address as a fallback for servers that reject it.
func (b *Bridge) envelope(r desk.Reader, a *mailAccount, m *desk.MailOut) smtpclient.Mail {
	switch only := a.route.Config.EnvelopeFrom; {
	case only != "":
		return smtpclient.Mail{From: only}
	case b.cfg.Listen != nil:
		return smtpclient.Mail{From: b.keys.BoundTo(m.QueuedAt).BounceAddress(m.ID, b.cfg.Domain), Plain: m.From}
	}
	return smtpclient.Mail{From: m.From}
}

// recordPlainSender persists that the server rejects VERP senders, so that it is not retried after
// a restart.
func (b *Bridge) recordPlainSender(ctx context.Context, a *mailAccount, from string) {
	if a.route.Plain.Load() && !a.plainSender.Load() {
		b.updateObservations(ctx, from, func(v *desk.MailObservations) { v.PlainSender = true })
	}
}

// handleResult commits the result of an SMTP transaction. secretTime is the timestamp of the
// credentials that were used.
func (s *sender) handleResult(
	ctx context.Context, a *sendAccount, m *desk.MailOut, result smtpclient.Result, err error, secretTime time.Time,
) {
	var failed *smtpclient.Error
	switch {
	case err == nil:
		a.markHealthy()
		s.report(ctx, m.ID, s.successReport(m, result))
	case s.stopping || ctx.Err() != nil: // the term ended; the next leader resumes the message
	case errors.As(err, &failed):
		s.report(ctx, m.ID, s.failureReport(a, m, failed, secretTime))
	case errors.Is(err, &desk.Error{Code: desk.Conflict}), desk.IsNotFound(err):
		s.b.cfg.Log.Info("lost the claim on a message while sending it", "mail", m.ID)
	default:
		// A hook could not reach the Raft log. The final dot was not sent, and this term keeps the
		// claim.
		s.b.warn(ctx, "send message", err, "mail", m.ID)
		a.pause(accountBackoff(0, false), false, err.Error(), secretTime)
	}
}

// shutdown closes all connections. The end of the term has already aborted running transactions.
// Known results are still committed, which saves the next leader a mailbox search.
func (s *sender) shutdown(ctx context.Context) {
	last, stop := context.WithTimeout(context.WithoutCancel(ctx), shutdownTimeout)
	defer stop()

	s.stopping = true
	for len(s.jobs) > 0 {
		callback := <-s.completions
		callback(last)
	}

	for _, a := range s.accounts {
		for _, conn := range a.idle {
			_ = conn.Close()
		}
	}
}
