// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"errors"
	"slices"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
)

// importSkipped ingests the skipped mail if an admin has requested that. Emails that fail stay in
// the report. An interrupted import starts again on the next connection.
func (b *Mailbox) importSkipped(ctx context.Context, l *imapConn, m *mark) error {
	state, err := b.readState(ctx)
	if err != nil || !state.Importing {
		return err
	}

	// Filed mail is older, and questions must be ingested before their follow-ups.
	restored, err := b.importRestored(ctx, l, m, state)
	if err != nil {
		return err
	}
	unknown, err := b.importUnknown(ctx, l, m, state)
	if err != nil {
		return err
	}

	return b.updateState(ctx, func(s *desk.MailboxState) {
		s.Unknown = unknown
		s.Restored = restored
		s.Importing = false
	})
}

// importUnknown ingests and files the emails that resync skipped. It returns those that failed.
func (b *Mailbox) importUnknown(ctx context.Context, l *imapConn, m *mark, state desk.MailboxState) (left desk.SkippedMail, err error) {
	if state.Unknown.Count == 0 {
		return left, nil
	}

	all, err := l.overview(1)
	if err != nil {
		return left, err
	}
	all = slices.DeleteFunc(all, func(x overviewed) bool { return !state.Unknown.Covers(desk.At(x.received)) })
	unknown, err := b.findUnknown(ctx, l, m, all, state)
	if err != nil {
		return left, err
	}

	for _, x := range unknown {
		folder, err := b.importOne(ctx, l, x.uid, false)
		if err != nil {
			return left, err
		}
		if folder == failed {
			left.Add(desk.At(x.received))
		} else if err := b.file(l, m, x.uid, folder); err != nil {
			return left, err
		}
	}
	return left, nil
}

// importRestored ingests the emails that checkRestored reported. It returns those that failed.
func (b *Mailbox) importRestored(ctx context.Context, l *imapConn, m *mark, state desk.MailboxState) (left desk.SkippedMail, err error) {
	if state.Restored.Count == 0 {
		return left, nil
	}

	err = l.eachOwnFolder(func(all []overviewed) error {
		for _, x := range all {
			if !state.Restored.Covers(desk.At(x.received)) {
				continue
			}

			var folder string
			known, _, err := b.inspect(ctx, l, x.uid)
			if err == nil && !known {
				folder, err = b.importOne(ctx, l, x.uid, true)
			}
			if err != nil {
				return err
			}
			if folder == failed {
				left.Add(desk.At(x.received))
			}
		}
		return nil
	})
	if err != nil {
		return left, err
	}

	box, err := b.selectFolder(l, false)
	if err == nil && box.UIDValidity != m.Validity {
		err = errRenumbered
	}
	return left, err
}

// importOne ingests an email of the selected folder and returns the folder in which it belongs. An
// error concerns the connection or the desk, not the email.
func (b *Mailbox) importOne(ctx context.Context, l *imapConn, uid imap.UID, replayed bool) (folder string, err error) {
	in, err := b.fetch(l, uid)
	if errors.Is(err, errUnreadable) {
		return failed, nil
	}
	if err != nil || in == nil {
		return failed, err
	}
	defer in.spool.close()

	in.Replayed = replayed
	switch err := b.ingest(ctx, l, in, uid); {
	case outOfReach(err):
		return failed, err
	case err != nil:
		b.inbox.cfg.Log.Warn("a skipped email could not be imported", "folder", l.folder, "uid", uid, "err", err)
		return failed, nil
	case in.Cut:
		return tooLarge, nil
	}
	return done, nil
}
