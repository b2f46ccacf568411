// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/smtpclient"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// The sender's limits.
const (
	sendInterval      = time.Second // queue poll interval; events also wake the sender
	sendBatchSize     = 50
	pausedBatchSize   = 500         // batch size while an account is paused, so that it blocks no others
	sentSearchTimeout = time.Minute // how long to search the mailbox for a possibly sent message
	maxBody           = 30 << 20    // maximum size of a message stored as a blob
)

// sender sends queued messages during one Raft term. One goroutine owns its state, and SMTP
// transactions run in the background.
type sender struct {
	b    *Bridge
	term uint64
	wake lifetime.Flag

	reports   map[uint64]desk.Command // uncommitted delivery results, by message ID
	searching map[uint64]time.Time    // when each mailbox search began
	swept     time.Time               // see sweepEvery
	pruned    time.Time               // see pruneRefusals
	suspended int                     // due messages that waited for their library's account in the last pass

	overdueChecked time.Time // see reportOverdue

	accounts    map[*mailAccount]*sendAccount
	stopping    bool                       // the term has ended
	jobs        map[uint64]bool            // IDs of running background jobs
	completions chan func(context.Context) // callbacks of finished jobs
	wg          sync.WaitGroup             // event subscriber and alert goroutines
}

func newSender(b *Bridge, term uint64) *sender {
	return &sender{
		b:           b,
		term:        term,
		wake:        lifetime.NewFlag(),
		reports:     map[uint64]desk.Command{},
		searching:   map[uint64]time.Time{},
		accounts:    map[*mailAccount]*sendAccount{},
		jobs:        map[uint64]bool{},
		completions: make(chan func(context.Context)),
	}
}

// run sends until ctx is cancelled. start is the event cursor at the beginning of the term.
func (s *sender) run(ctx context.Context, start desk.Cursor) {
	defer s.shutdown(ctx)
	defer s.wg.Wait()

	s.restoreRefusals(ctx)
	s.wg.Go(func() { s.watchEvents(ctx, start) })
	for {
		s.runOnce(ctx)
		select {
		case <-s.wake:
		case <-lifetime.Tick(sendInterval):
		case callback := <-s.completions:
			callback(ctx)
		case <-ctx.Done():
			return
		}
	}
}

// watchEvents handles the events after the cursor: it wakes the send loops and sends alerts.
func (s *sender) watchEvents(ctx context.Context, at desk.Cursor) {
	for ctx.Err() == nil {
		err := desk.Watch(ctx, s.b.store, s.b.node(), &at, func(desk.Cursor, bool) {}, func(b desk.Batch) {
			for _, e := range b.Events {
				s.handle(ctx, e)
			}
			at = b.Cursor
		})
		if err != nil {
			s.b.warn(ctx, "subscribe to mail events", err)
			lifetime.Sleep(ctx, sendInterval)
		}
	}
}

func (s *sender) handle(ctx context.Context, e desk.Event) {
	if desk.MayTriggerWebhooks(&e) {
		s.b.webhooks.wake.Set()
	}
	switch e.Kind {
	case desk.MailQueued, desk.MailStateChanged, desk.ContentRemoved, desk.ErasureDone:
		s.wake.Set()
	case desk.AlertRaised:
		s.wg.Go(func() { s.b.alertUnclaimed(ctx, e) })
	case desk.UrgencyChanged:
		s.wg.Go(func() { s.b.alertUrgent(ctx, e) })
	case desk.BackupProblem:
		s.wg.Go(func() { s.b.backupAlert(ctx) })
	}
}

// runOnce performs one pass over all pending work.
func (s *sender) runOnce(ctx context.Context) {
	s.retryReports(ctx)
	s.b.composePending(ctx)
	s.b.writeStaffNotices(ctx)
	s.b.writeChangeNotices(ctx)
	s.b.replaceLinks(ctx)
	s.reportOverdue(ctx)
	s.b.writeDigests(ctx)
	s.resumeClaimed(ctx)
	s.sendDue(ctx)
	s.pruneRefusals(ctx)
	s.b.saveAttachments(ctx)
}

// inFlight reports whether a message is being sent, or its report is not committed yet.
func (s *sender) inFlight(m *desk.MailOut) bool { return s.jobs[m.ID] || s.reports[m.ID] != nil }

// ready reports whether m is not in flight and its account can take another message.
func (s *sender) ready(m routedMail) bool {
	return !s.inFlight(m.MailOut) && s.account(m).available()
}

