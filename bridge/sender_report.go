// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"time"

	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
)

// sent is the report of a mail that a server took, for some of its recipients at least.
func (s *sender) sent(m *desk.MailOut, r outbox.Result) desk.Command {
	if len(r.Later) > 0 && s.b.cfg.Now().Sub(m.QueuedAt.Std()) < giveUp {
		// Those refused for good are asked for again with the others, so that the last report names them.
		return &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.later(m), Why: r.Later[0].Why, To: addresses(append(r.Later, r.Refused...))}
	}
	x := &desk.MailSent{ID: m.ID, Term: s.term, QueueID: r.QueueID}
	if refused := append(r.Refused, r.Later...); len(refused) > 0 {
		x.Refused, x.Why = addresses(refused), refused[0].Why
	}
	return x
}

// failed is the report of a mail that didn't go.
func (s *sender) failed(a *account, m *desk.MailOut, e *outbox.Error, secret time.Time) desk.Command {
	tried := s.b.cfg.Now().Sub(m.QueuedAt.Std())
	switch {
	case e.Kind == outbox.Unsure:
		return &desk.MailUnsure{ID: m.ID, Term: s.term, Why: e.Why}
	case e.Kind == outbox.Account:
		a.failures++
		if e.Lasting {
			a.refusals++
		}
		rest := pause(a.failures, a.refusals > 1) // some servers need a moment until they know a new password
		if e.Limit {
			rest = jitter(limitPause)
		}
		a.rest(rest, e.Lasting, e.Why, secret)
		return &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.soon(), Why: e.Why, Free: true}
	case e.Kind == outbox.Never || (tried >= giveUp && m.Tries > 0): // it may have waited days for an account
		a.works()
		return &desk.MailFailed{ID: m.ID, Term: s.term, Why: e.Why, Hard: e.Hard}
	}
	a.works()
	return &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.later(m), Why: e.Why}
}

func addresses(rs []outbox.Refusal) []string {
	var out []string
	for _, r := range rs {
		out = append(out, r.Address)
	}
	return out
}

func (s *sender) later(m *desk.MailOut) desk.Time {
	return desk.At(s.b.cfg.Now().Add(backoff(m.Tries)))
}

// soon is the next try of a mail that is not at fault itself. What delays it is the pause of the account.
func (s *sender) soon() desk.Time { return desk.At(s.b.cfg.Now().Add(time.Second)) }

// report commits what became of a mail. Without a quorum the report is kept and committed later; the mail is not touched before
// that.
func (s *sender) report(ctx context.Context, id uint64, c desk.Command) {
	s.reports[id] = c
	_, err := s.b.propose(ctx, c)
	if desk.Undecided(err) {
		s.b.warn(ctx, "report a mail; it is tried again", err, "mail", id)
		return
	}
	delete(s.reports, id)
	if err != nil && !errors.Is(err, &desk.Error{Code: desk.Conflict}) { // else a copy in the mailbox, or a bounce, was faster
		s.b.warn(ctx, "report a mail", err, "mail", id, "command", desk.CommandName(c))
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
