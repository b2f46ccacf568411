// SPDX-License-Identifier: Apache-2.0

package bridge

import (
	"context"
	"time"

	"refdesk/bridge/mailserver"
	"refdesk/cluster/desk"
	"refdesk/cluster/lifetime"
)

// copyPauses are the pauses between the tries to put a copy of a sent mail into the mailbox.
var copyPauses = []time.Duration{5 * time.Second, time.Minute, 10 * time.Minute}

// copyOf is the number of what runs for the copy of a mail.
func copyOf(id uint64) uint64 { return id | 1<<63 }

// saveSent puts a copy of a ticket's mail into the folder for sent mail. No mail waits for it. Notices may hold one-time links, and mails
// to staff their own tokens, which are for nobody else who reads the mailbox.
func (s *sender) saveSent(ctx context.Context, m *desk.MailOut) {
	if !s.account(m).hasMailbox() || s.over || m.Purpose == desk.MailNotice || m.Purpose == desk.MailStaff || !s.b.savesSent(m.From) {
		return
	}
	at := s.b.cfg.Now()
	s.background(copyOf(m.ID), func() func(context.Context) {
		err := tryCopy(ctx, func(again bool) error { return s.b.keepCopy(ctx, m, at, again) })
		return func(ctx context.Context) {
			why := ""
			if err != nil {
				why = mailserver.OneLine(err.Error())
				s.b.warn(ctx, "keep a copy of a sent mail", err, "mail", m.ID)
			}
			if !s.over {
				s.b.learn(ctx, m.From, func(v *desk.MailObservations) { v.Copies = why })
			}
		}
	})
}

// tryCopy tries a few times, with growing pauses.
func tryCopy(ctx context.Context, keep func(again bool) error) error {
	err := keep(false)
	for _, pause := range copyPauses {
		if err == nil || ctx.Err() != nil {
			break
		}
		lifetime.Sleep(ctx, pause)
		err = keep(true)
	}
	return err
}

// keepCopy puts the copy into the mailbox. After a failure it may be there already.
func (b *Bridge) keepCopy(ctx context.Context, m *desk.MailOut, at time.Time, again bool) error {
	box, err := b.mailboxOf(m.From)
	if err != nil {
		return err
	}
	if again {
		if there, err := box.Sent(ctx, m.MessageID); there || err != nil {
			return err
		}
	}
	body, err := b.body(ctx, m)
	if err != nil {
		return err
	}
	return box.SaveSent(ctx, body, at)
}

// learn keeps what the mails from an address have taught, if that is new.
func (b *Bridge) learn(ctx context.Context, from string, f func(*desk.MailObservations)) {
	id := b.accounts.from(from).ID
	was, err := desk.Get(ctx, b.store, b.node(), func(r desk.Reader) desk.MailObservations { return r.MailObservations(id) })
	now := was
	if f(&now); err == nil && now != was {
		_, err = b.propose(ctx, &desk.SetMailObservations{Observations: now})
	}
	if err != nil {
		b.warn(ctx, "keep what mails have taught", err, "account", id)
	}
}
