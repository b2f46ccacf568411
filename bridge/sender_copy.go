// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"time"

	"refdesk/bridge/maildial"
	"refdesk/cluster/desk"
	"refdesk/cluster/lib/lifetime"
)

// copyRetryDelays are the delays between attempts to save a message in the Sent folder.
var copyRetryDelays = []time.Duration{5 * time.Second, time.Minute, 10 * time.Minute}

// copyJobID returns the ID of the background job that saves a copy of message id.
func copyJobID(id uint64) uint64 { return id | 1<<63 }

// saveSent saves a ticket message in the Sent folder, in the background. Notices and staff
// notifications are skipped: their one-time links and tokens must not reach other readers of the
// mailbox.
func (s *sender) saveSent(ctx context.Context, m *desk.MailOut) {
	private := m.Purpose == desk.MailNotice || m.Purpose == desk.MailStaff
	if !s.b.accounts.forAddress(m.From).hasMailbox() || s.stopping || private || !s.b.savesSent(m.From) {
		return
	}

	at := s.b.cfg.Now()
	s.background(copyJobID(m.ID), func() func(context.Context) {
		err := retryCopy(ctx, func(again bool) error { return s.b.saveCopy(ctx, m, at, again) })
		return func(ctx context.Context) {
			why := ""
			if err != nil {
				why = maildial.OneLine(err.Error())
				s.b.warn(ctx, "save a copy of a sent message", err, "mail", m.ID)
			}
			if !s.stopping {
				s.b.updateObservations(ctx, m.From, func(v *desk.MailObservations) { v.Copies = why })
			}
		}
	})
}

// retryCopy calls save until it succeeds or copyRetryDelays is exhausted.
func retryCopy(ctx context.Context, save func(again bool) error) error {
	err := save(false)
	for _, pause := range copyRetryDelays {
		if err == nil || ctx.Err() != nil {
			break
		}
		lifetime.Sleep(ctx, pause)
		err = save(true)
	}

	return err
}

// saveCopy appends m to the Sent folder. A retry first checks whether the earlier attempt
// succeeded.
func (b *Bridge) saveCopy(ctx context.Context, m *desk.MailOut, at time.Time, again bool) error {
	box, err := b.mailboxOf(m.From)
	if err != nil {
		return err
	}

	if again {
		if there, err := box.HasSentCopy(ctx, m.MessageID); there || err != nil {
			return err
		}
	}

	body, err := b.body(ctx, m)
	if err != nil {
		return err
	}
	return box.SaveSent(ctx, body, at)
}

// updateObservations applies f to the sending account's MailObservations and commits any change.
func (b *Bridge) updateObservations(ctx context.Context, from string, f func(*desk.MailObservations)) {
	id := b.accounts.forAddress(from).ID
	old, err := desk.Get(ctx, b.store, b.node(), func(r desk.Reader) desk.MailObservations {
		return r.MailObservations(id)
	})
	updated := old
	f(&updated)
	if err == nil && updated != old {
		_, err = b.propose(ctx, &desk.SetMailObservations{Observations: updated})
	}
	if err != nil {
		b.warn(ctx, "save observed mail server behaviour", err, "account", id)
	}
}
