// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"fmt"

	"refdesk/cluster/desk"
)

// tokenRecords implements mail.Records for one email or SMTP recipient. It reads the store, so tokens
// must not be verified within a View.
type tokenRecords struct {
	view   func(func(desk.Reader) error) // records a failure in err
	opened map[uint64]desk.Time

	err         error // of the first failed lookup, after which a valid token may have been rejected
	mailDeleted bool  // a VERP address names an email that was deleted, so it cannot be verified
}

func (ib *Inbox) newTokenRecords(ctx context.Context) *tokenRecords {
	t := &tokenRecords{opened: map[uint64]desk.Time{}}
	t.view = func(read func(desk.Reader) error) {
		if t.err != nil {
			return
		}
		if err := ib.store.View(ctx, desk.NodeActor(ib.cfg.Node), read); err != nil {
			t.err = fmt.Errorf("look up a token: %w", err)
		}
	}
	return t
}

// TicketOpened implements mail.Records.
func (t *tokenRecords) TicketOpened(number uint64) desk.Time {
	if opened, ok := t.opened[number]; ok {
		return opened
	}

	t.opened[number] = 0
	t.view(func(r desk.Reader) error {
		ticket, err := r.UnmergedTicket(number)
		if err == nil {
			t.opened[number] = ticket.Opened
		}
		return desk.IgnoreHidden(err)
	})
	return t.opened[number]
}

// MailQueued implements mail.Records.
func (t *tokenRecords) MailQueued(id uint64) (queued desk.Time) {
	t.view(func(r desk.Reader) error {
		queued, t.mailDeleted = r.MailQueuedAt(id)
		return nil
	})
	return queued
}
