// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"context"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"

	"refdesk/cluster/desk"
)

// Mail from before the account was added gets a new UID when a person moves it into the folder, and
// is then ingested. After a renumbering it may instead be history that a migration is still copying,
// so an admin decides.

// previousCursor returns the cursor that was last in use if its UIDs still apply, as they do after a
// change of port or host name. Otherwise it returns nil.
func (b *Mailbox) previousCursor(ctx context.Context, box *imap.SelectData, state desk.MailboxState) (*cursor, error) {
	previous, err := b.readCursorNamed(ctx, state.Cursor)
	if previous == nil || state.Folder != b.folderID() || !previous.matches(box) {
		return nil, err
	}
	return previous, nil
}

// skipOld reports an email from before the account as skipped, and leaves it in the folder.
func (b *Mailbox) skipOld(ctx context.Context, cur *cursor, uid imap.UID, received time.Time) error {
	if err := b.updateState(ctx, func(s *desk.MailboxState) { s.Unknown.Add(desk.TimeOf(received)) }); err != nil {
		return err
	}

	cur.Handled.AddNum(uid)
	return nil
}

// oldMail returns the emails in all that arrived before since and are not in except.
func oldMail(all, except []messageInfo, since time.Time) []messageInfo {
	excluded := map[imap.UID]bool{}
	for _, x := range except {
		excluded[x.uid] = true
	}

	return slices.DeleteFunc(slices.Clone(all), func(x messageInfo) bool {
		return x.marked || excluded[x.uid] || !x.received.Before(since)
	})
}
