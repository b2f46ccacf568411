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
func (b *Mailbox) importSkipped(ctx context.Context, c *imapConn, m *cursor) error {
	state, err := b.readState(ctx)
	if err != nil || !state.Importing {
		return err
	}

	b.filed.Lock()
	defer b.filed.Unlock()

	// Filed mail is older, and questions must be ingested before their follow-ups.
	restored, err := b.importRestored(ctx, c, m, state)
	if err != nil {
		return err
	}
	lost, err := b.importLost(ctx, c, m, state)
	if err != nil {
		return err
	}
	unknown, err := b.importUnknown(ctx, c, m, state)
	if err != nil {
		return err
	}

	b.lost = lostCheck{} // its findings are outdated
	return b.updateState(ctx, func(s *desk.MailboxState) {
		s.Unknown = unknown
		s.Restored = restored
		s.Lost = lost
		s.Done.Restored = restored
		s.Done.Lost = lost
		s.Importing = false
	})
}

// importUnknown ingests and files the emails that resync skipped. It returns those that failed.
func (b *Mailbox) importUnknown(ctx context.Context, c *imapConn, m *cursor, state desk.MailboxState) (left desk.SkippedMail, err error) {
	if state.Unknown.Count == 0 {
		return left, nil
	}

	all, err := c.listMessages(1)
	if err != nil {
		return left, err
	}
	all = slices.DeleteFunc(all, func(x messageInfo) bool { return !state.Unknown.Covers(desk.TimeOf(x.received)) })
	unknown, err := b.findUnknown(ctx, c, m, all, state)
	if err != nil {
		return left, err
	}

	// The rest of the report is old mail that was moved in. It has higher UIDs than any mail of the
	// same period that was there from the start.
	old := oldMail(all, unknown, m.Since)
	movedIn := min(max(state.Unknown.Count-len(unknown), 0), len(old))

	for _, x := range slices.Concat(old[len(old)-movedIn:], unknown) {
		folder, err := b.importOne(ctx, c, x.uid, false)
		if err != nil {
			return left, err
		}

		if folder == folderFailed {
			left.Add(desk.TimeOf(x.received))
		} else if err := b.archive(ctx, c, m, x.uid, folder); err != nil {
			return left, err
		}
	}
	return left, nil
}

// importRestored ingests the emails that checkRestored reported. It returns those that failed.
func (b *Mailbox) importRestored(ctx context.Context, c *imapConn, m *cursor, state desk.MailboxState) (desk.SkippedMail, error) {
	return b.importFiled(ctx, c, m, ownFolders, state.Restored, func(x messageInfo) (bool, error) {
		if state.Done.Handled(desk.TimeOf(x.received)) {
			return true, nil
		}
		return b.isInBackup(ctx, c, x)
	})
}

// importLost ingests the emails that checkLost reported. It returns those that failed.
func (b *Mailbox) importLost(ctx context.Context, c *imapConn, m *cursor, state desk.MailboxState) (desk.SkippedMail, error) {
	return b.importFiled(ctx, c, m, []string{folderDone}, state.Lost, func(x messageInfo) (bool, error) {
		if !c.mayBeLost(x, state) {
			return true, nil
		}
		return b.isRecorded(ctx, c, x, state)
	})
}

// importFiled ingests the emails in some of our folders that a report covers, except those that skip
// selects. It returns those that failed.
func (b *Mailbox) importFiled(
	ctx context.Context, c *imapConn, m *cursor, folders []string, report desk.SkippedMail, skip func(messageInfo) (bool, error),
) (left desk.SkippedMail, err error) {
	if report.Count == 0 {
		return left, nil
	}

	err = c.eachOwnFolder(folders, func(all []messageInfo) error {
		for _, x := range all {
			if !report.Covers(desk.TimeOf(x.received)) {
				continue
			}

			var folder string
			skipped, err := skip(x)
			if err == nil && !skipped {
				folder, err = b.importOne(ctx, c, x.uid, true)
			}
			if err != nil {
				return err
			}
			if folder == folderFailed {
				left.Add(desk.TimeOf(x.received))
			}
		}
		return nil
	})
	if err != nil {
		return left, err
	}
	return left, b.returnToFolder(c, m)
}

// importOne ingests an email of the selected folder and returns the folder in which it belongs. An
// error concerns the connection or the desk, not the email.
func (b *Mailbox) importOne(ctx context.Context, c *imapConn, uid imap.UID, replayed bool) (folder string, err error) {
	in, err := b.fetch(c, uid)
	if errors.Is(err, errUnreadable) {
		return folderFailed, nil
	}
	if err != nil || in == nil {
		return folderFailed, err
	}
	defer in.spool.close()

	in.Replayed = replayed
	in.Imported = true
	switch err := b.ingest(ctx, c, in, uid); {
	case deskUnavailable(err):
		return folderFailed, err
	case err != nil:
		b.inbox.cfg.Log.Warn("a skipped email could not be imported", "folder", c.folder, "uid", uid, "err", err)
		return folderFailed, nil
	case in.Cut:
		return folderTooLarge, nil
	}
	return folderDone, nil
}
