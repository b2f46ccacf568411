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
	m, err := b.readMark(ctx)
	if err != nil {
		return nil, err
	}
	box, err := b.selectFolder(l, m == nil)
	if err != nil {
		return nil, err
	}
	switch {
	case m == nil:
		m = &mark{Validity: box.UIDValidity, From: box.UIDNext, Since: b.inbox.cfg.Now()}
		if m.From == 0 {
			if m.From, err = l.next(); err != nil {
				return nil, err
			}
		}
	case m.Validity != box.UIDValidity:
		if err := b.renumbered(ctx, l, m, box); err != nil {
			return nil, err
		}
	default:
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

// next finds the number that the next mail gets, on servers that don't say so.
func (l *imapConn) next() (imap.UID, error) {
	uids, err := l.uids(1)
	if err != nil || len(uids) == 0 {
		return 1, err
	}
	return uids[len(uids)-1] + 1, nil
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

const (
	// mostUnknown is how many unknown mails at once are taken for new ones after the numbers changed.
	mostUnknown = 50
	// wrongClock is how far the mail server's clock may be from the desk's.
	wrongClock = 24 * time.Hour
)

// renumbered handles a folder with a new UIDVALIDITY. Mails from before the desk stay. Of the others, the content shows whether they are
// known: known ones are filed, the rest is new. If more than mostUnknown are new, all of them stay.
func (b *Mailbox) renumbered(ctx context.Context, l *imapConn, m *mark, box *imap.SelectData) error {
	b.inbox.cfg.Log.Warn("the mailbox has new numbers; its mails are told apart by their content", "was", m.Validity, "is", box.UIDValidity)
	all, err := l.overview(1)
	if err != nil {
		return err
	}
	m.Validity, m.From, m.Renewed, m.Stay = box.UIDValidity, 1, true, nil
	unknown := 0
	for _, x := range all {
		if x.marked || !x.received.IsZero() && x.received.Before(m.Since.Add(-wrongClock)) {
			m.Stay.AddNum(x.uid)
			continue
		}
		is, err := b.isKnown(ctx, l, x.uid)
		if err != nil {
			return err
		}
		if !is {
			unknown++
			continue
		}
		if err := b.file(l, m, x.uid, done); err != nil {
			return err
		}
	}
	if unknown > mostUnknown {
		m.From, m.Stay = all[len(all)-1].uid+1, nil
		b.setHealth(func(h *Health) { h.Aside = unknown })
		b.inbox.cfg.Log.Error("many unknown mails lie in the mailbox; they stay there", "mails", unknown)
	}
	return nil
}

// isKnown reads a mail to find out whether it was taken in before.
func (b *Mailbox) isKnown(ctx context.Context, l *imapConn, uid imap.UID) (bool, error) {
	in, err := b.fetch(l, uid)
	if err != nil || in == nil {
		return false, err
	}
	defer in.spool.close()
	_, departments, err := b.inbox.readOwn(ctx)
	if err != nil {
		return false, err
	}
	m := in.spool.parse(ctx)
	group := cmp.Or(b.inbox.cfg.Department, departments.of(m, b.inbox.cfg.Domain)) // as in receiveSpooled
	_, known := b.inbox.receivedBefore(ctx, group, dedupe(group, m, in.spool))
	return known, nil
}
