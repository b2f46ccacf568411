// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"fmt"

	"github.com/emersion/go-imap/v2"

	"refdesk/bridge/mail"
)

// trashedNotices are notices that the sweeper has moved to Gmail's Trash, and has yet to expunge. They
// would be readable there for 30 days.
type trashedNotices struct {
	From       imap.UID        `json:"From"` // UIDNEXT of Trash before the first was moved
	MessageIDs map[string]bool `json:"MessageIDs"`
}

// rememberTrashed records the notices among emails that are about to move from Sent to Gmail's Trash.
func (p *sweepPass) rememberTrashed(emails []messageInfo) error {
	for _, x := range emails {
		email := p.index.get(p.conn, x).Sent
		if p.trash == "" || email.Kind != mail.NoticeCopy {
			continue
		}

		if p.index.Trashed == nil {
			var status *imap.StatusData
			err := p.conn.do("check the folder "+p.trash, func() (err error) {
				status, err = p.conn.client.Status(p.trash, &imap.StatusOptions{UIDNext: true}).Wait()
				return err
			})
			if err != nil {
				return err
			}
			p.index.Trashed = &trashedNotices{From: max(status.UIDNext, 1), MessageIDs: map[string]bool{}}
		}

		p.index.Trashed.MessageIDs[email.MessageID] = true
		p.index.unsaved = true
	}
	return nil
}

// purgeTrash expunges the notices of rememberTrashed from Trash, after checking their headers again.
func (p *sweepPass) purgeTrash(ctx context.Context) error {
	trashed := p.index.Trashed
	if trashed == nil {
		return nil
	}

	var arrived []messageInfo
	if p.trash != "" {
		box, err := p.conn.selectExisting(p.trash, nil)
		if err == nil && box != nil && box.NumMessages > 0 {
			arrived, err = p.conn.listMessages(trashed.From)
		}
		if err != nil {
			return err
		}
	}

	var notices []messageInfo
	var unreadable error
	for _, x := range arrived {
		email, err := p.readSent(ctx, x.uid)
		switch {
		case errors.Is(err, errUnreadable):
			unreadable = err
		case err != nil:
			return err
		case email.Kind == mail.NoticeCopy && trashed.MessageIDs[email.MessageID]:
			notices = append(notices, x)
		}
	}

	if err := p.delete(notices, ""); err != nil {
		return err
	}
	if unreadable != nil {
		return fmt.Errorf("an email in %s: %w", p.trash, unreadable)
	}

	p.index.Trashed = nil
	p.index.unsaved = true
	return nil
}
