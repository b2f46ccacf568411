// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"
)

// legacyKeyword marks messages that earlier releases ingested but could not move.
const legacyKeyword imap.Flag = "$RefdeskDone"

// openFolder selects the folder and returns its cursor, resynchronising if necessary.
func (b *Mailbox) openFolder(ctx context.Context, c *imapConn) (*cursor, error) {
	state, err := b.readState(ctx)
	if err != nil {
		return nil, err
	}
	if err := b.checkRestored(ctx, c, state); err != nil {
		return nil, err
	}

	cur, err := b.readCursor(ctx)
	if err != nil {
		return nil, err
	}
	box, err := b.selectFolder(c, cur == nil)
	if err != nil {
		return nil, err
	}
	if cur == nil || state.Cursor != b.cursorSetting() || !cur.matches(box) {
		return b.resync(ctx, c, box, state)
	}

	known := cur.Handled.String()
	all, err := c.listMessages(cur.From)
	if err != nil {
		return nil, err
	}
	for _, x := range all {
		if x.marked {
			cur.Handled.AddNum(x.uid)
		}
	}
	if cur.Handled.String() == known {
		return cur, nil
	}
	return cur, b.writeCursor(ctx, cur)
}

// noFolderError means that the configured folder has disappeared. It is not recreated, because it
// may have been renamed and still receive email.
type noFolderError struct{ name string }

func (e noFolderError) Error() string {
	return fmt.Sprintf("the mailbox has no folder called %s; if it was renamed or moved, change it back or enter its new name", e.name)
}

// selectFolder selects the configured folder. If first is set, it creates a missing folder.
func (b *Mailbox) selectFolder(c *imapConn, first bool) (box *imap.SelectData, err error) {
	err = c.withTimeout(func() (err error) {
		box, err = c.client.Select(b.cfg.Folder, nil).Wait()
		if !isNo(err) {
			return err
		}

		switch present, e := c.folderExists(b.cfg.Folder); {
		case e != nil:
			return errors.Join(err, e)
		case present:
			return err
		case !first:
			return noFolderError{b.cfg.Folder}
		}

		if createErr := c.client.Create(b.cfg.Folder, nil).Wait(); createErr != nil {
			return errors.Join(err, createErr)
		}
		if err := c.subscribe(b.cfg.Folder); err != nil {
			return err
		}

		box, err = c.client.Select(b.cfg.Folder, nil).Wait()
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("open the folder %s: %w", b.cfg.Folder, err)
	}

	c.folder = b.cfg.Folder
	c.validity = box.UIDValidity
	c.hasKeywords = slices.Contains(box.PermanentFlags, imap.FlagWildcard)
	return box, nil
}

// returnToFolder selects the configured folder again after examine.
func (b *Mailbox) returnToFolder(c *imapConn, cur *cursor) error {
	box, err := b.selectFolder(c, false)
	if err == nil && box.UIDValidity != cur.Validity {
		err = errUIDValidity
	}
	return err
}

// errUIDValidity means that the folder's UIDVALIDITY changed since SELECT.
var errUIDValidity = errors.New("mailbox UIDVALIDITY changed")

// reselect selects the configured folder again after another one was used.
func (b *Mailbox) reselect(c *imapConn) error {
	box, err := c.client.Select(b.cfg.Folder, nil).Wait()
	if err == nil && box.UIDValidity != c.validity {
		err = errUIDValidity
	}
	return err
}

// messageInfo is a message's IMAP metadata.
type messageInfo struct {
	uid      imap.UID
	received time.Time
	size     int64
	marked   bool // has legacyKeyword
	filed    bool // has filedKeyword
	seen     bool
}

// listMessages returns the metadata of the messages starting at UID from, in ascending order. It
// fetches flags because Exchange rejects a SEARCH for unknown keywords.
func (c *imapConn) listMessages(from imap.UID) ([]messageInfo, error) {
	all, err := c.fetchInfo("scan mailbox", imap.UIDSet{{Start: from}}, &imap.FetchOptions{
		UID:          true,
		Flags:        true,
		InternalDate: true,
	})
	slices.SortFunc(all, func(a, b messageInfo) int { return cmp.Compare(a.uid, b.uid) })
	return slices.DeleteFunc(all, func(x messageInfo) bool { return x.uid < from }), err // see uids
}

// fetchInfo fetches the metadata of a set of messages, ignoring any other data items.
func (c *imapConn) fetchInfo(what string, set imap.UIDSet, o *imap.FetchOptions) (all []messageInfo, err error) {
	err = c.do(what, func() error {
		cmd := c.client.Fetch(set, o)
		for msg := cmd.Next(); msg != nil; msg = cmd.Next() {
			var x messageInfo
			for item := msg.Next(); item != nil; item = msg.Next() {
				switch item := item.(type) {
				case imapclient.FetchItemDataUID:
					x.uid = item.UID
				case imapclient.FetchItemDataInternalDate:
					x.received = item.Time
				case imapclient.FetchItemDataRFC822Size:
					x.size = item.Size
				case imapclient.FetchItemDataFlags:
					x.marked = slices.Contains(item.Flags, legacyKeyword)
					x.filed = hasFlag(item.Flags, filedKeyword)
					x.seen = hasFlag(item.Flags, imap.FlagSeen)
				}
			}

			all = append(all, x)
			c.resetWatchdog()
		}

		return cmd.Close()
	})
	return all, err
}

// hasFlag reports whether flags include want. Some servers change the case of keywords.
func hasFlag(flags []imap.Flag, want imap.Flag) bool {
	return slices.ContainsFunc(flags, func(f imap.Flag) bool { return strings.EqualFold(string(f), string(want)) })
}
