// SPDX-License-Identifier: Apache-2.0

package inbox

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/emersion/go-imap/v2"
	"github.com/emersion/go-imap/v2/imapclient"
)

// oldKeyword marks mails that earlier releases had taken in but couldn't move.
const oldKeyword imap.Flag = "$RefdeskDone"

// enter opens the folder and finds out which of its mails are new to the desk.
func (b *Mailbox) enter(ctx context.Context, l *imapConn) (*mark, error) {
	state, err := b.readState(ctx)
	if err != nil {
		return nil, err
	}
	if err := b.checkRestored(ctx, l, state); err != nil {
		return nil, err
	}

	m, err := b.readMark(ctx)
	if err != nil {
		return nil, err
	}
	box, err := b.selectFolder(l, m == nil)
	if err != nil {
		return nil, err
	}
	if m == nil || state.Cursor != b.markSetting() || !m.matches(box) {
		return b.resync(ctx, l, box, state)
	}

	known := m.Stay.String()
	all, err := l.overview(m.From)
	if err != nil {
		return nil, err
	}
	for _, x := range all {
		if x.marked {
			m.Stay.AddNum(x.uid)
		}
	}
	if m.Stay.String() == known {
		return m, nil
	}
	return m, b.writeMark(ctx, m)
}

// errNoFolder reports that the folder the desk reads is gone. The desk doesn't create it again, because somebody may have moved it, and
// new mail may arrive there.
type errNoFolder struct{ name string }

func (e errNoFolder) Error() string {
	return fmt.Sprintf("the mailbox has no folder called %s; if somebody has renamed or moved it, change it back, or enter its new name", e.name)
}

// selectFolder opens the folder. One that the desk is to read for the first time is made if it isn't there.
func (b *Mailbox) selectFolder(l *imapConn, first bool) (box *imap.SelectData, err error) {
	err = l.guard(func() (err error) {
		box, err = l.c.Select(b.cfg.Folder, nil).Wait()
		if !isNo(err) {
			return err
		}
		switch there, e := l.has(b.cfg.Folder); {
		case e != nil:
			return errors.Join(err, e)
		case there:
			return err
		case !first:
			return errNoFolder{b.cfg.Folder}
		}
		if made := l.c.Create(b.cfg.Folder, nil).Wait(); made != nil {
			return errors.Join(err, made)
		}
		box, err = l.c.Select(b.cfg.Folder, nil).Wait()
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("open the folder %s: %w", b.cfg.Folder, err)
	}
	l.folder = b.cfg.Folder
	l.validity = box.UIDValidity
	return box, nil
}

// errRenumbered is a folder whose numbers have changed since it was opened.
var errRenumbered = errors.New("the mailbox has new numbers")

// reopen goes back to the folder after another one was open.
func (b *Mailbox) reopen(l *imapConn) error {
	box, err := l.c.Select(b.cfg.Folder, nil).Wait()
	if err == nil && box.UIDValidity != l.validity {
		err = errRenumbered
	}
	return err
}

// overviewed is what is known of a mail before it is read.
type overviewed struct {
	uid      imap.UID
	received time.Time
	size     int64
	marked   bool // by an earlier program
}

// overview lists a folder's mails from a number on, the oldest first. Flags are fetched and not searched for: Exchange refuses to search
// for keywords that it doesn't know.
func (l *imapConn) overview(from imap.UID) ([]overviewed, error) {
	all, err := l.describe("look over the mailbox", imap.UIDSet{{Start: from}}, &imap.FetchOptions{UID: true, Flags: true, InternalDate: true})
	slices.SortFunc(all, func(a, b overviewed) int { return cmp.Compare(a.uid, b.uid) })
	return slices.DeleteFunc(all, func(x overviewed) bool { return x.uid < from }), err // see uids
}

// describe fetches what the server knows about some mails. It passes over whatever else the server sends.
func (l *imapConn) describe(what string, set imap.UIDSet, o *imap.FetchOptions) (all []overviewed, err error) {
	err = l.do(what, func() error {
		cmd := l.c.Fetch(set, o)
		for msg := cmd.Next(); msg != nil; msg = cmd.Next() {
			var x overviewed
			for item := msg.Next(); item != nil; item = msg.Next() {
				switch item := item.(type) {
				case imapclient.FetchItemDataUID:
					x.uid = item.UID
				case imapclient.FetchItemDataInternalDate:
					x.received = item.Time
				case imapclient.FetchItemDataRFC822Size:
					x.size = item.Size
				case imapclient.FetchItemDataFlags:
					x.marked = slices.Contains(item.Flags, oldKeyword)
				}
			}
			all = append(all, x)
			l.alive()
		}
		return cmd.Close()
	})
	return all, err
}
