// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"refdesk/cluster/desk"
)

// noAccountReason is the LastError of a message that waits for a mail account.
const noAccountReason = "waiting for a mail account"

// libraryAccountReason is the LastError of a message that only another library's account could send.
const libraryAccountReason = "waiting until its library's mail account is enabled"

// sweepEvery is how often the sender looks past the head of the queue for messages to hold back.
const sweepEvery = time.Minute

// IsMailStalled reports whether outgoing mail stays queued because the desk has no mail account that is
// switched on.
func (b *Bridge) IsMailStalled() bool { return !b.accounts.forAddress("").canSend() }

// SuspendedMail counts the due emails to patrons that wait for their library's disabled account while
// other accounts can send. It examines desk.MaxCountedMails messages, and returns counts by account ID.
func (b *Bridge) SuspendedMail(r desk.Reader) map[string]int {
	counts := map[string]int{}
	if !slices.ContainsFunc(b.accounts.within(nil).all, b.suspends) {
		return counts
	}

	for _, m := range b.rerouted(r, r.MailsDue(desk.TimeOf(b.cfg.Now()), desk.MaxCountedMails)) {
		if a := b.senderOf(m); b.suspends(a) {
			counts[a.ID]++
		}
	}
	return counts
}

// suspends reports whether the messages routed to an account wait, although other accounts can send.
func (b *Bridge) suspends(a *mailAccount) bool { return a.Off && !b.IsMailStalled() }

// waitReason returns the LastError of messages whose account cannot send.
func (b *Bridge) waitReason(a *mailAccount) string {
	if b.suspends(a) {
		return libraryAccountReason
	}
	return noAccountReason
}

// canSend reports whether messages may be handed to the account's transport.
func (a *mailAccount) canSend() bool { return !a.Off && (a.Server != "" || a.owner.b.cfg.Capture) }

// batchSize returns how many due messages the next pass looks at.
func (s *sender) batchSize() int {
	if now := s.b.cfg.Now(); now.Sub(s.swept).Abs() >= sweepEvery {
		s.swept = now
		return desk.MaxCountedMails
	}

	for _, a := range s.accounts {
		if len(s.accounts) > 1 && a.canSend() && !a.available() {
			return pausedBatchSize
		}
	}
	return sendBatchSize
}

// holdBack returns the report for a message that must not be sent now, or nil if it may be.
func (s *sender) holdBack(a *sendAccount, m *desk.MailOut) desk.Command {
	now := desk.TimeOf(s.b.cfg.Now())
	switch {
	case m.Stale(now):
		return &desk.MailFailed{ID: m.ID, Term: s.term, Why: desk.MailExpiredReason}
	case !a.canSend():
		return &desk.MailDeferred{ID: m.ID, Term: s.term, At: now, Why: s.b.waitReason(a.mailAccount), Uncounted: true}
	}
	return nil
}

// mustReport reports whether holdBack has news about a queued message. Waiting for an account is
// recorded once, not on every pass.
func (s *sender) mustReport(m routedMail) bool {
	if s.inFlight(m.MailOut) {
		return false
	}

	a := s.b.senderOf(m)
	return m.Stale(desk.TimeOf(s.b.cfg.Now())) || (!a.canSend() && m.LastError != s.b.waitReason(a))
}

// routedMail is a queued message, with the scope of the accounts that may send it.
type routedMail struct {
	*desk.MailOut
	scope desk.MailScope
}

// senderOf returns the account that sends m, or for which it waits.
func (b *Bridge) senderOf(m routedMail) *mailAccount {
	return b.accounts.within(m.scope).forAddress(m.From)
}

// rerouted gives emails to patrons the scope of their library. It sets From to the department's current
// address in those messages whose From no account uses: they were composed without an account, or for
// one that is gone. Servers would reject the old address, and replies to it would be lost. The stored
// records do not change.
func (b *Bridge) rerouted(r desk.Reader, mails []*desk.MailOut) []routedMail {
	routed := make([]routedMail, len(mails))
	scopes := map[string]desk.MailScope{} // by department
	for i, m := range mails {
		department := ""
		if t, err := r.UnmergedTicket(m.Ticket); err == nil {
			department = t.Department
		}

		toPatron := m.Purpose == desk.MailAnswer || m.Purpose == desk.MailAck
		if m.Purpose == desk.MailNotice && m.Chat != 0 {
			department = chatDepartment(r, m.Chat)
			toPatron = true
		}

		routed[i].MailOut = m
		if department != "" && toPatron {
			if _, known := scopes[department]; !known {
				scopes[department] = r.MailScope(department)
			}
			routed[i].scope = scopes[department]
		}

		if a := b.senderOf(routed[i]); a.canSend() && !a.sendsAs(m.From) {
			m.From = b.fromAddressIn(r, routed[i].scope, cmp.Or(department, b.defaultDepartment(r)))
		}
	}
	return routed
}

// sendsAs reports whether the account may put an address into From.
func (a *mailAccount) sendsAs(address string) bool {
	if only := a.route.Config.From; only != "" {
		return strings.EqualFold(only, address)
	}
	_, domain, _ := strings.Cut(address, "@")
	return strings.EqualFold(domain, a.owner.b.cfg.Domain)
}

// sendDue sends, expires or holds back the messages that are due.
func (s *sender) sendDue(ctx context.Context) {
	limit := s.batchSize() + s.suspended // those stay at the head of the queue, and must not block the rest
	s.suspended = 0
	due := func(r desk.Reader) []routedMail {
		return s.b.rerouted(r, r.MailsDue(desk.TimeOf(s.b.cfg.Now()), limit))
	}

	for m := range pending(ctx, s.b, "read due messages", due) {
		if s.b.suspends(s.b.senderOf(m)) {
			s.suspended++
		}

		actionable := s.ready(m) || s.mustReport(m)
		if actionable && s.claim(ctx, m.ID, false) == desk.OutClaimed {
			s.send(ctx, m)
		}
	}
}
