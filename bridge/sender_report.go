// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"slices"
	"time"

	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// successReport returns the command for a message that was accepted for at least one recipient.
func (s *sender) successReport(m *desk.MailOut, r smtpclient.Result) desk.Command {
	s.trackResult(m, r)

	remaining := slices.Concat(r.Later, r.Refused)
	if len(remaining) > 0 && s.shouldRetry(m, len(r.Later) == 0, len(r.Unexplained) > 0) {
		// Permanently rejected recipients are retried too, so that the final report lists them.
		return &desk.MailDeferred{
			ID:   m.ID,
			Term: s.term,
			At:   s.nextRetry(m),
			Why:  remaining[0].Why,
			To:   addresses(remaining),
		}
	}

	x := &desk.MailSent{ID: m.ID, Term: s.term, QueueID: r.QueueID}
	if refused := append(r.Refused, r.Later...); len(refused) > 0 {
		x.Refused = addresses(refused)
		x.Why = refused[0].Why
	}
	return x
}

// failureReport returns the command for a failed attempt, and updates the account's backoff.
func (s *sender) failureReport(a *sendAccount, m *desk.MailOut, e *smtpclient.Error, secretTime time.Time) desk.Command {
	switch e.Kind {
	case smtpclient.OutcomeUnknown:
		return &desk.MailOutcomeUnknown{ID: m.ID, Term: s.term, Why: e.Why}
	case smtpclient.AccountFailure:
		a.failures++
		if e.Lasting {
			a.refusals++
		}

		delay := accountBackoff(a.failures, a.refusals > 1) // a new password can take a moment to propagate
		if e.Limit {
			delay = jitter(quotaPause)
		}

		a.pause(delay, e.Lasting, e.Why, secretTime)
		return &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.soon(), Why: e.Why, Uncounted: true}
	}

	a.markHealthy() // the connection and the credentials work

	permanent := e.Kind == smtpclient.PermanentFailure
	if e.Unexplained || !permanent {
		s.trackRefusal(m, m.To[0], e.Why, e.Unexplained)
	}
	if !s.shouldRetry(m, permanent, e.Unexplained) {
		return &desk.MailFailed{ID: m.ID, Term: s.term, Why: e.Why, Hard: e.Hard && !e.Unexplained}
	}
	return &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.nextRetry(m), Why: e.Why}
}

func addresses(rs []smtpclient.Refusal) []string {
	var out []string
	for _, r := range rs {
		out = append(out, r.Address)
	}
	return out
}

func (s *sender) nextRetry(m *desk.MailOut) desk.Time {
	delay := backoff(m.Tries)
	if known := s.b.accounts.refusals.get(m.ID); known.account != "" && !known.explained {
		delay = min(delay, maxRefusedBackoff)
	}
	return desk.TimeOf(s.b.cfg.Now().Add(delay))
}

// soon returns the retry time after a failure that is not specific to the message. The account's
// pause provides the backoff.
func (s *sender) soon() desk.Time { return desk.TimeOf(s.b.cfg.Now().Add(time.Second)) }

// report commits a delivery result. Without a quorum it is retried later, and the message counts as
// in flight until then.
func (s *sender) report(ctx context.Context, id uint64, c desk.Command) {
	if _, staysQueued := c.(*desk.MailDeferred); !staysQueued {
		s.b.accounts.refusals.forget(id)
	}

	s.reports[id] = c
	_, err := s.b.propose(ctx, c)
	if desk.IsOutcomeUnknown(err) {
		s.b.warn(ctx, "failed to record delivery result; will retry", err, "mail", id)
		return
	}

	delete(s.reports, id)
	// Conflict means that a bounce or a copy in the mailbox has already resolved the message.
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.Conflict}) {
		s.b.warn(ctx, "record delivery result", err, "mail", id, "command", desk.CommandName(c))
	}
}

func (s *sender) retryReports(ctx context.Context) {
	for id, c := range s.reports {
		if ctx.Err() != nil {
			return
		}
		s.report(ctx, id, c)
	}
}
