// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"refdesk/bridge/mail"
	"refdesk/bridge/outbox"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// The sender's limits.
const (
	sendEvery     = time.Second // how often what is due is looked for; events wake it besides
	sendAtOnce    = 50
	sendPast      = 500         // as many are looked at while an account is paused, so that its mails stand in nobody's way
	searchSentFor = time.Minute // how long a mail left at the dot is looked for in the mailbox
	maxBody       = 30 << 20    // of a mail that is read from a blob
)

// sender sends the mails of one term. One goroutine decides; conversations with servers run beside it.
type sender struct {
	b    *Bridge
	term uint64
	wake lifetime.Flag

	reports   map[uint64]desk.Command // what happened and isn't in the log yet, by mail
	searching map[uint64]time.Time    // since when a mail is looked for
	swept     time.Time               // see sweepEvery

	accounts map[*mailAccount]*account
	over     bool                       // the term has ended
	away     map[uint64]bool            // mails that something runs for in the background
	back     chan func(context.Context) // what follows from it
	beside   sync.WaitGroup             // follows the events, and tells alarms
}

func newSender(b *Bridge, term uint64) *sender {
	return &sender{
		b: b, term: term, wake: lifetime.NewFlag(), reports: map[uint64]desk.Command{}, searching: map[uint64]time.Time{},
		accounts: map[*mailAccount]*account{}, away: map[uint64]bool{}, back: make(chan func(context.Context)),
	}
}

// run sends until the term ends, which began at start.
func (s *sender) run(ctx context.Context, start desk.Cursor) {
	defer s.end(ctx)
	defer s.beside.Wait()
	s.beside.Go(func() { s.follow(ctx, start) })
	for {
		s.pass(ctx)
		select {
		case <-s.wake:
		case <-lifetime.Tick(sendEvery):
		case then := <-s.back:
			then(ctx)
		case <-ctx.Done():
			return
		}
	}
}

// follow wakes the sender and the webhooks when there is work for them, and tells the alarms after a cursor.
func (s *sender) follow(ctx context.Context, at desk.Cursor) {
	for ctx.Err() == nil {
		err := desk.Watch(ctx, s.b.store, s.b.node(), &at, func(desk.Cursor, bool) {}, func(b desk.Batch) {
			for _, e := range b.Events {
				s.handle(ctx, e)
			}
			at = b.Cursor
		})
		if err != nil {
			s.b.warn(ctx, "follow the mails", err)
			lifetime.Sleep(ctx, sendEvery)
		}
	}
}

func (s *sender) handle(ctx context.Context, e desk.Event) {
	if desk.TellsWebhooks(&e) {
		s.b.webhooks.wake.Set()
	}
	switch e.Kind {
	case desk.MailQueued, desk.MailStateChanged:
		s.wake.Set()
	case desk.AlarmRaised:
		s.beside.Go(func() { s.b.alarm(ctx, e) })
	case desk.UrgencyChanged:
		s.beside.Go(func() { s.b.urgent(ctx, e) })
	case desk.BackupProblem:
		s.beside.Go(func() { s.b.backupAlarm(ctx) })
	}
}

// pass does everything that can be done now.
func (s *sender) pass(ctx context.Context) {
	s.retryReports(ctx)
	s.b.composeWanted(ctx)
	s.b.writeStaffNotices(ctx)
	s.b.writeChangeNotices(ctx)
	s.takeOver(ctx)
	s.sendDue(ctx)
}

// inFlight reports whether a message is being sent, or its report is not committed yet.
func (s *sender) inFlight(m *desk.MailOut) bool { return s.away[m.ID] || s.reports[m.ID] != nil }

// idle reports whether something can be done for a mail: nothing is being done, and its account takes one more.
func (s *sender) idle(m *desk.MailOut) bool {
	return !s.inFlight(m) && s.account(m).takes()
}