// claim claims a message for this term and returns its new state, or "" on failure.
func (s *sender) claim(ctx context.Context, id uint64, again bool) desk.MailState {
	result, err := s.b.propose(ctx, &desk.ClaimMail{ID: id, Term: s.term, Retry: again})
	if err != nil {
		if !errors.Is(err, &desk.Error{Code: desk.Conflict}) { // Conflict: no longer due, or claimed by another term
			s.b.warn(ctx, "claim outgoing message", err, "mail", id)
		}
		return ""
	}
	return desk.MailState(result.Value)
}

// resumeClaimed resumes messages that were claimed but not finished, in this or an earlier term. A
// message interrupted at the final dot may have been delivered, so the mailbox is searched first.
func (s *sender) resumeClaimed(ctx context.Context) {
	claimed := func(r desk.Reader) []routedMail { return s.b.rerouted(r, r.MailsClaimed()) }
	for m := range pending(ctx, s.b, "read interrupted deliveries", claimed) {
		if !s.ready(m) {
			continue
		}

		mine := m.ClaimTerm == s.term
		if mine && m.State == desk.OutDataSent {
			// MailDataSent was committed, but the proposal's response was lost, so the dot was never
			// sent.
			s.report(ctx, m.ID, &desk.MailDeferred{
				ID:        m.ID,
				Term:      s.term,
				At:        s.soon(),
				Why:       "interrupted",
				Uncounted: true,
			})
			continue
		}

		switch s.claim(ctx, m.ID, false) {
		case desk.OutClaimed:
			s.send(ctx, m)
		case desk.OutOutcomeUnknown:
			s.searchSent(ctx, m)
		}
	}
}

// searchSent looks for a possibly delivered message in the Sent folder and the inbox. If it does
// not appear in time, it is resent with identical bytes and Message-ID.
func (s *sender) searchSent(ctx context.Context, m routedMail) {
	if _, known := s.searching[m.ID]; !known {
		s.searching[m.ID] = time.Now()
	}

	if !s.account(m).hasMailbox() || time.Since(s.searching[m.ID]) >= sentSearchTimeout {
		delete(s.searching, m.ID)
		if s.claim(ctx, m.ID, true) == desk.OutClaimed { // Apply limits resends; after that, staff decide
			s.send(ctx, m)
		}
		return
	}

	s.background(m.ID, func() func(context.Context) {
		found := false
		box, err := s.b.mailboxOf(m.From)
		if err == nil {
			found, err = box.HasSentCopy(ctx, m.MessageID)
		}
		if err != nil {
			s.b.warn(ctx, "search mailbox for message", err, "mail", m.ID)
		}
		if !found {
			lifetime.Sleep(ctx, sendInterval) // throttle, since the next search starts immediately
			return func(context.Context) {}
		}

		return func(ctx context.Context) {
			delete(s.searching, m.ID)
			s.report(ctx, m.ID, &desk.MailSent{ID: m.ID, Term: s.term, QueueID: "found in the mailbox"})
		}
	})
}

// withoutOwn filters out the desk's own addresses, which would cause a mail loop.
func (b *Bridge) withoutOwn(ctx context.Context, all []string) (to []string, own []smtpclient.Refusal) {
	for _, a := range all {
		if b.inbox.IsOwn(ctx, a) {
			own = append(own, smtpclient.Refusal{Address: a, Why: "this is one of the desk's own addresses", Hard: true})
			continue
		}
		to = append(to, a)
	}
	return to, own
}

// checkClaim verifies, before DATA, that this term still holds the claim on the message, and that no
// recipient was removed between reading and claiming it.
func (s *sender) checkClaim(ctx context.Context, sending *desk.MailOut) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return s.b.view(ctx, func(r desk.Reader) error {
		m, err := r.MailOut(sending.ID)
		if err == nil && (m.ClaimTerm != s.term || m.State != desk.OutClaimed || !desk.SameAddresses(m.To, sending.To)) {
			err = &desk.Error{Code: desk.Conflict, Field: desk.FieldTerm}
		}
		return err
	})
}

// body returns a message as it is sent: its stored bytes, with m.From as the sender (see rerouted).
func (b *Bridge) body(ctx context.Context, m *desk.MailOut) (body []byte, err error) {
	body = m.Body
	if m.Blob != "" {
		body, err = b.readBlob(ctx, m.Blob, maxBody)
		if err != nil {
			return nil, fmt.Errorf("read large message: %w", err)
		}
	}

	plus := b.accounts.forAddress(m.From).testResult.Plus != desk.MailTestNo
	return mail.ReplaceFrom(body, m.From, plus), nil
}
