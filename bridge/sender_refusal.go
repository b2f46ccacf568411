// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"math"
	"slices"
	"time"

	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
)

// maxRefusedBackoff caps the retry delay of mail that may be waiting for its account to be repaired.
const maxRefusedBackoff = 5 * time.Minute

// trackRefusal records that m could not be sent to a recipient. A deferral that blames the recipient
// counts only once, so that the retries of a few full mailboxes do not add up to a run.
func (s *sender) trackRefusal(m *desk.MailOut, to, why string, unexplained bool) {
	tracked := s.b.accounts.refusals.get(m.ID).account != ""
	if !unexplained && m.Tries > 0 && !tracked {
		return
	}

	s.b.accounts.refusals.refused(m.ID, refusal{
		account:   s.b.accounts.forAddress(m.From).ID,
		recipient: to,
		reason:    why,
		since:     s.b.cfg.Now(),
		explained: !unexplained,
	})
}

// trackResult records the outcome for each recipient of a message that the server accepted.
func (s *sender) trackResult(m *desk.MailOut, result smtpclient.Result) {
	rejected := slices.Concat(result.Refused, result.Later)
	for _, r := range rejected {
		if slices.Contains(result.Unexplained, r.Address) {
			s.trackRefusal(m, r.Address, r.Why, true)
		}
	}

	for _, to := range m.To {
		if !slices.Contains(addresses(rejected), to) {
			s.b.accounts.refusals.accepted(s.b.accounts.forAddress(m.From).ID, m.From, to)
		}
	}
}

// shouldRetry reports whether a refused message stays queued. An unexplained permanent refusal is
// final only once other mail has shown that the account works.
func (s *sender) shouldRetry(m *desk.MailOut, permanent, unexplained bool) bool {
	known := s.b.accounts.refusals.get(m.ID)
	if permanent && (!unexplained || known.messageAtFault()) {
		return false
	}

	firstAttempt := m.Tries == 0 // it may have waited days for an account
	return firstAttempt || known.accountAtFault() || s.b.cfg.Now().Sub(m.QueuedAt.Std()) < maxQueueAge
}

// pruneRefusals forgets the messages that were cancelled or erased while they were queued.
func (s *sender) pruneRefusals(ctx context.Context) {
	tracked := s.b.accounts.refusals.ids()
	if len(tracked) == 0 || time.Since(s.pruned) < sweepEvery {
		return
	}
	s.pruned = time.Now()

	finished := []desk.MailState{desk.OutSent, desk.OutFailed, desk.OutUndone, desk.OutUnconfirmed}
	gone := func(r desk.Reader) []uint64 {
		return slices.DeleteFunc(tracked, func(id uint64) bool {
			m, err := r.MailOut(id)
			return err == nil && !slices.Contains(finished, m.State)
		})
	}
	for id := range pending(ctx, s.b, "refused messages", gone) {
		s.b.accounts.refusals.forget(id)
	}
}

// restoreRefusals rebuilds the refusals that an earlier leader reported, so that a restart is not
// mistaken for a recovery.
func (s *sender) restoreRefusals(ctx context.Context) {
	tracker := &s.b.accounts.refusals
	tracker.forget(tracker.ids()...)

	reported := func(r desk.Reader) []routedMail {
		queued := s.b.rerouted(r, r.MailsDue(math.MaxInt64, desk.MaxCountedMails))
		return slices.DeleteFunc(queued, func(m routedMail) bool {
			return m.Tries == 0 || len(m.To) == 0 || !IsRefusalProblem(r.MailAccountStatus(s.account(m).ID))
		})
	}

	for m := range pending(ctx, s.b, "refused messages", reported) {
		tracker.refused(m.ID, refusal{
			account:   s.account(m).ID,
			recipient: m.To[0],
			reason:    m.LastError,
			since:     m.QueuedAt.Std(),
		})
	}
}