// claim claims a mail for this term and returns its state then; "" if it can't be claimed.
func (s *sender) claim(ctx context.Context, id uint64, again bool) desk.MailState {
	reply, err := s.b.propose(ctx, &desk.ClaimMail{ID: id, Term: s.term, Again: again})
	if err != nil {
		if !errors.Is(err, &desk.Error{Code: desk.Conflict}) { // not due after all, or another's by now
			s.b.warn(ctx, "claim a mail", err, "mail", id)
		}
		return ""
	}
	return desk.MailState(reply.Value)
}

// takeOver continues with mails that an earlier leader, or this one, claimed and didn't finish. What was left at the dot may have
// arrived: it is looked for first.
func (s *sender) takeOver(ctx context.Context) {
	claimed := func(r desk.Reader) []*desk.MailOut { return s.b.rerouted(r, r.MailsClaimed()) }
	for m := range pending(ctx, s.b, "the mails that were left", claimed) {
		if !s.idle(m) {
			continue
		}
		mine := m.ClaimTerm == s.term
		if mine && m.State == desk.OutDot {
			// The order to go on to the dot was committed, but its answer never came, so the dot was not sent.
			s.report(ctx, m.ID, &desk.MailDeferred{ID: m.ID, Term: s.term, At: s.soon(), Why: "interrupted", Free: true})
			continue
		}
		switch s.claim(ctx, m.ID, false) {
		case desk.OutClaimed:
			s.send(ctx, m)
		case desk.OutUnsure:
			s.searchSent(ctx, m)
		}
	}
}

// searchSent settles a mail that may have arrived: the mailbox's Sent folder or a copy to ourselves tells. Nothing found
// after a while, it goes once more, with the same bytes and the same Message-ID.
func (s *sender) searchSent(ctx context.Context, m *desk.MailOut) {
	if _, known := s.searching[m.ID]; !known {
		s.searching[m.ID] = time.Now()
	}
	if !s.account(m).hasMailbox() || time.Since(s.searching[m.ID]) >= searchSentFor {
		delete(s.searching, m.ID)
		if s.claim(ctx, m.ID, true) == desk.OutClaimed { // the desk allows that a few times; then staff decide
			s.send(ctx, m)
		}
		return
	}
	s.background(m.ID, func() func(context.Context) {
		found := false
		box, err := s.b.mailboxOf(m.From)
		if err == nil {
			found, err = box.Sent(ctx, m.MessageID)
		}
		if err != nil {
			s.b.warn(ctx, "look for a mail in the mailbox", err, "mail", m.ID)
		}
		if !found {
			lifetime.Sleep(ctx, sendEvery) // the next look follows as soon as this one ends
			return func(context.Context) {}
		}
		return func(ctx context.Context) {
			delete(s.searching, m.ID)
			s.report(ctx, m.ID, &desk.MailSent{ID: m.ID, Term: s.term, QueueID: "found in the mailbox"})
		}
	})
}

// withoutOwn takes out the desk's own addresses: what goes there comes back in, and round.
func (b *Bridge) withoutOwn(ctx context.Context, all []string) (to []string, own []outbox.Refusal) {
	for _, a := range all {
		if b.inbox.IsOwn(ctx, a) {
			own = append(own, outbox.Refusal{Address: a, Why: "this is an address of the desk's own", Hard: true})
			continue
		}
		to = append(to, a)
	}
	return to, own
}

// checkClaim makes sure, before anything of a mail is sent, that it is still claimed by this term.
func (s *sender) checkClaim(ctx context.Context, id uint64) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return s.b.view(ctx, func(r desk.Reader) error {
		m, err := r.MailOut(id)
		if err == nil && (m.ClaimTerm != s.term || m.State != desk.OutClaimed) {
			err = &desk.Error{Code: desk.Conflict, Field: "term"}
		}
		return err
	})
}

// body returns a message as it is sent: its stored bytes, with m.From as the sender (see rerouted).
func (b *Bridge) body(ctx context.Context, m *desk.MailOut) (body []byte, err error) {
	body = m.Body
	if m.Blob != "" {
		if body, err = b.readBlob(ctx, m.Blob, maxBody); err != nil {
			return nil, fmt.Errorf("read a long mail: %w", err)
		}
	}

	plus := b.accounts.from(m.From).found.Plus != desk.MailFactNo
	return mail.Readdress(body, m.From, plus), nil
}
